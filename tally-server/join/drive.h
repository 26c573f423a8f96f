/*
 * drive.h: stands in for the USB drive.  Before a role's program runs, a folder is filled with the
 * files of all verified bundles and with the archive.  Afterwards, the role's own files are
 * collected from it for this computer's next bundle.  The programs' rules are not changed.
 *
 * Invariant: once there is a chain, the organiser can change neither the ballot, nor the list of
 * people, nor the hosts' places in the roster.
 */
#ifndef KALPIS_JOIN_DRIVE_H
#define KALPIS_JOIN_DRIVE_H

#include "common/desk/desk.h"
#include "tally-server/join/member.h"

/* A computer has one folder for the person's program, and one for a trustee's server. */
enum drive_user { DRIVE_PERSON, DRIVE_SERVER, DRIVE_USERS };

struct file_bytes {
	uint8_t *bytes;                      /* owned */
	size_t len;
};

/* Everything that this computer knows of the election. */
struct snapshot {
	const struct member *member;
	struct roster roster;
	struct bundle bundle[SLOTS];         /* version 0: none */
	struct file_bytes encoded[SLOTS];    /* the bundles point into these */
	struct file_bytes own[DRIVE_USERS];  /* collected files, possibly newer than the own bundle */
	struct file_bytes pinned;            /* the list of people and the manifest of the chain */
	struct exchange_report report;
	bool has_desk;                       /* false until the list of people has arrived */
	struct desk desk;                    /* `me` is the slot's main role */
	uint8_t ballot[32];                  /* checksum of the desk's manifest file, or zeros */
	bool lacks_my_key;                   /* the manifest names another key for this person */
};

/* Loads and verifies the bundles.  Returns NULL if memory runs out. */
struct snapshot *snapshot_load(const struct member *m);
/* Opens s->desk, in a scratch folder of this name that only the caller may be using.  For the
 * service, it also judges and removes the archives that have arrived, and includes the pending mix
 * steps of other trustees. */
MUST_USE enum status snapshot_open(struct snapshot *s, const char *scratch, bool is_service,
                                   struct fault *fault);
/* Does this trustee use a replacement computer? */
bool snapshot_has_lost_node(const struct snapshot *s, unsigned int trustee);
/* Makes the desk's list of people and manifest final, with the keys that a trustee compared. */
MUST_USE enum status snapshot_pin(struct snapshot *s);
void snapshot_free(struct snapshot *s);

/* The folder that the user's program takes for the drive's mount point. */
struct member_path drive_root(const struct member *m, enum drive_user user);
/* A file in the election's folder inside the user's home folder. */
struct member_path drive_home_file(const struct member *m, enum drive_user user, const char *name);
MUST_USE enum status drive_fill(const struct snapshot *s, enum drive_user user,
                                struct fault *fault);
MUST_USE enum status drive_collect(const struct snapshot *s, enum drive_user user,
                                   struct fault *fault);
/* Collects the late report, if any, of the gateway with this configuration file and number. */
MUST_USE enum status drive_collect_report(const struct snapshot *s, const char *config,
                                          unsigned int number, struct fault *fault);
/* Makes the organiser discard the registrar's key and the manifest, unless the chain has begun. */
MUST_USE enum status drive_drop_registrar(struct snapshot *s, struct fault *fault);
/* Gives the file at `from` the second name `to`, replacing any file there. */
MUST_USE enum status drive_link(const char *from, const char *to);

#endif
