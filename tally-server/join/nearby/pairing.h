/*
 * pairing.h: gives invitations to computers in the same room, by numeric comparison
 * (docs/spec/join.md, "Pairing").  This is the protocol alone; it has no sockets.
 *
 * The newcomer commits to a nonce, the organiser sends hers, and the newcomer opens.  Both derive
 * ten digits.  The organiser types six from the newcomer's screen, and the newcomer then types the
 * other four from hers.
 *
 * Invariant: one listener sends at most PAIRING_NONCES nonces, however many computers it pairs, and
 * each secret only to the one key whose digits the organiser has typed for it.
 */
#ifndef KALPIS_JOIN_NEARBY_PAIRING_H
#define KALPIS_JOIN_NEARBY_PAIRING_H

#include "tally-server/join/invitation.h"

#include <stdbool.h>

enum {
	PAIRING_NONCES = 20,
	PAIRING_TRIES = 3, /* to type one computer's digits, on each side */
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
	PAIRING_REFUSED = 6 /* answer: zeros.  No nonce is left, or pairing has ended */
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
		bool is_opened, is_chosen;
		bool is_answered; /* it has fetched its secret, or its refusal */
		uint8_t secret[INVITATION_SECRET_BYTES];
	} attempt[PAIRING_NONCES];
	size_t attempts;
	unsigned int tries; /* since the last match */
	bool has_ended;     /* whoever has not been chosen is refused */
};

/* Answers a request from this CURVE key.  Returns false if it is invalid, and gets no answer. */
bool pairing_answer(struct pairing *p, uint8_t out[static PAIRING_MESSAGE_BYTES],
                    const uint8_t key[static 32], const uint8_t *request, size_t len);
/* Gives the secret to the one connection that has these first digits, and points *chosen at it.
 * ST_NOT_FOUND: none has them.  ST_EXISTS: it was chosen before.  ST_LIMIT: that was the last try,
 * or several have them, and pairing has ended. */
MUST_USE enum status pairing_choose(struct pairing *p, const struct pairing_attempt **chosen,
                                    uint32_t first,
                                    const uint8_t secret[static INVITATION_SECRET_BYTES]);
/* Does a computer that shows digits still wait for its answer? */
bool pairing_is_awaited(const struct pairing *p);

#endif
