/*
 * offers.h: takes on the election of another server as its partner (docs/spec/partners.md 1.2).
 *
 * Invariant: a request only names an offer. The offer itself is always fetched from a listed home,
 * so a stranger's request cannot create an election or cause a mail.
 */
#ifndef KALPIS_SUPERVISOR_OFFERS_H
#define KALPIS_SUPERVISOR_OFFERS_H

#include "tally-server/hosted/supervisor/api/call.h"

/* POST /offers. It cannot write to elections' folders, so it keeps an accepted offer in the
 * database, as the election's summary. */
call_handler offers_receive;
/* Creates the folder of c->election from its accepted offer. The revision then becomes 2, so that
 * this happens only once, even after the folder has been emptied. */
MUST_USE enum status offers_unpack(struct call *c, struct fault *fault);

#endif
