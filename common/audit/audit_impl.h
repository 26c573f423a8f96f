/*
 * audit_impl.h: the state that the audit's source files share while they read an archive.
 */
#ifndef KALPIS_AUDIT_AUDIT_IMPL_H
#define KALPIS_AUDIT_AUDIT_IMPL_H

#include "common/audit/audit.h"
#include "common/audit/cache.h"
#include "common/audit/certificate_batch.h"
#include "common/audit/readahead.h"

/* The sort keys of the last text and attachment read, to check that records are in order. */
struct attachment_order {
	bool has_text, has_attachment;
	uint8_t text[32];       /* id of the last text's report */
	uint8_t attachment[32]; /* SHA-256 of the last attachment */
};

struct closing {
	bool said;   /* the kiosk has sent its close-of-poll report */
	uint32_t cast;   /* ballots cast, according to that report */
	uint32_t tested; /* ballots audited */
};

struct reading {
	struct audit *a;
	const struct audit_options *o;
	struct readahead *in;
	struct checker *checker;
	struct verdict_cache *verdicts; /* borrowed; may be NULL */
	struct committee committee;
	uint8_t (*ids)[BLOCK_ID_BYTES];   /* each block's id, for matching certificates */
	uint64_t *views;                  /* each block's consensus view */
	size_t ids_cap;
	bool constituted;                 /* the trustees' signatures on the manifest were read */
	uint64_t last_cert_view;
	enum vote_type last_cert_type;
	uint64_t certificates;
	struct quorums *quorums;                  /* certificates waiting to be verified */
	struct checkpoint head[COSIGNED_HEADS];   /* log heads that nodes cosign; size is 0 until the
	                                           * chain reaches them */
	uint32_t last_cosigned;                   /* head << 8 | node of the previous cosignature */
	struct attachment_order behind;           /* for the records after the blocks */
	struct closing *closings;         /* each kiosk's close-of-poll counts (LIMIT_KIOSKS entries) */
	struct block_header refused;      /* header of the rejected block; used if is_whole */
	bool is_whole;                    /* the rejected block matches its body and its parent */
	bool is_past_blocks;              /* all blocks have been read */
	struct cache memory;             /* the cache file being written, if is_remembering */
	bool is_remembering;
	bool is_resumable;            /* see audit_resume.h */
	struct readahead_place place; /* this and the next are set after the last block */
	struct audit_line block_lines[AUDIT_CHECKS];
};

/* Reads the file to its verdict, as audit_run does.  If r has blocks, the file continues them. */
MUST_USE enum status reading_run(struct reading *r, FILE *file);
void reading_free(struct reading *r);

/*
 * Called after block 0. If the cache may be used and this program has already verified the same
 * blocks, restores the cached state and advances r past them. It then also loads the hashes of the
 * certificate batches that were valid. A missing cache entry is not an error. Implemented in
 * audit_cache.c.
 */
MUST_USE enum status audit_cache_load(struct reading *r);
/* Called when all blocks have verified. Starts to write the cache file for the next run, unless
 * this audit cannot be cached or the newly verified blocks have fewer than r->o->memory_least
 * bytes. */
void audit_cache_save(struct reading *r);
/* Called when the audit ends, even after a failure. If audit_cache_save started a cache file,
 * appends the hashes of the valid certificate batches and saves the file. */
void audit_cache_end(struct reading *r);

/*
 * Has a quorum of nodes signed a disputed block: one that is invalid, or that a valid certificate
 * or cosignature contradicts (certified.c)?  Anybody who passes on an archive can alter a block and
 * keep the real signatures, which shows only that this copy is bad.  But if the nodes signed the
 * disputed block or one of its descendants, their signatures are evidence of misbehaviour
 * (protocol.md 10.2).
 *
 * Call this after a failure with r->is_whole or ST_FORK.  Reads on, and sets *out if there is a
 * valid quorum certificate for the disputed block or a descendant.  The search stops silently at
 * the first unreadable record.  Returns ST_OK or ST_NO_MEMORY.
 */
MUST_USE enum status certified_read(bool *out, const struct reading *r);

/* Processes a report text or attachment (record kind 6 or 7).  Returns ST_ORDER if it is out of
 * order, ST_HASH if no report contains its hash, and ST_FORMAT or ST_LIMIT if it is malformed. */
MUST_USE enum status attachments_take(struct attachment_order *b, struct audit *a,
                                      const struct archive_record *rec);

#endif
