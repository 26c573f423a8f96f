/*
 * readahead.h: reads ahead in an archive, so that ballot proofs are verified in batches on all CPUs
 * while earlier blocks are being applied.
 *
 * It yields the archive's records in order, with verdicts (results of verification) that the
 * state-transition function can reuse.  A verdict names the snapshot that it was computed against
 * (params.h).  If the snapshot has changed, the verdict is ignored and the ballot is verified
 * again.
 *
 * Invariant: reading ahead never changes whether a block is accepted, or the resulting state.
 */
#ifndef KALPIS_AUDIT_READAHEAD_H
#define KALPIS_AUDIT_READAHEAD_H

#include "common/ledger/archive.h"
#include "common/rules/chain.h"
#include "crypto/hash.h"

struct readahead;

/* The blocks that have been read. */
struct readahead_place {
	uint64_t count;
	uint64_t tip_offset, end; /* of the last one's record */
	struct hash headers;      /* running hash of the headers, which commit to the bodies */
	uint64_t new_bytes;       /* size of those that were not skipped */
};

/* jobs is the number of verifying threads, or 0 for one per CPU.  Can fail with ST_NO_MEMORY. */
MUST_USE enum status readahead_new(struct readahead **out, FILE *file, unsigned int jobs);
void readahead_free(struct readahead *a);

/* These work like archive_read_begin and archive_read_next.  e is the state after the previous
 * record, or NULL if there is none yet.  Snapshots borrow from e, so do not roll e back while there
 * are records left to read. */
MUST_USE enum status readahead_begin(struct readahead *a);
/* Instead of readahead_begin: the file's position stands for the end of these blocks. */
MUST_USE enum status readahead_resume(struct readahead *a, const struct readahead_place *place);
MUST_USE enum status readahead_next(struct readahead *a, const struct election *e,
                                    struct archive_record *out);
/*
 * Call readahead_skip after block 0. If the first `blocks` blocks, including block 0, have the
 * given hash, it skips them and calls `each` (which may be NULL) for every skipped block. If the
 * hash differs, the file is not seekable or records are already buffered, it skips nothing and
 * returns ST_NOT_FOUND. Returns ST_IO if seeking fails or the file changes meanwhile.
 */
typedef void readahead_each(void *ctx, const struct archive_record *rec);
MUST_USE enum status readahead_skip(struct readahead *a, uint64_t blocks,
                                    const uint8_t hash[static 32], readahead_each *each,
                                    void *ctx);
/* Call these after the last block was returned.  The first gives the hash of all blocks. */
void readahead_blocks(const struct readahead *a, uint8_t hash[static 32]);
struct readahead_place readahead_place(const struct readahead *a);

/* Returns the verification results for the last record's ballots.  Valid until the next record is
 * read. */
struct chain_checked readahead_checked(const struct readahead *a);

/* These return the kind and the file offset of the last record. */
enum archive_kind readahead_kind(const struct readahead *a);
uint64_t readahead_offset(const struct readahead *a);
/* Returns the first bytes of the file, to identify a file that is not an archive. */
const uint8_t *readahead_beginning(const struct readahead *a, size_t *len);

#endif
