/*
 * election_files.h: which files an election cannot do without, and which must never go back in
 * time. Each argument is the home folder of an election or meeting, or an unpacked copy of one.
 */
#ifndef KALPIS_HOST_BACKUP_ELECTION_FILES_H
#define KALPIS_HOST_BACKUP_ELECTION_FILES_H

#include "tally-server/hosted/election/state/files.h"

/* Once voting has opened, records the checksums of the keys and the other fixed files. */
MUST_USE enum status election_files_note_checksums(const struct dir *home, struct fault *fault);
/* Returns the name of a file that an unfinished election needs and that is missing, empty, altered
 * or malformed, or NULL. The chain is not read. */
const char *election_files_find_damage(char out[static FORMAT_BYTES], const struct dir *home);
/* Takes such files from another state of the same election. */
MUST_USE enum status election_files_complete(const struct dir *to, const struct dir *from,
                                             struct fault *fault);

/* Can the orders in `home` be read? `earlier` is an older state, which shows what must be there. */
bool election_files_has_orders(const struct dir *home, const struct dir *earlier);
/* Returns a number that changes with each order about who may vote, each restore, and each
 * trustee's answer after one. */
uint64_t election_files_orders_stamp(const struct dir *home);
/* When such an order or a request was last saved, in Unix time. A backup keeps whole seconds. */
uint64_t election_files_last_order_s(const struct dir *home);
/* Would continuing from `home` make the fingerprint or the codes of `later` anew, or send those
 * codes again? */
bool election_files_is_too_early(const struct dir *home, const struct dir *later);

#endif
