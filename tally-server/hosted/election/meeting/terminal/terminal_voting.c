/*
 * terminal_voting.c: the chair's commands for a vote, and the kiosk on the chair's own terminal.
 */
#include "tally-server/hosted/election/meeting/terminal/terminal.h"

#include "common/text/number.h"
#include "tally-server/hosted/election/meeting/actions/attendance.h"
#include "tally-server/hosted/election/meeting/actions/hands.h"
#include "tally-server/hosted/election/meeting/actions/rehearsal.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"
#include "tally-server/hosted/election/meeting/round/abandon.h"
#include "tally-server/hosted/election/meeting/round/cards.h"
#include "tally-server/hosted/election/meeting/round/phones.h"
#include "tally-server/hosted/election/meeting/round/recovery.h"
#include "tally-server/hosted/election/meeting/round/voting.h"
#include "tally-server/officer/officer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The full-screen kiosk needs a terminal that can move its cursor. */
static bool is_line_by_line(void)
{
	const char *term = getenv("TERM");

	return host_opt.plain || (term != NULL && strcmp(term, "dumb") == 0);
}

static void follow_turnout(void *meeting)
{
	char turnout[MEETING_TEXT];

	meeting_follow_turnout(turnout, meeting);
}

/* Runs the kiosk for one voter after another, until somebody leaves the code screen or nobody
 * comes. */
static enum status serve(struct meeting *h, struct fault *fault)
{
	unsigned long before, now = meeting_ballot_count(h);
	bool had_voter;
	enum status st;

	do {
		if ((st = meeting_restart_stopped_nodes(h, fault)) != ST_OK)
			return st;
		before = now;
		had_voter = program_show_while(&h->dir.work,
		                               ARGV("voter-client", "serve", "--config",
		                                    MEETING_KIOSK_SETTINGS, "--once", "--next",
		                                    "--patience", "60",
		                                    is_line_by_line() ? "--plain" : NULL),
		                               follow_turnout, h) == CLI_TEMPORARY;
		now = meeting_ballot_count(h);
		meeting_project_turnout(h, now);
	} while (had_voter && (h->is_single || now < meeting_entitled_count(h) || now == before));
	return ST_OK;
}

static enum status ask_command(enum meeting_command *out, char rest[static TALK_LINE],
                               const struct meeting *h)
{
	const struct meeting_prompt prompt = {
		.commands = CARD_COMMANDS | 1 << COMMAND_END | 1 << COMMAND_STOP | 1 << COMMAND_NEW,
		.shows_turnout = true };
	const unsigned long count = meeting_ballot_count(h);
	char turnout[MEETING_TEXT];
	struct fault fault;

	meeting_project_turnout(h, count);
	meeting_describe_turnout(turnout, h, count);
	talk_gap();
	if (!meeting_edits_lines())
		talk_say(TALK_PLAIN, "%s", turnout);
	if (meeting_check_turnout(h, count, &fault) != ST_OK)
		chair_report(&fault);
	return meeting_ask_command(out, rest, prompt,
	                           talk_word("To let members vote on this computer, press Enter. "
	                                     "To count, type end. More: help"));
}

/* Runs one command.  ST_AGAIN: the vote stays open. */
static enum status ask(struct meeting *h, enum meeting_vote_end *ending, struct fault *fault)
{
	char rest[TALK_LINE];
	enum meeting_command command;
	struct meeting_prompt before;
	enum status st = ask_command(&command, rest, h);

	if (st != ST_OK)
		return talk_interrupted(fault);
	*ending = command == COMMAND_STOP ? MEETING_CANCEL : MEETING_COUNT;
	if (command == COMMAND_STOP)
		return ST_OK;
	before = meeting_set_prompt((struct meeting_prompt){ .may_go_back = true });
	fault->what[0] = '\0';
	if (command == COMMAND_END)
		st = meeting_may_close(h, fault);
	else if (command == COMMAND_NONE)
		st = serve(h, fault);
	else if (h->is_single)   /* an old meeting with only one round */
		st = chair_refuse(fault, "This meeting was started with an older version of Kalpis, so its "
		                  "cards and questions cannot be changed.");
	else if (command == COMMAND_NEW)
		st = meeting_ask_new_question(h, NULL, fault);
	else
		st = meeting_card_command(h, command, rest, fault);
	(void)meeting_set_prompt(before);
	if (chair_explain(st, fault) != ST_OK)
		return meeting_went_back() == BACK_NOT ? st : ST_AGAIN;
	return command == COMMAND_END ? ST_OK : ST_AGAIN;
}

/* Runs the chair's prompt during an open vote, until the chair ends or cancels the vote. */
static enum status attend(struct meeting *h, enum meeting_vote_end *ending, struct fault *fault)
{
	enum status st = meeting_resume_cards(h, fault);

	if (st != ST_OK)
		return st;
	st = ST_AGAIN;
	if (h->origin[0] != '\0')
		talk_say(TALK_OK, "The vote is open on members' phones, at %s.", h->origin);
	talk_say(TALK_PLAIN, "At this computer, members type the code on their card, one after "
	         "another. To return here from the code screen, press Esc or type stop.");
	meeting_show_turnout(h);
	while (st == ST_AGAIN)
		if ((st = meeting_restart_stopped_nodes(h, fault)) == ST_OK &&
		    (st = meeting_restart_gateway(h, fault)) == ST_OK)
			st = ask(h, ending, fault);
	meeting_show_turnout(NULL);
	return st;
}

/* Gets the trustees' consent to count or cancel. The chair alone may cancel a vote without ballots;
 * that is checked twice, because a ballot may arrive while the chair is asked. */
static enum status obtain_consent(struct meeting *h, bool by[static MEETING_TRUSTEES],
                                  enum meeting_vote_end ending, struct fault *fault)
{
	enum status st;

	if (ending == MEETING_CANCEL && meeting_may_cancel_alone(by, h) &&
	    ((st = chair_confirm(ASK_CANCEL_UNUSED, fault)) != ST_OK ||
	     meeting_may_cancel_alone(by, h)))
		return st;
	return meeting_ask_approval(h, by, ending, fault);
}

/* Takes the vote from its present stage to its end.  ST_AGAIN: it is still open. */
static enum status run_vote(struct meeting *h, struct fault *fault)
{
	bool by[MEETING_TRUSTEES] = { false };
	enum meeting_vote_end ending;
	enum meeting_stage stage;
	enum status st;

	if ((st = meeting_restart_stopped_nodes(h, fault)) != ST_OK ||
	    (st = meeting_restart_gateway(h, fault)) != ST_OK)
		return st;
	stage = meeting_stage(h);
	ending = stage == ROUND_CANCELLED ? MEETING_CANCEL : MEETING_COUNT;
	if (stage == ROUND_UNKNOWN)
		st = fault_set(fault, ST_TIMEOUT, "the nodes do not answer");
	else if (h->is_rehearsal)
		st = meeting_cast_rehearsal_ballots(h, fault);
	else if (stage == ROUND_OPEN)
		st = attend(h, &ending, fault);
	else if (stage == ROUND_CLOSED || stage == ROUND_ENDED)
		st = meeting_ask_count(&ending, h, stage, fault);
	if (st == ST_OK && stage != ROUND_COUNTED && stage != ROUND_CANCELLED)
		st = obtain_consent(h, by, ending, fault);
	return st == ST_OK ? meeting_end_vote(h, ending, by, fault) : st;
}

/* Offers to abandon the vote if the chair typed `abandon`, or after the failure st.
 * ST_AGAIN: the vote goes on. */
static enum status offer_to_abandon(struct meeting *h, enum status st, struct fault *fault)
{
	const bool was_typed = meeting_allow_abandon(false);

	if (!h->is_open || h->is_single || h->is_rehearsal)
		return st;
	if (!was_typed && (st == ST_OK || st == ST_AGAIN || st == ST_DENIED ||
	                   h->progress == PROGRESS_SHOWN))
		return st;
	if (!was_typed)
		chair_report(fault);
	if (h->progress != PROGRESS_SHOWN && (st = chair_confirm(ASK_ABANDON, fault)) != ST_OK)
		return st;
	if ((st = chair_explain(meeting_abandon(h, fault), fault)) == ST_OK)
		talk_say(TALK_OK, "The vote was abandoned. Its questions are back on the agenda.");
	return st;
}

enum status meeting_continue_vote(struct meeting *h, struct fault *fault)
{
	const struct meeting_prompt before = meeting_set_prompt(
		(struct meeting_prompt){ .may_go_back = false });
	enum status st = ST_AGAIN;

	while (st == ST_AGAIN) {
		(void)meeting_allow_abandon(!h->is_single && !h->is_rehearsal);
		st = offer_to_abandon(h, run_vote(h, fault), fault);
	}
	meeting_kill_nodes(h);
	(void)meeting_set_prompt(before);
	return st;
}

/* --- opening a vote -------------------------------------------------------------------------- */

static void select_all(struct meeting_selection *s, const struct meeting *h)
{
	for (unsigned int i = 0; i < h->questions; i++)
		s->question[i] = h->question[i].state == MEETING_READY;
}

static enum status select_questions(struct meeting *h, const struct meeting_selection *s,
                                    bool is_by_hand, struct fault *fault)
{
	enum status st = ST_OK;

	for (unsigned int i = 0; st == ST_OK && i < h->questions; i++)
		st = s->question[i] ? meeting_ask_doubts(h, &h->question[i], fault) : ST_OK;
	return st == ST_OK ? meeting_select(h, s, is_by_hand, fault) : st;
}

/* Adds "4 5 without 7" or "all" to a selection.  False: the chair has been told what is wrong. */
static bool read_selection(struct meeting_selection *s, struct meeting *h, const char *typed)
{
	char line[TALK_LINE], *text = line;

	(void)snprintf(line, sizeof(line), "%s", typed);
	for (char *piece; (piece = strsep(&text, " ")) != NULL;) {
		const struct meeting_question *q;

		/* Translators: "vote 4 without 7": card 7 does not vote on question 4. */
		if (meeting_is_word(piece, WORDS("without")))
			return meeting_read_cards(s->excluded, h, text == NULL ? "" : text);
		for (char *item; (item = strsep(&piece, ",")) != NULL;) {
			item[strcspn(item, ";.")] = '\0';
			/* Translators: "vote all": on all waiting questions. */
			if (meeting_is_word(item, WORDS("all"))) {
				select_all(s, h);
			} else if ((q = meeting_find_question(h, item)) != NULL) {
				s->question[q - h->question] = true;
			} else if (item[0] != '\0') {
				talk_say(TALK_PLAIN, "No question with the number \"%s\" is waiting for a vote.",
				         item);
				return false;
			}
		}
	}
	return true;
}

/* Counts the selected questions, and sets *last to the index of the last one. */
static unsigned int count_selected(unsigned int *last, const struct meeting_selection *s)
{
	unsigned int count = 0;

	for (unsigned int i = 0; i < MEETING_QUESTIONS; i++)
		if (s->question[i]) {
			count++;
			*last = i;
		}
	return count;
}

/* Run-offs (office != 0) are listed first, because they continue an earlier item of the agenda. */
static void list_waiting(const struct meeting *h)
{
	const struct meeting_question *end = h->question + h->questions, *first = NULL;

	talk_say(TALK_PLAIN, "These questions are waiting:");
	for (unsigned int is_later = 0; is_later < 2; is_later++)
		for (const struct meeting_question *q = h->question; q < end; q++)
			if (q->state == MEETING_READY && (q->office == 0) == is_later) {
				talk_say(TALK_LIST, "%u %s", meeting_question_number(h, q), meeting_title(q).text);
				first = first == NULL ? q : first;
			}
	if (first != NULL && first->office != 0)
		talk_say(TALK_WAIT, "Question %u continues an earlier vote, so it usually comes first.",
		         meeting_question_number(h, first));
}

/* Selects the questions when the chair typed `vote` without a number. */
static enum status ask_selection(struct meeting_selection *s, struct meeting *h)
{
	char line[TALK_LINE] = "";
	unsigned int last;

	if (meeting_ready_count(h) > 1 && !h->is_rehearsal) {
		list_waiting(h);
		do {
			memset(s->question, 0, sizeof(s->question));
			if (talk_ask(line, "Which shall be voted on now? Type the numbers. For all of them on "
			             "one ballot, press Enter") != ST_OK)
				return ST_DENIED;
		} while (line[0] != '\0' && (!read_selection(s, h, line) || count_selected(&last, s) == 0));
	}
	if (line[0] == '\0')
		select_all(s, h);
	return ST_OK;
}

/* Enter keeps the last answer. Until there is one, it is no answer if an outcome depends on it. */
static enum status ask_attendance(struct meeting *h, struct fault *fault)
{
	const unsigned int all = meeting_count_unblocked(h);   /* the cards valid in this vote */
	const unsigned int fewest = meeting_fewest_voters(h), most = all < fewest ? 0 : all - fewest;
	const unsigned int before = h->uncollected < most ? h->uncollected : most;
	uint64_t left = before;
	bool has_default = true;
	char line[TALK_LINE];

	for (const struct meeting_question *q = h->question; q < h->question + h->questions; q++)
		if (q->is_selected && meeting_depends_on_attendance(q))
			has_default = h->has_attendance;
	for (;;) {
		if ((has_default ?
		         talk_ask(line,
		                  "How many of the %u cards still lie on the table and have "
		                  "not been handed out? If it is %u, press Enter",
		                  all, before) :
		         talk_ask(line,
		                  "How many of the %u cards still lie on the table and have not been "
		                  "handed out? If all members are here, type 0",
		                  all)) != ST_OK)
			return talk_interrupted(fault);
		if ((has_default && (line[0] == '\0' || meeting_is_yes(line))) ||
		    number_decode(&left, line, strlen(line), most) == ST_OK)
			return meeting_set_uncollected(h, (unsigned int)left, fault);
		talk_say(TALK_PLAIN, "Type a number. At least %d members must vote.", (int)fewest);
	}
}

static enum status begin_vote(struct meeting *h, struct fault *fault)
{
	enum status st;

	(void)meeting_allow_abandon(!h->is_rehearsal);
	st = meeting_begin_vote(h, fault);
	if (meeting_allow_abandon(false) && st != ST_OK)
		return chair_refuse(fault, "The vote was not opened.");
	return st;
}

enum status meeting_hold_vote(struct meeting *h, const char *on, struct fault *fault)
{
	struct meeting_selection s = { .question = { false } };
	unsigned int last;
	enum status st;

	if (meeting_ready_count(h) == 0)
		return chair_refuse(fault, "No question is waiting for a vote. To add one, type new.");
	if (!read_selection(&s, h, on))
		return ST_AGAIN;
	if (count_selected(&last, &s) == 0 && ask_selection(&s, h) != ST_OK)
		return talk_interrupted(fault);
	st = select_questions(h, &s, false, fault);
	if (st == ST_OK)
		st = meeting_unlock_all(h, fault);
	if (st == ST_OK && !h->is_rehearsal && meeting_needs_attendance(h))
		st = ask_attendance(h, fault);
	if (st == ST_OK && (st = begin_vote(h, fault)) == ST_OK)
		return meeting_continue_vote(h, fault);
	return st;
}

/* --- a show of hands ------------------------------------------------------------------------- */

static enum status ask_hands(uint64_t *out, const char *question)
{
	char line[TALK_LINE];
	unsigned long n = 0;
	enum status st;

	while ((st = talk_ask(line, "%s", question)) == ST_OK &&
	       (!talk_number(&n, line, "") || n > MEETING_MEMBERS))
		talk_say(TALK_PLAIN, "Type a whole number from %u to %u, with digits only.", 0u,
		         (unsigned int)MEETING_MEMBERS);
	*out = n;
	return st;
}

static enum status ask_figures(struct meeting_figures *f, const struct meeting_question *q)
{
	char text[MEETING_TEXT];
	enum status st = ST_OK;

	for (unsigned int i = 0; i < q->names && st == ST_OK; i++) {
		(void)snprintf(text, sizeof(text), talk_word("How many voted \"%s\"?"), q->name[i]);
		st = ask_hands(&f->votes[i], text);
		f->all += f->votes[i];
	}
	if (st == ST_OK)
		st = ask_hands(&f->blank, talk_word("How many abstained?"));
	f->all += f->blank;
	if (st == ST_OK && q->seats > 1)   /* each member had several votes */
		st = ask_hands(&f->all, talk_word("How many took part?"));
	return st;
}

static enum status ask_shares(struct meeting_figures *shares, const struct meeting *h,
                              const struct meeting_question *q, const struct meeting_figures *heads)
{
	char line[TALK_LINE];
	enum status st = ST_OK;
	struct fault fault;

	for (unsigned int i = 0; i <= q->names && q->count_by != MEETING_HEADS && st == ST_OK; i++) {
		uint64_t *sum = i < q->names ? &shares->votes[i] : &shares->blank;

		if ((i < q->names ? heads->votes[i] : heads->blank) == 0)
			continue;
		do
			st = i < q->names ? talk_ask(line, "How many shares voted \"%s\"?", q->name[i]) :
			                    talk_ask(line, "How many shares abstained?");
		while (st == ST_OK &&
		       chair_explain(meeting_parse_sum(sum, h, line, &fault), &fault) != ST_OK);
		shares->all += *sum;
	}
	return st;
}

/* Asks about attendance and a missing quorum before the members raise their hands. */
static enum status prepare_hands(struct meeting *h, const struct meeting_question *q,
                                 struct fault *fault)
{
	char warning[MEETING_TEXT];
	enum status st = ST_OK;

	if (meeting_depends_on_attendance(q) && !h->has_attendance)
		st = ask_attendance(h, fault);
	if (st != ST_OK || (st = meeting_check_attendance(h, q, fault)) != ST_OK ||
	    !meeting_quorum_warning(warning, h, q))
		return st;
	chair_say(TALK_WAIT, "%s", warning);
	return chair_confirm(ASK_TOO_FEW, fault);
}

enum status meeting_count_hands(struct meeting *h, const char *on, struct fault *fault)
{
	struct meeting_figures f = { .all = 0 }, shares = f;
	struct meeting_selection s = { .question = { false } };
	struct meeting_question *q;
	unsigned int index = 0;
	enum status st;

	if (!read_selection(&s, h, on))
		return ST_AGAIN;
	if ((st = select_questions(h, &s, true, fault)) != ST_OK)
		return st;
	if (count_selected(&index, &s) != 1) {
		talk_say(TALK_PLAIN, "Add the number of a question that has not been voted on yet.");
		return ST_AGAIN;
	}
	if ((st = meeting_check_hands_allowed(q = &h->question[index], fault)) != ST_OK)
		return st;
	if (q->state == MEETING_DONE)
		talk_say(TALK_PLAIN, "You are correcting this result: %s", q->outcome);
	else if ((st = prepare_hands(h, q, fault)) != ST_OK)
		return st;
	if (ask_figures(&f, q) != ST_OK || ask_shares(&shares, h, q, &f) != ST_OK)
		return talk_interrupted(fault);
	return meeting_enter_hands(h, q, &f, &shares, fault);
}
