/*
 * pairing.h: gives an invitation to a computer in the same room, by numeric comparison
 * (docs/spec/join.md, "Pairing").  This is the protocol alone; it has no sockets.
 *
 * The newcomer commits to a nonce, the organiser sends hers, and the newcomer opens.  Both derive
 * ten digits.  The organiser types six from the newcomer's screen, and the newcomer then types the
 * other four from hers.
 *
 * Invariant: the organiser sends at most PAIRING_NONCES nonces, and the invitation's secret only to
 * the one key whose digits she has typed.
 */
#ifndef KALPIS_JOIN_NEARBY_PAIRING_H
#define KALPIS_JOIN_NEARBY_PAIRING_H

#include "tally-server/join/invitation.h"

#include <stdbool.h>

enum {
	PAIRING_NONCES = 20,
	PAIRING_TRIES = 3, /* to type the digits, on each side */
	PAIRING_FIRST_DIGITS = 6,
	PAIRING_LAST_DIGITS = 4,
	PAIRING_MESSAGE_BYTES = 33 /* a kind, and 32 bytes */
};

enum pairing_kind {
	PAIRING_COMMIT = 1, /* request: the commitment */
	PAIRING_OPEN = 2,   /* request: the newcomer's nonce; it is repeated after PAIRING_WAIT */
	PAIRING_NONCE = 3,  /* answer: the organiser's nonce */
	PAIRING_WAIT = 4,   /* answer: zeros */
	PAIRING_SECRET = 5, /* answer: the invitation's secret, and zeros */
	PAIRING_REFUSED = 6 /* answer: zeros.  No nonce is left, or another computer was chosen */
};

struct pairing_digits {
	uint32_t first, last;
};

/* One side's view of one connection. */
struct pairing_run {
	uint8_t organiser[32], newcomer[32]; /* CURVE keys */
	uint8_t organiser_nonce[32], newcomer_nonce[32];
};

void pairing_commitment(uint8_t out[static 32], const struct pairing_run *run);
struct pairing_digits pairing_digits(const struct pairing_run *run);

/* The organiser's side.  Set `key`, and leave the rest zero. */
struct pairing {
	uint8_t key[32];
	struct pairing_attempt {
		struct pairing_run run;
		uint8_t commitment[32];
		bool is_opened;
	} attempt[PAIRING_NONCES];
	size_t attempts;
	unsigned int tries;
	const struct pairing_attempt *chosen;
	uint8_t secret[INVITATION_SECRET_BYTES];
	bool is_delivered;
};

/* Answers a request from this CURVE key.  Returns false if it is invalid, and gets no answer. */
bool pairing_answer(struct pairing *p, uint8_t out[static PAIRING_MESSAGE_BYTES],
                    const uint8_t key[static 32], const uint8_t *request, size_t len);
/* Gives the secret to the one connection that has these first digits, and writes its last ones.
 * ST_NOT_FOUND: none has.  ST_LIMIT: the same, or several have, and she must begin again. */
MUST_USE enum status pairing_choose(struct pairing *p, uint32_t *last, uint32_t first,
                                    const uint8_t secret[static INVITATION_SECRET_BYTES]);

#endif
