/*
 * test_keys_walk.c: random walks of held and hurried key presses through all kiosk screens. No
 * choice may be made before a pause or a navigation key, none may be removed by accident, and each
 * final screen must agree with the chain (kiosk.md: K5).
 *
 * A second test alternates two keys blindly. Nothing unseen may be locked, nothing unlocked may be
 * cast, and afterwards the voter must still be able to cast the intended ballot.
 *
 * KEYS=1000000 (tests/kiosk/full_keys) sets the length, cycles through three keys, and turns speech
 * on for every other voter.
 */
#include "crypto/mem.h"
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/parties.h"
#include "tests/unit/lib/precinct.h"   /* a sample election */
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/ui_case.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/voice/spoken.h"
#include "voter-client/kiosk/session/votes.h"

#include <stdlib.h>
#include <string.h>

/* PAUSE_MS is the required pause of 750 ms, less 50 ms for the test's delay in seeing a change. */
enum { KEYS_SHORT = 6000, KEYS_A_VOTER = 400, PAUSE_MS = 700 };

static struct prng r;

/* The test's own record of timing, independent of pace.c. */
struct watch {
	enum session_at at;
	enum session_over over;
	uint16_t place;
	uint64_t last_ms;         /* the last key, or the last change of screen */
	bool was_still;           /* since the screen changed: a pause of 750 ms, or a focus key */
};

static struct watch w;
static uint32_t value[LIMIT_BALLOT_CIPHERTEXTS];
static uint64_t keys, made, ends[2];   /* presses; choices; endings without and with a vote */

/* --- invariants ------------------------------------------------------------------------------- */

static void see_screen(void)
{
	if (w.at == p.s->at && w.over == p.s->over && w.place == p.s->place)
		return;
	w = (struct watch){ .at = p.s->at, .over = p.s->over, .place = p.s->place,
	                    .last_ms = p.now };
}

/* Where the focus was, on a contest. */
struct spot {
	bool is_contest;
	uint16_t place;
	uint16_t focus;
	uint32_t option;          /* on the last page of a ranked contest: whose name has the focus */
	bool on_minus;            /* on the option's minus button */
	bool was_still;           /* at the last key, whose effect may be deferred */
};

static struct spot remember(void)
{
	struct menu m;

	session_menu(p.s, &m);
	memcpy(value, p.s->value, sizeof(value));
	return (struct spot){ .is_contest = p.s->at == AT_CONTEST && p.s->over == OVER_NONE,
	                      .place = p.s->place, .focus = p.s->focus, .on_minus = p.s->on_minus,
	                      .option = p.s->focus < m.len ? m.item[p.s->focus].slot : 0,
	                      .was_still = w.was_still };
}

/* Extracts the ranking from `place`, leaving out the option `without`. */
static size_t others(uint16_t out[static LIMIT_OPTIONS], const uint32_t *place, uint16_t options,
                     uint32_t without)
{
	size_t len = 0;

	for (uint32_t rank = 1; rank <= options; rank++)
		for (uint16_t i = 0; i < options; i++)
			if (place[i] == rank && i != without)
				out[len++] = i;
	return len;
}

/* In a ranking, at most one option is added, removed or moved. The others keep their order. */
static void check_order(const struct spot *was, const struct manifest_contest *c)
{
	const size_t first = votes_blank_slot(p.s, was->place);
	uint16_t before[LIMIT_OPTIONS], after[LIMIT_OPTIONS];
	size_t len;

	if (memcmp(value, p.s->value, sizeof(value)) == 0)
		return;
	assert_true(was->was_still);
	made++;
	if (value[first] != p.s->value[first]) {
		assert_int_equal(was->focus, c->options_len);
		return;
	}
	len = others(before, value + first + 1, c->options_len, was->option);
	assert_int_equal(others(after, p.s->value + first + 1, c->options_len, was->option), len);
	assert_memory_equal(before, after, len * sizeof(*before));
}

/* At most the focused choice has changed, and only after a pause or a navigation key. */
static void check_choices(const struct spot *was)
{
	size_t slots = votes_blank_slot(p.s, was->place), changed = 0;
	const struct manifest_contest *c = votes_contest(p.s, was->place);
	uint16_t focus = was->focus;

	if (!was->is_contest || (p.s->at != AT_CONTEST && p.s->at != AT_REVIEW))
		return;
	if (votes_in_order(c)) {
		check_order(was, c);
		return;
	}
	for (size_t i = 0; i < LIMIT_BALLOT_CIPHERTEXTS; i++) {
		if (value[i] == p.s->value[i])
			continue;
		changed++;
		assert_true(was->was_still);
		/* The blank vote comes after the options on screen, but before them in the ballot. */
		assert_int_equal(i - slots, !c->blank ? focus : focus == c->options_len ? 0 : focus + 1);
		/* Points change by one, or are set by a digit key. */
		assert_in_range(p.s->value[i] > value[i] ? p.s->value[i] - value[i] :
		                value[i] - p.s->value[i], 1, votes_each_max(c));
		if (votes_in_points(c) && focus < c->options_len)
			assert_int_equal(p.s->value[i] < value[i], was->on_minus);
	}
	assert_true(changed <= 1);
	made += changed;
}

static void check_end(void)
{
	if (p.s->at != AT_END || p.s->over != OVER_NONE)
		return;
	ends[p.is_live]++;
	session_screen(p.s, &p.h->screen);
	if (p.is_live != (p.h->screen.sign == SIGN_VOTED) && p.s->end != END_NOT_MINE)
		fail_msg("\"%s\", but a ballot is %son the chain", p.h->screen.title,
		         p.is_live ? "" : "not ");
}

static void check_focus(void)
{
	const struct draw_place *at = &p.h->at;

	if (session_is_waiting(p.s) || at->is_too_small)
		return;
	assert_int_not_equal(at->focus, DRAW_NOWHERE);
	assert_true(at->row < p.h->grid.rows);
	assert_true(at->column < p.h->grid.columns);
}

/* --- speech ----------------------------------------------------------------------------------- */

static bool listens;
static struct session *heard;     /* the session at the last audio prompt */
static struct screen *screen;
static uint64_t sentences;

static void on_sentence(void *ctx, const char *language, const char *text)
{
	(void)ctx;
	assert_true(language[0] != '\0' && text[0] != '\0');
	sentences++;
}

/* Produces the audio prompt, which must work in every state. */
static void capture_speech(bool is_first)
{
	const struct spoken_sink sink = { .emit = on_sentence };

	if (!listens)
		return;
	spoken_say(&sink, (enum spoken_input)prng_below(&r, 3), p.s, is_first ? NULL : heard, screen);
	*heard = *p.s;
}

/* --- keys ------------------------------------------------------------------------------------ */

static struct press random_key(void)
{
	static const char chars[] = "12 12 12 12 =-flLpPmM,.34xk9r";
	static const enum press_kind kinds[] = { PRESS_ENTER, PRESS_ENTER, PRESS_ENTER, PRESS_DOWN,
	                                         PRESS_DOWN, PRESS_DOWN, PRESS_UP, PRESS_RIGHT,
	                                         PRESS_LEFT, PRESS_PAGE_DOWN, PRESS_CHAR, PRESS_CHAR,
	                                         PRESS_CHAR, PRESS_DOWN, PRESS_DOWN, PRESS_ENTER };
	/* These keys leave the ballot, so they are chosen rarely. */
	static const enum press_kind rare[] = { PRESS_ESC, PRESS_HELP, PRESS_ERASE, PRESS_PAGE_UP };

	if (prng_below(&r, 40) == 0)
		return (struct press){ .kind = rare[prng_below(&r, 4)] };

	return (struct press){ .kind = kinds[prng_below(&r, sizeof(kinds) / sizeof(kinds[0]))],
	                       .c = chars[prng_below(&r, sizeof(chars) - 1)] };
}

static uint64_t random_wait(void)
{
	static const uint64_t wait[] = { 1, 20, 33, 90, 130, 250, 500, 700, 800, 900, 1600, 800, 900 };

	return wait[prng_below(&r, sizeof(wait) / sizeof(wait[0]))];
}

static void one_key(uint64_t wait, struct press key)
{
	/* A deferred key takes effect during the wait, on the screen where it was pressed. */
	struct spot was = remember();
	uint64_t first = wait < PACE_HELD_MS + 50 ? wait : PACE_HELD_MS + 50;
	uint64_t letter = wait < 50 ? wait : 50;   /* a letter may be a scanner's */

	ui_sim_wait(&p, letter);
	see_screen();
	ui_sim_wait(&p, first - letter);
	see_screen();
	ui_sim_wait(&p, wait - first);
	check_choices(&was);
	see_screen();
	if (p.now - w.last_ms >= PAUSE_MS)
		w.was_still = true;
	w.last_ms = p.now;
	was = remember();
	ui_sim_press(&p, 0, key.kind, key.c);
	check_choices(&was);
	see_screen();
	if (key.kind == PRESS_UP || key.kind == PRESS_DOWN || (key.kind == PRESS_CHAR && key.c == '1'))
		w.was_still = true;
	check_focus();
	capture_speech(false);
	keys++;
}

/* Holds a key down, with a random auto-repeat delay. */
static void hold(struct press key)
{
	static const uint64_t delay[] = { 250, 500, 660, 1000 };
	size_t more = 2 + prng_below(&r, 40);

	one_key(random_wait(), key);
	one_key(delay[prng_below(&r, 4)], key);
	for (size_t i = 0; i < more; i++)
		one_key(33, key);
}

/* One voter, who enters a valid code and then presses random keys. */
static void one_voter(struct manifest *m, bool may_listen)
{
	static const uint16_t size[][2] = { { 40, 12 }, { 80, 24 }, { 120, 33 }, { 160, 45 } };
	size_t k = prng_below(&r, 4);
	uint64_t until = keys + KEYS_A_VOTER;

	ui_sim_begin(&p, m, size[k][0], size[k][1], false);
	ui_sim_enter(&p);
	listens = may_listen && k < 2;
	p.s->c.can.voice = p.s->set.speaks = listens;
	capture_speech(true);
	w = (struct watch){ .at = AT_COUNT };
	see_screen();
	while (keys < until && p.s->at != AT_CREDENTIAL) {
		struct press key = random_key();

		if (prng_below(&r, 12) == 0)
			hold(key);
		else
			one_key(random_wait(), key);
		check_end();
	}
}

/* --- the elections of the tests -------------------------------------------------------------- */

static struct manifest *elections[8];
static size_t elections_len;

static void make_elections(void)
{
	static struct parties parties, theirs;

	parties_make(&parties, 4, 9);
	elections[elections_len++] = precinct_manifest("never");
	elections[elections_len++] = precinct_manifest("last");
	elections[elections_len++] = parties_manifest(&parties, PARTIES_DEFINITION);
	parties_make_of(&theirs, 3, 9, group_belenios2048());
	elections[elections_len++] = parties_manifest(&theirs, PARTIES_BELENIOS);
	elections[elections_len++] = precinct_ranked_manifest("stv");
	elections[elections_len++] = precinct_ranked_manifest(
		"schulze\",\"equal\":true,\"order\":\"fixed");
}

/* With this seed, the voter goes back to a contest in which the focused item is not drawn. */
static void the_focus_stays_on_the_screen(void **state)
{
	r.state = 4663993727511864163u;
	for (size_t i = 0; keys < KEYS_SHORT; i++)
		one_voter(elections[i % elections_len], false);
	keys = made = ends[0] = ends[1] = 0;
}

/* With this seed, the voter turns speech off while More has the focus on the review screen. */
static void the_focus_stays_on_the_screen_when_speech_is_turned_off(void **state)
{
	r.state = 15499527953017365623u;
	one_voter(elections[0], true);
	keys = made = ends[0] = ends[1] = sentences = 0;
}

static void random_keys_make_no_accidental_choice(void **state)
{
	const char *wanted = getenv("KEYS");
	uint64_t all = wanted == NULL ? effort(KEYS_SHORT / 4, KEYS_SHORT) : strtoull(wanted, NULL, 10);

	prng_seed(&r, "keys");
	for (size_t i = 0; keys < all; i++)
		one_voter(elections[i % elections_len], wanted != NULL);
	print_message("%llu keys, %llu choices, %llu ends with a ballot on the chain, %llu without\n",
	              (unsigned long long)keys, (unsigned long long)made, (unsigned long long)ends[1],
	              (unsigned long long)ends[0]);
	/* A walk that made no choices would prove nothing. */
	assert_true(made > all / 500);
	assert_true(wanted == NULL || sentences > 0);
}

/* --- repeating a sequence of keys ------------------------------------------------------------- */

enum { PRESSES = 24, KEY_KINDS = 8, STEPS_MAX = 400 };

static uint64_t total_locks;
static uint64_t shown;           /* bit p: the review has shown contest p */

static void note_review(void)
{
	struct menu m;

	if (p.s->at != AT_REVIEW || p.s->over != OVER_NONE)
		return;
	session_menu(p.s, &m);
	for (uint16_t i = 0; i < p.h->at.targets_len; i++) {
		const struct menu_item *item = &m.item[p.h->at.target[i].item];

		if (item->kind == MENU_CONTEST)
			shown |= (uint64_t)1 << item->slot;
	}
}

static void press_and_check(uint64_t wait, struct press key)
{
	uint32_t locks = p.locks;

	one_key(wait, key);
	ui_sim_wait(&p, PACE_HELD_MS);   /* lets a deferred key press take effect */
	if (p.locks != locks)
		for (uint16_t i = 0; i < votes_places(p.s); i++)
			assert_true((shown >> i & 1) != 0);
	assert_true(p.casts + p.tests + p.voids <= p.locks);
	note_review();
	check_end();
}

/* Acts as an attentive voter: chooses the minimum number of options, from the top of each
 * contest. */
static void choose_as_wanted(void)
{
	for (uint16_t place = 0; place < votes_places(p.s); place++) {
		const struct manifest_contest *c = votes_contest(p.s, place);
		uint32_t values[LIMIT_OPTIONS + 1] = { 0 };

		for (uint32_t i = 0; i < (c->min == 0 ? 1 : c->min); i++)
			values[(c->blank ? 1 : 0) + i % c->options_len]++;
		ui_sim_step(&p, (struct session_event){ .kind = EV_EDIT, .number = place });
		ui_sim_step(&p, (struct session_event){ .kind = EV_ANSWER, .values = values,
		                                        .values_len = c->ciphertexts_len });
		go(CMD_REVIEW);
		assert_int_equal(votes_of(p.s, place, 0), values[c->blank ? 1 : 0]);
	}
}

/* Dismisses any overlay, and then advances to the next screen. */
static void advance(void)
{
	static const enum session_command way[AT_COUNT] = {
		[AT_START] = CMD_START, [AT_BALLOT] = CMD_YES, [AT_CONTEST] = CMD_NEXT,
		[AT_OPENED] = CMD_AGAIN, [AT_DECIDE] = CMD_CHANGE,
	};

	if (p.s->over != OVER_NONE) {
		/* OVER_STILL: the inactivity warning */
		go(p.s->over == OVER_STILL ? CMD_STILL : p.s->over == OVER_HELP ||
		        p.s->over == OVER_CALLED || p.s->over == OVER_FIND || p.s->over == OVER_FOUND ?
		        CMD_CLOSE : CMD_STAY);
	} else if (p.s->at == AT_END) {
		go(CMD_VOTE_NOW);
		if (p.s->at == AT_END)
			go(CMD_DONE);
	} else if (p.s->at == AT_CREDENTIAL || p.s->at == AT_OLD_SLIP) {
		ui_sim_enter(&p);
	} else {
		go(way[p.s->at]);
	}
}

static void cast_what_is_wanted(void)
{
	uint32_t casts = p.casts;

	for (int i = 0; p.s->at != AT_REVIEW || p.s->over != OVER_NONE; i++) {
		assert_true(i < STEPS_MAX);
		if (p.is_live && p.s->c.manifest->revote == REVOTE_NEVER)
			return;              /* already cast */
		advance();
	}
	choose_as_wanted();
	go(CMD_LOCK);
	go(CMD_CAST);
	assert_int_equal(p.casts, casts + 1);
	assert_int_equal(p.s->end, END_VOTED);
}

/* Repeats the keys. Every other run starts with a ballot that is complete enough to lock. */
static void repeat_keys(struct manifest *m, const struct press *sequence, size_t len, uint64_t wait)
{
	static bool is_checked;

	ui_sim_begin(&p, m, wait == 250 ? 80 : 40, wait == 250 ? 24 : 12, false);
	ui_sim_enter(&p);
	is_checked = !is_checked;
	while (is_checked && p.s->at == AT_CONTEST)
		go(CMD_NEXT);
	if (is_checked)
		choose_as_wanted();
	w = (struct watch){ .at = AT_COUNT };
	see_screen();
	shown = 0;
	note_review();
	for (size_t i = 0; i < PRESSES && p.s->at != AT_CREDENTIAL; i++)
		press_and_check(wait, sequence[i % len]);
	total_locks += p.locks;
	cast_what_is_wanted();
}

static void repeated_keys_lose_nothing(void **state)
{
	static const struct press key[KEY_KINDS] = {
		{ .kind = PRESS_ENTER }, { .kind = PRESS_DOWN }, { .kind = PRESS_RIGHT },
		{ .kind = PRESS_CHAR, .c = '2' }, { .kind = PRESS_CHAR, .c = '1' }, { .kind = PRESS_UP },
		{ .kind = PRESS_LEFT }, { .kind = PRESS_PAGE_DOWN },
	};
	static const uint64_t wait[] = { 250, 1000, 3000 };
	size_t len = getenv("KEYS") == NULL ? 2 : 3, all = len == 2 ? KEY_KINDS * KEY_KINDS :
	                                                              KEY_KINDS * KEY_KINDS * KEY_KINDS;

	listens = false;
	for (size_t i = 0; i < all; i++)
		for (size_t k = 0; k < 3; k++) {
			const struct press sequence[] = { key[i % KEY_KINDS], key[i / KEY_KINDS % KEY_KINDS],
			                                  key[i / KEY_KINDS / KEY_KINDS] };

			if (len == 3 || is_full_effort() || k == i % 7)
				repeat_keys(elections[(i + k) % elections_len], sequence, len, wait[k]);
		}
	assert_true(total_locks > 0);
}

static int setup(void **state)
{
	if (crypto_init() != ST_OK || !ui_sim_make(&p) ||
	    (heard = mem_secret_alloc(sizeof(*heard))) == NULL ||
	    (screen = mem_secret_alloc(sizeof(*screen))) == NULL)
		return -1;
	make_elections();
	return 0;
}

static int teardown(void **state)
{
	ui_sim_free(&p);
	mem_secret_free(heard);
	mem_secret_free(screen);
	for (size_t i = 0; i < elections_len; i++)
		manifest_free(elections[i]);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_focus_stays_on_the_screen),
		cmocka_unit_test(the_focus_stays_on_the_screen_when_speech_is_turned_off),
		cmocka_unit_test(random_keys_make_no_accidental_choice),
		cmocka_unit_test(repeated_keys_lose_nothing),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
