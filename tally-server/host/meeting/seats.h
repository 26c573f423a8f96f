/*
 * seats.h: offices, their seats, and the run-offs that fill them. An office is an election question
 * together with its run-offs and replacement votes.
 */
#ifndef KALPIS_HOST_MEETING_SEATS_H
#define KALPIS_HOST_MEETING_SEATS_H

#include "tally-server/host/meeting/chair.h"
#include "tally-server/host/meeting/meeting.h"

/* The first question of q's office. */
const struct here_question *here_office(const struct here *h, const struct here_question *q);
/* Does it fill seats?  Plain motions, budgets and closed lists do not. */
bool here_elects(const struct here_question *q);
/* Returns the name of the person who gets a seat if this option wins, or "". */
const char *here_person(const struct here_question *q, unsigned int name);
/* Returns choices for chair_ask that offer the options in `names`, where bit i stands for option
 * i. */
struct chair_choices here_offer_names(const struct here_question *q, uint32_t names);
unsigned int here_open_seats(const struct here *h, const struct here_question *office);
/* May this person stand for the office? Not if they hold one of its seats, or have declined one. */
bool here_may_stand(const struct here *h, const struct here_question *office, const char *name);
/* The number of the office's question that is not decided yet; 0: none. */
unsigned int here_waiting(const struct here *h, const struct here_question *office,
                          const struct here_question *except);
/* Drops the undecided question of q's office from the agenda, unless that is q itself. */
void here_drop_waiting(struct here *h, const struct here_question *q);
/* If voting on q could fill a seat twice, tells the chair and returns false. */
bool here_fits_office(const struct here *h, const struct here_question *q);
/* If q repeats an earlier election, links it to that office, so that it fills the open seats. */
void here_join_office(struct here *h, struct here_question *q);
/* May q's result be corrected? Only if it was a show of hands on which nothing later depends. */
bool here_may_correct(const struct here *h, const struct here_question *q);
void here_give_seat(struct here *h, struct here_question *q, unsigned int name,
                    enum here_seated how);
/* Drafts a follow-up question with the rules of `from`, in the agenda's first free slot. The caller
 * adds it by incrementing h->questions. NULL: nobody can stand, the agenda is full, or the rules
 * are too complex to copy. */
struct here_question *here_derive(struct here *h, const struct here_question *from,
                                  const bool stands[static HERE_OPTIONS], unsigned int seats,
                                  bool is_runoff);
/* Does the run-off need only the most votes?  That is so if the first vote needed more than half
 * of the votes cast. */
bool here_has_plurality_runoff(const struct here_question *q);
/* Shows the run-off, if one is due, and adds it if the chair agrees. */
MUST_USE enum status here_offer_runoff(struct here *h, const struct here_question *q,
                                       const struct outcome *o, bool *wants_lot,
                                       struct fault *fault);

#endif
