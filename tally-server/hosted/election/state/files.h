/*
 * files.h: the table of an election's files, from which backups, restores, merges, erasure and
 * resets take what they do, and which decides what the API process may use. Without flags, a file
 * is backed up and goes back with a restore. In the working folder, it is also erased with the
 * personal data.
 */
#ifndef KALPIS_HOST_STATE_FILES_H
#define KALPIS_HOST_STATE_FILES_H

#include "tally-server/hosted/election/base/dir.h"

enum files_flag {
	/* A restore takes these from the newest state, so that they never go back in time. */
	CARRIED = 1 << 0,
	CARRIED_ANSWER = 1 << 1,    /* even from a damaged folder (count_guard.h) */
	CARRIED_VOTING = 1 << 2,    /* if voting had opened in the backup */
	CARRIED_PAPERS = 1 << 3,    /* if, in addition, no ballot is dropped */
	CARRIED_LOSSES = 1 << 4,    /* unless a restore is being undone */
	CARRIED_PARTNER = 1 << 5,   /* with partners, if the chain is kept */
	CARRIED_DRAFT = 1 << 22,    /* for a draft with nominations (draft_restore.h) */
	CARRIED_PRESENCE = 1 << 23, /* for drafts and meetings too (presence.h) */
	ORDER_RECORD = 1 << 6,      /* only erasure removes it, and a change is backed up at once */
	MADE_ONCE = 1 << 7,         /* a restore avoids states from before it existed */
	NEEDED_EARLY = 1 << 13,     /* essential even before the keys are made */

	API_DENIED = 1 << 28,    /* gives access to a key or code; implied by BACKUP_SECRET */
	API_ALLOWED = 1 << 29,   /* in spite of BACKUP_SECRET, because organisers need it */
	API_READ_ONLY = 1 << 30, /* served to voters and trustees, so it could hold a script */

	BACKUP_NEVER = 1 << 8,       /* a server's backup omits it */
	BACKUP_UNSHARED = 1 << 9,    /* only with partners (partners.md 5.4) */
	BACKUP_NOT_ONLINE = 1 << 10, /* the backup of `kalpis online` omits it */
	BACKUP_UNSTAMPED = 1 << 11,  /* its change alone is not worth another backup */
	BACKUP_SECRET = 1 << 12,     /* it must leave the backups once it has left the server */

	KEPT_BY_UNPACK = 1 << 15,  /* when `kalpis online` restores a backup */
	KEPT_BY_MEETING = 1 << 16, /* when a meeting's personal data is erased */
	RESET_OFFER = 1 << 18,     /* removed when a partner is replaced */
	ERASED = 1 << 19,          /* outside the working folder, but emptied or removed with it */
	ERASED_LAST = 1 << 20,     /* so that the service resumes an interrupted erasure */
	HAS_ROWS = 1 << 21         /* a folder whose entries need rows of their own */
};

struct files_row {
	const char *path;             /* a pattern from the home folder; NULL ends a table */
	unsigned int flags;
	const char *needed_after;     /* the file is essential once this one exists; or NULL */
};
extern const struct files_row FILES_TABLE[];

/* Returns a row's path as a shell pattern: %s matches anything, and %u a number with any suffix. */
const char *files_pattern(char out[static FORMAT_BYTES], const char *path);
/* Does any row that matches this path have one of the flags? */
bool files_have(const struct files_row *table, const char *path, unsigned int flags);
/*
 * May a server's API process read or change this path, which starts at the home folder? A file
 * without a row is denied. Rows apply at any depth, because test ballots and a meeting's rounds
 * have working folders of their own.
 */
bool files_allow_api(const char *path, bool is_change);
/* Removes the entries of a subfolder of home for which files_have returns is_flagged. */
MUST_USE enum status files_remove(const struct dir *home, const char *folder, unsigned int flags,
                                  bool is_flagged, struct fault *fault);
/* Makes the flagged files in the home folder `to` equal to those in `from`, with hard links. */
MUST_USE enum status files_carry(const struct dir *to, const struct dir *from, unsigned int flags,
                                 struct fault *fault);
/* Erases an online election's personal data and keys. An interrupted call can be repeated. */
MUST_USE enum status files_erase(const struct dir *home, struct fault *fault);

#endif
