/*
 * seats.h: offices, their seats, and the run-offs that fill them. An office is an election question
 * together with its run-offs and replacement votes.
 */
#ifndef KALPIS_HOST_MEETING_AGENDA_SEATS_H
#define KALPIS_HOST_MEETING_AGENDA_SEATS_H

#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* The first question of q's office. */
const struct meeting_question *meeting_office(const struct meeting *h,
                                              const struct meeting_question *q);
/* A motion whose answers have other words than Yes and No is stored like an election. */
bool meeting_is_for_or_against(const struct meeting_question *q);
/* Does q elect people to seats? Plain motions, budgets, closed lists and questions whose options
 * are not people do not. */
bool meeting_elects(const struct meeting_question *q);
/* Returns the name of the person who gets a seat if this option wins, or "". */
const char *meeting_person(const struct meeting_question *q, unsigned int name);
/* Returns choices for chair_ask that offer the options in `names`, where bit i stands for option
 * i. */
struct chair_choices meeting_offer_names(const struct meeting_question *q, uint32_t names);
unsigned int meeting_open_seats(const struct meeting *h, const struct meeting_question *office);
/* May this person stand for the office? Not if they hold one of its seats, or have declined one. */
bool meeting_may_stand(const struct meeting *h, const struct meeting_question *office,
                       const char *name);
/* Returns the agenda number of the office's question, other than `except`, that is waiting or open,
 * or 0 if there is none. */
unsigned int meeting_pending_vote(const struct meeting *h, const struct meeting_question *office,
                                  const struct meeting_question *except);
/* Drops the undecided question of q's office from the agenda, unless that is q itself. */
void meeting_drop_waiting(struct meeting *h, const struct meeting_question *q);
/* Refuses if voting on q could fill a seat twice. */
MUST_USE enum status meeting_check_office(const struct meeting *h, const struct meeting_question *q,
                                          struct fault *fault);
/* Links q to the office of a decided election with the same subject, so that q fills its open
 * seats. A waiting question is linked only if that office has open seats. */
void meeting_join_office(struct meeting *h, struct meeting_question *q);
/* May q's result be corrected? Only if it was a show of hands, no later vote of its office is
 * decided, nobody has declined a seat of that office, and meeting_is_overtaken is false. */
bool meeting_may_correct(const struct meeting *h, const struct meeting_question *q);
void meeting_give_seat(struct meeting *h, struct meeting_question *q, unsigned int name,
                       enum meeting_seated how);   /* name: the option's index */
/* Drafts a follow-up question in the agenda's first free slot, with the majority rule of `from` and
 * those options in `stands` who may still stand. The caller adds it by incrementing h->questions.
 * NULL: nobody can stand, the agenda is full, or meeting_rules_decide is true for `from`. */
struct meeting_question *meeting_draft_follow_up(struct meeting *h,
                                                 const struct meeting_question *from,
                                                 const bool stands[static MEETING_OPTIONS],
                                                 unsigned int seats, bool is_runoff);
/* Would a run-off after q be won by the most votes? It would if q needs more than half of the votes
 * cast, and is neither a motion nor a ranked vote. */
bool meeting_has_plurality_runoff(const struct meeting_question *q);
/* If q left seats open and a run-off can fill them, shows the run-off, and adds it if the chair
 * agrees. None is offered for a motion, without a quorum, or in a rehearsal. Sets *wants_lot if the
 * chair chooses to draw lots instead, which is offered after a tied run-off. */
MUST_USE enum status meeting_offer_runoff(struct meeting *h, const struct meeting_question *q,
                                          const struct outcome *o, bool *wants_lot,
                                          struct fault *fault);
/* Returns the set of candidates who hold a seat that they won in this question. */
uint32_t meeting_seat_holders(const struct meeting_question *q);
void meeting_join_names(char out[static MEETING_OUTCOME_BYTES], const struct meeting_question *q,
                        uint32_t names);

#endif
