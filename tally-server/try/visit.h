/*
 * visit.h: the voters' codes, and the user's visit to the full-screen kiosk.
 */
#ifndef KALPIS_TRY_VISIT_H
#define KALPIS_TRY_VISIT_H

#include "tally-server/try/trial.h"

/* Reads each voter's code and place on the roll, once voting is open. */
MUST_USE enum status visit_read_codes(struct trial *t, const struct election *e,
                                      struct fault *fault);
/* Shows the first unused card, and sets t->offered. False if there is none. */
bool visit_offer_card(struct trial *t);
/* Gives the terminal to the kiosk, and then shows what the verifier says of each audited ballot. */
MUST_USE enum status visit_kiosk(struct trial *t, struct fault *fault);

#endif
