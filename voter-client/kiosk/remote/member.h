/*
 * member.h: one voting code at the gateways: its lookup, its ballot, the receipt, and the check on
 * a second device (docs/spec/remote.md 3.4 to 4.4).
 *
 * Invariant: MEMBER_VOTED and MEMBER_USED need a verified receipt with this code's credential. A
 * cast ballot is never encrypted again: every retry sends the same bytes.
 */
#ifndef KALPIS_REMOTE_MEMBER_H
#define KALPIS_REMOTE_MEMBER_H

#include "common/ledger/receipt.h"
#include "voter-client/kiosk/remote/polls.h"

enum member_state {
	MEMBER_NO_ANSWER,
	MEMBER_UNKNOWN,    /* the code is not on the roll */
	MEMBER_ON_PAPER,
	MEMBER_UNUSED,
	MEMBER_PENDING,    /* a gateway reports a ballot from elsewhere, without a receipt so far */
	MEMBER_SENT,
	MEMBER_REFUSED,    /* by every gateway. That proves nothing, so it is still being sent */
	MEMBER_VOTED,      /* the ballot from this device has a receipt */
	MEMBER_USED        /* another ballot has one */
};

/* It lives in locked memory, and starts as zeros. */
struct member {
	struct polls *polls;
	enum member_state state;
	uint16_t style;
	uint32_t weight;                         /* as a gateway reports it; 0: not known */
	uint8_t tracker[BALLOT_TRACKER_BYTES];   /* of the ballot that `state` is about */
	uint8_t receipt[RECEIPT_BYTES_MAX];
	size_t receipt_len;
	struct ballot_locked *ballot;

	struct credential_code code;
	struct credential credential;
	uint8_t blinding[CREDENTIAL_BLINDING_BYTES];
	uint8_t check_key[HASH256_BYTES];
	uint8_t opening[LIMIT_BALLOT_CIPHERTEXTS * SECOND_DEVICE_OPENING_BYTES];
	uint32_t selections[LIMIT_BALLOT_CIPHERTEXTS];

	uint8_t reported[BALLOT_TRACKER_BYTES];  /* the tracker that a gateway has for this code */
	unsigned int refusing;                   /* one bit for each gateway */
	struct query send, own_receipt, entry, other_receipt;
};

/* Asks the gateways about a code, and sets v->state. p->opened must be set. */
void member_look_up(struct member *v, struct polls *p, const struct credential_code *code);
/* Encrypts and wipes the first `count` of v->selections, in place of any earlier locked ballot. */
MUST_USE enum status member_lock(struct member *v, size_t count);
/* Signs the locked ballot and starts to send it. After a failure, nothing was sent. */
MUST_USE enum status member_cast(struct member *v);
/* Goes on sending and asking for a receipt, without blocking. */
void member_step(struct member *v);
/* Stops all requests, and wipes everything. */
void member_forget(struct member *v);

/* With MEMBER_VOTED: seals the opening under a new check code. True if a gateway took it. */
bool member_offer_check(struct member *v, char code[static SECOND_DEVICE_CODE_CHARS]);
/* With MEMBER_USED: sets v->style and v->selections from the recorded ballot. ST_TIMEOUT: no
 * gateway answered; ST_PROOF: none had an opening that fits. */
MUST_USE enum status member_check(struct member *v, const struct credential_code *check_code);

#endif
