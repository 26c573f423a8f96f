/*
 * archive_url.h: lets the offline verifier's commands take an election's address.
 */
#ifndef KALPIS_START_ARCHIVE_URL_H
#define KALPIS_START_ARCHIVE_URL_H

#include "common/base/fault.h"

#include <stdbool.h>

/* (*argv)[1] is a command of kalpis. If addresses take the place of its archives, this downloads
 * them, and replaces *argv by a command line that names the files. It sets *is_unsure if that has
 * the archive's own fingerprint, so that success must not be reported. */
MUST_USE enum status archive_url_resolve(char ***argv, bool *is_unsure, struct fault *fault);

#endif
