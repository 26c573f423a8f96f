/*
 * relay.h: stores and submits ballots that were made elsewhere, for a gateway (remote.md 3.5).
 *
 * A kiosk submits one ballot at a time, whereas a gateway may have thousands.  The relay therefore
 * writes them to the spool in batches, and proceeds to the next ballot once f + 1 nodes have
 * promised to include one.  A ballot that is not on the chain a few seconds later is handed to the
 * booth.  As at a kiosk, the booth resubmits it, keeps the promises as evidence, and lists it in
 * the close-of-poll report.
 *
 * Invariant: a ballot is submitted only after it is on disk.
 */
#ifndef KALPIS_BOOTH_RELAY_H
#define KALPIS_BOOTH_RELAY_H

#include "voter-client/kiosk/booth/booth.h"

enum { RELAY_GROUP_MAX = 256 };   /* ballots in one relay_store */

struct relay;

/* b is borrowed, must have is_gateway set, and must not have been ticked.  Fails only with
 * ST_NO_MEMORY. */
MUST_USE enum status relay_new(struct relay **out, struct booth *b,
                               const struct chainview_observer *observer);
void relay_free(struct relay *r);

/* Does the periodic work of the relay and the booth. Call it in place of booth_tick. */
void relay_tick(struct relay *r, uint64_t now_ms);

/* The number of further ballots that relay_store would take now. */
size_t relay_room(const struct relay *r);
/*
 * Write up to RELAY_GROUP_MAX verified ballots to the spool, with one sync.  After a failure none
 * may be acknowledged, although the disk may have them, and the booth is out of service.
 */
MUST_USE enum status relay_store(struct relay *r, const struct spool_update *ballots, size_t len);

/* Is a ballot with this tracker waiting for the chain? */
bool relay_has_tracker(const struct relay *r, const uint8_t tracker[static 32]);
/* The tracker of this credential's waiting ballot, or NULL.  Valid until the next call. */
const uint8_t *relay_find_credential(const struct relay *r, const uint8_t credential[static 32]);
/* Minutes since 1970, by the system clock, or by the nodes' time if that clock is wrong. */
uint64_t relay_minute(const struct relay *r);
/* Asks for new blocks as soon as it would if a voter were waiting. */
void relay_hurry(struct relay *r, uint64_t now_ms);

#endif
