/*
 * presence.h: measures how long each node was reachable while the monitor ran, and decides which
 * turnout may be published. The file `presence` keeps both across restarts.
 *
 * Invariant: time during which the monitor was not running counts as neither reachable nor
 * unreachable.
 */
#ifndef KALPIS_FOLLOW_PRESENCE_H
#define KALPIS_FOLLOW_PRESENCE_H

#include "common/base/limits.h"
#include "common/rules/params.h"
#include "crypto/status.h"

#include <stdint.h>

enum { PRESENCE_STEP_S = 15 * 60 };      /* minimum time between turnout updates */

struct presence_node {
	uint64_t heard_ms, silent_ms;        /* total time reachable, and unreachable */
	uint64_t silences;                   /* the number of outages */
	uint64_t longest_ms;                 /* the longest outage */
	uint64_t longest_from;               /* its start, in seconds since 1970 */
	uint64_t silence_ms, silence_from;   /* the current outage, or 0 */
};

struct presence {
	uint32_t nodes;
	struct presence_node node[LIMIT_TRUSTEES];
	uint64_t turnout;                    /* the last published turnout */
	uint64_t turnout_at;                 /* when it was published */
	bool is_exact;                       /* every change of the turnout is published */
	uint64_t asked_ms;                   /* time of this run's last poll, or 0 */
};

/* Record one poll of the nodes: bit i of heard is set if node i answered. A gap of more than
 * limit_ms since the previous poll counts as time without monitoring. */
void presence_round(struct presence *p, uint32_t heard, uint64_t now_ms, uint64_t unix_s,
                    uint64_t limit_ms);
/* The node's availability in thousandths; 1000 if there is no data. */
unsigned int presence_share(const struct presence_node *n);

/*
 * The turnout to publish, given that `live` ballots currently count. Until voting has ended, the
 * figure changes only by `least` ballots or more, and at most every PRESENCE_STEP_S, so that it
 * does not reveal when a single ballot arrived. After that, it is exact.
 */
uint64_t presence_turnout(struct presence *p, enum election_phase phase, uint64_t live,
                          uint32_t least, uint64_t unix_s);

/* Load the record from path. A missing file gives an empty record. ST_FORMAT: the file is
 * damaged. */
MUST_USE enum status presence_load(struct presence *p, const char *path, uint32_t nodes);
MUST_USE enum status presence_save(const struct presence *p, const char *path);

#endif
