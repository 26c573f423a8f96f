/*
 * open_state.h: verifies an OpenProof, which gives the election public key and the officials'
 * notices without the chain (docs/spec/remote.md 3.3). Its size does not grow with the ballots.
 */
#ifndef KALPIS_REMOTE_OPEN_STATE_H
#define KALPIS_REMOTE_OPEN_STATE_H

#include "common/ledger/amend.h"
#include "common/ledger/block.h"
#include "common/rules/election.h"

enum { OPEN_STATE_PROOF_BYTES = 4 << 20 };

struct open_state {
	struct element y;
	uint8_t block[BLOCK_ID_BYTES];   /* the block that holds `open` */
	uint8_t early[HASH256_BYTES];    /* the running hash of the notices before it */
	uint32_t voters;
	uint16_t notices_count;          /* in the proof; only the first LIMIT_NOTICES are kept */
	struct kept_notice {
		uint8_t kind;                /* enum notice_kind */
		uint16_t contest, option;
		char text[LIMIT_LANGUAGES][LIMIT_REPORT_TEXT + 1];
	} notice[LIMIT_NOTICES];
};

/* On success, *out is the caller's to free, and the manifest's placeholder candidates have their
 * names. On failure, *out is unchanged. */
MUST_USE enum status open_state_verify(struct open_state **out, const struct manifest *m,
                                       const void *proof, size_t len);
/* As election_notices. The texts are borrowed from o. */
size_t open_state_notices(const struct open_state *o, uint16_t language,
                          struct election_notice out[static LIMIT_NOTICES]);

#endif
