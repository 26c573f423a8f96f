/*
 * parts.h: the encrypted archives ("parts") that make up the server's backup
 * (docs/spec/server-backup.md).
 *
 * Each election is one part. Everything else is in the part "server", which also lists the others.
 * A part's name ends with its digest, so the backup server can neither alter or rename a part nor
 * mix parts from different backups.
 */
#ifndef KALPIS_OPERATOR_PARTS_H
#define KALPIS_OPERATOR_PARTS_H

#include "tally-server/hosted/election/backup/generations.h"
#include "tally-server/hosted/election/backup/sealed_file.h"
#include "tally-server/hosted/supervisor/operator/snapshot.h"

#define PARTS_WORK   "backup"         /* a folder in the home folder */
#define PARTS_SERVER "server"

/* Files in PARTS_WORK. */
#define PARTS_SAVED   "saved"         /* when the remote backup was last up to date */
#define PARTS_SENT    "sent"          /* the server's part that was last uploaded */
#define PARTS_PROBLEM "problem"       /* why the last backup failed */
#define PARTS_STAGE   "restoring"     /* a folder: what a restore has unpacked */
#define PARTS_SCRATCH "comparing"     /* a folder: downloaded parts, or later states */

enum { PARTS_NAME_BYTES = 128, PARTS_MAX = 1 << 20 };

struct parts {
	struct dir work;
	char name[32];               /* `folder`'s name, also remotely; a hash of `key` */
	struct dir folder;
	uint8_t key[SEALED_FILE_KEY_BYTES];   /* public; backups are encrypted to it */
};

/* A part's name is SUBJECT.SECONDS.STAMP.DIGEST: an election's number or PARTS_SERVER, the Unix
 * time of packing, the packed folder's stamp (snapshot.h) with its stage, and a keyed hash of these
 * three and the encrypted file. */
struct part_name {
	char text[PARTS_NAME_BYTES];
};

/* Fills in *out, and creates its folders `work` and `folder`. `key` is the public key to which
 * backups are encrypted. */
MUST_USE enum status parts_open(struct parts *out, const struct dir *home,
                                const uint8_t key[static SEALED_FILE_KEY_BYTES],
                                struct fault *fault);
/* Waits up to ten minutes for another backup or restore to end. Call file_unlock afterwards. */
MUST_USE enum status parts_lock(const struct parts *p, int *lock, struct fault *fault);
/* Removes the unencrypted copies, with keys and members, that a backup or a restore has left. */
void parts_clean(const struct parts *p, const struct dir *home);
/* Lists the local parts, sorted. After a failure, *out is empty. */
MUST_USE enum status parts_list(const struct parts *p, struct file_names *out, struct fault *fault);
/* Prints the election and the time of each local part, except those that were set aside. */
MUST_USE enum status parts_print(const struct parts *p, struct fault *fault);
/* Returns the newest part for this subject among the sorted names, or "" if there is none. A state
 * that was set aside does not count. */
struct part_name parts_find(const struct file_names *names, const char *subject);
uint64_t parts_minutes(const char *name);   /* when the part was packed, in minutes since 1970 */

/* Does the part `name` still match the folder of s? */
bool parts_is_current(const struct part_name *name, const struct snapshot *s,
                      enum generations_stage stage);
/* Packs the folder of s into a new part and sets *name. Unless the part is set aside, *name must
 * hold its predecessor or "". A failure leaves it unchanged. */
MUST_USE enum status parts_pack(const struct parts *p, struct part_name *name, const char *subject,
                                const struct snapshot *s, enum generations_stage stage,
                                enum generations_mark mark, struct fault *fault);
/* Compares a part with the digest in its name. ST_SEAL: it was read, and differs. */
MUST_USE enum status parts_check(const struct parts *p, const char *name);
/* These say that a file of the backup is damaged, and that `place` has no backup at all. */
enum status parts_refuse(const char *name, struct fault *fault);
enum status parts_refuse_missing(const struct parts *p, const char *place, struct fault *fault);
/* Checks, decrypts and unpacks a part into a folder, which it creates if necessary. */
MUST_USE enum status parts_unpack(const struct parts *p, const char *name, const struct dir *to,
                                  const char *recovery_key, struct fault *fault);

#endif
