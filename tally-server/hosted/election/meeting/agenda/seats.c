/*
 * seats.c: who holds which seat, which seats are open, and the questions that fill them.
 *
 * An office is an election together with its run-offs and replacement votes.  The first question
 * sets its name, its number of seats and its terms.
 *
 * Invariant: nobody holds two seats of one office, and at most one of its questions is waiting.
 */
#include "tally-server/hosted/election/meeting/agenda/seats.h"

#include "common/text/fold.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/amendments.h"
#include "tally-server/hosted/election/meeting/agenda/rules.h"
#include "tally-server/hosted/election/meeting/logic/record.h"

#include <assert.h>
#include <string.h>

/* --- offices --------------------------------------------------------------------------------- */

const struct meeting_question *meeting_office(const struct meeting *h,
                                              const struct meeting_question *q)
{
	return q->office == 0 ? q : &h->question[q->office - 1];
}

bool meeting_is_for_or_against(const struct meeting_question *q)
{
	return !q->is_motion && q->names == 2 && meeting_has_yes_and_no(q);
}

bool meeting_elects(const struct meeting_question *q)
{
	if (q->has_things || meeting_is_for_or_against(q))
		return false;
	return q->is_motion ? q->candidate[0] != '\0' :
	       q->rules.budget == 0 && (q->rules.method == METHOD_NONE || q->rules.groups > 0);
}

const char *meeting_person(const struct meeting_question *q, unsigned int name)
{
	return !q->is_motion ? q->name[name] : name == 0 ? q->candidate : "";
}

struct chair_choices meeting_offer_names(const struct meeting_question *q, uint32_t names)
{
	struct chair_choices choices = { .allowed = names << CHAIR_NAME };

	static_assert((int)MEETING_OPTIONS <= (int)CHAIR_NAMES, "every name can be offered");
	for (unsigned int i = 0; i < q->names; i++)
		choices.name[i] = meeting_person(q, i);
	return choices;
}

/* Counts the office's candidates whose status is `seat`. If name is not NULL, only that person
 * counts. */
static unsigned int count_seats(const struct meeting *h, const struct meeting_question *office,
                                enum meeting_seat seat, const char *name)
{
	unsigned int count = 0;

	for (const struct meeting_question *q = h->question; q < h->question + h->questions; q++)
		for (unsigned int i = 0; meeting_office(h, q) == office && i < q->names; i++)
			count += q->seat[i] == seat && meeting_person(q, i)[0] != '\0' &&
			         (name == NULL || fold_is_same(meeting_person(q, i), name));
	return count;
}

unsigned int meeting_open_seats(const struct meeting *h, const struct meeting_question *office)
{
	const unsigned int held = count_seats(h, office, MEETING_ELECTED, NULL);
	const unsigned int seats = meeting_rules_seats(&office->rules, office->seats, office->names);

	return held < seats ? seats - held : 0;
}

bool meeting_may_stand(const struct meeting *h, const struct meeting_question *office,
                       const char *name)
{
	return name[0] != '\0' && count_seats(h, office, MEETING_ELECTED, name) == 0 &&
	       count_seats(h, office, MEETING_DECLINED, name) == 0;
}

unsigned int meeting_pending_vote(const struct meeting *h, const struct meeting_question *office,
                                  const struct meeting_question *except)
{
	for (unsigned int i = 0; i < h->questions; i++) {
		const struct meeting_question *q = &h->question[i];

		if (q != except && meeting_office(h, q) == office && q->state <= MEETING_OPEN)
			return i + 1;
	}
	return 0;
}

void meeting_drop_waiting(struct meeting *h, const struct meeting_question *q)
{
	const unsigned int waiting = meeting_pending_vote(h, meeting_office(h, q), q);

	if (waiting == 0)
		return;
	h->question[waiting - 1].state = MEETING_DROPPED;
	chair_say(TALK_PLAIN, "Question %u was taken off the agenda.", waiting);
}

enum status meeting_check_office(const struct meeting *h, const struct meeting_question *q,
                                 struct fault *fault)
{
	const struct meeting_question *office = meeting_office(h, q);
	const unsigned int other = meeting_pending_vote(h, office, q);
	const unsigned int open = meeting_open_seats(h, office);

	if (office == q)
		return ST_OK;
	for (unsigned int i = 0; i < q->names; i++)
		if (count_seats(h, office, MEETING_ELECTED, meeting_person(q, i)) > 0)
			return chair_refuse(fault, "%s already holds one of these seats.",
			                    meeting_person(q, i));
	if (other > 0)
		return chair_refuse(fault, "Question %u fills the same seats. Drop one of the two.", other);
	if (meeting_rules_seats(&q->rules, q->seats, q->names) > open)
		return chair_refuse(fault, "This question has more seats than are open (%u).", open);
	return ST_OK;
}

void meeting_join_office(struct meeting *h, struct meeting_question *q)
{
	char subject[MEETING_SUBJECT], other[MEETING_SUBJECT];

	meeting_subject(subject, q);
	for (unsigned int i = (unsigned int)(q - h->question); i > 0 && q->office == 0; i--) {
		const struct meeting_question *office = &h->question[i - 1];

		meeting_subject(other, office);
		if (office->office == 0 && office->state == MEETING_DONE && meeting_elects(office) &&
		    meeting_elects(q) && fold_is_same(subject, other) &&
		    (q->state != MEETING_READY ? strcmp(q->text, office->text) != 0 :
		     meeting_open_seats(h, office) > 0))
			q->office = i;
	}
}

bool meeting_may_correct(const struct meeting *h, const struct meeting_question *q)
{
	const struct meeting_question *office = meeting_office(h, q);

	for (const struct meeting_question *later = q + 1; later < h->question + h->questions; later++)
		if (meeting_office(h, later) == office && later->state == MEETING_DONE)
			return false;
	return q->state == MEETING_DONE && q->round == 0 && !meeting_is_overtaken(h, q) &&
	       !meeting_is_repeated(h, q) && count_seats(h, office, MEETING_DECLINED, NULL) == 0;
}

void meeting_give_seat(struct meeting *h, struct meeting_question *q, unsigned int name,
                       enum meeting_seated how)
{
	q->seat[name] = MEETING_ELECTED;
	if (meeting_elects(q) && meeting_person(q, name)[0] != '\0')
		meeting_record(h, EVENT_SEATED, q, name, how, 0);
}

/* --- derived questions ----------------------------------------------------------------------- */

struct meeting_question *meeting_draft_follow_up(struct meeting *h,
                                                 const struct meeting_question *from,
                                                 const bool stands[static MEETING_OPTIONS],
                                                 unsigned int seats, bool is_runoff)
{
	const struct meeting_question *office = meeting_office(h, from);
	struct meeting_question *next = &h->question[h->questions];
	char subject[MEETING_SUBJECT];

	/* Rules such as categories cannot be copied: they would have to count the seats already
	 * filled. */
	if (h->questions == MEETING_QUESTIONS || meeting_rules_decide(&from->rules))
		return NULL;
	*next = (struct meeting_question){ .needed = from->needed,
		                               .base = from->base,
		                               .count_by = from->count_by,
		                               .quorum = from->quorum,
		                               .draws_lots = from->draws_lots,
		                               .office = (unsigned int)(office - h->question) + 1,
		                               .is_runoff = is_runoff,
		                               .has_things = from->has_things,
		                               .state = MEETING_READY };
	next->majority = from->majority;
	next->quorum_rule = from->quorum_rule;
	memcpy(next->excluded, from->excluded, sizeof(next->excluded));
	memcpy(next->rules.body, from->rules.body, MEETING_BODY);
	next->rules.details[0] = from->rules.details[0];
	for (unsigned int i = 0; i < from->names; i++)
		if (stands[i] && meeting_may_stand(h, office, meeting_person(from, i))) {
			next->rules.details[1 + next->names] = from->rules.details[1 + i];
			memcpy(next->name[next->names++], meeting_person(from, i), MEETING_NAME);
		}
	if (next->names == 0)
		return NULL;
	next->seats = seats < next->names ? seats : next->names;
	next->ranked = next->seats < next->names ? from->ranked : NULL;
	meeting_subject(subject, office);
	(void)snprintf(next->text, MEETING_TEXT, is_runoff ? talk_word("Run-off: %.*s") :
	               talk_word("Another vote: %.*s"), (int)strlen(subject), subject);
	if (next->names == 1)
		meeting_make_motion(next);
	return next;
}

bool meeting_has_plurality_runoff(const struct meeting_question *q)
{
	return q->needed == NEEDED_HALF && q->base == BASE_VOTES && !q->is_motion && q->ranked == NULL;
}

/* Drafts a run-off between the tied candidates or, without a tie, between the best two candidates
 * for each open seat and anybody with as many votes. */
static struct meeting_question *derive_runoff(struct meeting *h, const struct meeting_question *q,
                                              const struct outcome *o)
{
	const unsigned int seats = q->seats - o->elected;
	bool stands[MEETING_OPTIONS] = { false };
	struct meeting_question *next;

	for (unsigned int i = 0; i < q->names; i++) {
		unsigned int ahead = 0;

		for (unsigned int k = 0; k < q->names; k++)
			ahead += !o->is_elected[k] && q->ahead[k] < q->ahead[i];
		stands[i] = o->tied > seats ? o->is_tied[i] : ahead < 2 * seats || o->is_tied[i];
	}
	next = meeting_draft_follow_up(h, q, stands, seats, true);
	if (next == NULL || next->is_motion || next->names <= seats)
		return NULL;
	if (meeting_has_plurality_runoff(q))
		next->needed = NEEDED_MOST;
	return next;
}

enum status meeting_offer_runoff(struct meeting *h, const struct meeting_question *q,
                                 const struct outcome *o, bool *wants_lot, struct fault *fault)
{
	struct chair_choices choices = { .allowed = CHAIR_YES_OR_NO, .number = o->elected };
	const struct meeting_question *next;
	unsigned int answer;
	enum status st;

	*wants_lot = false;
	if (q->is_motion || o->elected >= q->seats || o->kind == OUTCOME_NO_QUORUM ||
	    h->is_rehearsal || (next = derive_runoff(h, q, o)) == NULL)
		return ST_OK;
	chair_say(TALK_PLAIN, "Not every seat is filled. This run-off would decide:");
	meeting_show_question(h, next);
	if (q->is_runoff && o->tied > next->seats)
		choices.allowed |= 1 << CHAIR_LOT;
	if ((st = chair_ask(&answer, ASK_RUNOFF, &choices, fault)) != ST_OK)
		return st;
	h->questions += answer == CHAIR_YES;
	*wants_lot = answer == CHAIR_LOT;
	return ST_OK;
}

uint32_t meeting_seat_holders(const struct meeting_question *q)
{
	uint32_t holders = 0;

	if (q->has_things || meeting_is_for_or_against(q))
		return 0;
	for (unsigned int i = 0; i < q->names; i++)
		if (q->seat[i] == MEETING_ELECTED && meeting_person(q, i)[0] != '\0')
			holders |= 1u << i;
	return holders;
}

void meeting_join_names(char out[static MEETING_OUTCOME_BYTES], const struct meeting_question *q,
                        uint32_t names)
{
	const char *between = ", ";
	size_t len = 0;

	out[0] = '\0';
	for (unsigned int i = 0; i < q->names; i++)
		if (strchr(q->name[i], ',') != NULL)
			between = "; ";
	for (unsigned int i = 0; i < q->names && len < MEETING_OUTCOME_BYTES - 2 * MEETING_NAME; i++)
		if ((names >> i & 1) != 0)
			len += (size_t)snprintf(out + len, MEETING_OUTCOME_BYTES - len, "%s%s",
			                        len > 0 ? between : "", meeting_person(q, i));
}
