/*
 * member.h: the folder in which this computer keeps one role in one election, HOME/joined/NAME.
 *
 *     keys/       the home folder of the person's program: tally-officer, tally-trustee and so on
 *     node/       that of a trustee's tally-server
 *     out/        what the exchange process may read: its transport key, and what it sends
 *     in/         what the exchange process may write: what it has received.  Untrusted.
 *     work/       this computer's own workflow files, the documents to print, locks and logs
 *     contradiction/   only after a fork: the evidence.  While it exists, nothing more is done.
 *
 * docs/spec/join.md lists the files.
 *
 * Invariant: the exchange process can reach only out/ and in/.
 */
#ifndef KALPIS_NETWORK_MEMBER_H
#define KALPIS_NETWORK_MEMBER_H

#include "common/base/fault.h"
#include "common/base/file.h"
#include "common/transport/network/roster.h"

#define MEMBER_FOLDER "joined" /* in the home folder */
#define MEMBER_SETTINGS      "member"
#define MEMBER_RETIRED "member.retired" /* the settings, once another folder has the role */
#define MEMBER_SIGNING_KEY   "signing.key"
#define MEMBER_ROSTER        "roster"
#define MEMBER_INVITATIONS   "invitations"
#define MEMBER_STOP          "stop"            /* asks the service to end */
#define MEMBER_EVIDENCE      "evidence"        /* has an invalid archive that nodes signed */
#define MEMBER_FORK "contradiction"            /* has the evidence of a fork */
#define MEMBER_KEYS          "keys"
#define MEMBER_NODE          "node"
#define MEMBER_WORK          "work"
#define MEMBER_OUT           "out"
#define MEMBER_IN            "in"
#define MEMBER_LOG           "work/service.log"
#define MEMBER_MOVED         "work/moved"      /* the nodes' new addresses (lookup.h) */
#define MEMBER_IS_VOTING     "work/voting"     /* one byte while this kiosk is in use */
#define MEMBER_OWN_FILES "work/files-%u"       /* for each enum member_program */
#define MEMBER_OWN_ARCHIVE "work/archive-%u"   /* the same: exported, and not yet adopted */
#define MEMBER_OWN_CARD "work/card"            /* the person's public-key file */
#define MEMBER_PINNED "work/pinned"            /* the chain's list of people and manifest */
#define MEMBER_DOCUMENTS "work/files/kalpis"
#define MEMBER_MESSAGES "work/messages"        /* what a dialogue said after its last question */
#define MEMBER_PROBLEM       "out/problem"     /* why the service cannot go on */
#define MEMBER_TRANSPORT_KEY "out/transport.key"
#define MEMBER_PLAN          "out/plan"
#define MEMBER_OWN_BUNDLE    "out/bundle"
#define MEMBER_ARCHIVE       "out/election.kalpis"   /* the longest that has been verified */
#define MEMBER_BUNDLE        "in/bundle-%u"
#define MEMBER_PEER_ARCHIVE  "in/archive-%u"
#define MEMBER_CLAIM         "in/claim-%u"
#define MEMBER_REPORT        "in/report"
/* These change often, so they are in folders where nobody is woken by them. */
#define MEMBER_LIVE_IN "in/live"
#define MEMBER_LIVE_OUT "out/live"
#define MEMBER_CONTACTS "in/live/contacts"
#define MEMBER_TYPED_ADDRESS "out/live/typed-address" /* of any other host, as a hint */
#define MEMBER_WINDOW_LOCK "out/live/window.lock"
#define MEMBER_SERVICE_BUILD "work/service.build" /* identifies the program that runs it */
#define MEMBER_TERMINAL_LOCK "work/terminal.lock"
#define MEMBER_SERVICE_LOCK  "work/service.lock"

enum { MEMBER_DIR_BYTES = 384, MEMBERS_MAX = 256 }; /* file_set.c limits the length of paths */

struct member {
	char dir[MEMBER_DIR_BYTES];
	unsigned int slot;
	uint8_t workflow_id[WORKFLOW_ID_BYTES]; /* zeros until the election is known */
	struct address address;              /* own; no host for a kiosk */
	bool has_given_address;              /* it was not found automatically, so it is kept */
	bool is_replacement;                 /* restored from a spare key, without a node */
	struct address organiser_address;    /* the one that this member joined at */
	struct member_keys own, organiser;
};

/* A member has a program for the person, and a trustee has another for the node. */
enum member_program { PROGRAM_PERSON, PROGRAM_SERVER, MEMBER_PROGRAMS };

struct member_path {
	char text[LIMIT_PATH_BYTES];
};

/* The path of a file in the member's folder. */
__attribute__((format(printf, 2, 3)))
struct member_path member_path(const struct member *m, const char *format, ...);

/* A file in the election's folder inside that program's home folder. */
struct member_path member_home_file(const struct member *m, enum member_program program,
                                    const char *name);

MUST_USE enum status member_load(struct member *m, const char *dir);
MUST_USE enum status member_save(const struct member *m, struct fault *fault);
/* Loads up to MEMBERS_MAX members from home, oldest first, and returns how many.  The caller frees
 * *out. */
size_t member_list(struct member **out, const char *home);
bool member_has_election(const struct member *m);
/* Is this a kiosk that voters are using?  It then does not fetch the growing archive. */
bool member_is_voting(const struct member *m);
MUST_USE enum status member_set_voting(const struct member *m, bool is_voting, struct fault *fault);
/* Does another process hold this lock file? */
bool member_is_locked(const struct member *m, const char *name);
/* Like file_lock, but waits up to a minute. */
MUST_USE enum status member_wait_for_lock(int *lock, const char *path);

/* These return st.  The last two set the fault only if st is a failure. */
enum status member_not_started(const char *program, enum status st, struct fault *fault);
enum status member_written(const struct member *m, enum status st, struct fault *fault);
enum status member_locked(const struct member *m, enum status st, struct fault *fault);
/* Writes a file unless it already has these bytes, so that those who watch it are not woken. */
MUST_USE enum status member_update(const char *path, const void *bytes, size_t len);
/* Gives the file at `from` the second name `to`, replacing any file there. */
MUST_USE enum status member_link(const char *from, const char *to);
/* Makes a private folder, unless it exists. */
MUST_USE enum status member_make_folder(const char *path);
/* Reads a file that must have exactly len bytes.  Otherwise zeroes *out and returns false. */
bool member_read(void *out, size_t len, const char *path);

#endif
