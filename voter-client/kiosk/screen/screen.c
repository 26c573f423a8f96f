/*
 * screen.c: screens put together from a session: see screen.h.
 */
#include "voter-client/kiosk/screen/screen.h"

#include "common/count/ranking.h"
#include "common/text/bidi.h"
#include "common/text/unicode.h"
#include "crypto/mem.h"
#include "voter-client/kiosk/screen/screen_impl.h"
#include "voter-client/kiosk/session/votes.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { GROUP_OURS = 4, GROUP_BELENIOS = 3 };

/* --- texts ----------------------------------------------------------------------------------- */

const char *screen_print(struct screen *s, const char *format, ...)
{
	char *at = s->text + s->text_len;
	size_t room = sizeof(s->text) - s->text_len;
	va_list ap;
	int n;

	va_start(ap, format);
	n = vsnprintf(at, room, format, ap);
	va_end(ap);
	assert(n >= 0);
	assert((size_t)n < room);
	s->text_len += (size_t)n + 1;
	return at;
}

void screen_say(struct screen *s, enum line_role role, const char *text)
{
	assert(s->lines_len < SCREEN_LINES_MAX);
	s->line[s->lines_len++] = (struct screen_line){ .role = role, .text = text };
}

void screen_fact(struct screen *s, const char *name, const char *value)
{
	screen_say(s, LINE_FACT, name);
	s->line[s->lines_len - 1].value = value;
}

const char *screen_text(const struct session *s, const struct manifest_text *t)
{
	return t->in[s->set.language];
}

const char *screen_language(const struct session *s)
{
	return s->c.manifest->languages[s->set.language];
}

void screen_append(struct screen *s, const char *separator, const char *text)
{
	s->text_len--;   /* over the NUL */
	(void)screen_print(s, "%s%s", separator, text);
}

void screen_append_name(struct screen *s, const char *separator, const char *name)
{
	struct bidi_text isolated = bidi_isolate(name);

	screen_append(s, separator, isolated.text);
	mem_wipe(&isolated, sizeof(isolated));
}

static void reword(const char **text, const char *station, const char *instead)
{
	if (*text != NULL && strcmp(*text, station) == 0)
		*text = instead;
}

void screen_reword(struct screen *out, const struct rewording *table, size_t count)
{
	for (size_t k = 0; k < count; k++) {
		const char *station = words_in(out->language, table[k].station);
		const char *instead = words_in(out->language, table[k].instead);

		reword(&out->title, station, instead);
		reword(&out->ask, station, instead);
		reword(&out->ask_brief, station, instead);
		reword(&out->status, station, instead);
		for (uint16_t i = 0; i < out->lines_len; i++)
			reword(&out->line[i].text, station, instead);
		for (uint16_t i = 0; i < out->items_len; i++)
			if (out->item[i].command == CMD_CALL)
				reword(&out->item[i].text, station, instead);
	}
}

const char *screen_separator(const struct session *s, const struct manifest_contest *c)
{
	for (uint16_t i = 0; i < c->options_len; i++)
		if (strchr(screen_text(s, &c->options[i].name), ',') != NULL)
			return "; ";
	return ", ";
}

/* "1 Ada, 2 Ben". Where options are compared, voters may have given points, so the screens after
 * the contest's own say that the numbers are places. */
static void append_order(struct screen *out, const struct session *s,
                         const struct manifest_contest *c, const uint8_t *at,
                         const char *separator)
{
	const bool is_labelled = manifest_is_compared(c) && s->at != AT_CONTEST;
	char place[64];
	bool is_first = true;

	for (unsigned int rank = 1; rank <= c->options_len; rank++)
		for (uint16_t i = 0; i < c->options_len; i++) {
			if (at[i] != rank)
				continue;
			(void)snprintf(place, sizeof(place),
			               is_labelled ? words_in(screen_language(s), "%sPlace %u: ") : "%s%u ",
			               is_first ? "" : separator, rank);
			screen_append_name(out, place, screen_text(s, &c->options[i].name));
			is_first = false;
		}
}

/* The places in ranking `number` of a contest that has one choice for each ranking. */
static void places_of_ranking(uint8_t at[static LIMIT_OPTIONS], const struct manifest_contest *c,
                              uint32_t number)
{
	struct ranking r;

	ranking_read(&r, number, c->options_len, c->max);
	memset(at, 0, c->options_len);
	for (uint8_t i = 0; i < r.len; i++)
		at[r.option[i]] = (uint8_t)(i + 1);
	mem_wipe(&r, sizeof(r));
}

static const char *list_choices(struct screen *out, const struct session *s, uint16_t place,
                                const uint32_t *value, bool in_lines)
{
	const struct manifest_contest *c = votes_contest(s, place);
	uint16_t first = c->blank ? 1 : 0;
	const uint32_t *option = value + first;
	const char *text = screen_print(out, "%s", "");
	const bool is_order = manifest_is_compared(c) || manifest_is_mixed(c);
	const char *separator = in_lines ? "\n" : screen_separator(s, c);
	uint8_t at[LIMIT_OPTIONS];
	char points[32];

	if (is_order) {
		votes_places_of(at, c, value);
		append_order(out, s, c, at, separator);
	}
	for (uint16_t i = 0; !is_order && i + first < c->ciphertexts_len; i++) {
		if (option[i] == 0)
			continue;
		screen_append(out, "", text[0] == '\0' ? "" : separator);
		if (manifest_is_ranked(c)) {
			places_of_ranking(at, c, i + 1U);
			append_order(out, s, c, at, separator);
		} else {
			screen_append_name(out, "", screen_text(s, &c->choices[i].name));
		}
		if (manifest_has_points(c)) {
			(void)snprintf(points, sizeof(points), "%u", option[i]);
			screen_append(out, words_in(screen_language(s), ": "), points);
		}
	}
	mem_wipe(at, sizeof(at));
	if (manifest_is_mixed(c) && text[0] == '\0' && !mem_is_zero(value, c->width * sizeof(*value)))
		screen_append(out, "", words_in(screen_language(s), "Not a valid ranking"));
	else if (manifest_is_mixed(c) ? text[0] == '\0' : c->blank && value[0] != 0)
		screen_append(out, "", words_left_blank(s, c));
	return text[0] == '\0' ? NULL : text;
}

const char *screen_choices(struct screen *out, const struct session *s, uint16_t place,
                           const uint32_t *value)
{
	return list_choices(out, s, place, value, false);
}

const char *screen_chosen(struct screen *out, const struct session *s, uint16_t place,
                          bool in_lines)
{
	uint32_t value[LIMIT_CHOICES + 1];
	const char *text;

	(void)votes_encrypted(s, place, value);
	text = list_choices(out, s, place, value, in_lines);
	mem_wipe(value, sizeof(value));
	return text;
}

/* --- items ----------------------------------------------------------------------------------- */

static void option_item(const struct session *s, struct screen *out, struct screen_item *item,
                        uint16_t option)
{
	const struct manifest_contest *c = votes_contest(s, s->place);

	item->text = screen_text(s, &c->options[option].name);
	item->detail = words_option(s, out, option);
	item->points = votes_of(s, s->place, option);
	item->points_max = votes_each_max(c);
	item->is_marked = item->points != 0;
	item->rank = votes_in_order(c) ? item->points : 0;
	item->is_shut = item->points >= item->points_max || votes_is_blank(s, s->place) ||
	                votes_total(s, s->place) == votes_max(c);
	item->has_points = item->kind == MENU_OPTION && (s->in_order || votes_in_points(c));
	if (item->has_points && item->rank == 0)
		item->standing = item->points == 0 ? words_in(screen_language(s), "no points") :
		                 screen_print(out, words_in(screen_language(s), "%u of %u"), item->points,
		                              item->points_max);
}

static void contest_item(const struct session *s, struct screen *out, struct screen_item *item,
                         uint16_t place)
{
	enum votes_state state = votes_state(s, place);

	item->text = screen_text(s, &votes_contest(s, place)->title);
	item->detail = words_reviewed(s, out, place, false);
	if (manifest_is_ranked(votes_contest(s, place)))
		item->detail_lines = words_reviewed(s, out, place, true);
	item->is_flagged = state == VOTES_NONE || state == VOTES_TO_BLANK || state == VOTES_TOO_FEW;
}

static const char *letter(struct screen *out, uint32_t code)
{
	char text[8];

	text[unicode_put(text, code)] = '\0';
	return screen_print(out, "%s", text);
}

static void one_item(const struct session *s, struct screen *out, const struct menu_item *m)
{
	struct screen_item *item = &out->item[out->items_len++];

	*item = (struct screen_item){ .kind = m->kind, .place = m->place, .command = m->command,
	                              .slot = m->slot };
	switch (m->kind) {
	case MENU_OPTION:
	case MENU_NAME:
		option_item(s, out, item, (uint16_t)m->slot);
		break;
	case MENU_BLANK:
		words_blank(s, item);
		item->is_marked = votes_is_blank(s, s->place);
		break;
	case MENU_CONTEST:
		contest_item(s, out, item, (uint16_t)m->slot);
		break;
	case MENU_LANGUAGE:
		item->text = words_name(s->c.manifest->languages[m->slot]);
		item->is_marked = s->set.language == m->slot;
		break;
	case MENU_KEY:
		item->text = letter(out, m->slot);
		break;
	case MENU_FIELD:
		item->text = words_in(screen_language(s), "Code");
		break;
	case MENU_ASK:
		item->text = out->title;
		break;
	case MENU_COMMAND:
		words_command(s, out, item);
		break;
	}
}

static void write_items(const struct session *s, struct screen *out)
{
	struct menu m;

	session_menu(s, &m);
	for (uint16_t i = 0; i < m.len; i++)
		one_item(s, out, &m.item[i]);
	out->focus = session_focus(s);
	out->on_minus = s->on_minus;
	out->has_just_chosen = s->has_just_chosen && s->over == OVER_NONE;
	out->select_goes_on = session_select_goes_on(s);
	out->top = session_top(s);
	assert(m.len == 0 || out->focus < m.len);
}

static void write_field(const struct session *s, struct screen *out)
{
	bool is_theirs = session_code_len(s) % GROUP_OURS != 0;

	out->field = screen_print(out, "%s", s->typed);
	out->field_len = (uint16_t)session_code_len(s);
	out->field_group = is_theirs ? GROUP_BELENIOS : GROUP_OURS;
	out->caret = (uint16_t)s->caret;
	out->wrong_at = (uint16_t)s->wrong_at;
}

/* --- where am I ------------------------------------------------------------------------------ */

/* The steps are the code, each contest, the review, casting, and the last screen. */
static void write_steps(const struct session *s, struct screen *out)
{
	const bool is_done = s->at == AT_END && (s->end == END_VOTED || s->end == END_RECORDED);

	if (is_done)
		out->step = out->steps = 1;
	if (s->at < AT_CONTEST || s->at == AT_END)
		return;
	out->steps = (uint16_t)(votes_places(s) + 3);
	out->step = (uint16_t)(s->at == AT_CONTEST ? s->place + 1 :
	                                             out->steps - (s->at < AT_DECIDE ? 2 : 1));
	if (s->at == AT_CONTEST)
		out->progress = screen_print(out, words_in(screen_language(s), "Question %u of %u"),
		                             s->place + 1u, votes_places(s));
}

/* --- the screen ------------------------------------------------------------------------------ */

static void write_base(const struct session *s, struct screen *out)
{
	static void (*const WRITE[AT_COUNT])(const struct session *s, struct screen *out) = {
		[AT_OUT] = words_out,        [AT_START] = words_start_screen, [AT_CREDENTIAL] = words_code,
		[AT_LOOKUP] = words_wait,    [AT_BALLOT] = words_ballot,      [AT_OLD_SLIP] = words_code,
		[AT_OLD_CHECK] = words_wait, [AT_CONTEST] = words_contest,    [AT_REVIEW] = words_review,
		[AT_LOCKING] = words_wait,   [AT_DECIDE] = words_decide,      [AT_CASTING] = words_wait,
		[AT_TESTING] = words_wait,   [AT_OPENED] = words_opened,      [AT_END] = words_end,
	};

	if (!words_remote_screen(s, out))
		WRITE[s->at](s, out);
}

void session_screen(const struct session *s, struct screen *out)
{
	screen_wipe(out);
	out->at = s->at;
	out->over = s->over;
	out->language = screen_language(s);
	out->election = screen_text(s, &s->c.manifest->title);
	if (s->c.manifest->previous.number != 0)
		out->election = screen_print(out, words_in(out->language, "Vote %u: %s"),
		                             s->c.manifest->previous.number,
		                             bidi_isolate(out->election).text);
	out->banner = s->c.manifest->rehearsal ?
	              words_in(screen_language(s), "REHEARSAL - not an election") : NULL;
	out->title = "";
	write_steps(s, out);
	if (s->over == OVER_STAFF) {
		s->c.staff->screen(s->c.staff->ctx, out);
		out->focus = session_focus(s);
		return;
	}
	if (s->over == OVER_NONE)
		write_base(s, out);
	else
		words_over(s, out);
	words_notice(s, out);
	out->is_calm = out->is_calm || s->at == AT_END || s->at == AT_OUT;
	if (session_is_typing(s))
		write_field(s, out);
	write_items(s, out);
	if (s->c.is_meeting)
		words_meeting(out);
	if (s->c.remote != NULL)
		words_remote(s, out);
	out->is_heard = s->set.speaks;
	out->is_waiting = session_is_waiting(s);
}

void screen_wipe(struct screen *s)
{
	/* All but the part of text that was never written: it is large. */
	mem_wipe(s->text, s->text_len < sizeof(s->text) ? s->text_len : sizeof(s->text));
	mem_wipe(s, offsetof(struct screen, text));
}
