/*
 * certified.h: determines whether a quorum of nodes signed a disputed block: one that is invalid,
 * or that a valid certificate or cosignature contradicts.
 *
 * Anybody who passes on an archive can alter a block and keep the real signatures, which shows only
 * that this copy is bad.  But if the nodes signed the disputed block or one of its descendants,
 * their signatures are evidence of misbehaviour (protocol.md 10.2).
 */
#ifndef KALPIS_AUDIT_CERTIFIED_H
#define KALPIS_AUDIT_CERTIFIED_H

#include "common/audit/audit_impl.h"

/*
 * Call this after a failure with r->is_whole or ST_FORK.  Reads on, and sets *out if there is a
 * valid quorum certificate for the disputed block or a descendant.  The search stops silently at
 * the first unreadable record.  Returns ST_OK or ST_NO_MEMORY.
 */
MUST_USE enum status certified_read(bool *out, const struct reading *r);

#endif
