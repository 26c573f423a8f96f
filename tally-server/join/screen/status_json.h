/*
 * status_json.h: the output of `kalpis status --json`, which kalpis-join(1) describes.  It never
 * contains an invitation.
 */
#ifndef KALPIS_JOIN_SCREEN_STATUS_JSON_H
#define KALPIS_JOIN_SCREEN_STATUS_JSON_H

#include "common/desk/situation.h"
#include "common/prompt/notices.h"

/* Prints one election as one line.  d and s are NULL if it cannot be read yet.  is_current: the
 * chain comes from a running service or server, and not from the last visit of a USB drive. */
MUST_USE enum status status_json_print(const struct workspace *d, const struct situation *s,
                                       const struct notices *problems, bool is_current);

#endif
