/*
 * voting.c: selects the questions and voters of a vote, follows its turnout, and ends it.
 */
#include "tally-server/hosted/election/meeting/round/voting.h"

#include "common/words/words.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/agenda/amendments.h"
#include "tally-server/hosted/election/meeting/agenda/doubts.h"
#include "tally-server/hosted/election/meeting/agenda/restored.h"
#include "tally-server/hosted/election/meeting/agenda/seats.h"
#include "tally-server/hosted/election/meeting/documents/projector.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/hosted/election/meeting/logic/roll.h"
#include "tally-server/hosted/election/meeting/round/card_change.h"
#include "tally-server/hosted/election/meeting/round/phone_trustees.h"
#include "tally-server/hosted/election/meeting/round/phones.h"
#include "tally-server/hosted/election/meeting/round/results.h"
#include "tally-server/hosted/election/meeting/round/round.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- selecting -------------------------------------------------------------------------------- */

void meeting_reset_roll(struct meeting *h)
{
	h->corrected.members = 0;
	for (unsigned int i = 0; i < h->members; i++) {
		h->member[i].is_excluded = h->member[i].has_left = false;
		h->member[i].is_blocked = h->member[i].is_absent;
	}
}

enum status meeting_select(struct meeting *h, const struct meeting_selection *s, bool is_by_hand,
                           struct fault *fault)
{
	const bool *barred = NULL;

	meeting_reset_roll(h);
	for (unsigned int i = 0; i < h->questions; i++) {
		struct meeting_question *q = &h->question[i];

		q->is_selected = s->question[i];
		if (q->is_selected && q->state == MEETING_READY &&
		    (meeting_check_office(h, q, fault) != ST_OK ||
		     meeting_check_wording_final(h, q, fault) != ST_OK ||
		     meeting_check_doubts(h, q, fault) != ST_OK))
			return ST_AGAIN;
		if (q->is_selected && q->state != MEETING_READY &&
		    !(is_by_hand && meeting_may_correct(h, q)))
			return chair_refuse(fault, "No question with the number \"%s\" is waiting for a vote.",
			                    FORMAT("%u", i + 1));
		if (q->is_selected && barred != NULL &&
		    memcmp(barred, q->excluded, sizeof(q->excluded)) != 0)
			return chair_refuse(fault, "These questions exclude different members. Vote on them "
			                    "one after the other.");
		barred = q->is_selected ? q->excluded : barred;
	}
	for (unsigned int i = 0; i < h->members; i++)
		if ((h->member[i].is_excluded = s->excluded[i] || (barred != NULL && barred[i])))
			chair_say(TALK_PLAIN, "Card %u does not vote this time: %s.", i + 1,
			          h->member[i].label);
	for (const struct meeting_question *q = h->question; q < h->question + h->questions; q++)
		if (q->is_selected && q->state == MEETING_DONE)
			meeting_restore_roll(h, q);
	if (is_by_hand || meeting_count_unblocked(h) >= meeting_fewest_voters(h))
		return ST_OK;
	return chair_refuse(fault, "At least %d members must vote.", (int)meeting_fewest_voters(h));
}

/* --- attendance and opening ------------------------------------------------------------------- */

bool meeting_needs_attendance(const struct meeting *h)
{
	for (const struct meeting_question *q = h->question; q < h->question + h->questions; q++)
		if (q->is_selected && (meeting_depends_on_attendance(q) ||
		                       (meeting_quorum_needed(h, q) > 0 && !h->has_attendance)))
			return true;
	return false;
}

enum status meeting_check_attendance(const struct meeting *h, const struct meeting_question *q,
                                     struct fault *fault)
{
	if (q->state == MEETING_READY && meeting_depends_on_attendance(q) && !h->has_attendance &&
	    !h->is_rehearsal)
		return chair_refuse(fault, "This question depends on who is present. Take attendance "
		                           "first.");
	return meeting_check_shares_known(q, meeting_attendance(h).uncollected, fault);
}

/* The default is lowered only for a vote that could otherwise be valid and have no result. */
static unsigned int minimum_of_selection(const struct meeting *h)
{
	bool is_small = meeting_present_count(h) < MINIMUM_LEAST;

	if (h->stated_minimum > 0)
		return h->stated_minimum;
	for (const struct meeting_question *q = h->question; q < h->question + h->questions; q++)
		if (q->is_selected && meeting_quorum_ballots(h, q) > 0 &&
		    meeting_quorum_ballots(h, q) < MINIMUM_LEAST)
			is_small = true;
	return is_small ? MINIMUM_SMALL : MINIMUM_LEAST;
}

/* Asks about a missing quorum and a lowered minimum together, so that one answer never covers a
 * risk that was not shown. ST_AGAIN: the chair prefers to wait. */
static enum status check_voters(struct meeting *h, struct fault *fault)
{
	const unsigned int minimum = minimum_of_selection(h);
	/* The answer lasts until a vote has the default again. */
	const bool is_lowered = h->stated_minimum == 0 && minimum < MINIMUM_LEAST &&
	                        minimum != h->minimum;
	bool has_quorum = true;
	const struct meeting_question *lacks_shares = NULL;
	enum status st;

	for (const struct meeting_question *q = h->question; q < h->question + h->questions; q++) {
		char warning[MEETING_TEXT];

		if (q->is_selected && meeting_check_attendance(h, q, fault) != ST_OK)
			return ST_AGAIN;
		if (!q->is_selected || !meeting_quorum_warning(warning, h, q))
			continue;
		chair_say(TALK_WAIT, "%s", warning);
		has_quorum = false;
		lacks_shares = q->quorum_rule.is_shares ? q : lacks_shares;
	}
	if (is_lowered)
		chair_say(TALK_WAIT,
		          "The attendance or the quorum is below %d. If you vote all the same, "
		          "%d ballots are enough for a result, which can show how people voted.",
		          MINIMUM_LEAST, MINIMUM_SMALL);
	if ((is_lowered || !has_quorum) && (st = chair_confirm(ASK_TOO_FEW, fault)) != ST_OK)
		return st;
	h->minimum = minimum;
	if (has_quorum)
		return ST_OK;
	if (lacks_shares != NULL)
		meeting_note(h, "A vote began without a quorum: only %s shares were present.",
		             meeting_quorum_figure(FORMAT_BUFFER, h, lacks_shares,
		                                   meeting_present_shares(h)));
	else
		meeting_note(h, "A vote began without a quorum: only %u cards were in use.",
		             meeting_present_count(h));
	return ST_OK;
}

enum status meeting_begin_vote(struct meeting *h, struct fault *fault)
{
	enum status st = check_voters(h, fault);

	if (st != ST_OK)
		return st;
	h->is_committed = true;
	h->present_at_opening = meeting_present_count(h);
	h->debated = h->debated_page = 0;
	chair_wait(talk_word("Preparing the vote. This takes a few seconds."));
	if ((st = meeting_open_round(h, fault)) != ST_AGAIN || !h->has_phone_trustees)
		return st;
	if ((st = meeting_serve_placeholder(h, fault)) != ST_OK)
		return st;
	if (h->is_hosted)
		return chair_refuse(fault, "The vote did not begin, because it needs the phones of all "
		                    "three trustees. Open it again, or change who holds the key.");
	return chair_refuse(fault, "The vote did not begin, because it needs the phones of all three "
	                    "trustees. To try again, type vote. If a phone is lost, type three.");
}

/* --- turnout --------------------------------------------------------------------------------- */

unsigned long meeting_ballot_count(const struct meeting *h)
{
	unsigned long count = (unsigned long)dir_number(&h->dir.work, MEETING_TURNOUT);
	char ballots[NODES_VALUE];
	struct fault fault;

	nodes_status(&h->dir.work, "ballots", ballots);
	if (strtoul(ballots, NULL, 10) > count) {
		count = strtoul(ballots, NULL, 10);
		if (dir_put(&h->dir.work, &fault, MEETING_TURNOUT, "%lu\n", count) != ST_OK)
			chair_report(&fault);
	}
	return count;
}

void meeting_describe_turnout(char out[static MEETING_TEXT], const struct meeting *h,
                              unsigned long count)
{
	unsigned int quorum = 0;
	size_t len;

	for (const struct meeting_question *q = h->question; q < h->question + h->questions; q++)
		if (q->state == MEETING_OPEN && meeting_quorum_ballots(h, q) > quorum)
			quorum = meeting_quorum_ballots(h, q);
	if (h->is_single)   /* the number of cards was not stored */
		(void)snprintf(out, MEETING_TEXT,
		               words_count(words_locale(), "%lu member has voted.",
		                           "%lu members have voted.", count),
		               count);
	else
		(void)snprintf(out, MEETING_TEXT, talk_word("%lu of %u have voted."), count,
		               meeting_present_count(h));
	len = strlen(out);
	if (quorum > 0) {
		out[len++] = ' ';
		(void)snprintf(out + len, MEETING_TEXT - len, count >= quorum ?
		               talk_word("Quorum of %u reached.") : talk_word("Quorum of %u not reached."),
		               quorum);
	}
}

void meeting_project_turnout(const struct meeting *h, unsigned long count)
{
	struct draft d;

	if (h->is_single || draft_open(&d, NULL) != ST_OK)
		return;
	meeting_show_phones_the_ballots(h, count);
	(void)fprintf(d.f, talk_word("%lu of %u have voted."), count, meeting_present_count(h));
	if (h->origin[0] != '\0' && count < meeting_present_count(h))
		(void)fprintf(d.f, "\n%s", talk_word("To vote on your phone, scan your own card."));
	for (const struct meeting_question *q = h->question; q < h->question + h->questions; q++)
		if (q->state == MEETING_OPEN) {
			(void)fputs("\n\n", d.f);
			meeting_put_question(d.f, h, q, meeting_shown_page(h, q));
		}
	if (fclose(d.f) == 0)
		meeting_project_question(h, d.text);
	free(d.text);
}

void meeting_follow_turnout(char out[static MEETING_TEXT], const struct meeting *h)
{
	static unsigned long posted;
	const unsigned long count = meeting_ballot_count(h);

	meeting_describe_turnout(out, h, count);
	if (count != posted)
		meeting_project_turnout(h, posted = count);
	else
		meeting_show_phones_the_ballots(h, count);
}

enum status meeting_check_turnout(const struct meeting *h, unsigned long count, struct fault *fault)
{
	if (count <= meeting_present_count(h) || h->is_single)
		return ST_OK;
	return chair_refuse(fault, "There are more votes than the %u cards that were handed out. If "
	                    "members arrived late, correct the number of cards on the table. Otherwise "
	                    "somebody has voted with a card that is not theirs: cancel the vote with "
	                    "stop.", meeting_present_count(h));
}

/* --- closing --------------------------------------------------------------------------------- */

/* Stops counting as present those who left during the vote without voting. Their cards stay valid
 * until the close, so only the final list of ballots settles who they are. */
static enum status discount_leavers(struct meeting *h, struct fault *fault)
{
	bool is_missing[MEETING_MEMBERS] = { false }, has_leavers = false;
	enum status st;

	for (unsigned int i = 0; i < h->members; i++)
		has_leavers = has_leavers || h->member[i].has_left;
	if (!has_leavers)
		return ST_OK;
	if ((st = meeting_find_missing(is_missing, h, fault)) != ST_OK)
		return st;
	for (unsigned int i = 0; i < h->members; i++)
		if (h->member[i].has_left)
			h->member[i].is_blocked = is_missing[i];
	return ST_OK;
}

/* Tells the chair which attendance would count if the vote closed now. *matters: an outcome
 * depends on it. */
static enum status explain_attendance(bool *matters, struct meeting *h, struct fault *fault)
{
	const enum status st = discount_leavers(h, fault);
	char text[MEETING_TEXT];

	if (st != ST_OK)
		return st;
	meeting_describe_attendance(text, meeting_present_count(h));
	chair_say(TALK_PLAIN, "%s", text);
	for (const struct meeting_question *q = h->question; q < h->question + h->questions; q++) {
		if (q->state != MEETING_OPEN)
			continue;
		*matters = *matters || meeting_depends_on_attendance(q);
		if (meeting_quorum_warning(text, h, q))
			chair_say(TALK_WAIT, "%s", text);
	}
	for (struct meeting_member *m = h->member; m < h->member + h->members; m++)
		m->is_blocked = m->is_blocked && !m->has_left; /* they can still vote */
	return ST_OK;
}

enum status meeting_may_close(struct meeting *h, struct fault *fault)
{
	const unsigned long count = meeting_ballot_count(h);
	bool must_ask = count != meeting_present_count(h);
	char turnout[MEETING_TEXT];
	enum status st;

	if (count < h->minimum && h->is_hosted)
		return chair_refuse(fault,
		                    "With fewer than %d votes there is no result, because it would "
		                    "show how people voted. Wait for more members, or stop without "
		                    "counting.",
		                    (int)h->minimum);
	if (count < h->minimum)
		return chair_refuse(fault,
		                    "With fewer than %d votes there is no result, because it would "
		                    "show how people voted. Wait for more members, or cancel the vote with "
		                    "stop.",
		                    (int)h->minimum);
	if (meeting_check_turnout(h, count, fault) != ST_OK)
		return ST_AGAIN;
	meeting_describe_turnout(turnout, h, count);
	if (must_ask)
		chair_say(TALK_WAIT, "%s", turnout);
	if (meeting_has_attendance_changed(h) && h->has_attendance &&
	    (st = explain_attendance(&must_ask, h, fault)) != ST_OK)
		return st;
	if (!must_ask)
		return ST_OK;
	if (meeting_offers_repeat(h))
		chair_say(TALK_WAIT, "%s", meeting_loss_remark());
	return chair_confirm(ASK_CLOSE_EARLY, fault);
}

bool meeting_may_cancel_alone(bool by[static MEETING_TRUSTEES], const struct meeting *h)
{
	unsigned int unlocked = 0;
	char ballots[NODES_VALUE];

	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
		unlocked += by[i] = h->key[i].len > 0;
	nodes_status(&h->dir.work, "ballots", ballots);
	/* Another laptop may hold ballots that it could not send. */
	return unlocked >= MEETING_THRESHOLD && !h->has_phone_trustees && h->laptops == 0 &&
	       strcmp(ballots, "0") == 0;
}

enum meeting_stage meeting_stage(const struct meeting *h)
{
	static const char *const PHASES[] = {
		[ROUND_OPEN] = "open", [ROUND_CLOSED] = "closed", [ROUND_ENDED] = "ended",
		[ROUND_COUNTED] = "final", [ROUND_CANCELLED] = "cancelled",
	};
	enum meeting_stage stage = ROUND_OPEN;
	char phase[NODES_VALUE];

	if (h->is_open && h->progress == PROGRESS_SHOWN)
		return ROUND_COUNTED;
	nodes_status(&h->dir.work, "phase", phase);
	while (stage < ROUND_UNKNOWN && strcmp(phase, PHASES[stage]) != 0)
		stage++;
	return stage;
}

bool meeting_is_closed(const struct meeting *h)
{
	const enum meeting_stage stage = meeting_stage(h);

	return h->progress != PROGRESS_VOTING || (stage != ROUND_OPEN && stage != ROUND_UNKNOWN);
}

/* Once the list of ballots is final, the chain cannot cancel the vote.  With trustees on phones the
 * chair may still have to give it up. */
bool meeting_may_cancel(const struct meeting *h, enum meeting_stage stage)
{
	return stage == ROUND_ENDED ? h->has_phone_trustees : stage != ROUND_COUNTED;
}

enum status meeting_ask_count(enum meeting_vote_end *ending, const struct meeting *h,
                              enum meeting_stage stage, struct fault *fault)
{
	const bool may_cancel = meeting_may_cancel(h, stage);
	const struct chair_choices choices = { .allowed = may_cancel ? CHAIR_YES_OR_NO :
	                                                               1 << CHAIR_YES };
	unsigned int answer;
	const enum status st = chair_ask(&answer, ASK_COUNT, &choices, fault);

	*ending = st == ST_OK && answer == CHAIR_NO ? MEETING_CANCEL : MEETING_COUNT;
	return st;
}

static const char *counting_notice(void)
{
	return talk_word("The votes are being counted and checked.");
}

/* Gives the chair and the projector the final turnout, which the trustees compare with their phones
 * before they count. It comes from the verified chain, because a silent node would read as 0. */
static void announce_count(const struct meeting *h)
{
	char turnout[MEETING_TEXT], text[2 * MEETING_TEXT];
	struct state_summary ended;

	election_summary(h->conductor->chain.election, &ended);
	meeting_describe_turnout(turnout, h, ended.live);   /* live: the ballots that count */
	(void)snprintf(text, sizeof(text), "%s\n%s", turnout, counting_notice());
	meeting_project_question(h, text);
	chair_say(TALK_PLAIN, "%s", turnout);
	chair_wait(talk_word("Announce how many have voted. Two trustees then compare their phones, "
	                     "and tap to count."));
}

enum status meeting_end_vote(struct meeting *h, enum meeting_vote_end ending,
                             const bool by[static MEETING_TRUSTEES], struct fault *fault)
{
	enum status st;

	if (ending == MEETING_CANCEL) {
		if ((st = meeting_cancel_round(h, by, fault)) == ST_OK)
			chair_say(TALK_OK, "The vote was cancelled. Its questions are back on the agenda.");
		return st;
	}
	meeting_alert_gateway(h);
	chair_wait(counting_notice());
	if (h->progress == PROGRESS_SHOWN)
		return meeting_announce_round(h, fault);
	if ((st = meeting_prepare_count(h, by, fault)) != ST_OK ||
	    (st = discount_leavers(h, fault)) != ST_OK)
		return st;
	if (h->has_phone_trustees && conductor_is_in(h->conductor, PHASE_ENDED))
		announce_count(h);
	return (st = meeting_count_round(h, fault)) == ST_OK ? meeting_announce_round(h, fault) : st;
}
