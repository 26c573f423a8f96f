/*
 * kept_chain.h: the verified chains that this process keeps in memory from one workspace to the
 * next, so that it verifies each block once.  For one thread only.
 *
 * Each belongs to the folder of the archive that it was read from.  The file KEPT_ARCHIVE in that
 * folder is this computer's own copy: if it has the kept chain's last block, only what follows is
 * read.  Any other file is read whole.
 *
 * Invariant: a kept state results only from blocks that this program has verified.
 */
#ifndef KALPIS_DESK_KEPT_CHAIN_H
#define KALPIS_DESK_KEPT_CHAIN_H

#include "common/audit/audit_resume.h"
#include "common/audit/chronicle.h"
#include "common/desk/file_set.h"

#define KEPT_ARCHIVE "election.kalpis"

/* Fewer bytes of new blocks are not worth writing the verification cache. */
enum { KEPT_CACHE_BYTES = 128 << 10 };

struct kept_chain {
	struct audit audit;
	struct chronicle chronicle;
	struct chain_copy copy;
	struct archive_place place;
};

/* Verifies an archive as office_archive does, and lends the result until kept_chain_release.  The
 * fingerprint may be NULL.  Sets *is_evidence if it is invalid although the nodes signed it. */
MUST_USE enum status kept_chain_verify(const struct kept_chain **out, bool *is_evidence,
                                       const char *path, const uint8_t *fingerprint,
                                       struct fault *fault);
/* Verifies the rest of the file as what follows k's blocks.  After a failure, k must only be
 * released. */
MUST_USE enum status kept_chain_extend(const struct kept_chain *k, FILE *tail);
/* The lent chain of which *a is the audit, or a copy of it; otherwise NULL. */
const struct kept_chain *kept_chain_of(const struct audit *a);
void kept_chain_release(const struct kept_chain *k);

/* Like election_check, but keeps the verdict, so that a mix step or a roll is not verified again
 * while it waits, nor a mix step when its block comes. */
MUST_USE enum status kept_chain_check(const struct election_params *p, const struct tx *tx,
                                      struct verdict *verdict);

/* If the file continues a kept chain, describes the blocks that are kept, and returns true. */
bool kept_chain_look(struct chain_copy *out, struct archive_place *place, const char *path, int fd);

#endif
