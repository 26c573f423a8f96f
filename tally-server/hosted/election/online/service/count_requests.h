/*
 * count_requests.h: lets trustees count without the one whose mix step is due (online.md 3.9).
 *
 * A request only makes the service propose `mixers`. The trustees that it names must still approve
 * it, and they mix the same ballots. Trustees are indexed from 0.
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_COUNT_REQUESTS_H
#define KALPIS_HOST_ONLINE_SERVICE_COUNT_REQUESTS_H

#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/online/online.h"

/* Acts on the requests that trustees and the organiser have made, and deletes them. */
online_step step_count_requests;
/* If this trustee's request would be followed, adds the member "count_without" for /state. */
void count_requests_put_json(json_t *to, const struct online *o, unsigned int trustee);

#endif
