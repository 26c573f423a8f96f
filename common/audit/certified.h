/*
 * certified.h: determines whether a quorum of nodes signed a block that fails validation.
 *
 * Anybody who passes on an archive can alter a block, which shows only that this copy is bad.  But
 * if the nodes signed the invalid block or one of its descendants, their signatures are evidence of
 * misbehaviour (protocol.md §10).
 */
#ifndef KALPIS_AUDIT_CERTIFIED_H
#define KALPIS_AUDIT_CERTIFIED_H

#include "common/audit/readahead.h"

/*
 * Reads on after the rejected block h, which must be the last record read. Sets *out if there is a
 * valid quorum certificate for h or a descendant. The search stops silently at the first unreadable
 * record. Returns ST_OK or ST_NO_MEMORY.
 */
MUST_USE enum status certified_read(bool *out, struct readahead *in, const struct committee *c,
                                    const struct block_header *h);

#endif
