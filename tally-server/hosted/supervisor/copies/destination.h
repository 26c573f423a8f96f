/*
 * destination.h: the backup's destination as a witness of the newest copy
 * (docs/spec/server-copies.md §2).
 */
#ifndef KALPIS_COPIES_DESTINATION_H
#define KALPIS_COPIES_DESTINATION_H

#include "tally-server/hosted/election/backup/offsite.h"
#include "tally-server/hosted/election/backup/presence.h"
#include "tally-server/hosted/supervisor/copies/lineage.h"

/* In PARTS_WORK, from each start until the destination has accepted a new mark. */
#define DESTINATION_RESTARTED "restarted"
#define DESTINATION_LACKED "lacked"   /* in PARTS_WORK: when it last lacked an accepted mark */
/* In PARTS_WORK: a random name for the present run of uploads. A run lasts while the same other
 * host has had this disk's last mark at every upload. */
#define DESTINATION_WITNESS "witness-run"

/* Is there a destination, and is it on another file system than the home folder? */
bool destination_is_separate(const struct settings *s);
/* Is it on another host? A snapshot of this machine may include all of its disks. */
bool destination_is_witness(const struct settings *s);
/* After a complete backup: begins a run of uploads, unless there is one. */
void destination_note_backup(const struct settings *s);
/* Names the run if its uploads were healthy until last_min, and none has been made since.
 * Otherwise it writes "". */
void destination_name_witness(char out[static PRESENCE_ID_TEXT], const struct dir *home,
                              uint64_t last_min);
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
 * After a start it always does. A new mark confirms the gaps that name this run of uploads. A
 * former destination gets a last mark. The caller holds the backup's lock. */
MUST_USE enum status destination_claim(const struct settings *s, const char *part,
                                       struct fault *fault);
/* Saves the lineage, and uploads its last mark without any check. */
MUST_USE enum status destination_write(const struct settings *s, const struct lineage *l,
                                       struct fault *fault);

#endif
