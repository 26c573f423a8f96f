/*
 * certificate_batch.h: verifies the signatures of an archive's quorum certificates in batches, on
 * several threads.  An archive has one or two certificates for nearly every block.
 *
 * Each batch is identified by its hash.  A batch that an earlier run found valid is not verified
 * again (see audit_cache.c).
 */
#ifndef KALPIS_AUDIT_CERTIFICATE_BATCH_H
#define KALPIS_AUDIT_CERTIFICATE_BATCH_H

#include "common/ledger/archive.h"
#include "common/ledger/certificate.h"
#include "crypto/hash.h"

enum { QUORUMS_AT_ONCE = 2048 };   /* certificates per batch */

struct quorum {
	struct certificate certificate;
	uint64_t offset;             /* file offset of the certificate's record */
	enum status st;              /* result of certificate_check */
};

struct quorums {
	struct quorum batch[QUORUMS_AT_ONCE];
	size_t len;
	struct hash hash;            /* running hash of the batch; valid if len > 0 */
	/* Batch hashes in archive order: `held` lists the batches found valid in this run, and `known`
	 * those from the cache.  quorums_free frees both. */
	uint8_t (*held)[HASH256_BYTES];
	size_t held_len;
	uint8_t (*known)[HASH256_BYTES];
	size_t known_len;
};

/* Decodes a certificate and adds it to the batch, which must not be full.  Returns the status of
 * certificate_decode; on failure nothing is added. */
MUST_USE enum status quorums_add(struct quorums *q, const struct archive_record *rec,
                                 uint64_t offset);
/* Sets st for every certificate in the batch, which must not be empty. */
void quorums_check(struct quorums *q, const struct committee *c, size_t threads);
/* Records the batch as valid and starts a new one.  Every st must be ST_OK.  Can fail with
 * ST_NO_MEMORY. */
MUST_USE enum status quorums_next(struct quorums *q);
/* Starts again with the first batch of another archive.  This run's valid batches become known. */
void quorums_restart(struct quorums *q);
void quorums_free(struct quorums *q);

#endif
