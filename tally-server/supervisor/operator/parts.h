/*
 * parts.h: the files that make up the server's backup (docs/spec/server-backup.md).
 *
 * Each election is one part, and everything else is the part "server", whose index names the
 * others.  A part never changes: its name ends with its digest, so the backup server can neither
 * alter one nor mix parts of different times.
 */
#ifndef KALPIS_OPERATOR_PARTS_H
#define KALPIS_OPERATOR_PARTS_H

#include "tally-server/host/backup/sealed_file.h"
#include "tally-server/supervisor/operator/snapshot.h"

#define PARTS_WORK   "backup"         /* a folder in the home folder */
#define PARTS_INDEX  "backup-index"   /* in the home folder: the elections' parts, one a line */
#define PARTS_SERVER "server"

/* Files in PARTS_WORK. */
#define PARTS_SAVED   "saved"         /* when the destination was last found to be current */
#define PARTS_PROBLEM "problem"       /* why the last backup failed */

enum { PARTS_NAME_BYTES = 128, PARTS_MAX = 1 << 20 };

struct parts {
	struct dir work;
	char name[32];               /* of `folder`, here and at the destination; depends on the key */
	struct dir folder;
	uint8_t key[SEALED_FILE_KEY_BYTES];
};

/* A part's name is SUBJECT.SECONDS.STAMP.DIGEST; the subject is an election's number, or
 * PARTS_SERVER. */
struct part_name {
	char text[PARTS_NAME_BYTES];
};

/* Creates the work folder, and `folder` in it. */
MUST_USE enum status parts_open(struct parts *out, const struct dir *home,
                                const uint8_t key[static SEALED_FILE_KEY_BYTES],
                                struct fault *fault);
/* The newest part of this subject among the sorted names, or "". */
struct part_name parts_find(const struct file_names *names, const char *subject);
uint64_t parts_minutes(const char *name);

/* Makes a new part unless *name has the folder as it is now.  A failure leaves *name as it was. */
MUST_USE enum status parts_update(const struct parts *p, struct part_name *name,
                                  const char *subject,
                                  const struct snapshot *s, struct fault *fault);
/* Checks, decrypts and unpacks a part into an existing folder. */
MUST_USE enum status parts_unpack(const struct parts *p, const char *name, const struct dir *to,
                                  const char *recovery_key, struct fault *fault);

#endif
