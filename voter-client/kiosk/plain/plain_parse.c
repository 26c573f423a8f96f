/*
 * plain_parse.c: what a typed line means: see plain.h.
 */
#include "voter-client/kiosk/plain/plain.h"

#include "common/text/number.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "voter-client/kiosk/session/votes.h"

#include <ctype.h>
#include <string.h>

/* A word of a line.  Borrowed. */
struct word {
	const char *at;
	size_t len;
};

/* Where a line is looked at. */
struct reading {
	struct session_event *event;
	uint32_t *values;
	const struct session *s;
	const char *language;
	const char *line;
	const char *end;
};

/* --- words ----------------------------------------------------------------------------------- */

static bool is_space(char c)
{
	return c == ' ' || c == '\t' || c == '\r' || c == ',';
}

/* The next word; false at the end.  Commas count as spaces. */
static bool next_word(struct word *w, const char **pos, const char *end)
{
	while (*pos < end && is_space(**pos))
		++*pos;
	w->at = *pos;
	while (*pos < end && !is_space(**pos))
		++*pos;
	w->len = (size_t)(*pos - w->at);
	return w->len > 0;
}

static bool is_same(const char *a, const char *b, size_t len)
{
	for (size_t i = 0; i < len; i++)
		if (tolower((unsigned char)a[i]) != tolower((unsigned char)b[i]))
			return false;
	return true;
}

static bool is_text(const struct word *w, const char *known)
{
	return known != NULL && strlen(known) == w->len && is_same(w->at, known, w->len);
}

/* In English, which scripts type, or in the language of the session. */
static bool is_word(const struct reading *r, const struct word *w, const char *known)
{
	return is_text(w, known) || is_text(w, words_in(r->language, known));
}

static bool is_number(const struct word *w, uint32_t *out, uint32_t max)
{
	uint64_t n;

	if (number_decode(&n, w->at, w->len, max) != ST_OK)
		return false;
	*out = (uint32_t)n;
	return true;
}

static enum plain_wish event_of(const struct reading *r, enum session_event_kind kind,
                                uint32_t number, uint32_t value)
{
	*r->event = (struct session_event){ .kind = kind, .number = number, .value = value };
	return PLAIN_EVENT;
}

static enum plain_wish strange(const struct reading *r)
{
	return event_of(r, EV_BAD_INPUT, 0, 0);
}

/* --- numbers of options ---------------------------------------------------------------------- */

/* "2" or "2=5". */
static bool is_choice(const struct word *w, const struct manifest_contest *c, uint32_t *option,
                      uint32_t *points)
{
	const char *equals = memchr(w->at, '=', w->len);
	struct word left = *w, right = { NULL, 0 };

	*points = 1;
	if (equals != NULL) {
		left.len = (size_t)(equals - w->at);
		right = (struct word){ equals + 1, w->len - left.len - 1 };
		if (!votes_in_points(c) || !is_number(&right, points, LIMIT_EACH_MAX))
			return false;
	}
	return is_number(&left, option, manifest_named(c)) && *option >= 1;
}

static const struct manifest_contest *begin_answer(const struct reading *r, bool is_whole)
{
	const struct session *s = r->s;
	const struct manifest_contest *c = votes_contest(s, s->place);

	mem_wipe(r->values, (LIMIT_CHOICES + 1) * sizeof(*r->values));
	if (!is_whole)
		memcpy(r->values, s->value + votes_blank_slot(s, s->place),
		       c->ciphertexts_len * sizeof(*r->values));
	*r->event = (struct session_event){ .kind = EV_ANSWER, .values = r->values,
	                                    .values_len = c->ciphertexts_len };
	return c;
}

/* Several numbers at once: all of them are chosen, or nothing changes. */
static enum plain_wish answer(const struct reading *r, bool is_whole)
{
	const struct manifest_contest *c = begin_answer(r, is_whole);
	uint32_t *option = r->values + (c->blank ? 1 : 0), which, points;
	bool seen[LIMIT_OPTIONS] = { false };
	const char *pos = r->line;
	uint32_t rank = 0;
	struct word w;

	while (next_word(&w, &pos, r->end)) {
		if (!is_choice(&w, c, &which, &points) || seen[which - 1] ||
		    (votes_in_points(c) && memchr(w.at, '=', w.len) == NULL))
			return strange(r);
		seen[which - 1] = true;
		option[which - 1] = votes_in_order(c) ? ++rank : points;
	}
	return PLAIN_EVENT;
}

static enum plain_wish take_away(const struct reading *r, const struct word *w)
{
	const struct session *s = r->s;
	const struct manifest_contest *c = votes_contest(s, s->place);
	uint32_t which;

	if (!is_number(w, &which, manifest_named(c)) || which == 0 ||
	    votes_of(s, s->place, (uint16_t)(which - 1)) == 0)
		return strange(r);
	return votes_in_points(c) ? event_of(r, EV_POINTS, which - 1, 0) :
	                            event_of(r, EV_OPTION, which - 1, 0);
}

static enum plain_wish choose(const struct reading *r, uint32_t option)
{
	const struct session *s = r->s;

	if (!votes_in_points(votes_contest(s, s->place)) &&
	    votes_of(s, s->place, (uint16_t)option) != 0) {
		(void)event_of(r, EV_BAD_INPUT, option, 0);
		return PLAIN_HAS;
	}
	return event_of(r, EV_OPTION, option, 0);
}

/* One number: it is added to what was given.  "2 4" and "2=4": so many points. */
static bool is_one(const struct reading *r, enum plain_wish *wish)
{
	const struct manifest_contest *c = votes_contest(r->s, r->s->place);
	const char *pos = r->line;
	uint32_t which, points, more;
	struct word w, behind, rest;

	if (!next_word(&w, &pos, r->end) || !is_choice(&w, c, &which, &points))
		return false;
	if (!next_word(&behind, &pos, r->end)) {
		*wish = memchr(w.at, '=', w.len) != NULL ? event_of(r, EV_POINTS, which - 1, points) :
		                                           choose(r, which - 1);
		return true;
	}
	if (!votes_in_points(c) || memchr(r->line, '=', (size_t)(r->end - r->line)) != NULL ||
	    next_word(&rest, &pos, r->end) || !is_number(&behind, &more, LIMIT_EACH_MAX))
		return false;
	*wish = event_of(r, EV_POINTS, which - 1, more);
	return true;
}

/* --- names ----------------------------------------------------------------------------------- */

/* The first letter whatever its accent, the others as they are. */
static bool begins_with(const char *text, const struct word *w)
{
	size_t first = text_next(text, strlen(text)), typed = text_next(w->at, w->len);

	if (first == 0 || text_initial(text, strlen(text)) != text_initial(w->at, w->len))
		return false;
	return strlen(text + first) >= w->len - typed &&
	       is_same(text + first, w->at + typed, w->len - typed);
}

static bool has_word(const char *name, const struct word *w)
{
	for (; *name != '\0'; name += strcspn(name, " -")) {
		name += strspn(name, " -");
		if (begins_with(name, w))
			return true;
	}
	return false;
}

bool plain_has_words(const char *name, const char *words, size_t len)
{
	const char *pos = words;
	struct word w;

	while (next_word(&w, &pos, words + len))
		if (!has_word(name, &w))
			return false;
	return true;
}

/* A name, or so much of it that no other has it: "no" answers a contest of yes and no. */
static enum plain_wish name(const struct reading *r)
{
	const struct manifest_contest *c = votes_contest(r->s, r->s->place);
	size_t len = (size_t)(r->end - r->line);
	uint32_t found = 0, count = 0;

	for (uint16_t i = 0; i < manifest_named(c); i++) {
		const char *name_of = c->options[i].name.in[r->s->set.language];

		if (strlen(name_of) == len && is_same(name_of, r->line, len))
			return choose(r, i);
		if (plain_has_words(name_of, r->line, len)) {
			found = i;
			count++;
		}
	}
	if (count > 1)
		return PLAIN_NAMES;
	return count == 1 ? choose(r, found) : strange(r);
}

/* --- contests -------------------------------------------------------------------------------- */

static enum plain_wish empty(const struct reading *r, bool is_blank)
{
	const struct manifest_contest *c = begin_answer(r, true);

	if (is_blank && !c->blank)
		return strange(r);
	r->values[0] = is_blank ? 1 : 0;
	return PLAIN_EVENT;
}

/* Answers may be numbers: "How many?  1: three.  2: 5.  3: 1."  Is one called so? */
static bool is_called(const struct reading *r, const struct word *w, uint32_t *option)
{
	const struct manifest_contest *c = votes_contest(r->s, r->s->place);

	for (*option = 0; *option < manifest_named(c); ++*option)
		if (is_text(w, c->options[*option].name.in[r->s->set.language]))
			return true;
	return false;
}

/* Where a number and a name of that kind disagree, nobody guesses.  False: they do not. */
static bool is_doubtful(const struct reading *r, const struct word *w, enum plain_wish *wish)
{
	const struct manifest_contest *c = votes_contest(r->s, r->s->place);
	uint32_t named, number;

	if (!is_called(r, w, &named))
		return false;
	if (!is_number(w, &number, manifest_named(c)) || number == 0) {
		*wish = choose(r, named);
		return true;
	}
	(void)event_of(r, EV_BAD_INPUT, number - 1, named);
	*wish = PLAIN_DOUBT;
	return number - 1 != named;
}

/* "number 3", "name 3", "details 3" */
static bool is_explicit(const struct reading *r, const struct word *first, const struct word *what,
                        enum plain_wish *wish)
{
	const struct manifest_contest *c = votes_contest(r->s, r->s->place);
	uint32_t option;

	if (is_word(r, first, WORDS("name")) && is_called(r, what, &option)) {
		*wish = choose(r, option);
		return true;
	}
	if (is_word(r, first, "details") && is_number(what, &option, manifest_named(c)) &&
	    option > 0 && session_has_statement(r->s, (uint16_t)(option - 1))) {
		*wish = event_of(r, EV_STATEMENT, option - 1, 0);
		return true;
	}
	if (!is_word(r, first, WORDS("number")) || !is_number(what, &option, manifest_named(c)) ||
	    option == 0)
		return false;
	*wish = choose(r, option - 1);
	return true;
}

static enum plain_wish contest(const struct reading *r, const struct word *first, const char *pos,
                               enum plain_typist typist)
{
	const char *behind = pos;
	enum plain_wish wish;
	struct word next;
	bool is_alone = !next_word(&next, &behind, r->end);

	if (is_alone && typist == PLAIN_PERSON && is_doubtful(r, first, &wish))
		return wish;
	if (!is_alone && is_explicit(r, first, &next, &wish))
		return wish;
	if (is_word(r, first, WORDS("names")) || is_text(first, "more"))
		return PLAIN_MORE;
	if (is_word(r, first, WORDS("blank")) || is_word(r, first, WORDS("none")))
		return empty(r, is_word(r, first, "blank"));
	if (is_word(r, first, WORDS("minus")) && next_word(&next, &pos, r->end))
		return take_away(r, &next);
	if (first->at[0] == '-' && first->len > 1) {
		next = (struct word){ first->at + 1, first->len - 1 };
		return take_away(r, &next);
	}
	if (!isdigit((unsigned char)first->at[0]))
		return name(r);
	if (typist != PLAIN_WHOLE && is_one(r, &wish))
		return wish;
	return answer(r, typist == PLAIN_WHOLE || votes_in_order(votes_contest(r->s, r->s->place)));
}

/* --- commands -------------------------------------------------------------------------------- */

/* The screen's own commands by their words, and stop, next and review wherever they can be. */
static bool parse_command(const struct reading *r, const struct word *w)
{
	static const enum session_command known[] = {
		CMD_NEXT, CMD_BACK, CMD_REVIEW, CMD_LOCK, CMD_CAST, CMD_TEST, CMD_CHANGE, CMD_AGAIN,
		CMD_STOP, CMD_OK, CMD_DONE, CMD_ALL, CMD_CALL, CMD_MINE, CMD_DETAILS, CMD_CHECK,
		CMD_ELSEWHERE,
	};

	for (size_t i = 0; i < sizeof(known) / sizeof(known[0]); i++) {
		enum session_command c = known[i];

		if (!is_text(w, plain_word("en", c)) && !is_text(w, plain_word(r->language, c)))
			continue;
		/* In a contest, these may be names. */
		if ((c == CMD_CHECK && r->s->at != AT_END) || (c == CMD_ELSEWHERE && r->s->at < AT_DECIDE))
			continue;
		if (c == CMD_AGAIN && r->s->at == AT_END)
			c = CMD_VOTE_NOW;
		if (c == CMD_BACK && r->s->over != OVER_NONE)
			c = CMD_CLOSE;
		(void)event_of(r, EV_COMMAND, c, 0);
		return true;
	}
	return false;
}

/* "yes" and "no" answer the question that stands; in a contest they may be names. */
static bool parse_yes_no(const struct reading *r, const struct word *w)
{
	const struct session *s = r->s;
	bool is_yes = is_word(r, w, WORDS("yes"));
	enum session_command command = CMD_NONE;

	if ((!is_yes && !is_word(r, w, WORDS("no"))) || (s->at == AT_CONTEST && s->over == OVER_NONE))
		return false;
	if (s->over == OVER_STOP)
		command = is_yes ? CMD_LEAVE : CMD_STAY;
	else if (s->over == OVER_STILL)
		command = is_yes ? CMD_STILL : CMD_NONE;
	else if (s->over == OVER_TEST)
		command = is_yes ? CMD_OPEN : CMD_STAY;
	else if (s->at == AT_BALLOT || s->at == AT_OPENED || session_asks_paper(s))
		command = is_yes ? CMD_YES : CMD_NO;
	(void)event_of(r, command == CMD_NONE ? EV_BAD_INPUT : EV_COMMAND, command, 0);
	return true;
}

/* "deutsch" or "de". */
static bool parse_language(const struct reading *r, const struct word *w)
{
	const struct manifest *m = r->s->c.manifest;

	for (uint16_t i = 0; m->languages_len > 1 && i < m->languages_len; i++)
		if (is_text(w, m->languages[i]) || is_text(w, words_name(m->languages[i]))) {
			(void)event_of(r, EV_BAD_INPUT, i, 0);
			return true;
		}
	return false;
}

static enum plain_wish parse_other(const struct reading *r, const struct word *first,
                                   const char *pos, enum plain_typist typist)
{
	const struct session *s = r->s;
	uint32_t number;

	if (s->c.may_leave && s->at == AT_CREDENTIAL &&
	    is_text(first, plain_word(r->language, CMD_STOP)))
		return event_of(r, EV_COMMAND, CMD_STOP, 0);
	if (session_is_typing(s)) {
		*r->event = (struct session_event){ .kind = EV_LINE, .text = r->line,
		                                    .text_len = (size_t)(r->end - r->line) };
		return PLAIN_EVENT;
	}
	if (s->at == AT_CONTEST && s->over == OVER_NONE)
		return contest(r, first, pos, typist);
	if (s->at == AT_REVIEW && s->over == OVER_NONE &&
	    is_number(first, &number, LIMIT_STYLE_CONTESTS) && number >= 1)
		return event_of(r, EV_EDIT, number - 1, 0);
	return strange(r);
}

/* In other languages the word that calls a poll worker is the one for help. */
static bool asks_for_help(const struct reading *r, const struct word *w)
{
	return is_text(w, "help") ||
	       (!session_offers(r->s, CMD_CALL) && is_text(w, plain_word(r->language, CMD_CALL)));
}

enum plain_wish plain_parse(struct session_event *event, uint32_t *values,
                            const struct session *s, enum plain_typist typist, const char *line,
                            size_t len)
{
	const struct reading r = { .event = event, .values = values, .s = s,
	                           .language = s->c.manifest->languages[s->set.language],
	                           .line = line, .end = line + len };
	const char *pos = line, *behind;
	struct word first, more;
	bool is_alone;

	(void)strange(&r);
	if (!next_word(&first, &pos, r.end))
		return s->at == AT_END && s->over == OVER_NONE && !session_is_sending(s) ?
		       event_of(&r, EV_COMMAND, CMD_DONE, 0) : PLAIN_AGAIN;
	behind = pos;
	/* Four letters of a code may be any word. */
	if (s->over == OVER_PROOF)
		return parse_other(&r, &first, behind, typist);
	is_alone = !next_word(&more, &pos, r.end);
	if (is_alone && is_word(&r, &first, WORDS("spell")))
		return PLAIN_SPELL;
	/* A question says what can be typed. */
	if (is_word(&r, &first, WORDS("again")) || (is_alone && asks_for_help(&r, &first)))
		return PLAIN_AGAIN;
	if (is_alone && parse_language(&r, &first))
		return PLAIN_LANGUAGE;
	/* A code with spaces, or a name, may begin like a command. */
	if (is_alone && (parse_command(&r, &first) || parse_yes_no(&r, &first)))
		return PLAIN_EVENT;
	return parse_other(&r, &first, behind, typist);
}
