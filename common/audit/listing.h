/*
 * listing.h: the blocks of a verified archive, as `voter-observer chain` and the result page show
 * them.
 *
 * Invariant: a listing holds no times and no credentials.
 */
#ifndef KALPIS_AUDIT_LISTING_H
#define KALPIS_AUDIT_LISTING_H

#include "common/audit/audit.h"
#include "common/audit/ballot_audit/opened.h"

struct listing_item {
	enum tx_type type;
	uint8_t number[BALLOT_PREFIX_BYTES];   /* if tx_has_tracker */
	struct opened *opened;                 /* of an audited ballot; otherwise NULL */
};

struct listing_block {
	uint8_t id[BLOCK_ID_BYTES];
	uint64_t view;
	trustee_set signers;     /* the nodes of its own finality certificate; 0 if the copy has none */
	uint64_t certified_by;   /* the first block from this one on that has signers; 0 if none */
	struct listing_item *items;
	uint32_t count;
};

struct listing {
	struct listing_block *blocks;   /* by height */
	uint64_t count;
};

/* Reads the file that `a` has verified, from its start.  ST_HASH: it has changed since.  Call
 * listing_free after a failure too. */
MUST_USE enum status listing_read(struct listing *out, const struct audit *a, FILE *file);
void listing_free(struct listing *l);

/* What a transaction is, as static English text for words_in. */
const char *listing_label(enum tx_type type);

#endif
