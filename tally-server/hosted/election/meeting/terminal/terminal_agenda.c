/*
 * terminal_agenda.c: the terminal dialogue for entering a question. It then shows the question's
 * settings as numbered lines, each of which the chair can change.
 */
#include "tally-server/hosted/election/meeting/terminal/terminal.h"

#include "common/base/file.h"
#include "common/define/rule_words.h"
#include "common/prompt/answer.h"
#include "common/text/answer_names.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/agenda_file.h"
#include "tally-server/hosted/election/meeting/agenda/amendments.h"
#include "tally-server/hosted/election/meeting/agenda/body.h"
#include "tally-server/hosted/election/meeting/agenda/doubts.h"
#include "tally-server/hosted/election/meeting/agenda/rules.h"
#include "tally-server/hosted/election/meeting/agenda/seats.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"

#include <string.h>

enum { RULES_LINE = 8, LINES = 9 };

/* Adds the names in a line, all or none. */
static bool read_names(struct meeting_question *q, char *line, const char *separator)
{
	const unsigned int before = q->names;
	struct fault fault;

	for (char *name; (name = strsep(&line, separator)) != NULL;) {
		name = format_trim(name, " ");
		if (name[0] != '-' || name[1] == ' ')
			name += meeting_skip_bullet(name) - name;
		if (chair_explain(meeting_add_name(q, name, &fault), &fault) != ST_OK) {
			q->names = before;
			return false;
		}
	}
	return q->names > before;
}

/* Asks for the options, one on each line. A comma is part of the name, except in a list such as
 * "Yes, No, Abstain". */
static enum status ask_name_lines(struct meeting_question *q)
{
	const struct meeting_prompt before = meeting_set_prompt(
		(struct meeting_prompt){ .may_go_back = true, .takes_lines = true });
	char line[TALK_LINE], first[TALK_LINE];
	enum status st;

	for (;;) {
		st = q->names == 0 ?
		     talk_ask(line, "For a vote of yes or no, press Enter. Otherwise type the first name") :
		     talk_ask(line, "Name %u, or Enter if there are no more", q->names + 1);
		if (st != ST_OK && q->names > 0 && meeting_went_back() != BACK_NOT) {
			talk_say(TALK_PLAIN, "%s was removed.", q->name[--q->names]);
			continue;
		}
		if (st != ST_OK || line[0] == '\0')
			break;
		(void)snprintf(first, sizeof(first), "%.*s", (int)strcspn(line, ","), line);
		(void)read_names(q, line, meeting_is_yes(first) || meeting_is_no(first) ? "," : ";");
	}
	(void)meeting_set_prompt(before);
	return st;
}

static enum status ask_names(struct meeting_question *q)
{
	static struct meeting_rules kept;
	enum status st;

	q->names = 0;
	q->is_motion = false;
	q->ranked = NULL;
	q->candidate[0] = '\0';
	if ((st = ask_name_lines(q)) != ST_OK)
		return st;
	q->seats = 1;
	q->needed = NEEDED_HALF;
	q->base = BASE_VOTES;
	/* The other rules referred to the old names. */
	kept.details[0] = q->rules.details[0];
	memcpy(kept.body, q->rules.body, MEETING_BODY);
	q->rules = kept;
	meeting_detect_motion(q);
	return ST_OK;
}

static enum status ask_seats(struct meeting_question *q)
{
	const unsigned int most = q->names - (q->ranked != NULL);
	char line[TALK_LINE];
	unsigned long seats;
	enum status st;

	if (q->is_motion)
		return ST_OK;
	for (;;) {
		st = meeting_counts_choices(q) ?
		     talk_ask(line, "How many of them may a member choose? For one press Enter") :
		     talk_ask(line, "How many of them are to be elected? For one press Enter");
		if (st != ST_OK)
			return st;
		if (line[0] == '\0' || (talk_number(&seats, line, "") && seats > 0 && seats <= most))
			break;
		talk_say(TALK_PLAIN, "There are %u names: type a number from 1 to %u.", q->names, most);
	}
	q->seats = line[0] == '\0' ? 1 : (unsigned int)seats;
	meeting_detect_motion(q);
	q->needed = meeting_counts_choices(q) ? NEEDED_MOST : meeting_usual_majority(q->seats);
	return ST_OK;
}

static enum status choose(unsigned int *out, const char *const *names, unsigned int count,
                          const char *question)
{
	unsigned int which;
	enum status st;

	for (unsigned int i = 0; i < count; i++)
		talk_say(TALK_LIST, "%u %s", i + 1, talk_word(names[i]));
	if ((st = talk_choose(&which, count, question)) == ST_OK && which > 0)
		*out = which - 1;
	return st;
}

static enum status ask_rule(struct meeting_question *q)
{
	unsigned int needed = q->needed, base = q->base;
	enum status st = choose(&needed, RULE_NEEDED_WORDS, MEETING_MAJORITIES + 1,
	                        WORDS("Which majority is needed?"));
	char line[TALK_LINE];
	struct fault fault;

	q->needed = (enum outcome_needed)needed;
	while (st == ST_OK && needed == NEEDED_OTHER &&
	       (st = talk_ask(line, "Which one? For example: %s", "3/5; 60%; 30")) == ST_OK)
		if (chair_explain(meeting_parse_majority(q, line, &fault), &fault) == ST_OK)
			break;
	needed = meeting_majority_rule(q).needed;
	if (st == ST_OK && needed != NEEDED_MOST)
		st = choose(&base, MEETING_BASE_WORDS, MEETING_BASES,
		            WORDS("What is this majority calculated from?"));
	q->base = needed == NEEDED_MOST ? BASE_VOTES : (enum outcome_base)base;
	return st;
}

static enum status ask_quorum(struct meeting_question *q)
{
	char line[TALK_LINE];
	enum status st;
	struct fault fault;

	do
		st = talk_ask(line, "How many members must take part for the vote to be valid? For no "
		                    "quorum, press Enter");
	while (st == ST_OK && chair_explain(meeting_parse_quorum(q, line, &fault), &fault) != ST_OK);
	return st;
}

static enum status ask_tie(struct meeting_question *q)
{
	static const char *const TIE[] = { WORDS("a run-off"), WORDS("drawing lots") };
	unsigned int draws_lots = q->draws_lots;
	enum status st = q->is_motion ? ST_OK :
	                                choose(&draws_lots, TIE, 2,
	                                       WORDS("What decides between people who are tied for "
	                                             "the last seat?"));

	q->draws_lots = draws_lots != 0;
	return st;
}

static const char *const KINDS[] = { WORDS("people, who are asked whether they accept"),
                                     WORDS("places, dates or other things") };

static enum status ask_kind(struct meeting_question *q)
{
	unsigned int has_things = q->has_things;
	const enum status st = choose(&has_things, KINDS, 2, WORDS("What are the names?"));

	q->has_things = has_things != 0;
	return st;
}

static enum status ask_count_by(const struct meeting *h, struct meeting_question *q)
{
	unsigned int by = q->count_by;
	enum status st = !meeting_has_shares(h) ? ST_OK :
	                 choose(&by, MEETING_COUNT_WORDS, MEETING_COUNTS,
	                        WORDS("How are the votes counted?"));

	q->count_by = (enum meeting_count_by)by;
	return st;
}

/* With shares, a new question has no usual way of counting. */
static enum status ask_first_count(const struct meeting *h, struct meeting_question *q)
{
	enum status st = ST_OK;
	unsigned int by = meeting_has_shares(h) ? MEETING_COUNTS : MEETING_HEADS;

	while (st == ST_OK && by == MEETING_COUNTS)
		st = choose(&by, MEETING_COUNT_WORDS, MEETING_COUNTS, WORDS("How are the votes counted?"));
	q->count_by = st == ST_OK ? (enum meeting_count_by)by : MEETING_HEADS;
	return st;
}

/* Resets the settings that a change has made meaningless. */
static void reset_unused(struct meeting_question *q)
{
	if (q->ranked != NULL)
		q->count_by = MEETING_HEADS;
	if (q->needed == NEEDED_MOST)
		q->base = BASE_VOTES;
}

static enum status ask_line(const struct meeting *h, struct meeting_question *q, unsigned int line)
{
	enum status st;

	if (line == RULES_LINE)
		return meeting_ask_rules(q);
	if (line == LINES)
		return ask_kind(q);
	if (q->ranked != NULL && line > 5)   /* it lacks the later lines */
		return ST_OK;
	switch (line) {
	case 1:
		return meeting_ask_name(q->text, sizeof(q->text), false, WORDS("What do you vote on?"));
	case 2:
		return (st = ask_names(q)) == ST_OK ? ask_seats(q) : st;
	case 3:
		return ask_seats(q);
	case 4:
		return q->ranked != NULL ? meeting_ask_order(q) : ask_rule(q);
	case 5:
		return ask_quorum(q);
	case 6:
		return ask_tie(q);
	default:
		return ask_count_by(h, q);
	}
}

/* *line is the number of the line to change, or 0 if the chair accepts the question. */
static enum status ask_change(unsigned int *line, bool *votes_now)
{
	const bool may_vote = votes_now != NULL;
	char typed[TALK_LINE];
	unsigned long number = 0;
	enum status st;

	for (;;) {
		st = may_vote ? talk_ask(typed, "To vote on this now, type vote. To keep it for later, "
		                         "press Enter. To change a line, type its number") :
		     talk_ask(typed, "If all is right, press Enter. To change a line, type its number");
		*line = 0;
		if (st != ST_OK || typed[0] == '\0' || meeting_is_yes(typed))
			return st;
		if (may_vote && (*votes_now = meeting_is_command(typed, COMMAND_VOTE)))
			return ST_OK;
		if (talk_number(&number, typed, "") && number >= 1 && number <= LINES)
			break;
		talk_say(TALK_PLAIN, "Please type a number from 1 to %u, or just press Enter.",
		         (unsigned int)LINES);
	}
	*line = (unsigned int)number;
	return ST_OK;
}

/* Enter leads back to the question's lines, where the chair can correct it. */
static enum status ask_doubt(struct meeting_question *q, const struct ballot_doubt *d)
{
	const bool may_reopen = d->kind == BALLOT_DOUBT_REJECTION && q->rules.reopen == 0;
	unsigned int chosen;
	enum status st;

	talk_say(TALK_LIST, "%u  %s", 1U, talk_word("Keep it as written"));
	if (may_reopen)
		talk_say(TALK_LIST, "2  The seat stays vacant: candidates must finish ahead of it");
	talk_say(TALK_PLAIN, "To correct the question instead, press Enter.");
	st = talk_choose(&chosen, 1 + may_reopen,
	                 FORMAT(talk_word("What should be done about \"%s\"? Type its number"),
	                        d->is_about_title ? talk_word("Question") : d->text));
	if (st == ST_OK && chosen == 1)
		(void)meeting_confirm_text(q, d->text);
	else if (st == ST_OK && chosen == 2)
		q->rules.reopen = d->option + 1U;
	return st;
}

/* Going back from a line leaves that line as it was. */
static enum status confirm(const struct meeting *h, struct meeting_question *q, bool *votes_now)
{
	static struct meeting_question before;
	struct ballot_doubt doubt = { .passed = 0 };
	unsigned int line = 0;
	bool is_consistent, is_in_doubt;
	enum status st;
	struct fault fault;

	do {
		meeting_show_question(h, q);
		talk_say(TALK_LIST, "8 %s%s", talk_word("More rules"),
		         meeting_rules_are_set(&q->rules) ? ":" : "");
		is_consistent = meeting_show_rules(h, q) &&
		                chair_explain(meeting_check_quorum(h, q, &fault), &fault) == ST_OK;
		if (q->has_things || meeting_elects(q))
			talk_say(TALK_LIST, "9 %s: %s", talk_word("The names are"),
			         talk_word(KINDS[q->has_things]));
		meeting_warn_about(h, q);
		if (!is_consistent)
			talk_say(TALK_WAIT, "Change a line, or remove the rules in line 8.");
		before = *q;
		doubt.passed = 0;
		/* Earlier winners are asked about just before the vote. */
		is_in_doubt = meeting_next_doubt(&doubt, h, q) && doubt.kind != BALLOT_DOUBT_ELECTED;
		st = ask_change(&line, is_consistent && !is_in_doubt ? votes_now : NULL);
		if (st == ST_OK && (line > 0 || is_in_doubt) &&
		    (st = line > 0 ? ask_line(h, q, line) : ask_doubt(q, &doubt)) != ST_OK &&
		    meeting_went_back() != BACK_NOT) {
			*q = before;
			st = ST_OK;
		}
		if (strcmp(before.text, q->text) != 0)
			q->rules.as_written &= ~1U;
		reset_unused(q);
	} while (st == ST_OK && (line > 0 || !is_consistent || is_in_doubt));
	return st;
}

static bool is_agenda_file(const struct meeting *h, const char *typed)
{
	char path[TALK_LINE];

	(void)snprintf(path, sizeof(path), "%s", typed);
	answer_file(path, h->start_folder.path);   /* turns a typed or dragged name into a path */
	return strchr(typed, '.') != NULL && file_is_there(path) && !file_is_folder(path);
}

/* Each step can go back to the one before it.  ST_AGAIN: no question was typed. */
static enum status ask_question(struct meeting *h, struct meeting_question *q, bool *votes_now)
{
	enum { TEXT, NAMES, SEATS, COUNT, CONFIRM, DONE } step = TEXT;
	enum status st = ST_OK;

	while (st == ST_OK && step != DONE) {
		if (step == TEXT)
			st = meeting_ask_name(q->text, sizeof(q->text), true,
			                      WORDS("Type the question, or drag an agenda file into this "
			                            "window"));
		else
			st = step == NAMES ? ask_names(q) :
			     step == SEATS ? ask_seats(q) :
			     step == COUNT ? ask_first_count(h, q) :
			                     confirm(h, q, votes_now);
		if (st == ST_OK && step == TEXT && (q->text[0] == '\0' || is_agenda_file(h, q->text)))
			return ST_AGAIN;
		if (st == ST_OK && step == TEXT)
			q->has_things = answer_title_asks_for_things(q->text);
		if (st == ST_OK) {
			step++;
		} else if (step != TEXT && meeting_went_back() != BACK_NOT) {
			step -= step == CONFIRM && !meeting_has_shares(h);
			step = step == COUNT && q->is_motion ? TEXT : step - 1;
			st = ST_OK;
		}
	}
	return st;
}

enum status meeting_ask_new_question(struct meeting *h, bool *votes_now, struct fault *fault)
{
	static struct meeting_question q;
	enum status st;

	if ((st = meeting_check_room(h, fault)) != ST_OK)
		return st;
	q = (struct meeting_question){ .state = MEETING_READY };
	if ((st = ask_question(h, &q, votes_now)) == ST_AGAIN)
		return q.text[0] == '\0' ? ST_OK : meeting_load_agenda(h, q.text, fault);
	if (st != ST_OK)
		return talk_interrupted(fault);
	if ((st = meeting_add_question(h, &q, fault)) == ST_AGAIN && votes_now != NULL)
		*votes_now = false;
	return st;
}

enum status meeting_load_agenda(struct meeting *h, const char *typed, struct fault *fault)
{
	char path[TALK_LINE];

	(void)snprintf(path, sizeof(path), "%s", typed);
	answer_file(path, h->start_folder.path);
	return meeting_read_agenda(h, path, fault);
}

/* Asks for passages of the text and their replacements, until an answer is empty. */
static enum status ask_replacements(char body[static MEETING_BODY])
{
	char old[TALK_LINE], new[TALK_LINE];
	enum status st;
	struct fault fault;

	while ((st = talk_ask(old, "Which words of the text are to be replaced? If there are no more, "
	                           "press Enter")) == ST_OK &&
	       old[0] != '\0' &&
	       (st = talk_ask(new, "What takes their place? To delete them, press Enter")) == ST_OK)
		if (chair_explain(meeting_replace_passage(body, old, new, &fault), &fault) == ST_OK)
			talk_say(TALK_OK, "The words were replaced.");
	return st;
}

enum status meeting_ask_amendment(struct meeting *h, const char *typed, struct fault *fault)
{
	static char body[MEETING_BODY];
	const int len = (int)strcspn(typed, " ");
	const struct meeting_question *motion = meeting_find_question(h, FORMAT("%.*s", len, typed));
	/* Translators: "amend 4 text": amend the whole text of motion 4, and not just its headline. */
	const bool edits_body = typed[len] != '\0' && meeting_is_word(typed + len + 1, WORDS("text"));
	char wording[MEETING_TEXT];
	enum status st;

	if (motion == NULL || (typed[len] != '\0' && !edits_body))
		return chair_refuse(fault, "Add the number of a question that has not been voted on yet.");
	if (meeting_check_amendable(motion, fault) != ST_OK)
		return ST_AGAIN;
	talk_say(TALK_LIST, "%s", motion->text);
	meeting_show_body(memcpy(body, motion->rules.body, MEETING_BODY));
	if (!edits_body && body[0] != '\0')
		talk_say(TALK_PLAIN, "This amends only the first line. To amend the text below it too, "
		         "type back, and then amend %.*s text.", len, typed);
	st = meeting_ask_name(wording, sizeof(wording), edits_body, edits_body ?
	                      WORDS("Type the new first line. To keep it, press Enter") :
	                      WORDS("Type the whole motion as it would read after the amendment"));
	if (st != ST_OK || (edits_body && ask_replacements(body) != ST_OK))
		return talk_interrupted(fault);
	return meeting_add_amendment(h, motion, wording[0] == '\0' ? motion->text : wording, body,
	                             fault);
}

enum status meeting_ask_change(struct meeting *h, enum meeting_command command, const char *number,
                               struct fault *fault)
{
	static struct meeting_question changed;
	struct meeting_question *q = meeting_find_question(h, number);

	if (q == NULL || q->state != MEETING_READY) {
		talk_say(TALK_PLAIN, "Add the number of a question that has not been voted on yet.");
		return ST_AGAIN;
	}
	if (command == COMMAND_DROP)
		return meeting_drop_question(h, q, fault);
	changed = *q;
	return confirm(h, &changed, NULL) == ST_OK ? meeting_change_question(h, q, &changed, fault) :
	       talk_interrupted(fault);
}

/* --- doubts just before a vote ---------------------------------------------------------------- */

/* Leaves the doubt open if the candidate must not stand, but cannot be left out. */
static enum status ask_winner(struct meeting_question *q, const struct ballot_doubt *d,
                              unsigned int number)
{
	const bool can_leave = !q->is_motion &&
	                       q->names >= (q->seats > 1 || q->rules.reopen > 0 ? 3 : 2);
	bool is_yes;
	const enum status st = meeting_confirm(
		&is_yes, can_leave ? FORMAT(talk_word("Leave %s out of question %u?"), d->text, number) :
							 FORMAT(talk_word("May %s hold both posts?"), d->text));

	if (st == ST_OK && is_yes != can_leave)
		meeting_allow_winner(q, d->text);
	else if (st == ST_OK && can_leave)
		meeting_drop_name(q, d->option);
	if (q->names == 1) { /* members then vote yes or no, to which no category applies */
		q->rules.groups = 0;
		meeting_detect_motion(q);
	}
	return st;
}

enum status meeting_ask_doubts(struct meeting *h, struct meeting_question *q, struct fault *fault)
{
	static struct meeting_question changed, before;
	struct ballot_doubt d = { .passed = 0 };
	bool is_changed = false;

	for (changed = *q; q->state == MEETING_READY && meeting_next_doubt(&d, h, &changed);
	     d.passed = 0) {
		before = changed;
		talk_say(TALK_WAIT, "This question is in doubt: %s.", d.fault.what);
		if ((d.kind == BALLOT_DOUBT_ELECTED ?
		         ask_winner(&changed, &d, meeting_question_number(h, q)) :
		         ask_doubt(&changed, &d)) != ST_OK)
			return talk_interrupted(fault);
		if (changed.names == before.names && changed.is_motion == before.is_motion &&
		    changed.rules.as_written == before.rules.as_written &&
		    changed.rules.may_win_again == before.rules.may_win_again &&
		    changed.rules.reopen == before.rules.reopen)
			break; /* it stays open, and meeting_select says so */
		is_changed = true;
	}
	return is_changed ? meeting_change_question(h, q, &changed, fault) : ST_OK;
}
