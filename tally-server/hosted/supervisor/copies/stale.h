/*
 * stale.h: the record that this copy of the server must not run (docs/spec/server-copies.md §2.2).
 *
 * Invariant: only the operator's command `recover` removes it.
 */
#ifndef KALPIS_COPIES_STALE_H
#define KALPIS_COPIES_STALE_H

#include "tally-server/hosted/supervisor/copies/lineage.h"
#include "tally-server/hosted/supervisor/store.h"

#define STALE_FILE "private/stale"
/* The backup has all that this copy recorded. It holds the text of count_hold_list_unbroken. */
#define STALE_FINAL "private/stale-final"
#define STALE_IDLE "running/idle"      /* from the supervisor: the elections' services have ended */
#define STALE_TOLD "hosted/stale-told"   /* the operator has been mailed */

/* The file stores these numbers. */
enum stale_cause {
	STALE_BACKUP = 0,    /* the destination has a mark that this disk does not know */
	STALE_ADDRESS = 1,   /* another copy answers at the public address */
	STALE_MOVED = 2,
	STALE_MERGING = 3    /* an older copy is being merged into this one; or the operator has
	                      * declared a rollback, to the time of `other` */
};

struct stale {
	enum stale_cause cause;
	uint64_t since_min;
	struct lineage_mark own, other;
};

bool stale_is_set(const struct dir *home);
struct stale stale_read(const struct dir *home);   /* a damaged file counts as STALE_BACKUP */
/* Stops this copy. If it has already stopped, the time and its own mark stay. other may be NULL. */
MUST_USE enum status stale_set(const struct settings *s, enum stale_cause cause,
                               const struct lineage_mark *other, struct fault *fault);
/* ST_EXISTS if this copy has stopped. The fault is then the operator's message. */
MUST_USE enum status stale_check(const struct dir *home, struct fault *fault);
/* Waits until the services, gateways and organisers' changes of a stopped copy have ended. */
MUST_USE enum status stale_await(const struct dir *home, struct fault *fault);
/* Replaces the pages of the running elections with a notice, and has their gateways stopped. */
MUST_USE enum status stale_publish(const struct dir *home, struct fault *fault);
/* Lets the copy run again. The time since its stop counts as lost voting time. */
MUST_USE enum status stale_clear(const struct dir *home, struct fault *fault);

/* The condition for the elections that have a gateway while the copy runs. */
#define STALE_RUNNING "has_service AND id NOT IN (SELECT election FROM takedowns)"

typedef enum status stale_action(struct store *store, const struct dir *home, const json_t *row,
                                 struct fault *fault);
/* Acts on the row of each election that meets an SQL condition. */
MUST_USE enum status stale_each_election(const struct dir *home, const char *condition,
                                         stale_action *act, struct fault *fault);

#endif
