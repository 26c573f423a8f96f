/*
 * derived.h: files that are not worth a sync, because their writer makes them again.
 *
 * A file is derived only if losing it, or finding an older version, weakens no check and needs
 * nobody else after the result.  docs/spec/join.md 9 says which files are.
 *
 * Invariant: while the computer runs, a reader sees the old file or the new one.  After a power cut
 * it may also be missing, short, or partly zeros.
 */
#ifndef KALPIS_BASE_DERIVED_H
#define KALPIS_BASE_DERIVED_H

#include "common/base/file.h"

/* Replaces the file, unless it already has these bytes, so that those who watch it are not woken.
 * After a failure it is as it was. */
MUST_USE enum status derived_write(const char *path, const void *bytes, size_t len,
                                   enum file_access access);

#endif
