/*
 * admit.h: how a computer joins with an invitation.
 *
 * CURVE needs the server's whole key, and an invitation has only its hash.  So the newcomer first
 * asks for the key at a port whose own key pair is public, and compares the hash.  It then sends
 * the invitation's secret and its own keys to that key.
 *
 * Invariant: an invitation admits one pair of keys, which may repeat the request.
 */
#ifndef KALPIS_JOIN_EXCHANGE_ADMIT_H
#define KALPIS_JOIN_EXCHANGE_ADMIT_H

#include "tally-server/join/plan.h"

/* --- a host's exchange process --------------------------------------------------------------- */

MUST_USE enum status admit_start_key_port(const struct member *m, struct fault *fault);
/* Judges a request from this transport key, and records the claim if it succeeds. */
MUST_USE enum status admit_answer(uint8_t out[static ADMISSION_BYTES],
                                  const struct exchange_plan *plan, const struct request *q,
                                  const uint8_t key[static 32]);

/* --- the newcomer ---------------------------------------------------------------------------- */

/* Asks a host for its transport key, which the caller must authenticate. */
bool admit_fetch_key(uint8_t out[static 32], const struct address *at);
/* Uses the invitation, in a confined child process.  Fills in the member's slot, election and
 * organiser.  own_host is the address from which this computer reached the organiser.  With a
 * spare key, it only fetches the election's files into the member's in/. */
MUST_USE enum status admit_request(struct member *m, char own_host[static ADDRESS_HOST_MAX + 1],
                                   const struct invitation *i, struct fault *fault);

/* Sets the fault for an invitation's address that does not answer.  `has_route` is false if this
 * computer could not even try.  `was_heard`: its broadcasts arrive. */
void admit_explain_silence(const struct invitation *i, bool has_route, bool was_heard,
                           struct fault *fault);

#endif
