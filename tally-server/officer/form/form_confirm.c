/*
 * form_confirm.c: shows a summary of the election before it is created, and lets the user correct
 * each setting by its line number.
 */
#include "tally-server/officer/form/form_ask.h"

#include "common/base/clock.h"
#include "common/define/names.h"
#include "common/define/rule_words.h"
#include "common/desk/answer.h"
#include "common/desk/handover.h"
#include "common/desk/saved_answers.h"
#include "common/text/moment.h"
#include "common/words/words.h"
#include "tally-server/officer/form/form_slate.h"

#include <stdio.h>
#include <string.h>

enum { USUAL_MINIMUM = 10 };   /* the default of publish_min (formats-files.md 2.1) */

/* Maps each numbered line of the summary to the setting that it shows. */
struct lines {
	struct {
		enum form_part part;
		uint16_t contest;
	} of[LIMIT_CONTESTS + 8];
	unsigned int count;
	bool is_file;
};

/* Prints a line that can be corrected, with its number, and records which setting it shows. */
static void say_line(struct lines *l, enum form_part part, uint16_t contest, const char *text)
{
	l->of[l->count].part = part;
	l->of[l->count].contest = contest;
	l->count++;
	if (l->is_file)   /* corrections are made in the file, so no number is needed */
		talk_say(TALK_LIST, "%s", text);
	else
		talk_say(TALK_LIST, "%u  %s", l->count, text);
}

static void say_contest(struct lines *l, const struct plan *p, uint16_t index)
{
	const struct plan_contest *c = &p->contest[index];
	char text[TALK_LINE];

	(void)snprintf(text, sizeof(text), c->ranked != NULL ?
	               talk_word("%s [voters rank the names; %u to be elected]") :
	                         talk_word("%s [choose %u]"),
	               c->title.in[0], c->max);
	say_line(l, FORM_PART_CONTEST, index, text);
	if (c->may_be_equal)
		talk_say(TALK_LIST, "      [voters give points, and candidates are compared in pairs; no "
		         "rankings are published]");
	else if (plan_is_compared(c))
		talk_say(TALK_LIST, "      [candidates are compared in pairs; no rankings are published]");
	else if (c->ranked != NULL)
		talk_say(TALK_LIST, "      [votes transfer to next choices; all rankings are published]");
	if (c->ranked != NULL && c->ranked != plan_default_rule(true, plan_is_compared(c)))
		talk_say(TALK_LIST, "      [%s]", talk_word(c->ranked->title));
	for (uint16_t i = 0; i < c->options; i++)
		talk_say(TALK_LIST, c->rules.seats == 1 && !c->has_no_blank &&
		         strcmp(names_answer(c->option[i].name.in[0]), "abstain") == 0 ?
		         WORDS("      %s [counts as a vote, and can defeat a motion; a blank does not]") :
		         "      %s", c->option[i].name.in[0]);
	if (c->spares > 0)
		talk_say(TALK_LIST,
		         words_count(words_locale(),
		                     "      [%u free place for a candidate who is named before the polls "
		                     "open]",
		                     "      [%u free places for candidates who are named before the polls "
		                     "open]", c->spares),
		         c->spares);
	if (!c->has_no_blank || c->ranked != NULL)
		talk_say(TALK_LIST, "      [or a blank vote]");
	for (uint16_t i = 0; p->units > 1 && i < p->styles; i++)
		if ((p->style[i].contests >> index & 1) != 0)
			talk_say(TALK_LIST, "      [for voters in %s]", p->unit[p->style[i].unit].name.in[0]);
}

/* Prints the voting hours, if they are set. Returns false if the closing time has passed. */
static bool say_hours(const struct plan *p)
{
	char opens[CLOCK_TEXT_BYTES], closes[CLOCK_TEXT_BYTES];
	uint32_t from, to;

	if (p->opens == NULL || p->closes == NULL || moment_read(&from, p->opens) != ST_OK ||
	    moment_read(&to, p->closes) != ST_OK)
		return true;
	clock_format_here(opens, from);
	clock_format_here(closes, to);
	talk_say(TALK_LIST, "    from %s to %s", opens, closes);
	return to > clock_unix_min();
}

/* Prints the officials, so that typing errors are caught before the names are published. */
static void say_people(struct lines *l, const struct form *f)
{
	char text[TALK_LINE];

	(void)snprintf(text, sizeof(text), talk_word("Election officer: %s"), f->officer.name);
	if (f->officer.phone[0] != '\0')
		(void)snprintf(text, sizeof(text), talk_word("Election officer: %s, telephone %s"),
		               f->officer.name, f->officer.phone);
	say_line(l, FORM_PART_OFFICER, 0, text);
	(void)snprintf(text, sizeof(text), talk_word("Registrar (keeps the list of voters): %s"),
	               f->registrar.name);
	say_line(l, FORM_PART_REGISTRAR, 0, text);
	(void)snprintf(text, sizeof(text),
	               words_count(words_locale(),
	                           "%u trustee (%u needed to count the votes)",
	                           "%u trustees (any %u of them can count the votes)",
	                           f->trustees),
	               f->trustees, f->plan.threshold);
	say_line(l, FORM_PART_TRUSTEES, 0, text);
	for (unsigned int i = 0; i < f->trustees; i++) {
		const struct form_person *t = &f->trustee[i];

		if (t->server == NULL || strcmp(t->server, t->name) == 0)
			talk_say(TALK_LIST, "      %s", t->name);
		else
			talk_say(TALK_LIST, "      %s; server: %s", t->name, t->server);
	}
}

static void say_day(struct lines *l, const struct form *f)
{
	char text[TALK_LINE];

	if (f->machines > 0)
		say_line(l, FORM_PART_MACHINES, 0, talk_word("Voting machines:"));
	for (unsigned int i = 0; i < f->machines; i++)
		talk_say(TALK_LIST, "      %s", f->machine[i]);
	if (!f->plan.has_finish)
		return;
	(void)snprintf(text, sizeof(text),
	               words_count(words_locale(),
	                           "Voters get %u minute to finish after the polls close.",
	                           "Voters get %u minutes to finish after the polls close.",
	                           f->plan.finish_minutes),
	               f->plan.finish_minutes);
	say_line(l, FORM_PART_FINISH, 0, text);
}

static void say_minimum(struct lines *l, const struct plan *p)
{
	const uint32_t votes = p->publish_min > 0 ? p->publish_min : USUAL_MINIMUM;
	char text[TALK_LINE];

	(void)snprintf(text, sizeof(text),
	               words_count(words_locale(), "A result is published only with at least %u vote.",
	                           "A result is published only with at least %u votes.", votes), votes);
	say_line(l, FORM_PART_MINIMUM, 0, text);
}

/* Prints the summary. Returns false if the closing time has passed. */
static bool say_all(struct lines *l, const struct form *f)
{
	const struct plan *p = &f->plan;
	bool is_future;

	l->count = 0;
	l->is_file = f->is_file;
	talk_gap();
	talk_say(TALK_PLAIN, "Please check the election:");
	say_line(l, FORM_PART_NAME, 0, p->title.in[0]);
	is_future = say_hours(p);
	for (uint16_t i = 0; i < p->contests; i++)
		say_contest(l, p, i);
	say_day(l, f);
	say_people(l, f);
	if (!f->for_belenios)   /* Belenios publishes every count */
		say_minimum(l, p);
	return is_future;
}

/* Prints the rules of each contest that has any. Returns false if the election is not valid. */
static bool say_rules(const struct form *f, struct fault *fault)
{
	struct manifest *m = NULL;
	const bool is_valid = form_compile(&m, f, fault) == ST_OK;
	const char *tag = words_user_language();
	char text[RULE_SENTENCE_TEXT];

	for (uint16_t i = 0; is_valid && i < m->contests_len; i++) {
		const struct manifest_contest *c = &m->contests[i];

		if (!manifest_is_ranked(c) && rule_words_signed(text, c, tag)[0] != '\0')
			talk_say(TALK_LIST, "%s: %s", c->title.in[0], text);
		for (unsigned int k = 0; rule_sentence(text, c, k, 0, tag); k++)
			talk_say(TALK_LIST, "%s: %s", c->title.in[0], text);
	}
	manifest_free(m);
	return is_valid;
}

/* --- several choices, but no seats ----------------------------------------------------------- */

#define NO_SEATS WORDS("In \"%s\", voters choose up to %u, but the number of seats is not set. " \
                       "The result will only say who has the most votes. In a form, set " \
                       "\"Seats\" on the sheet \"Rules\".")

static bool lacks_seats(const struct plan_contest *c)
{
	return c->max > 1 && c->title.in[0] != NULL && !plan_declares_winners(c);
}

void form_note_seats(struct form *f)
{
	for (const struct plan_contest *c = f->plan.contest; c < f->plan.contest + f->plan.contests;
	     c++)
		if (lacks_seats(c))
			findings_note(&f->found, NO_SEATS, c->title.in[0], c->max);
}

/* Returns whether there was anything to warn of. */
static bool warn_of_seats(const struct plan *p)
{
	bool has_warned = false;

	for (const struct plan_contest *c = p->contest; c < p->contest + p->contests; c++)
		if (lacks_seats(c)) {
			talk_say(TALK_WAIT, NO_SEATS, c->title.in[0], c->max);
			has_warned = true;
		}
	return has_warned;
}

static enum status ask_seats(struct plan *p)
{
	char question[2 * TALK_LINE];
	enum status st = ST_OK;

	for (struct plan_contest *c = p->contest; st == ST_OK && c < p->contest + p->contests; c++)
		if (lacks_seats(c)) {
			(void)snprintf(question, sizeof(question), talk_word("How many are elected in "
			               "\"%s\"? To show only the votes, press Enter"), c->title.in[0]);
			st = talk_choose(&c->rules.seats, (unsigned int)c->options + c->spares, question);
		}
	return st;
}

/* Asks for one part again.  A contest that is now voted on differently loses its seats. */
static enum status ask_part(struct form *f, enum form_part part, uint16_t contest)
{
	struct plan_contest *c = &f->plan.contest[contest];
	const uint32_t count = f->plan.contests, max = c->max;
	const bool was_ranked = c->ranked != NULL;
	const enum status st = form_ask_again(f, part, contest);

	if (part == FORM_PART_CONTEST && f->plan.contests == count && c->rules.method == METHOD_NONE &&
	    (c->max != max || (c->ranked != NULL) != was_ranked ||
	     c->rules.seats > (uint32_t)c->options + c->spares))
		c->rules.seats = 0;
	return st;
}

/* Under `kalpis new`, a typed question with one choice has one winner. */
static enum status settle_typed(struct plan *p, bool *has_asked, bool *is_one_post)
{
	enum status st = ST_OK;

	p->format_min = MANIFEST_FORMAT_5;   /* there, a replaced card's ballot delays no count */
	for (struct plan_contest *c = p->contest; c < p->contest + p->contests; c++)
		if (c->max == 1 && !plan_declares_winners(c))
			c->rules.seats = 1;
	*has_asked = *is_one_post = false;
	return st;
}

/* --- confirming ------------------------------------------------------------------------------ */

enum reply { RIGHT, SEATS, CHANGE, MORE, AGAIN };

/* The seats are part of this question, because scripts give their answers in a fixed order. */
static enum status ask_reply(enum reply *reply, char rest[static TALK_LINE], const struct form *f)
{
	const bool offers_seats = warn_of_seats(&f->plan);
	unsigned int which = 0;
	enum status st;

	if (f->is_file)
		st = answer_menu(&which, rest, offers_seats ?
		                 WORDS("Are several to be elected? Then type [seats]. If it is right, "
		                       "press Enter. If not, correct the form, save the file, and type "
		                       "[again]") :
		                 WORDS("If it is right, press Enter. If not, correct the form, save the "
		                       "file, and type [again]"));
	else
		st = answer_menu(&which, rest, offers_seats ?
		                 WORDS("Are several to be elected? Then type [seats]. If it is right, "
		                       "press Enter. To correct a line, type [change] and its number. To "
		                       "add a question, type [more]. To start over, type [again]") :
		                 WORDS("If it is right, press Enter. To correct a line, type [change] and "
		                       "its number. To add a question, type [more]. To start over, type "
		                       "[again]"));
	which += which > 0 && !offers_seats;
	*reply = f->is_file && which > SEATS ? AGAIN : (enum reply)which;
	return st;
}

/* Asks for confirmation or one correction. Returns ST_AGAIN if the summary must be shown again.
 * Sets *is_wrong if the user wants to start over. */
static enum status ask_change(struct form *f, const struct lines *l, bool *is_wrong)
{
	char rest[TALK_LINE];
	unsigned long number = 0;
	enum reply which;
	enum status st = ask_reply(&which, rest, f);

	if (st != ST_OK || which == RIGHT)
		return st;
	if (which == AGAIN) {
		saved_answers_forget();
		*is_wrong = true;
		return ST_OK;
	}
	if (which == SEATS) {
		st = ask_seats(&f->plan);
	} else if (which == MORE) {
		st = form_ask_again(f, FORM_PART_MORE, 0);
	} else if (!talk_number(&number, rest, "") || number == 0 || number > l->count) {
		talk_say(TALK_PLAIN, "Please add the line number, for example: change 1");
	} else {
		st = ask_part(f, l->of[number - 1].part, l->of[number - 1].contest);
	}
	form_complete(f);
	return st == ST_OK ? ST_AGAIN : st;
}

enum status form_confirm(struct form *f, bool *is_right)
{
	struct fault fault = { 0 };
	struct lines l;
	bool is_wrong = false, has_asked = false, is_one_post = false, is_future, is_valid;
	enum status st = ST_AGAIN;

	while (st == ST_AGAIN) {
		if (handover_is_on() && !f->is_file &&
		    (st = settle_typed(&f->plan, &has_asked, &is_one_post)) != ST_OK)
			break;
		is_future = say_all(&l, f);
		is_valid = say_rules(f, &fault);
		if (!is_future)
			talk_say(TALK_STOP, "That date is in the past.");
		if (!is_valid)
			talk_fault(&fault);
		if (f->is_file && (!is_future || !is_valid)) {
			talk_say(TALK_PLAIN, "Correct the form, save it, and enter its file name again.");
			is_wrong = true;
			f->file[0] = '\0';
			saved_answers_forget();
			break;
		}
		st = ask_change(f, &l, &is_wrong);
		if (st == ST_OK && !is_wrong && !is_valid)
			st = ST_AGAIN;
	}
	*is_right = !is_wrong;
	return is_wrong ? ST_OK : st;
}
