/*
 * agenda_file.c: reads questions from a text file (docs/run/meeting.md).
 *
 * Each line is a question, a name, a setting or, after ">", a line of the question's text.  A line
 * that could be two of these is refused.
 *
 * Invariant: a file is added completely or not at all.
 */
#include "tally-server/hosted/election/meeting/agenda/agenda_file.h"

#include "common/base/file.h"
#include "common/prompt/text_file.h"
#include "common/text/answer_names.h"
#include "common/text/bounded.h"
#include "common/text/clean.h"
#include "common/text/fold.h"
#include "common/text/plain.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/body.h"
#include "tally-server/hosted/election/meeting/agenda/doubts.h"
#include "tally-server/hosted/election/meeting/agenda/seats.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"

#include <stdlib.h>
#include <string.h>

enum { FILE_BYTES = 1 << 18, KEY_BYTES = 24 };

/* The marker of a numbered list: "3.", "3)", "(3)" or "c)". */
struct marker {
	unsigned long number;      /* 0: the line has none */
	unsigned int style;        /* equal for the items of one list */
	const char *rest;
};

struct line {
	const char *text;          /* without surrounding spaces */
	size_t indent;
	bool follows_gap;          /* an empty line or a comment precedes it */
	struct marker marker;
};

enum key { SEATS, QUORUM, NEEDED, OF, TIE, COUNT, BALLOT, NAMES, KEYS };

struct parser {
	struct meeting *h;
	struct meeting_question *q;   /* NULL before the first question */
	struct line heading;       /* the line on which q began */
	unsigned int heading_number;
	bool has_majority;         /* q has the setting `needed` */
	unsigned int name_style;   /* the marker style of q's numbered options */
	struct written_rule rule;  /* what q's settings `needed`, `of` and `tie` state */
	const char *setting[KEYS]; /* q's line for each key, or NULL */
};

/* --- lines ----------------------------------------------------------------------------------- */

/* Normalises, in place, the line ends, spaces and invisible characters that editors produce. No
 * replacement is longer than what it replaces. */
static void normalise(char *text)
{
	static const struct { const char *from, *to; } PLAIN[] = {
		{ "\t", " " }, { "\u00a0", " " }, { "\u202f", " " },
	};
	const size_t count = sizeof(PLAIN) / sizeof(PLAIN[0]);
	char *to = text;

	text[clean_text(text, strlen(text))] = '\0';
	while (*text != '\0') {
		size_t i = 0;

		while (i < count && strncmp(text, PLAIN[i].from, strlen(PLAIN[i].from)) != 0)
			i++;
		if (i == count) {
			*to++ = *text++;
			continue;
		}
		text += strlen(PLAIN[i].from);
		*to++ = PLAIN[i].to[0];
	}
	*to = '\0';
}

static struct marker read_marker(const char *text, size_t indent)
{
	const bool has_bracket = text[0] == '(';
	const char *at = text + has_bracket;
	const size_t digits = strspn(at, "0123456789");
	const bool is_letter = *at >= 'a' && *at <= 'z';
	const char *end = at + (is_letter ? 1 : digits);

	if (end == at || digits > 3 || (*end != ')' && (*end != '.' || has_bracket)) ||
	    end[1] == '\0' || (end[1] >= '0' && end[1] <= '9') || (is_letter && end[1] != ' '))
		return (struct marker){ .number = 0 };
	return (struct marker){
		.number = is_letter ? (unsigned long)(*at - 'a' + 1) : strtoul(at, NULL, 10),
		.style = (unsigned int)indent * 8 + has_bracket * 4u + is_letter * 2u + (*end == ')'),
		.rest = end + 1 + strspn(end + 1, " ") };
}

static bool asks(const char *text)
{
	return strchr(text, '?') != NULL;
}

/* --- settings -------------------------------------------------------------------------------- */

/* Each string lists synonyms, separated by "|"; the first is the documented one. Input is
 * normalised with fold_words before it is compared. The values of NEEDED, OF and TIE are only
 * examples, because rule_read reads those. */
static const struct {
	const char *words, *values[4];
} SETTINGS[KEYS] = {
	[SEATS] = { "seats|seat|sitze|sieges|puestos", { NULL } },
	[QUORUM] = { "quorum", { NULL } },
	[NEEDED] = { "needed|majority|mehrheit|majorite|mayoria",
	             { "most|most votes", "half|more than half", "two thirds|2 3",
	               "three quarters|3 4" } },
	[OF] = { "of", { "votes|votes cast", "ballots", "present", "members" } },
	[TIE] = { "tie", { "run-off|run off|runoff", "lot|lots" } },
	[COUNT] = { "count", { "heads", "shares", "both" } },
	[BALLOT] = { "ballot", { "choose", "rank|ranked" } },
	[NAMES] = { "names", { "people", "things" } },
};

static bool is_one_of(const char *text, const char *words)
{
	char folded[FOLD_BYTES];

	fold_words(folded, text);
	for (size_t len; words != NULL && *words != '\0'; words += len + (words[len] == '|'))
		if ((len = strcspn(words, "|")) == strlen(folded) && strncmp(words, folded, len) == 0)
			return strpbrk(text, "([") == NULL;   /* fold_words ignores what is in brackets */
	return false;
}

static int find_value(enum key key, const char *value)
{
	for (int i = 0; i < 4; i++)
		if (is_one_of(value, SETTINGS[key].values[i]))
			return i;
	return -1;
}

/* Splits "key: value" or "key = value".  False: the line has another form. */
static bool split(char key[static KEY_BYTES], const char **value, const char *text)
{
	const size_t len = strcspn(text, ":=");

	if (text[len] == '\0' || len >= KEY_BYTES)
		return false;
	(void)snprintf(key, KEY_BYTES, "%.*s", (int)len, text);
	*value = text + len + 1 + strspn(text + len + 1, " ");
	return true;
}

static enum key find_key(const char *word)
{
	enum key key = SEATS;

	while (key < KEYS && !is_one_of(word, SETTINGS[key].words))
		key++;
	return key;
}

static enum status refuse_value(enum key key, const char *value, struct fault *fault)
{
	char list[MEETING_NAME] = "";

	for (int i = 0; i < 4 && SETTINGS[key].values[i] != NULL; i++)
		bounded_append(list, sizeof(list), ", ", "%.*s", (int)strcspn(SETTINGS[key].values[i], "|"),
		               SETTINGS[key].values[i]);
	for (const struct count_rule *const *r = COUNT_RULES; key == BALLOT && *r != NULL; r++)
		if (meeting_find_method((*r)->name) != NULL)
			bounded_append(list, sizeof(list), ", ", "%s", (*r)->name);
	if (list[0] == '\0')
		return chair_refuse(fault, "Type a whole number from %u to %u, with digits only.",
		                    0u, (unsigned int)MEETING_MEMBERS);
	return chair_refuse(fault, "The value \"%.60s\" is not known. Use one of these: %s.",
	                    value, list);
}

static enum status refuse_conflict(const char *line, const char *earlier, struct fault *fault)
{
	return chair_refuse(fault, "\"%.60s\" conflicts with \"%.60s\" above it.", line, earlier);
}

/* Reads `needed`, `of` or `tie`. end_question applies them. */
static enum status state_rule(struct parser *p, enum key key, const char *value, const char *line,
                              struct fault *fault)
{
	struct written_rule rule;
	enum rule_part part = key == OF ? RULE_PART_BASE : RULE_PART_TIE;

	if (key == NEEDED && meeting_read_majority(&rule, value, fault) != ST_OK)
		return strpbrk(value, " 0123456789") != NULL ? ST_AGAIN : refuse_value(key, value, fault);
	if (key != NEEDED && (rule_read(&rule, value, 1U << part, fault) != ST_OK || rule.parts == 0))
		return refuse_value(key, value, fault);
	if (key != NEEDED)
		meeting_say_remark(&rule);
	p->has_majority = p->has_majority || key == NEEDED;
	if ((part = rule_merge(&p->rule, &rule)) == RULE_PARTS)
		return ST_OK;
	return refuse_conflict(line,
	                       part == RULE_PART_TIE                            ? p->setting[TIE] :
	                       part == RULE_PART_BASE && p->setting[OF] != NULL ? p->setting[OF] :
	                                                                          p->setting[NEEDED],
	                       fault);
}

/* Also reads words, such as "two (2)". */
static bool read_seats(unsigned long *out, const char *text)
{
	return talk_number(out, text, "") || (*out = rule_read_number(text, RULE_PART_SEATS)) > 0;
}

static enum status apply_setting(struct parser *p, enum key key, const char *value,
                                 const char *line, struct fault *fault)
{
	const int choice = find_value(key, value);
	const char *earlier = p->setting[key];
	struct meeting_question *q = p->q;
	unsigned long number = 0;
	char word[FOLD_BYTES];

	if (key == NEEDED || key == OF || key == TIE)
		return state_rule(p, key, value, line, fault);
	if (earlier != NULL && !fold_is_same(earlier, line))
		return refuse_conflict(line, earlier, fault);
	fold_words(word, value);
	if (key == BALLOT && strpbrk(value, "([") == NULL &&
	    (q->ranked = meeting_find_method(word)) != NULL)
		return ST_OK;
	if (key == QUORUM && value[0] != '\0')
		return meeting_parse_quorum(q, value, fault);
	if (key == SEATS ? !read_seats(&number, value) || number > MEETING_MEMBERS : choice < 0)
		return refuse_value(key, value, fault);
	if (key == SEATS)
		q->seats = (unsigned int)number;
	else if (key == COUNT)
		q->count_by = (enum meeting_count_by)choice;
	else if (key == BALLOT)
		q->ranked = plan_default_rule(choice == 1, false);
	else
		q->has_things = choice == 1;
	return ST_OK;
}

/* "Motion: buy a boat" is a question, but "winners: 2" is probably meant as a setting. */
static bool resembles_setting(const struct line *l, const char *key, const char *value)
{
	unsigned long number;

	if (asks(l->text) || l->marker.number > 0)
		return false;
	for (enum key k = SEATS; k < KEYS; k++)
		if (find_value(k, value) >= 0)
			return true;
	return !l->follows_gap && ((key[0] >= 'a' && key[0] <= 'z') || talk_number(&number, value, ""));
}

/* Reads "1 Acme: Ada; Ben". */
static enum status read_cap(struct meeting_question *q, const char *value, struct fault *fault)
{
	char text[(MEETING_OPTIONS + 2) * MEETING_NAME], *names = text;
	const bool fits = bounded_printf(text, sizeof(text), "%s", value);
	const char *number = strsep(&names, " ");
	char *name = strsep(&names, ":");
	unsigned long max;
	enum status st;

	if (!fits || names == NULL || !talk_number(&max, number, ""))
		return chair_refuse(fault, "Write this setting like \"%s\".", "cap: 1 Acme: Ada; Ben");
	st = meeting_add_cap(q, format_trim(name, " "), max, fault);
	while (st == ST_OK && (name = strsep(&names, ";")) != NULL)
		st = meeting_join_cap(q, format_trim(name, " "), fault);
	return st;
}

/* These count only in a line that resembles a setting: "Reopen: the pool" is a question. */
static enum status apply_rule(struct meeting_question *q, const char *word, const char *value,
                              struct fault *fault)
{
	if (is_one_of(word, "cap"))
		return read_cap(q, value, fault);
	if (is_one_of(word, "no further places")) {
		q->rules.no_further_places = meeting_is_yes(value);
		return meeting_is_yes(value) || meeting_is_no(value) ? ST_OK :
		       chair_refuse(fault, "Write this setting like \"%s\".", "no further places: yes");
	}
	if (is_one_of(word, "as written"))
		return meeting_confirm_text(q, value) ? ST_OK :
		       chair_refuse(fault, "Write this setting like \"%s\".", "as written: Blanc");
	if (!is_one_of(word, "reopen|re open"))
		return chair_refuse(fault, "\"%s\" is not a setting. The settings are: %s. If the line is "
		                    "a question, end it with a question mark.", word,
		                    "seats, needed, of, quorum, tie, count, ballot, names, reopen, cap, "
		                    "no further places, as written");
	if (value[0] == '\0' || meeting_is_yes(value) || meeting_is_no(value))
		return chair_refuse(fault, "Write this setting like \"%s\".", "reopen: None of the above");
	if (q->rules.reopen > 0)
		return chair_refuse(fault, "%s is listed twice.", word);
	return meeting_set_reopen(q, value, fault);
}

/* --- questions ------------------------------------------------------------------------------- */

/* Refuses a question that contradicts itself. */
static enum status end_question(struct parser *p, struct fault *fault)
{
	struct meeting_question *q = p->q;
	struct quorum_share share;

	if (q == NULL)
		return ST_OK;
	meeting_detect_motion(q);
	meeting_trim_body(q->rules.body);
	if (q->ranked != NULL && p->has_majority)
		return chair_refuse(fault, "The settings of \"%s\" cannot be used together or with this "
		                    "list of members.", q->text);
	if (!p->has_majority)
		q->needed = meeting_usual_majority(q->seats);
	if (meeting_set_majority(q, &p->rule, fault) != ST_OK)
		return ST_AGAIN;
	if (p->rule.share.denominator > 0 && strchr(p->rule.amount, '%') == NULL &&
	    (q->needed = rule_needed(&share, &p->rule)) != NEEDED_OTHER)
		q->majority = (struct meeting_quorum){ .amount = "" };
	q->draws_lots = p->rule.value[RULE_PART_TIE] != 0;
	/* A draft is asked once, at its start. */
	if (p->h->has_cards && p->setting[COUNT] == NULL &&
	    meeting_check_unsaid_count(p->h, q, fault) != ST_OK)
		return ST_AGAIN;
	return meeting_check_question(p->h, q, fault);
}

static enum status begin_question(struct parser *p, const struct line *l, unsigned int number,
                                  struct fault *fault)
{
	struct meeting *h = p->h;

	if (meeting_check_room(h, fault) != ST_OK)
		return ST_AGAIN;
	if (text_check(l->text, strlen(l->text), MEETING_TEXT - 1) != ST_OK)
		return chair_refuse(fault, "Save the agenda as plain text (UTF-8), with at most %d "
		                    "characters in a line.", MEETING_TEXT - 1);
	*p = (struct parser){ .h = h,
		                  .q = &h->question[h->questions++],
		                  .heading = *l,
		                  .heading_number = number };
	*p->q = (struct meeting_question){ .seats = 1,
		                               .has_things = answer_title_asks_for_things(l->text) };
	memcpy(p->q->text, l->text, strlen(l->text) + 1);
	return ST_OK;
}

enum role { QUESTION, NAME, UNCLEAR };

/* Does a line without a bullet begin a question, or does it belong to the one before? */
static enum role find_role(const struct parser *p, const struct line *l)
{
	const struct marker *m = &l->marker, *heading = &p->heading.marker;

	if (p->q == NULL || asks(l->text))
		return QUESTION;
	if (m->number == 0)
		return !l->follows_gap && (l->indent > p->heading.indent ||
		                           (p->q->names == 0 && answer_title_asks_for_names(p->q->text))) ?
		           UNCLEAR :
		           QUESTION;
	if (m->number != p->q->names + 1 || (p->q->names > 0 && m->style != p->name_style))
		return l->follows_gap || (heading->number > 0 && m->style == heading->style) ? QUESTION :
		       UNCLEAR;
	if (m->number == heading->number + 1 && heading->number > 0 && m->style == heading->style)
		return l->follows_gap ? QUESTION : UNCLEAR;
	if (p->q->names > 0 || l->indent > p->heading.indent || answer_title_asks_for_names(p->q->text))
		return NAME;
	return heading->number > 0 && !l->follows_gap ? NAME : UNCLEAR;
}

/* Reads a line as an option or setting of the current question. ST_NOT_FOUND: the line begins a
 * new question instead. */
static enum status read_detail(struct parser *p, const struct line *l, struct fault *fault)
{
	const char *name = meeting_skip_bullet(l->text), *value = "";
	char word[KEY_BYTES] = "";
	const bool is_pair = !asks(name) && split(word, &value, name);
	const enum key key = is_pair ? find_key(word) : KEYS;
	enum role role;

	if (p->q == NULL && (key < KEYS || name != l->text))
		return chair_refuse(fault, "\"%.60s\" does not follow a question. Write each question on a "
		                    "line of its own without a bullet, and its names and settings below "
		                    "it.", l->text);
	if (key < KEYS) {
		const enum status st = apply_setting(p, key, value, name, fault);

		p->setting[key] = name;
		return st;
	}
	if (name != l->text)
		return meeting_add_name(p->q, name, fault);
	if ((role = find_role(p, l)) == NAME) {
		p->name_style = l->marker.style;
		return meeting_add_name(p->q, l->marker.rest, fault);
	}
	if (p->q != NULL && is_pair && resembles_setting(l, word, value))
		return apply_rule(p->q, format_trim(word, " "), value, fault);
	if (role == UNCLEAR)
		return chair_refuse(fault, "It is not clear whether \"%.60s\" is a name or a new question. "
		                    "Begin a name with a hyphen, and end a question with a question mark.",
		                    l->text);
	return ST_NOT_FOUND;
}

/* Returns the number of the line that was refused, or 0. */
static unsigned int read_lines(struct meeting *h, char *text, struct fault *fault)
{
	struct parser p = { .h = h };
	unsigned int number = 0;
	bool follows_gap = true;

	for (char *raw; (raw = strsep(&text, "\n")) != NULL;) {
		struct line l = { .indent = strspn(raw, " "), .follows_gap = follows_gap };
		enum status st;

		number++;
		l.text = format_trim(raw, " ");
		if ((follows_gap = l.text[0] == '\0' || l.text[0] == '#'))
			continue;
		if (l.text[0] == '>' && p.q != NULL) {
			if (meeting_add_body_line(p.q->rules.body, l.text + 1 + (l.text[1] == ' '), fault) !=
			    ST_OK)
				return number;
			continue;
		}
		l.marker = read_marker(l.text, l.indent);
		if ((st = read_detail(&p, &l, fault)) == ST_NOT_FOUND && end_question(&p, fault) != ST_OK)
			return p.heading_number;
		if (st == ST_AGAIN ||
		    (st == ST_NOT_FOUND && begin_question(&p, &l, number, fault) != ST_OK))
			return number;
	}
	return end_question(&p, fault) == ST_OK ? 0 : p.heading_number;
}

/* Removes the numbers of a numbered agenda, which would be shown beside the meeting's own. A number
 * that is not part of such a sequence may be part of the question, as in "1. Mai". */
static bool remove_numbers(struct meeting *h, unsigned int first)
{
	unsigned long last = 0;

	for (unsigned int i = first; i < h->questions; i++) {
		const struct marker m = read_marker(h->question[i].text, 0);

		if (m.number <= last || m.rest[0] == '\0')
			return false;
		last = m.number;
	}
	if (h->questions < first + 2)
		return false;
	for (struct meeting_question *q = h->question + first; q < h->question + h->questions; q++) {
		const char *rest = read_marker(q->text, 0).rest;

		if (rest != NULL)
			memmove(q->text, rest, strlen(rest) + 1);
	}
	return true;
}

/* The warnings come last, so that the questions do not push them off the screen. */
static void show_added(struct meeting *h, unsigned int first)
{
	for (unsigned int i = first; i < h->questions; i++) {
		meeting_join_office(h, &h->question[i]);
		meeting_show_question(h, &h->question[i]);
	}
	chair_gap();
	for (unsigned int i = first; i < h->questions; i++)
		meeting_warn_about(h, &h->question[i]);
	chair_say(h->questions > first ? TALK_OK : TALK_WAIT,
	          words_count(words_locale(), "%u question was added.", "%u questions were added.",
	                      h->questions - first), h->questions - first);
}

static enum status add_text(struct meeting *h, char *text, struct fault *fault)
{
	const unsigned int before = h->questions;
	unsigned int refused;

	normalise(text);
	if ((refused = read_lines(h, text, fault)) > 0) {
		h->questions = before;
		fault_next(fault, talk_word("No question was added. Correct the agenda near line %u."),
		           refused);
		return ST_AGAIN;
	}
	if (remove_numbers(h, before))
		chair_say(TALK_PLAIN, "The numbers before the questions were left out, because Kalpis "
		                      "numbers them itself.");
	show_added(h, before);
	return h->questions > before ? meeting_save(h, fault) : ST_AGAIN;
}

enum status meeting_paste_agenda(struct meeting *h, char *text, struct fault *fault)
{
	return add_text(h, text, fault);
}

enum status meeting_read_agenda(struct meeting *h, const char *path, struct fault *fault)
{
	uint8_t *bytes = NULL;
	char *text = NULL;
	size_t len;
	enum status st = file_read(path, &bytes, &len, FILE_BYTES);

	if (st == ST_OK && text_file_decode(&bytes, &len, path, NULL, false, fault) != ST_OK)
		st = ST_AGAIN;
	else if (st != ST_OK || plain_copy(&text, &len, bytes, len, PLAIN_COMPOSED) != ST_OK)
		st = chair_refuse(fault, "The agenda \"%s\" cannot be read. It must be a plain text file "
		                  "(UTF-8).", path);
	else
		st = add_text(h, text, fault);
	free(bytes);
	free(text);
	return st;
}
