/*
 * phones.h: the gateway for voting on members' phones. It runs only if they have an address.
 */
#ifndef KALPIS_HOST_MEETING_ROUND_PHONES_H
#define KALPIS_HOST_MEETING_ROUND_PHONES_H

#include "common/base/fault.h"

struct meeting;

/* Makes an idle gateway follow the chain closely, so that it notices the close at once. */
void meeting_alert_gateway(const struct meeting *h);
void meeting_stop_gateway(struct meeting *h);
/* Starts the current round's gateway unless it is running. */
MUST_USE enum status meeting_restart_gateway(struct meeting *h, struct fault *fault);
/* Generates the gateway's signing key, admits the gateway to the current round, and starts it. On a
 * server, it writes the configuration that the running gateway reloads. */
MUST_USE enum status meeting_admit_gateway(struct meeting *h, struct fault *fault);
/* The trustees of a placeholder election: made-up ones, those on phones, or the server's. */
enum meeting_placeholder { PLACEHOLDER_MADE_UP, PLACEHOLDER_PHONES, PLACEHOLDER_SERVER };
/* Sets h->dir to a new folder, and defines a placeholder election there that never opens. */
MUST_USE enum status meeting_define_placeholder(struct meeting *h, enum meeting_placeholder kind,
                                                struct fault *fault);
/* Serves the voting page while no round has run yet. */
MUST_USE enum status meeting_serve_placeholder(struct meeting *h, struct fault *fault);
/* Tests and stores the public address at which phones vote. After a failure the meeting has
 * none. */
MUST_USE enum status meeting_use_phones(struct meeting *h, const char *address,
                                        struct fault *fault);
/* On a server: corrects the gateway's socket, which a restore may have brought from elsewhere. */
MUST_USE enum status meeting_update_socket(const struct meeting *h, struct fault *fault);

#endif
