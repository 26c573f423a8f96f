/*
 * member.h: the folder in which this computer keeps one role in one election, HOME/joined/NAME.
 *
 *     keys/       the home folder of the person's program: tally-officer, tally-trustee and so on
 *     node/       that of a trustee's tally-server
 *     out/        what the exchange process may read: its transport key, and what it sends
 *     in/         what the exchange process may write: what it has received.  Untrusted.
 *     work/       the folders that the programs take for a USB drive (drive.h)
 *     contradiction/   only after a fork: the evidence.  While it exists, nothing more is done.
 *
 * Invariant: the exchange process can reach only out/ and in/.
 */
#ifndef KALPIS_JOIN_MEMBER_H
#define KALPIS_JOIN_MEMBER_H

#include "common/base/fault.h"
#include "common/base/file.h"
#include "tally-server/join/messages.h"

#define MEMBER_SETTINGS      "member"
#define MEMBER_SIGNING_KEY   "signing.key"
#define MEMBER_ROSTER        "roster"
#define MEMBER_INVITATIONS   "invitations"
#define MEMBER_STOP          "stop"            /* asks the service to end */
#define MEMBER_EVIDENCE      "evidence"        /* has an invalid archive that nodes signed */
#define MEMBER_KEYS          "keys"
#define MEMBER_NODE          "node"
#define MEMBER_WORK          "work"
#define MEMBER_OUT           "out"
#define MEMBER_IN            "in"
#define MEMBER_LOG           "work/service.log"
#define MEMBER_MOVED         "work/moved"      /* the nodes' new addresses (lookup.h) */
#define MEMBER_IS_VOTING     "work/voting"     /* one byte while this kiosk is in use */
#define MEMBER_OWN_FILES     "work/files-%u"
#define MEMBER_PROBLEM       "out/problem"     /* why the service cannot go on */
#define MEMBER_TRANSPORT_KEY "out/transport.key"
#define MEMBER_PLAN          "out/plan"
#define MEMBER_OWN_BUNDLE    "out/bundle"
#define MEMBER_ARCHIVE       "out/election.kalpis"   /* the longest that has been verified */
#define MEMBER_BUNDLE        "in/bundle-%u"
#define MEMBER_PEER_ARCHIVE  "in/archive-%u"
#define MEMBER_CLAIM         "in/claim-%u"
#define MEMBER_REPORT        "in/report"
#define MEMBER_TERMINAL_LOCK "work/terminal.lock"
#define MEMBER_SERVICE_LOCK  "work/service.lock"

enum { MEMBER_DIR_BYTES = 384, MEMBERS_MAX = 256 };   /* stick.c limits the length of paths */

struct member {
	char dir[MEMBER_DIR_BYTES];
	unsigned int slot;
	uint8_t desk[USB_FILE_DESK_BYTES];   /* zeros until the election is known */
	struct address address;              /* own; no host for a kiosk */
	bool has_given_address;              /* it was not found automatically, so it is kept */
	bool is_replacement;                 /* restored from a spare key; a trustee's has no node */
	struct address organiser_address;    /* the one that this member joined at */
	struct member_keys own, organiser;
};

/* HANDOVER_COMPUTER.  It has only bytes, so it is stored as it is. */
struct computer_keys {
	uint8_t desk[USB_FILE_DESK_BYTES], slot;
	struct member_keys own, organiser;
	uint8_t transport[32], seed[SIGN_SEED_BYTES];   /* secret */
};

struct member_path {
	char text[LIMIT_PATH_BYTES];
};

/* The path of a file in the member's folder. */
__attribute__((format(printf, 2, 3)))
struct member_path member_path(const struct member *m, const char *format, ...);

/* Makes a folder with new keys under home. */
MUST_USE enum status member_create(struct member *m, const char *home, struct fault *fault);
MUST_USE enum status member_load(struct member *m, const char *dir);
MUST_USE enum status member_save(const struct member *m, struct fault *fault);
/* Leaves the member's keys where the person's program finds them for the spare key. */
MUST_USE enum status member_back_up(const struct member *m, struct fault *fault);
/* Makes the member a replacement, with these keys.  Wipes the secret ones from *k, because the
 * child that connects next has a copy of this process's memory. */
MUST_USE enum status member_restore(struct member *m, struct computer_keys *k);
/* Loads up to MEMBERS_MAX members from home, oldest first, and returns how many.  The caller frees
 * *out. */
size_t member_list(struct member **out, const char *home);
bool member_has_election(const struct member *m);
/* Is this a kiosk that voters are using?  It then does not fetch the growing archive. */
bool member_is_voting(const struct member *m);
/* Does another process hold this lock file? */
bool member_is_locked(const struct member *m, const char *name);
/* Like file_lock, but waits up to a minute. */
MUST_USE enum status member_wait_for_lock(int *lock, const char *path);

/* Sets the address from "HOST" or "HOST:PORT", and saves the member.  Without a port, it keeps the
 * member's own, or takes the first block that is free and that no other member in home has. */
MUST_USE enum status member_set_address(struct member *m, const char *home, const char *text,
                                        struct fault *fault);

/* Both return st.  The second sets the fault only if st is a failure. */
enum status member_not_started(const char *program, enum status st, struct fault *fault);
enum status member_written(const struct member *m, enum status st, struct fault *fault);
/* Writes a file unless it already has these bytes, so that those who watch it are not woken. */
MUST_USE enum status member_update(const char *path, const void *bytes, size_t len);
/* Adds a folder to an inotify descriptor, which is made if *fd is negative.  It reports files that
 * are renamed into the folder, as file_write does. */
MUST_USE enum status member_watch(int *fd, const char *folder);
/* Discards the events that are waiting, and returns whether there were any. */
bool member_drain(int fd);

/* --- between the service and the exchange process -------------------------------------------- */

struct open_invitation {
	uint8_t digest[32];                  /* invitation_digest */
	uint64_t expires_s;                  /* 0: this slot has no invitation */
};

/* What the exchange process must do.  It is stored as it is in memory, since one program writes
 * and reads it, and writes it again at each start. */
struct exchange_plan {
	struct member member;
	struct roster roster;
	struct open_invitation invitation[SLOTS];
	struct object_version archive;       /* of MEMBER_ARCHIVE */
	bool may_be_large[SLOTS];            /* this slot's bundle */
	bool wants_archives;
	unsigned int faulty;                 /* how many trustees may be dishonest: f */
	bool tests_ports;                    /* no node runs yet, so test its ports in its place */
};

/* What it has found.  Every bit pattern is valid, because the reader does not trust it. */
struct exchange_report {
	uint64_t tag[SLOT_HOSTS];
	uint8_t result[SLOT_HOSTS];          /* enum reach_result */
	uint8_t is_unconfined;               /* the kernel lacks Landlock */
};

/* Who has used an invitation. */
struct claim {
	uint8_t digest[32];
	struct member_keys keys;
};

/* Reads a file that must have exactly len bytes.  Otherwise zeroes *out and returns false. */
bool member_read(void *out, size_t len, const char *path);

#endif
