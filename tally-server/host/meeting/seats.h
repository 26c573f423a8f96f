/*
 * seats.h: offices, their seats, and the run-offs that fill them.
 */
#ifndef KALPIS_HOST_MEETING_SEATS_H
#define KALPIS_HOST_MEETING_SEATS_H

#include "tally-server/host/meeting/chair.h"
#include "tally-server/host/meeting/meeting.h"

/* The first question of q's office. */
const struct here_question *here_office(const struct here *h, const struct here_question *q);
/* Does it fill seats?  Plain motions, budgets and closed lists do not. */
bool here_elects(const struct here_question *q);
/* Who gets a seat if this option wins; "": nobody. */
const char *here_person(const struct here_question *q, unsigned int name);
/* Choices for chair_ask.  In a set of names, bit i stands for name i of the question. */
struct chair_choices here_offer_names(const struct here_question *q, uint32_t names);
unsigned int here_open_seats(const struct here *h, const struct here_question *office);
/* False for those who hold one of its seats, or have declined one. */
bool here_may_stand(const struct here *h, const struct here_question *office, const char *name);
/* The number of the office's question that is not decided yet; 0: none. */
unsigned int here_waiting(const struct here *h, const struct here_question *office,
                          const struct here_question *except);
/* Drops the waiting question of q's office, unless that is q. */
void here_drop_waiting(struct here *h, const struct here_question *q);
/* False: it could fill a seat twice, and the chair has been told why. */
bool here_fits_office(const struct here *h, const struct here_question *q);
/* A question that repeats an earlier election fills that election's open seats. */
void here_join_office(struct here *h, struct here_question *q);
/* Was it a show of hands on which nothing later depends? */
bool here_may_correct(const struct here *h, const struct here_question *q);
void here_give_seat(struct here *h, struct here_question *q, unsigned int name,
                    enum here_seated how);
/* Drafts a question in the first free place, on the terms of `from`.  The caller adds it by
 * incrementing h->questions.  NULL: nobody can stand, the agenda is full, or the rules are too
 * complex to copy. */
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
