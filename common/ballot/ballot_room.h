/*
 * ballot_room.h: a workspace in guarded memory for the secrets of the ballot being made.  It also
 * holds the parts of the proof that are precomputed before the voter has chosen anything
 * (protocol-ballotproof.md 7.4).
 *
 * Allocating and freeing guarded memory takes longer than finishing a ballot, so a kiosk keeps one
 * workspace and reuses it for every voter.
 *
 * Invariant: a workspace holds the secrets of at most one ballot, and is wiped between ballots.
 */
#ifndef KALPIS_BALLOT_BALLOT_ROOM_H
#define KALPIS_BALLOT_BALLOT_ROOM_H

#include "common/ballot/ballotsetup.h"
#include "crypto/proof/schnorr.h"

struct ballot_intent;

struct ballot_room {
	size_t ciphertexts_max;
	size_t openings_bytes;      /* size of the `openings` buffer */
	uint8_t *openings;          /* each ciphertext's encryption randomness */
	uint32_t *selections;
	struct scalar *slip;        /* the secret key of the ballot's slip */
	struct schnorr_ahead *signature;   /* precomputed part of the ballot's signature */
	uint64_t *values;           /* the selections, widened for the prover */
	struct scalar *secrets;     /* the prover's secret scalars */
	size_t secrets_len;
	uint16_t style;             /* the ballot style of the precomputation */
	bool is_begun;              /* a precomputation for `style` has started */
	bool is_lent;               /* in use by an encrypted ballot (struct ballot_locked) */
};

/* ballot_room_new sizes the workspace for one ballot style, or for all with BALLOT_ROOM_ALL. */
enum { BALLOT_ROOM_ALL = UINT16_MAX };
MUST_USE enum status ballot_room_new(struct ballot_room **out, const struct ballot_setup *s,
                                     uint16_t style);
/* Wipes and frees the workspace. */
void ballot_room_free(struct ballot_room *r);

/*
 * Starts the precomputation for a ballot.  It uses only the intent's style, credential and device
 * secret, not the choices.  name (at most a few hundred bytes) must be unique for each ballot on
 * this device: it is hashed into the nonces.  Does nothing in a Belenios election.
 */
void ballot_room_begin(struct ballot_room *r, const struct ballot_setup *s,
                       const struct ballot_intent *intent, const void *name, size_t name_len);
/* Does one step of precomputation (a few hundred microseconds).  Returns false when none is
 * left. */
bool ballot_room_work(struct ballot_room *r, const struct ballot_setup *s);
/* Wipes the precomputed secrets. */
void ballot_room_wipe(struct ballot_room *r);

#endif
