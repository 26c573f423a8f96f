/*
 * moving.h: the two ends of a move to another machine (docs/spec/server-copies.md §5).
 */
#ifndef KALPIS_COPIES_MOVING_H
#define KALPIS_COPIES_MOVING_H

#include "tally-server/hosted/election/backup/offsite.h"
#include "tally-server/hosted/supervisor/records.h"
#include "tally-server/hosted/supervisor/settings.h"

/* Stops this copy for good, and makes its last backup. This can be repeated. */
MUST_USE enum status moving_leave(const struct settings *s, struct fault *fault);
/* For any restore of a whole server, whose part `server` is unpacked in `stage`: continues the
 * lineage at `from`. Sets *is_move if that part is a move's, and no mark there is later. */
MUST_USE enum status moving_arrive(bool *is_move, const struct dir *stage, const char *server,
                                   const struct offsite *from, struct fault *fault);
/* Gives the gateway of a moved election, unpacked in `folder`, the spool that it had. */
MUST_USE enum status moving_take_spool(const struct dir *folder, const struct dir *home,
                                       struct fault *fault);

#endif
