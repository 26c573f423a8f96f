/*
 * status.h: `kalpis status`, for elections over a network and for those with a USB drive.
 */
#ifndef KALPIS_JOIN_SCREEN_STATUS_H
#define KALPIS_JOIN_SCREEN_STATUS_H

#include "common/desk/situation.h"
#include "common/prompt/notices.h"

/* Prints the state of every election in this home folder.  ST_NOT_FOUND if there is none.  Other
 * faults are printed, and only their status is returned. */
MUST_USE enum status status_print(const char *home, bool is_json, struct fault *fault);

/* Prints one election as one line of the JSON that kalpis-join(1) describes, without invitations.
 * d and s are NULL if it cannot be read yet.  is_current: the chain comes from a running service or
 * server, and not from the last visit of a USB drive. */
MUST_USE enum status status_json_print(const struct workspace *d, const struct situation *s,
                                       const struct notices *problems, bool is_current);

#endif
