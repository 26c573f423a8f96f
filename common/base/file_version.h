/*
 * file_version.h: detects files written by a newer release.  They are refused as newer, not as
 * damaged, so that a downgrade loses nothing.
 *
 * Invariant: code that refuses a file with ST_VERSION has not modified it.
 */
#ifndef KALPIS_BASE_FILE_VERSION_H
#define KALPIS_BASE_FILE_VERSION_H

#include "common/base/fault.h"

#include <stdbool.h>

/*
 * Does `have`, the first len bytes of a file, show a newer version of a known format?  `known` is
 * the header that this program writes, such as "kalpis-log-v1"; its last number is the version.
 */
bool file_version_is_newer(const void *have, const char *known, size_t len);

/* Sets an error saying that the file is from a newer release, and returns ST_VERSION. */
enum status file_version_refuse(struct fault *fault, const char *path);

#endif
