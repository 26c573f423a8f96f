/*
 * call_bounces.h: the members whose call for nominations came back (docs/spec/server.md §8).
 *
 * A mark lasts until the member's call is queued again. The caller has called
 * nominations_read_members, and holds the election's lock for a change.
 */
#ifndef KALPIS_HOST_ONLINE_NOMINATIONS_CALL_BOUNCES_H
#define KALPIS_HOST_ONLINE_NOMINATIONS_CALL_BOUNCES_H

#include "tally-server/hosted/election/mail/bounce_inbox.h"
#include "tally-server/hosted/election/online/nominations/nominations.h"
#include "tally-server/hosted/election/online/online.h"

struct call_bounce {
	uint64_t retry_at;   /* in minutes since 1970; 0: the member is not mailed again */
	struct bounce bounce;
};

/* Marks members for the waiting reports. Tells the organiser of marks and the operator of a pause,
 * each at most once a day. */
MUST_USE enum status call_bounces_read(const struct online *o, const struct nominations *n,
                                       struct fault *fault);
/* False if the member has no mark. */
bool call_bounces_get(struct call_bounce *out, const struct nominations *n, const char *person);
void call_bounces_clear(const struct nominations *n, const char *person);
/* The mail queue's key for the next attempt to reach this member. Returns out. */
const char *call_bounces_retry_key(char out[static FORMAT_BYTES], const struct nominations *n,
                                   const char *person);

#endif
