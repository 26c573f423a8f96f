/*
 * here_hold.c: a vote, from the desk to its result: on what, who may take part, who agrees: see
 * here.h.
 */
#include "tally-server/host/meeting/here.h"

#include "common/desk/answer.h"
#include "common/text/fold.h"
#include "common/text/number.h"

#include <stdio.h>
#include <string.h>

/* --- on what, and without whom --------------------------------------------------------------- */

void here_reset_roll(struct here *h)
{
	for (unsigned int i = 0; i < h->members; i++) {
		h->member[i].is_apart = false;
		h->member[i].is_blocked = h->member[i].is_absent;
	}
}

static bool choose_one(struct here *h, const char *number, bool is_card, bool may_correct)
{
	uint64_t at;

	if (number_decode(&at, number, strlen(number), is_card ? h->members : h->questions) != ST_OK ||
	    at == 0 || (!is_card && h->question[at - 1].state != HERE_READY &&
	                !(may_correct && here_may_correct(h, &h->question[at - 1])))) {
		if (is_card)
			talk_say(TALK_PLAIN, "There is no card \"%s\".", number);
		else
			talk_say(TALK_PLAIN, "No question with the number \"%s\" is waiting for a "
			         "vote.", number);
		return false;
	}
	if (is_card)
		h->member[at - 1].is_apart = true;
	else
		h->question[at - 1].is_chosen = true;
	return true;
}

/* "4 5 without 7": two questions, and card 7 does not vote on them.  "": all that are ready. */
static bool choose(struct here *h, const char *on, bool is_by_hand)
{
	char line[TALK_LINE], *text = line;
	bool is_card = false, has_question = false;

	(void)snprintf(line, sizeof(line), "%s", on);
	for (unsigned int i = 0; i < h->questions; i++)
		h->question[i].is_chosen = false;
	here_reset_roll(h);
	for (char *piece = here_piece(&text, ' '); piece != NULL; piece = here_piece(&text, ' ')) {
		piece[strcspn(piece, ",;.")] = '\0';
		if (piece[0] == '\0')
			continue;
		/* Translators: "vote 4 without 7": card 7 does not vote on question 4. */
		if (fold_is_same(piece, "without") || fold_is_same(piece, talk_word("without"))) {
			is_card = true;
			continue;
		}
		if (!choose_one(h, piece, is_card, is_by_hand))
			return false;
		has_question = has_question || !is_card;
	}
	for (unsigned int i = 0; i < h->questions && !has_question && !is_by_hand; i++)
		h->question[i].is_chosen = h->question[i].state == HERE_READY;
	for (const struct here_question *q = h->question; q < h->question + h->questions; q++)
		if (q->is_chosen && q->state == HERE_READY && !here_fits_office(h, q))
			return false;
	for (unsigned int i = 0; i < h->members; i++)
		if (h->member[i].is_apart)
			talk_say(TALK_PLAIN, "Card %u does not vote this time: %s.", i + 1, h->member[i].label);
	return true;
}

struct here_question *here_choose_for_hands(struct here *h, const char *on)
{
	unsigned int count = 0, last = 0;

	if (!choose(h, on, true))
		return NULL;
	for (unsigned int i = 0; i < h->questions; i++)
		if (h->question[i].is_chosen) {
			count++;
			last = i;
		}
	if (count == 1)
		return &h->question[last];
	talk_say(TALK_PLAIN, "Add the number of a question that has not been voted on yet.");
	return NULL;
}

/* --- who is there ---------------------------------------------------------------------------- */

static unsigned int count_unblocked(const struct here *h)
{
	unsigned int count = 0;

	for (unsigned int i = 0; i < h->members; i++)
		count += !h->member[i].is_apart && !h->member[i].is_blocked;
	return count;
}

enum status here_ask_attendance(struct here *h, struct fault *fault)
{
	const unsigned int all = count_unblocked(h);
	const unsigned int most = all < HERE_VOTES_MIN ? 0 : all - HERE_VOTES_MIN;
	uint64_t left = h->table < most ? h->table : most;
	char line[TALK_LINE];
	enum status st;

	h->table = (unsigned int)left;
	for (;;) {
		if ((st = talk_ask(line, "How many of the %u cards still lie on the table and have not "
		                         "been handed out? If it is %u, press "
		                         "Enter", all, h->table)) != ST_OK)
			return fault_set(fault, st, "the vote did not begin");
		if (line[0] == '\0' || here_is_yes(line) ||
		    number_decode(&left, line, strlen(line), most) == ST_OK)
			break;
		talk_say(TALK_PLAIN, "Type a number. At least %d members must vote.", HERE_VOTES_MIN);
	}
	h->table = (unsigned int)left;
	h->has_attendance = true;
	return here_save(h, fault);
}

/* The shorter dialogue asks only where the answer can change an outcome. */
static bool needs_attendance(const struct here *h)
{
	for (const struct here_question *q = h->question; q < h->question + h->questions; q++)
		if (q->is_chosen && (q->base == BASE_CARDS || (q->quorum > 0 && !h->has_attendance)))
			return true;
	return host_opt.plain;
}

/* ST_AGAIN: too few are here, and nobody votes. */
static enum status check_quorum(struct here *h, struct fault *fault)
{
	bool is_anyway = true;
	enum status st = ST_OK;

	for (unsigned int i = 0; i < h->questions; i++) {
		const struct here_question *q = &h->question[i];

		if (!q->is_chosen || q->quorum <= here_out(h))
			continue;
		talk_say(TALK_WAIT, "No quorum: question %u needs %u ballots, but only %u cards are in "
		         "use.", i + 1, q->quorum, here_out(h));
		is_anyway = false;
	}
	if (is_anyway)
		return ST_OK;
	st = answer_word(&is_anyway, "To wait for more members, press Enter. To vote all the same, "
	                             "type [anyway]");
	if (st != ST_OK)
		return fault_set(fault, st, "the vote did not begin");
	if (!is_anyway)
		return ST_AGAIN;
	here_note(h, "A vote began without a quorum: only %u cards were in use.", here_out(h));
	return ST_OK;
}

/* --- the end of it --------------------------------------------------------------------------- */

/* Nobody decides anything more: it was counted, or thrown away, before the laptop went off. */
static bool is_over(const char *phase)
{
	return strcmp(phase, "final") == 0 || strcmp(phase, "cancelled") == 0;
}

static enum status finish(struct here *h, enum here_wish wish, bool is_agreed, struct fault *fault)
{
	bool by[HERE_TRUSTEES] = { false };
	enum status st = is_agreed ? ST_OK : here_agree(h, by, wish, fault);

	if (st != ST_OK)
		return st;
	if (wish == HERE_CANCEL) {
		if ((st = here_cancel(h, by, fault)) == ST_OK)
			talk_say(TALK_OK, "The vote was cancelled. Its questions are back on the agenda.");
		return st;
	}
	talk_say(TALK_PLAIN, "The votes are being counted and checked.");
	(void)fflush(stdout);
	return (st = here_count(h, by, fault)) == ST_OK ? here_tell(h, fault) : st;
}

/* The laptop went off between the end of the voting and the count, or nobody agreed to it.  Once
 * the list of ballots stands, nothing is thrown away. */
static enum status ask_count(enum here_wish *wish, bool can_stop, struct fault *fault)
{
	char line[TALK_LINE];
	bool is_cancel = false;
	enum status st;

	here_yes_means("", NULL);
	if (can_stop)
		st = answer_word(&is_cancel, "The voting has ended. To count, press Enter. To cancel this "
		                             "vote, type [stop]");
	else
		st = talk_ask(line, "The voting has ended. To count, press Enter");
	here_yes_means(NULL, NULL);
	*wish = is_cancel ? HERE_CANCEL : HERE_COUNT;
	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "nothing is counted yet");
	fault_next(fault, "Run the same command again to continue. No vote is lost.");
	return st;
}

enum status here_go_on(struct here *h, struct fault *fault)
{
	const struct here_prompt before = here_set_prompt((struct here_prompt){ .may_go_back = false });
	enum status st;

	here_locate(&h->dir, h, h->round);
	st = here_revive_gateway(h, fault);
	st = st == ST_OK ? ST_AGAIN : st;
	while (st == ST_AGAIN) {
		enum here_wish wish = HERE_COUNT;
		char phase[64];

		host_status("phase", phase);
		st = ST_OK;
		if (h->is_rehearsal)
			st = here_vote_by_itself(h, fault);
		else if (strcmp(phase, "open") == 0)
			st = here_vote(h, &wish, fault);
		else if (strcmp(phase, "closed") == 0 || strcmp(phase, "ended") == 0)
			st = ask_count(&wish, phase[0] == 'c' || h->has_phone_trustees, fault);
		else if (strcmp(phase, "cancelled") == 0)
			wish = HERE_CANCEL;
		if (st == ST_OK)
			st = finish(h, wish, is_over(phase), fault);
	}
	conductor_stop(h->conductor);
	(void)here_set_prompt(before);
	return st;
}

enum status here_hold_vote(struct here *h, const char *on, struct fault *fault)
{
	enum status st;

	if (here_ready(h) == 0) {
		talk_say(TALK_WAIT, "No question is waiting for a vote. To add one, type new.");
		return ST_OK;
	}
	if (!choose(h, on, false))
		return ST_OK;
	if (count_unblocked(h) < HERE_VOTES_MIN) {
		talk_say(TALK_WAIT, "At least %d members must vote.", HERE_VOTES_MIN);
		return ST_OK;
	}
	if ((st = here_need_all(h, fault)) != ST_OK)
		return st == ST_AGAIN ? ST_OK : st;
	if (!h->is_rehearsal && needs_attendance(h) && (st = here_ask_attendance(h, fault)) != ST_OK)
		return st;
	if ((st = check_quorum(h, fault)) != ST_OK)
		return st == ST_AGAIN ? ST_OK : st;
	h->is_committed = true;
	talk_say(TALK_PLAIN, "Preparing the vote. This takes a few seconds.");
	(void)fflush(stdout);
	if ((st = here_open(h, fault)) != ST_AGAIN || !h->has_phone_trustees)
		return st == ST_OK ? here_go_on(h, fault) : st;
	talk_say(TALK_WAIT, "The vote did not begin, because it needs the phones of all three "
	         "trustees. To try again, type vote. If a phone is lost, type three.");
	return here_serve_placeholder(h, fault);
}
