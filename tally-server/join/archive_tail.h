/*
 * archive_tail.h: how a member's archive grows (docs/spec/join.md 9).
 *
 * A *tail* is a file with an offset (8 bytes), and then a later archive's bytes from that offset
 * on.  The offset is the end of a block.  A whole archive counts as a tail from
 * ARCHIVE_MAGIC_BYTES.
 *
 * Invariant: whoever opens MEMBER_ARCHIVE reads one valid archive for as long as the file stays
 * open.  A tail is written in place only under a lease (fcntl(2)), which the kernel grants only
 * while nobody else has the file open, and for which open() waits, or fails with O_NONBLOCK.
 * Otherwise a new file takes the name.  Once the election is over, that is always so.
 */
#ifndef KALPIS_JOIN_ARCHIVE_TAIL_H
#define KALPIS_JOIN_ARCHIVE_TAIL_H

#include "common/ledger/archive_place.h"
#include "common/transport/network/member.h"

enum { TAIL_HEAD_BYTES = ARCHIVE_MAGIC_BYTES };

/* Writes the first bytes of a tail.  ferror reports a failure. */
void archive_tail_begin(FILE *tail, uint64_t offset);
/* Returns a tail's offset, or 0 if the file is too short for one. */
uint64_t archive_tail_offset(int fd);

/* Writes to `path` the member's archive up to the tail's offset, followed by the tail. */
MUST_USE enum status archive_tail_join(const char *path, const struct member *m, const char *tail);
/* Makes a verified tail part of MEMBER_ARCHIVE.  The tail must have reached the disk, and is
 * removed.  Only for the service. */
MUST_USE enum status archive_tail_append(const struct member *m, const char *tail, bool is_over);
/* Makes the archive at `path`, which must have reached the disk, MEMBER_ARCHIVE.  Only for the
 * service. */
MUST_USE enum status archive_tail_replace(const struct member *m, const char *path);
/* Finishes an append that a crash has interrupted, if there is one. */
MUST_USE enum status archive_tail_recover(const struct member *m);

#endif
