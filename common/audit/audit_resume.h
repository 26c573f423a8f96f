/*
 * audit_resume.h: an audit that goes on with a later archive of the same chain, and reads only what
 * follows the blocks that it has verified.
 *
 * Invariant: the outcome is that of audit_run on the verified blocks followed by what is read.
 */
#ifndef KALPIS_AUDIT_AUDIT_RESUME_H
#define KALPIS_AUDIT_AUDIT_RESUME_H

#include "common/audit/audit.h"
#include "common/ledger/archive_place.h"

/* A resumable audit writes the cache only when one part in so many of its blocks is new, so that
 * the bytes written for each block do not grow with the chain. */
enum { AUDIT_CACHE_SHARE = 8 };

struct reading;

/* Like audit_run.  *out must stay at its address.  Free *resume in any case.  After the end of
 * voting, a transaction with a verdict in `verdicts`, which may be NULL, is not verified again. */
MUST_USE enum status audit_begin(struct audit *out, struct reading **resume, FILE *file,
                                 const struct audit_options *options,
                                 struct verdict_cache *verdicts);
/* Reads on from the file's position, which stands for the end of the verified blocks.  Only for an
 * audit that has a block and in which no check has failed. */
MUST_USE enum status audit_resume(struct reading *resume, FILE *file,
                                  const struct audit_options *options);
struct archive_place audit_place(const struct reading *resume);
/* Does not free the audit.  NULL is allowed. */
void audit_resume_free(struct reading *resume);

#endif
