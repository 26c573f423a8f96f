/*
 * acceptance.c: records that an elected candidate accepts or declines the seat.
 *
 * Invariant: the count never changes. A refusal is recorded separately, and appears in the minutes.
 */
#include "tally-server/hosted/election/meeting/actions/acceptance.h"

#include "common/text/bidi.h"
#include "common/text/bounded.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/outcomes.h"
#include "tally-server/hosted/election/meeting/agenda/rules.h"
#include "tally-server/hosted/election/meeting/agenda/seats.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/documents/projector.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/hosted/election/meeting/round/abandon.h"
#include "tally-server/hosted/election/meeting/round/recovery.h"
#include "tally-server/hosted/election/meeting/round/round.h"

#include <stdio.h>
#include <string.h>

static bool has(uint32_t names, unsigned int name)
{
	return (names >> name & 1) != 0;
}

uint32_t meeting_may_decline(const struct meeting_question *q)
{
	if (q->is_runoff && q->state == MEETING_READY && !q->has_things)
		return q->is_motion ? 1 : (1u << q->names) - 1;
	return meeting_seat_holders(q);
}

/* --- declining ------------------------------------------------------------------------------- */

/* Returns the runners-up who could fill `seats` seats, as a bit mask of options. Returns 0 unless
 * the votes single out exactly that many people. */
static uint32_t find_next(const struct meeting *h, const struct meeting_question *q,
                          unsigned int seats)
{
	const struct meeting_question *office = meeting_office(h, q);
	unsigned int count = 0;
	uint32_t next = 0;

	if (q->is_motion || q->ranked != NULL || q->count_by == MEETING_BOTH ||
	    q->needed != NEEDED_MOST || meeting_rules_decide(&q->rules))
		return 0;
	for (unsigned int i = 0; i < q->names; i++) {
		unsigned int ahead = 0;

		for (unsigned int k = 0; k < q->names; k++)
			ahead += q->ahead[k] < q->ahead[i] && meeting_may_stand(h, office, q->name[k]);
		if (q->ahead[i] < MEETING_OPTIONS && ahead < seats &&
		    meeting_may_stand(h, office, q->name[i])) {
			next |= 1u << i;
			count++;
		}
	}
	return count == seats ? next : 0;
}

/* Adds a new vote for `seats` open seats of q's office, under the rules of the office's first
 * vote. */
static void vote_again(struct meeting *h, const struct meeting_question *q, unsigned int seats)
{
	bool everybody[MEETING_OPTIONS];
	const struct meeting_question *next;

	for (unsigned int i = 0; i < MEETING_OPTIONS; i++)
		everybody[i] = true;
	next = meeting_draft_follow_up(h, meeting_office(h, q), everybody, seats, false);
	if (next == NULL) {
		if (h->is_hosted)
			chair_say(TALK_WAIT, "To fill the seat, add the same question again, with new names.");
		else
			chair_say(TALK_PLAIN, "To fill the seat, type new and use the same question.");
		return;
	}
	meeting_drop_waiting(h, q);   /* any other undecided question for this office */
	h->questions++;
	meeting_show_question(h, next);
	if (!h->is_hosted)
		chair_say(TALK_PLAIN, "It is on the agenda. To name others, type change %u.", h->questions);
}

/* Adds a candidate's refusal to the chain of the vote on q, after restarting that vote's nodes. */
static enum status publish(struct meeting *h, const struct meeting_question *q, unsigned int who,
                           const char *text, struct fault *fault)
{
	const unsigned int last = h->round;
	unsigned int stayed = 0;
	enum status st;

	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
		stayed += h->joined_after[i] < q->round;
	if (stayed < MEETING_THRESHOLD || q->is_motion) {   /* a motion's ballot has only Yes and No */
		meeting_say_decision_unpublished();
		return ST_OK;
	}
	if ((st = meeting_unlock_for_decision(h, q->round, fault)) != ST_OK)
		return st;
	chair_wait(talk_word("Please wait a moment."));
	h->is_committed = true;
	h->round = q->round;
	if ((st = meeting_start_nodes(h, fault)) == ST_OK)
		st = meeting_publish_decision(h, "declined", q, who, text, fault);
	meeting_kill_nodes(h);
	h->round = last;
	meeting_locate(&h->dir, h, last);
	if (st != ST_OK)
		chair_report(fault);   /* the minutes still record it */
	return ST_OK;
}

/* Gives the declined seats to the runners-up in `next`. The chain cannot record this, so verifiers
 * do not list the successors as elected. */
static void seat_successors(struct meeting *h, struct meeting_question *q, uint32_t next)
{
	for (unsigned int i = 0; i < q->names; i++)
		if (has(next, i))
			meeting_give_seat(h, q, i, SEATED_AS_NEXT);
	if (q->round > 0)
		chair_say(TALK_PLAIN, "%s", meeting_successor_remark());
}

/* Appends the seat holders' names if they fit, as verifiers show only the count and this text. */
static void add_holders(char text[static MEETING_TEXT], const struct meeting *h,
                        const struct meeting_question *q, unsigned int who, uint32_t next)
{
	const size_t len = strlen(text);
	char holders[MEETING_HOLDERS];

	meeting_name_holders(holders, h, q, next, 1u << who);
	text[len] = ' ';
	if (!bounded_printf(text + len + 1, MEETING_TEXT - len - 1,
	                    talk_word("With this decision, the meeting has elected %s."), holders))
		text[len] = '\0';
}

static enum status give_up_seat(struct meeting *h, struct meeting_question *q, unsigned int who,
                                struct fault *fault)
{
	const unsigned int waiting = meeting_pending_vote(h, meeting_office(h, q), q);
	const unsigned int seats = 1 + (waiting == 0 ? 0 : h->question[waiting - 1].seats);
	const uint32_t next = find_next(h, q, seats);
	char names[MEETING_OUTCOME_BYTES], text[MEETING_TEXT];
	const struct chair_choices choices = {
		.allowed = 1u << CHAIR_VOTE | (next != 0 ? CHAIR_YES_OR_NO : 1u << CHAIR_NO),
		.subject = names, .number = seats };
	unsigned int answer;
	enum status st;

	meeting_join_names(names, q, next);
	names[text_fit(names, strlen(names), MEETING_TEXT / 2)] = '\0';
	if ((st = chair_ask(&answer, ASK_SUCCESSOR, &choices, fault)) != ST_OK)
		return st;
	(void)snprintf(text, sizeof(text), answer == CHAIR_YES ?
	               words_count(words_locale(), "The seat goes to %s.", "The open seats go to %s.",
	                           seats) : answer == CHAIR_VOTE ?
	               talk_word("There is another vote.") : talk_word("The seat stays empty."), names);
	if (answer == CHAIR_YES && meeting_office(h, q)->seats > 1)
		add_holders(text, h, q, who, next);
	if (q->round > 0 && (st = publish(h, q, who, text, fault)) != ST_OK)
		return st;
	q->seat[who] = MEETING_DECLINED;
	meeting_record(h, EVENT_DECLINED, q, who, 0, 0);
	chair_say(TALK_OK, "Declined: %s. %s", meeting_person(q, who), text);
	if (answer == CHAIR_YES)
		seat_successors(h, q, next);
	meeting_project_item(h, q, 1);
	if (answer == CHAIR_YES)
		meeting_drop_waiting(h, q);
	else if (answer == CHAIR_VOTE)
		vote_again(h, q, seats);
	return meeting_save(h, fault);
}

/* Removes a candidate from a run-off. If only one remains, the members vote yes or no on that
 * one. */
static enum status leave_runoff(struct meeting *h, struct meeting_question *q, unsigned int who,
                                struct fault *fault)
{
	bool stands[MEETING_OPTIONS];
	const struct meeting_question *rest;

	if (meeting_check_room(h, fault) != ST_OK)   /* the follow-up needs a free place */
		return ST_AGAIN;
	for (unsigned int i = 0; i < MEETING_OPTIONS; i++)
		stands[i] = i != who;
	meeting_note(h, "%s withdrew from the run-off.", bidi_isolate(meeting_person(q, who)).text);
	chair_say(TALK_OK, "%s withdrew from the run-off.", meeting_person(q, who));
	if ((rest = meeting_draft_follow_up(h, q, stands, q->seats, true)) == NULL)
		return meeting_drop_question(h, q, fault);
	*q = *rest;
	if (q->is_motion && q->needed == NEEDED_MOST)
		q->needed = NEEDED_HALF;
	meeting_show_question(h, q);
	if (q->is_motion)
		chair_say(TALK_WAIT, "Only %s is left, and is not elected yet. Members vote yes or no.",
		          q->candidate);
	return meeting_save(h, fault);
}

enum status meeting_decline(struct meeting *h, struct meeting_question *q, unsigned int who,
                            struct fault *fault)
{
	return q->state == MEETING_READY ? leave_runoff(h, q, who, fault) :
	                                   give_up_seat(h, q, who, fault);
}

enum status meeting_ask_who_declines(struct meeting *h, struct meeting_question *q, uint32_t names,
                                     struct fault *fault)
{
	struct chair_choices choices = meeting_offer_names(q, names);
	unsigned int answer;
	enum status st;

	choices.allowed |= 1 << CHAIR_NO;
	if ((st = chair_ask(&answer, ASK_WHO_DECLINES, &choices, fault)) != ST_OK || answer == CHAIR_NO)
		return st;
	return meeting_decline(h, q, answer - CHAIR_NAME, fault);
}

/* --- accepting ------------------------------------------------------------------------------- */

/* Returns the bit mask of candidates who hold a seat and have not accepted it yet. */
static uint32_t find_undecided(const struct meeting *h, const struct meeting_question *q)
{
	uint32_t undecided = meeting_elects(q) ? meeting_seat_holders(q) : 0;

	for (unsigned int i = 0; i < q->names; i++)
		if (meeting_has_accepted(h, q, i))
			undecided &= ~(1u << i);
	return undecided;
}

enum status meeting_accept(struct meeting *h, const struct meeting_question *q, uint32_t names,
                           struct fault *fault)
{
	names &= find_undecided(h, q);
	for (unsigned int i = 0; i < q->names; i++)
		if (has(names, i)) {
			meeting_record(h, EVENT_ACCEPTED, q, i, 0, 0);
			chair_say(TALK_OK, "%s has accepted.", meeting_person(q, i));
		}
	return meeting_save(h, fault);
}

static enum status ask_who_declines(struct meeting *h, struct meeting_question *q,
                                    struct fault *fault)
{
	for (unsigned int i = 0; i < q->names; i++)
		if (meeting_seat_holders(q) == 1u << i)
			return meeting_decline(h, q, i, fault);
	return meeting_ask_who_declines(h, q, meeting_seat_holders(q), fault);
}

static enum status mark_as_things(struct meeting *h, const struct meeting_question *office,
                                  struct fault *fault)
{
	for (struct meeting_question *q = h->question; q < h->question + h->questions; q++)
		q->has_things = q->has_things || meeting_office(h, q) == office;
	return meeting_save(h, fault);
}

static enum status ask_acceptance(struct meeting *h, struct meeting_question *q,
                                  struct fault *fault)
{
	char names[MEETING_OUTCOME_BYTES];
	const struct chair_choices choices = {
		.allowed = CHAIR_YES_OR_NO | 1 << CHAIR_LATER | 1 << CHAIR_NOT_PEOPLE, .subject = names,
		.number = meeting_question_number(h, q) };
	unsigned int answer = CHAIR_YES;
	enum status st = ST_OK;

	while (st == ST_OK && answer != CHAIR_LATER && find_undecided(h, q) != 0) {
		meeting_join_names(names, q, find_undecided(h, q));
		if ((st = chair_ask(&answer, ASK_ACCEPTANCE, &choices, fault)) != ST_OK)
			break;
		if (answer == CHAIR_YES)
			st = meeting_accept(h, q, meeting_seat_holders(q), fault);
		else if (answer == CHAIR_NO)
			st = chair_explain(ask_who_declines(h, q, fault), fault);
		else if (answer == CHAIR_NOT_PEOPLE)
			st = mark_as_things(h, meeting_office(h, q), fault);
		st = st == ST_AGAIN ? ST_OK : st;
	}
	return st;
}

enum status meeting_ask_acceptance(struct meeting *h, unsigned int since, struct fault *fault)
{
	bool is_new[MEETING_QUESTIONS] = { false };
	enum status st = ST_OK;

	for (unsigned int i = since; i < h->events; i++)
		if (h->event[i].kind == EVENT_SEATED)
			is_new[h->event[i].question - 1] = true;
	for (unsigned int i = 0; i < MEETING_QUESTIONS && st == ST_OK; i++)
		if (is_new[i])
			st = ask_acceptance(h, &h->question[i], fault);
	return st;
}
