/*
 * scrutineer.h: the mails to the scrutineer whom a hosted election's draft names (api.md 3.2).
 *
 * The server never supplies the scrutineer's page, because that page checks the server.
 */
#ifndef KALPIS_HOST_ONLINE_MAIL_SCRUTINEER_H
#define KALPIS_HOST_ONLINE_MAIL_SCRUTINEER_H

#include "tally-server/hosted/election/online/online.h"

/* Queues the fingerprint once it is final, and the list of who voted once the result is public. */
online_step step_scrutineer;

/* Like mail_envelope_new, but attaches a part of the list if `name`, the mail's name in the queue,
 * calls for one. A queued message is too small to hold it. */
MUST_USE enum status scrutineer_envelope_new(struct mail_envelope **out, const struct online *o,
                                             const char *name, const struct mail_message *message,
                                             struct fault *fault);

#endif
