/*
 * backups.h: makes the server's backups (docs/spec/server-backup.md).
 *
 * Invariant: the destination always holds a complete backup once it has held one.
 */
#ifndef KALPIS_OPERATOR_BACKUPS_H
#define KALPIS_OPERATOR_BACKUPS_H

#include "tally-server/hosted/election/backup/offsite.h"
#include "tally-server/hosted/supervisor/settings.h"

/* Describes the backup server for the offsite functions. The result points into both arguments;
 * `work` is the folder PARTS_WORK. */
struct offsite backups_destination(const struct settings *s, const struct dir *work);
/* ST_CONFIG unless backups are set up. */
MUST_USE enum status backups_check_settings(const struct settings *s, struct fault *fault);
bool backups_have_begun(const struct dir *home);   /* has this disk made or restored one? */

enum backups_purpose {
	BACKUPS_ROUTINE, /* as the server makes it by itself */
	BACKUPS_COMMAND, /* both copies are checked and repaired first, and its parts kept for a day */
	BACKUPS_PURGE,   /* for the sake of what it deletes, so other elections' errors are ignored */
	BACKUPS_MOVE     /* uploads what backups_pack_final has packed */
};

/* Packs what has changed, and uploads it. If another backup is under way, first waits up to ten
 * minutes for it. An election that cannot be packed or is damaged is an error, but does not hold up
 * the others. */
MUST_USE enum status backups_make(const struct settings *s, enum backups_purpose purpose,
                                  struct fault *fault);
/* For a stopped copy (stale.h): waits for its processes, and packs its last state. Only a copy that
 * is moving can then upload that. */
MUST_USE enum status backups_pack_final(const struct settings *s, struct fault *fault);
/* Shows a new recovery key, makes a backup for it, and deletes those for the old one. */
MUST_USE enum status backups_replace_key(const struct settings *s, struct fault *fault);
/* Makes a backup every minute, with a check once a day. It makes one at once after an order about
 * who may vote, at the end of voting, and when codes wait for it. It does not return. */
_Noreturn void backups_watch(const char *home);

/* While backups are off: removes the older databases from this server's own copy. */
MUST_USE enum status backups_purge_local(const struct settings *s, struct fault *fault);
/* If backups were made and are now off, says that erasures do not reach them. */
void backups_warn_if_off(const struct settings *s);

#endif
