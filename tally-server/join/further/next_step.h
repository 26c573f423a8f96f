/*
 * next_step.h: what the officials' screen says and asks about a further vote
 * (common/member/next_draft.h).
 */
#ifndef KALPIS_JOIN_FURTHER_NEXT_STEP_H
#define KALPIS_JOIN_FURTHER_NEXT_STEP_H

#include "tally-server/join/session.h"

/* Is this the organiser's screen, after a vote that `next` can follow? */
bool next_step_is_offered(const struct roles *all);
/* May this person print a pack of cards for a later vote now? */
bool next_step_offers_pack(const struct roles *all);
/* Is a draft being signed, or its vote about to begin? */
bool next_step_is_under_way(const struct workspace *d);
/* The same, unless an obstacle has arisen since, such as the end of the day. */
bool next_step_may_succeed(const struct snapshot *s);
/* The number of the draft that awaits this trustee, or 0. */
unsigned int next_step_awaited_draft(const struct workspace *d);
/* Says whom a draft is waiting for. */
void next_step_add_state(struct notices *to, const struct roles *all);

/* Runs the organiser's dialogue, or says why no further vote is possible. */
MUST_USE enum status next_step_run(struct session *s, struct fault *fault);

#endif
