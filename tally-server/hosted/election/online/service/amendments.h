/*
 * amendments.h: withdrawals, corrections and settlements of ties, from the organiser's order until
 * they are on the chain (protocol.md 7.16).
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_AMENDMENTS_H
#define KALPIS_HOST_ONLINE_SERVICE_AMENDMENTS_H

#include "common/audit/result.h"
#include "tally-server/hosted/election/online/online.h"
#include "tally-server/hosted/election/state/pending.h"

/* Is a lot that was just entered still on its way to the chain? */
bool amendments_expect_lot(const struct online *o);
enum amendment_kind amendments_next_kind(const struct election_dir *dir);
/* Returns the name of the order that requested it. */
const char *amendments_order(const struct amendment *a);
bool amendments_is_on_ballot(const struct manifest *m, const struct amendment *a);
/* Returns the number of its notice or decision on the chain, or 0 if there is none. */
size_t amendments_find(const struct election *e, const struct amendment *a);
/* Would this lot or run-off give its option a seat? */
bool amendments_can_win(const struct result *r, const struct amendment *a);
/* Has a ruling named the option as the winner of a seat that the count left open? */
bool amendments_is_winner(const struct result_contest *c, uint16_t option);
/* Returns the seats that a missed majority left open, less those whose winner was recorded. */
uint32_t amendments_open_seats(const struct result_contest *c);

/* Proposes the oldest amendment when no other proposal is pending, and announces it once it is on
 * the chain. Drops it if it is no longer possible, or was not approved within PROPOSE_REQUEST_MIN.
 */
online_step step_amendments;

#endif
