/*
 * confined_https.h: makes an HTTPS request from a process that can open none of the server's files
 * (tally-server/hosted/election/base/network_client.h).
 *
 * A request cannot use `file`, on_header or `location`, and its `type` stays empty.
 */
#ifndef KALPIS_SUPERVISOR_CONFINED_HTTPS_H
#define KALPIS_SUPERVISOR_CONFINED_HTTPS_H

#include "common/http/https.h"
#include "tally-server/hosted/election/base/network_client.h"

/* network_client_wait tells when the response has arrived. */
void confined_https_start(struct network_client *c, const struct https_policy *policy,
                          const struct https_request *r);
/* Waits for the response, and stores it in *r as https_fetch does. */
enum status confined_https_finish(struct network_client *c, struct https_request *r);
/* Does both. */
MUST_USE enum status confined_https_fetch(const struct https_policy *policy,
                                          struct https_request *r);

#endif
