/*
 * open_proof.h: collects what a browser needs to verify the election public key, the order of
 * options and the notices (remote.md 3.2), while the chain is replayed.
 */
#ifndef KALPIS_GATEWAY_OPEN_PROOF_H
#define KALPIS_GATEWAY_OPEN_PROOF_H

#include "common/ledger/receipt.h"
#include "common/rules/election.h"
#include "voter-client/gateway/blob.h"

struct open_proof;

MUST_USE enum status open_proof_new(struct open_proof **out);
void open_proof_free(struct open_proof *p);

/* Add each block's transactions in order, then its header.  e is the state after the block. */
void open_proof_add_tx(struct open_proof *p, const struct election *e, const struct tx *tx);
void open_proof_add_header(struct open_proof *p, const struct block_header *h);
/* Supplies the quorum certificate of `head`, which must be the last block that was added, or its
 * child. Only the first call after the `open` transaction has an effect. */
void open_proof_certify(struct open_proof *p, const struct certified_head *head);

/*
 * Stores a new reference to the encoded proof in *out. Returns ST_PHASE if the chain has no `open`
 * transaction yet, ST_AGAIN if its block is not certified yet, ST_LIMIT if the proof would be too
 * large, or ST_NO_MEMORY.
 */
MUST_USE enum status open_proof_get(struct open_proof *p, struct blob **out);

#endif
