/*
 * destination.h: the backup's destination as a witness of the newest copy
 * (docs/spec/server-copies.md §2).
 */
#ifndef KALPIS_COPIES_DESTINATION_H
#define KALPIS_COPIES_DESTINATION_H

#include "tally-server/hosted/election/backup/offsite.h"
#include "tally-server/hosted/supervisor/copies/lineage.h"

/* In PARTS_WORK, from each start until the destination has accepted a new mark. */
#define DESTINATION_RESTARTED "restarted"
#define DESTINATION_LACKED "lacked"   /* in PARTS_WORK: when it last lacked an accepted mark */

bool destination_is_on_own_disk(const struct settings *s);
/* Is it on another host? A snapshot of this machine may include all of its disks. */
bool destination_is_remote(const struct settings *s);
/* Does a server for real elections lack backups on another host? See waives_backup_host. */
bool destination_is_missing(const struct settings *s);
/* Is this known mark at least the last one that the destination accepted from this disk? */
bool destination_is_current(const struct settings *s, const struct lineage_mark *found);
/* Reads the mark at a place. It is all zeros if there is no authentic one. ST_NOT_FOUND: the place
 * itself does not exist. */
MUST_USE enum status destination_read(struct lineage_mark *out, const struct settings *s,
                                      const struct offsite *place, struct fault *fault);
/* Reads the mark at the destination, and stops this copy if it is unknown. ST_EXISTS: this copy has
 * stopped, now or earlier, unless that was for a move and the mark is known. */
MUST_USE enum status destination_check(struct lineage_mark *out, const struct settings *s,
                                       struct fault *fault);
/* Checks the destination, and uploads a new mark unless the last one is there and names this part.
 * After a start it always does. A former destination gets a last mark. The caller holds the
 * backup's lock. */
MUST_USE enum status destination_claim(const struct settings *s, const char *part,
                                       struct fault *fault);
/* Saves the lineage, and uploads its last mark without any check. */
MUST_USE enum status destination_write(const struct settings *s, const struct lineage *l,
                                       struct fault *fault);

#endif
