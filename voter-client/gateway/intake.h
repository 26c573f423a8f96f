/*
 * intake.h: verifies the ballots that browsers send, and stores the valid ones (remote.md 3.5).
 *
 * Ballots that arrive together share one batch verification and one fsync.  Cheap checks come
 * first, and only the holder of a credential can make the gateway verify a proof.
 *
 * Invariant: only a ballot that the rules would accept now reaches the spool.
 */
#ifndef KALPIS_GATEWAY_INTAKE_H
#define KALPIS_GATEWAY_INTAKE_H

#include "voter-client/gateway/gateway.h"

enum { INTAKE_BATCH_MAX = RELAY_GROUP_MAX, INTAKE_FALSE_PROOFS_MAX = 10 };   /* 10 per voter */

struct upload {
	const uint8_t *bytes;
	size_t len;
	enum status result;     /* ST_OK: the ballot is on the disk or on the chain */
};

/* Sets the result of each of at most INTAKE_BATCH_MAX uploads. */
void intake_ballots(struct gateway *g, struct upload *uploads, size_t len);
/* Has the members' deadline passed, while tellers may still type paper ballots? */
bool intake_is_closed_to_members(const struct gateway *g);
/* The members' deadline, from which the time to finish runs; 0: none yet. Without a closing time,
 * that is the time of `close`. */
uint32_t intake_closes(const struct gateway *g);
/* May members who began in time still cast? The close-of-poll report waits until they may not. */
bool intake_is_finishing(const struct gateway *g);

#endif
