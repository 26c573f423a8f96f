/*
 * meeting_voters.h: compares who may vote in two states of a meeting. Each argument is a meeting's
 * home folder, or an unpacked copy of one.
 */
#ifndef KALPIS_HOST_BACKUP_MEETING_VOTERS_H
#define KALPIS_HOST_BACKUP_MEETING_VOTERS_H

#include "tally-server/hosted/election/base/dir.h"

/* ST_DENIED names the first card whose member, code, proxy or attendance differs in `later`. */
MUST_USE enum status meeting_voters_compare(const struct dir *earlier, const struct dir *later,
                                            struct fault *fault);
/* Returns a number that changes with the members and their proxies, but not with attendance, which
 * changes too often to start a backup each time. */
uint64_t meeting_voters_stamp(const struct dir *home);

#endif
