/*
 * saved_archive.h: stores a downloaded archive beside the copies from earlier downloads.
 *
 * Invariant: a saved copy is replaced only by one that contains all its evidence.  It may be the
 * only proof that the nodes signed two histories.
 */
#ifndef KALPIS_START_SAVED_ARCHIVE_H
#define KALPIS_START_SAVED_ARCHIVE_H

#include "common/base/fault.h"
#include "common/base/limits.h"

/*
 * Moves the file `download` to `file`, which ends in ".kalpis".  If that would lose evidence, it
 * gets another name, which is returned in `file`, and the reason goes to stderr.  Success says
 * nothing about the archive's validity.  Needs crypto_init.
 */
MUST_USE enum status saved_archive_store(char file[static LIMIT_PATH_BYTES], const char *download,
                                         struct fault *fault);

/* Is neither chain the beginning of the other? True also if a file cannot be read. */
bool saved_archive_conflicts(const char *one, const char *other);

#endif
