/*
 * snapshot.h: packs a folder that programs are changing into a tar file, as it was at one moment.
 *
 * Invariant: the tar file holds what a power failure could have left on the disk.
 */
#ifndef KALPIS_OPERATOR_SNAPSHOT_H
#define KALPIS_OPERATOR_SNAPSHOT_H

#include "tally-server/hosted/election/state/files.h"

#include <sys/types.h>

enum { SNAPSHOT_STAMP_TEXT = 32 + 1 + 8 + 1 };

struct snapshot {
	struct dir folder;
	const struct files_row *table;
	pid_t group;                   /* the process group that may be paused; 0: none */
	bool omits_secrets;
	const char *tar_option;        /* may be NULL */
};

/* Computes the folder's stamp: a digest of the names, sizes and modification times of its files,
 * except those that are left out or unstamped. After a hyphen follows a digest of the files that
 * are secret, which is 0 if there are none. */
MUST_USE enum status snapshot_stamp(const struct snapshot *s,
                                    char stamp[static SNAPSHOT_STAMP_TEXT],
                                    struct fault *fault);
/* Packs the folder into the file `tar` in `work`, and sets `stamp` to the folder's stamp as packed.
 * ST_AGAIN: the folder did not stop changing. */
MUST_USE enum status snapshot_pack(const struct snapshot *s, char stamp[static SNAPSHOT_STAMP_TEXT],
                                   const struct dir *work, const char *tar, struct fault *fault);

#endif
