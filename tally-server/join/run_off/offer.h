/*
 * offer.h: offers the organiser a run-off, on her screen and in `kalpis new --again`.  The run-off
 * is an election of its own, with the same people and new keys and cards.
 */
#ifndef KALPIS_JOIN_RUN_OFF_OFFER_H
#define KALPIS_JOIN_RUN_OFF_OFFER_H

#include "common/prompt/notices.h"
#include "tally-server/join/enter.h"

/* After a tie or a missed majority, adds the organiser's next step, or asks the others to stay. */
void run_off_add_next(struct notices *to, const struct roles *all);
/* With --again, offers a run-off if the last election that this computer organised needs one.  If
 * the user takes it, sets *is_taken, and prepares it in m's folder for the officer's program. */
MUST_USE enum status run_off_offer(bool *is_taken, const struct member *m,
                                   const struct enter_options *o, struct fault *fault);

#endif
