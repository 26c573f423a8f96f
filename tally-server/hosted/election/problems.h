/*
 * problems.h: the conditions that stop mailing, voting, counting or backing up
 * (docs/spec/server.md §6).
 *
 * An election's service finds some (online/service/watch.c), and the supervisor's monitor the rest.
 * The console, `status`, /health, the metrics and the mails only show what those two have saved.
 */
#ifndef KALPIS_HOST_PROBLEMS_H
#define KALPIS_HOST_PROBLEMS_H

#include "tally-server/hosted/election/base/dir.h"

/* The most urgent comes first. */
enum problem_kind {
	PROBLEM_KEYS_LOST,    /* too many servers have lost their key shares */
	PROBLEM_CLOCK,        /* the clock has jumped ahead */
	PROBLEM_DATABASE,     /* the database or the settings cannot be read */
	PROBLEM_STOPPED,      /* the election's service keeps stopping */
	PROBLEM_CHAIN,        /* the bulletin board has halted */
	PROBLEM_DOMAIN,       /* the settings no longer give the election's signed address */
	PROBLEM_ADDRESS,      /* the voting page is unreachable at its public address */
	PROBLEM_HUNG,         /* the election's service does not respond */
	PROBLEM_CLOCK_BEHIND, /* the clock has gone back */
	PROBLEM_MAIL,         /* the election's mailing is paused */
	PROBLEM_MAIL_SERVER,  /* the server cannot use its mail account */
	PROBLEM_LAPSED,       /* the closing time passed before voting could open */
	PROBLEM_STEP,         /* a step of the election's service keeps failing */
	PROBLEM_CODES_HELD,   /* voting codes wait for a backup before they are sent */
	PROBLEM_DISK,         /* the disk is almost full */
	PROBLEM_BACKUP,       /* backups are failing */
	PROBLEM_NO_BACKUP,    /* there is none on another host, and the operator has not said so */
	PROBLEM_BOUNCES,      /* the mailbox for bounces cannot be read */
	PROBLEM_CERTIFICATE,  /* a TLS certificate expires soon; only the operator is told */
	PROBLEM_NAMES,        /* the list of host names is almost used up; likewise */
	PROBLEM_MAIL_DOMAIN,  /* mail to some domains is paused, but most members get theirs */
	PROBLEM_MAIL_LIMIT,   /* the sending limit has been reached */
	PROBLEM_PARTNER,      /* one of the election's servers needs attention */
	PROBLEM_QUESTION,     /* the operator must approve the next step */
	PROBLEM_TIME_LOST,    /* an outage has shortened the voting time */
	PROBLEM_KINDS
};

enum problem_trait {
	PROBLEM_IS_FAILURE = 1,       /* the operator must repair it, and /health fails */
	PROBLEM_IS_SERVER_WIDE = 2,
	PROBLEM_STOPS_VOTING = 4,
	PROBLEM_IS_TRANSIENT = 8,     /* normal for a moment, so it is listed only after two minutes */
	PROBLEM_MAILS_ORGANISER = 16
};

struct problem {
	uint64_t since;                  /* minutes since 1970; 0: there is no such problem */
	char cause[FAULT_TEXT_BYTES];    /* may be ""; for PROBLEM_TIME_LOST, the number of minutes */
	char remedy[FAULT_TEXT_BYTES];   /* unless "", it replaces the usual advice to the operator */
};

struct problems {
	struct problem of[PROBLEM_KINDS];
};

const char *problem_name(enum problem_kind kind);
bool problem_has(enum problem_kind kind, enum problem_trait trait);
/* Returns who can act: "operator", "organiser" or "partner". */
const char *problem_actor(enum problem_kind kind);
/* Returns what is wrong and what to do. Only the operator gets the cause, in `why`. */
struct fault problem_explain(const struct problems *list, enum problem_kind kind,
                             bool is_for_operator, const char *language);

/* Adds a problem that exists now, unless it is listed. cause may be NULL. */
void problems_add(struct problems *list, enum problem_kind kind, const struct fault *cause);
/* Replaces `list` with `found`. Problems that continue keep their start, and the others start
 * `now`. */
void problems_update(struct problems *list, const struct problems *found, uint64_t now);
/* Adds the problems of `more`. Of two of a kind, the older stays. */
void problems_merge(struct problems *list, const struct problems *more);
/* Returns the start of the oldest problem with this trait, or 0. */
uint64_t problems_since(const struct problems *list, enum problem_trait trait);
/* Returns the list without the transient problems that have only just begun. */
struct problems problems_lasting(const struct problems *list, uint64_t now);

/* Once the file exists, this also works on a full disk. */
void problems_save(const struct problems *list, const struct dir *folder);
/* Merges the folder's saved problems, if any, into `list`. */
void problems_load(struct problems *list, const struct dir *folder);

#endif
