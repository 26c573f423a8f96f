/*
 * round.h: one round: the election that decides the questions that were opened together.
 */
#ifndef KALPIS_HOST_MEETING_ROUND_H
#define KALPIS_HOST_MEETING_ROUND_H

#include "tally-server/host/meeting/meeting.h"

/* The definition of the questions that are open; with `only`, of that question alone. */
void here_write_definition(FILE *f, const struct here *h, const struct here_question *only);
/* Stops the previous round's nodes, and sets up the conductor for the round in h->dir. */
void here_attach(struct here *h);
/* Only the keys and the manifest, in the current folder. */
MUST_USE enum status here_define(struct here *h, struct fault *fault);
/* Keys, ballot, servers, key ceremony, roll: the polls are open for all questions that are
 * ready. */
MUST_USE enum status here_open(struct here *h, struct fault *fault);
/* The polls close, the votes are counted and checked.  by: the trustees who agreed. */
MUST_USE enum status here_count(struct here *h, const bool by[static HERE_TRUSTEES],
                                struct fault *fault);
/* After the count: what was decided of this name of a question of this round goes onto the chain.
 * kind: "lot", "declined". */
MUST_USE enum status here_decide(const struct here *h, const char *kind, unsigned int question,
                                 unsigned int name, const char *text, struct fault *fault);
/* Nothing is counted: the questions are ready again. */
MUST_USE enum status here_cancel(struct here *h, const bool by[static HERE_TRUSTEES],
                                 struct fault *fault);

#endif
