/*
 * controller.c: turns key presses on the full-screen interface into session events, and redraws the
 * screen. pace.h filters out held keys, and press.h gives each key its meaning. Barcode scans and
 * single-switch scanning are handled here.
 *
 * The focus cycles through the question, the options, More, the button that continues, the previous
 * page, Find, Back and Help. It starts on the button that continues, except on:
 *
 * - a new contest or page of candidates: the question, so that an accidental Enter selects nobody;
 * - the review of a ranking, where + and - move a candidate: its summary;
 * - language and code entry: the language, or the wrong or next character.
 *
 * These rules protect against accidental input:
 *
 * - On a new screen, selection keys act only after the voter has moved the focus or paused for 750
 *   ms. After an automatic move, they are ignored for 250 ms.
 * - A held key selects, turns a page or opens help only once; only speech rate and volume repeat. A
 *   second press counts as held if a third follows within 120 ms.
 * - After a selection, the focus stays on that candidate, and selecting again never removes them.
 *   Only automatic focus moves on.
 * - In a hall, a valid code needs no Enter.  One that follows out of habit is ignored.
 * - The review's button reads More until the last page has been shown, except with audio.
 * - Characters that arrive faster than a person types are a scan, even with switches. It replaces
 *   earlier input, and is decoded for German, French or US layouts. Screens that ask for no code
 *   delay each character by 40 ms to ignore scans.
 */
#include "voter-client/kiosk/full/controller.h"

#include "common/words/words.h"
#include "crypto/mem.h"

enum {
	SCANNER_MS = 40,      /* longest gap between a barcode scanner's characters */
	SCANNER_BUSY_MS = 250,   /* the same once a scan has begun, allowing for load */
	HABIT_MS = 3000,      /* after a code's last character, Enter is meant for the code */
	SAME_MAX = 4,         /* identical characters at the start of a code, at most */
	ROUNDS = 3            /* passes of single-switch scanning over a row of letters */
};

void controller_init(struct controller *h)
{
	pace_init(&h->pace);
	h->fingers = (struct press_hand){ .is_down = false };   /* input state between keys */
	h->reading = 0;
	h->has_next = false;
	h->holds = false;
	h->run_len = h->typed = 0;
	h->focus = (struct menu_item){ .kind = MENU_ASK };
	h->has_pressed = h->has_typed = false;
	h->enter_until_ms = 0;
	h->moved_ms = h->pressed_ms = 0;
	h->at = (struct draw_place){ .is_too_small = true };
}

/* The next voter may type a code that begins with the keys of the switches. */
static void forget_switches(struct controller *h, const struct session *s)
{
	if (s->c.starts_with_code && s->over == OVER_NONE && !session_has_voter(s))
		h->fingers.has_switches = false;
}

static void draw(struct controller *h, const struct session *s)
{
	const bool has_two = h->fingers.has_switches &&
	                     h->fingers.switch_presses == PRESS_SWITCHES_SURE;

	session_screen(s, &h->screen);
	h->screen.switches = s->set.scan != 0 ? 1 : has_two ? 2 : 0;
	if (h->screen.switches != 0 && h->screen.is_message && s->notice == NOTICE_QUESTION)
		h->screen.status = h->screen.status_brief = words_in(h->screen.language,
		                                                     "First go to what you want.");
	draw_screen(&h->grid, &h->at, &h->screen, h->columns, h->rows, h->reading);
	h->seconds_left = session_seconds_left(s);
	if (s->set.is_hidden)
		grid_clear(&h->grid, h->columns, h->rows);
	screen_wipe(&h->screen);
}

void controller_resize(struct controller *h, const struct session *s, uint16_t columns,
                       uint16_t rows)
{
	h->columns = columns;
	h->rows = rows;
	draw(h, s);
}

/* Records when the focus moves without a key press: by single-switch scanning, or because the
 * focused item has left the menu. */
static void watch_focus(struct controller *h, const struct session *s, bool is_new,
                        uint64_t now_ms)
{
	struct menu_item now = { .kind = MENU_ASK };
	struct menu m;

	session_menu(s, &m);
	if (m.len > 0)
		now = m.item[session_focus(s)];
	if (!is_new && !h->has_pressed &&
	    (now.kind != h->focus.kind || now.slot != h->focus.slot || now.command != h->focus.command))
		h->moved_ms = now_ms;
	h->focus = now;
	h->has_pressed = false;
}

bool controller_show(struct controller *h, const struct session *s, uint64_t now_ms)
{
	/* Whoever closes a statement or a search has already read the text above the names. */
	const bool is_back = s->at == AT_CONTEST && s->over == OVER_NONE &&
	                     (h->pace.over == OVER_STATEMENT || h->pace.over == OVER_READ ||
	                      h->pace.over == OVER_FIND || h->pace.over == OVER_FOUND);
	const bool had_voter = h->pace.at != AT_CREDENTIAL;
	bool is_new = pace_show(&h->pace, s, now_ms);

	if (had_voter)
		forget_switches(h, s);
	if (is_new || h->listens != s->set.speaks) {
		h->listens = s->set.speaks;
		h->reading = h->listens || is_back ? UINT16_MAX : 0;
	}
	if (is_new) {
		h->has_next = h->has_next && h->fingers.is_scanner;
		h->holds = false;
		h->scan_ms = now_ms;
	}
	watch_focus(h, s, is_new, now_ms);
	draw(h, s);
	return is_new && !h->fingers.is_scanner;
}

static const struct draw_target *focused(const struct controller *h)
{
	return h->at.focus == DRAW_NOWHERE ? NULL : &h->at.target[h->at.focus];
}

static bool is_letter(const struct session *s, const struct draw_target *t)
{
	struct menu m;

	session_menu(s, &m);
	return t != NULL && t->item < m.len && m.item[t->item].kind == MENU_KEY;
}

static struct session_event focus_on(const struct draw_target *t)
{
	/* on_minus: on the option's minus button */
	return (struct session_event){ .kind = EV_SCAN, .number = t->item, .value = t->on_minus };
}

static uint16_t first_in_row(const struct controller *h)
{
	uint16_t i = h->at.focus;

	while (i > 0 && h->at.target[i - 1].row == h->at.target[i].row)
		i--;
	return i;
}

/* With a single switch, the first press on the on-screen keyboard selects a row, and the second a
 * letter. */
static bool chooses_row(struct controller *h, const struct session *s, const struct press *key,
                        struct session_event *event)
{
	bool was_in_row = h->in_row > 0;

	if (s->set.scan == 0 || !press_is_select(key, &h->fingers, s) || !is_letter(s, focused(h)))
		return false;
	h->in_row = was_in_row ? 0 : ROUNDS;
	*event = focus_on(&h->at.target[first_in_row(h)]);
	return !was_in_row;
}

/* True for a selection key just after the focus moved by itself, which was probably meant for the
 * previous item.  A touch is exempt, because it has a position. */
static bool is_for_previous_item(const struct controller *h, const struct session *s,
                                 const struct press *key)
{
	return key->kind != PRESS_RELEASE && press_is_select(key, &h->fingers, s) &&
	       !press_is_of_code(key, &h->fingers, s) && h->pressed_ms < h->moved_ms + PACE_MOVED_MS;
}

/* Acts on a key that pace.h has accepted. */
static enum controller_result handle_key(struct controller *h, const struct session *s,
                                         const struct press *key,
                                         uint64_t now_ms, struct session_event *event)
{
	enum press_wish result;   /* what the key requests */

	h->scan_ms = now_ms;
	if (is_for_previous_item(h, s, key))
		return CONTROLLER_NOTHING;
	h->has_pressed = true;
	if (chooses_row(h, s, key, event))
		return CONTROLLER_EVENT;
	result = press_meaning(&h->fingers, event, &h->reading, key, s, &h->at);
	h->has_typed = result == PRESS_EVENT && event->kind == EV_TYPE;
	if (result == PRESS_READ || (result == PRESS_EVENT && event->kind == EV_PAGE))
		pace_new_page(&h->pace, now_ms);
	if (result == PRESS_READ)
		draw(h, s);
	return result == PRESS_NOTHING ? CONTROLLER_NOTHING : CONTROLLER_EVENT;
}

/* Produces the next event that replays the buffered characters as part of a code.  First it erases
 * whatever they had entered while they were treated as switches. */
static bool replay_buffered(struct controller *h, const struct session *s,
                            struct session_event *event)
{
	if (h->typed >= h->run_len)
		return false;
	if (h->typed == 0 && s->typed_len > h->typed_before) {
		*event = (struct session_event){ .kind = EV_ERASE };
		return true;
	}
	*event = (struct session_event){ .kind = EV_TYPE, .number = (uint8_t)h->run[h->typed++] };
	return true;
}

/*
 * Detects a barcode scanner, which types faster than any person.  A code may begin with "1" or "2",
 * which are also the switch keys, so these are buffered until another character follows quickly.
 * Returns true if `key` must wait until the buffer has been replayed.
 */
static bool detects_scanner(struct controller *h, const struct session *s, const struct press *key,
                            uint64_t now_ms)
{
	bool is_switch = key->c == '1' || key->c == '2';
	uint64_t fast_ms = h->fingers.is_scanner ? SCANNER_BUSY_MS : SCANNER_MS;
	bool is_fast = now_ms - h->letter_ms < fast_ms;

	if (key->kind != PRESS_CHAR || !session_is_typing(s) || !is_fast) {
		h->fingers.is_scanner = false;
		h->run_len = h->typed = 0;
	}
	if (key->kind != PRESS_CHAR || !session_is_typing(s))
		return false;
	h->letter_ms = now_ms;
	if (h->run_len == 0)
		h->typed_before = s->typed_len;
	if (is_switch && !press_is_of_code(key, &h->fingers, s) && h->run_len < CONTROLLER_RUN)
		h->run[h->run_len++] = key->c;
	if (is_switch)
		return false;
	h->fingers.is_scanner = true;
	return h->typed < h->run_len;
}

static enum controller_result take(struct controller *h, const struct session *s,
                                   const struct press *key,
                                   uint64_t now_ms, struct session_event *event)
{
	struct press waited = h->pace.waiting;
	bool is_held = key->kind == waited.kind && key->c == waited.c &&
	               now_ms - h->pace.since_ms < PACE_TURN_MS;

	if (h->pace.is_waiting && !is_held && !press_is_select(key, &h->fingers, s)) {
		h->next = *key;              /* the deferred key is handled first */
		h->has_next = true;
		h->pace.is_waiting = h->pace.is_stream = false;
		return handle_key(h, s, &waited, now_ms, event);
	}
	h->pressed_ms = now_ms;
	if (pace_filter(&h->pace, key, &h->fingers, s, now_ms) != PACE_YES)
		return CONTROLLER_NOTHING;
	return handle_key(h, s, key, now_ms, event);
}

/* Single-switch scanning on the on-screen keyboard: the next letter within a selected row, and
 * otherwise the next row.  After ROUNDS passes without a press, it returns to scanning rows. */
static uint16_t next_letter(struct controller *h, const struct session *s)
{
	const struct draw_target *t = h->at.target;
	uint16_t i = h->at.focus;

	if (h->in_row > 0 && i + 1 < h->at.targets_len && t[i + 1].row == t[i].row &&
	    is_letter(s, &t[i + 1]))
		return (uint16_t)(i + 1);
	if (h->in_row > 0) {
		h->in_row--;
		return first_in_row(h);
	}
	while (i + 1 < h->at.targets_len && t[i + 1].row == t[i].row)
		i++;
	return (uint16_t)((i + 1) % h->at.targets_len);
}

/* Handles a character that was delayed in case it began a barcode scan. */
static enum controller_result take_held(struct controller *h, const struct session *s,
                                        uint64_t now_ms, struct session_event *event)
{
	const struct press key = { .kind = PRESS_CHAR, .c = h->run[h->run_len - 1] };

	h->holds = false;
	if (h->pace.quiet_ms > h->held_ms)   /* the delay does not count as a pause */
		h->pace.quiet_ms = h->held_ms;
	return take(h, s, &key, now_ms, event);
}

static bool is_at_start(const struct session *s)
{
	return s->at == AT_START && s->over == OVER_NONE;   /* over: the overlay */
}

/* True if characters are commands here, so that a barcode scan must not be taken for key presses.
 * The last screen is exempt, because the next voter may already be scanning a card. */
static bool has_shortcuts(const struct session *s)
{
	return !session_is_typing(s) && s->at != AT_END;
}

/* On the start screen, a barcode scan opens the code screen and is typed into it.  Elsewhere it is
 * ignored: a card or a slip is just lying in front of the scanner. */
static enum controller_result begin_scan(struct controller *h, const struct session *s,
                                         const struct press *key,
                                         uint64_t now_ms, struct session_event *event)
{
	h->fingers.is_scanner = true;
	h->holds = false;
	h->typed = 0;
	h->typed_before = 0;
	if (!is_at_start(s)) {
		h->run_len = 0;
		h->letter_ms = h->pace.since_ms = now_ms;
		return CONTROLLER_NOTHING;
	}
	h->next = *key;
	h->has_next = true;
	*event = (struct session_event){ .kind = EV_COMMAND, .number = CMD_START };
	return CONTROLLER_EVENT;
}

/* True for the remaining characters of an ignored barcode scan, and for the Enter that ends it. */
static bool is_of_stray_scan(struct controller *h, const struct session *s, const struct press *key,
                             uint64_t now_ms)
{
	if (!h->fingers.is_scanner || !has_shortcuts(s) || key->kind == PRESS_TOUCH ||
	    key->kind == PRESS_RELEASE)
		return false;
	h->fingers.is_scanner = now_ms - h->letter_ms < SCANNER_BUSY_MS;
	if (h->fingers.is_scanner)
		h->letter_ms = h->pace.since_ms = now_ms;
	return h->fingers.is_scanner;
}

/*
 * Handles a character on a screen where characters are commands.  It is delayed, because two
 * different characters within SCANNER_MS are a barcode scan.  A repeated character may also begin a
 * code, up to SAME_MAX times; beyond that it is a held key.
 */
static enum controller_result press_letter(struct controller *h, const struct session *s,
                                           const struct press *key, uint64_t now_ms,
                                           struct session_event *event)
{
	bool is_fast = h->run_len > 0 && now_ms - h->letter_ms < SCANNER_MS, held = h->holds;
	bool is_same = is_fast && key->c == h->run[h->run_len - 1];
	enum controller_result result = CONTROLLER_NOTHING;

	h->letter_ms = now_ms;
	if (is_fast && held && !is_same)
		return begin_scan(h, s, key, now_ms, event);
	if (is_same && held && h->run_len < SAME_MAX) {
		h->run[h->run_len++] = key->c;
		return CONTROLLER_NOTHING;
	}
	if (is_same && !held)
		return take(h, s, key, now_ms, event);
	if (held)
		result = take_held(h, s, now_ms, event);
	if (!is_same) {
		h->run_len = 0;
		h->run[h->run_len++] = key->c;
		h->holds = true;
		h->held_ms = now_ms;
	}
	return result;
}

enum controller_result controller_press(struct controller *h, const struct session *s,
                                        const struct press *key,
                                        uint64_t now_ms, struct session_event *event)
{
	const bool is_habit = key->kind == PRESS_ENTER && now_ms < h->enter_until_ms;

	h->enter_until_ms = 0;
	if (is_habit || is_of_stray_scan(h, s, key, now_ms))
		return CONTROLLER_NOTHING;
	if (key->kind == PRESS_CHAR && has_shortcuts(s))
		return press_letter(h, s, key, now_ms, event);
	if (h->holds && !is_at_start(s) && key->kind != PRESS_TOUCH &&
	    now_ms - h->letter_ms < SCANNER_MS)
		return begin_scan(h, s, key, now_ms, event);
	if (h->holds) {
		h->next = *key;
		h->has_next = true;
		return take_held(h, s, now_ms, event);
	}
	if (detects_scanner(h, s, key, now_ms)) {
		h->next = *key;
		h->has_next = true;
		h->pace.is_waiting = false;
		(void)replay_buffered(h, s, event);
		return CONTROLLER_EVENT;
	}
	return take(h, s, key, now_ms, event);
}

/* Single-switch scanning: advances the focus at the chosen interval. */
static bool scans(struct controller *h, const struct session *s, uint64_t now_ms,
                  struct session_event *event)
{
	/* A deferred key belongs to the item that has the focus now, so the focus must stay. */
	if (h->pace.is_waiting || h->holds)
		h->scan_ms = now_ms;
	if (s->set.scan == 0 || session_is_waiting(s) ||
	    now_ms - h->scan_ms < (uint64_t)s->set.scan * 1000)
		return false;
	h->scan_ms = now_ms;
	if (is_letter(s, focused(h))) {
		*event = focus_on(&h->at.target[next_letter(h, s)]);
		return true;
	}
	h->in_row = 0;
	return press_next(event, EV_SCAN, true, &h->at) == PRESS_EVENT;
}

enum controller_result controller_wait(struct controller *h, const struct session *s,
                                       uint64_t now_ms, struct session_event *event)
{
	struct press key;

	if (now_ms >= s->touched_ms + s->c.idle_ms / 2)
		forget_switches(h, s);
	if (h->has_typed && s->c.manifest->hall.is_set && session_has_whole_code(s)) {
		h->has_typed = false;
		h->enter_until_ms = now_ms + HABIT_MS;
		*event = (struct session_event){ .kind = EV_COMMAND, .number = CMD_SUBMIT };
		return CONTROLLER_EVENT;
	}
	if (!h->holds && pace_due(&h->pace, &key, now_ms))
		return handle_key(h, s, &key, now_ms, event);
	if (h->holds && now_ms - h->letter_ms >= SCANNER_MS)
		return take_held(h, s, h->letter_ms, event);
	if (h->fingers.is_scanner && session_is_typing(s) && replay_buffered(h, s, event))
		return CONTROLLER_EVENT;
	if (h->has_next) {
		h->has_next = false;
		key = h->next;
		return take(h, s, &key, now_ms, event);
	}
	if (scans(h, s, now_ms, event))
		return CONTROLLER_EVENT;
	if (session_seconds_left(s) == h->seconds_left)
		return CONTROLLER_NOTHING;
	draw(h, s);
	return CONTROLLER_DRAWN;
}

void controller_forget(struct controller *h)
{
	screen_wipe(&h->screen);
	grid_wipe(&h->grid);
	mem_wipe(&h->fingers, sizeof(h->fingers));
	h->has_next = false;
	h->run_len = h->typed = 0;
	h->holds = false;
	h->pace.is_waiting = false;
	/* Keys are ignored until the next controller_show. */
	h->at = (struct draw_place){ .is_too_small = true };
}
