/*
 * problems.h: the conditions that stop mailing, voting, counting or backing up
 * (docs/spec/server.md §6).
 *
 * An election's service finds some (online/service/watch.h), and the supervisor's monitor the rest.
 * The console, `status`, /health, the metrics and the mails only show what those two have saved.
 */
#ifndef KALPIS_HOST_PROBLEMS_H
#define KALPIS_HOST_PROBLEMS_H

#include "tally-server/host/dir.h"

/* The service writes it in its working folder. The monitor writes it in each election's settings
 * folder, and one for the whole server in the folder of running services. */
#define PROBLEMS_FILE "problems"

/* The most urgent comes first. */
enum problem_kind {
	PROBLEM_KEYS_LOST, PROBLEM_CLOCK, PROBLEM_DATABASE, PROBLEM_STOPPED, PROBLEM_CHAIN,
	PROBLEM_ADDRESS, PROBLEM_HUNG, PROBLEM_CLOCK_BEHIND, PROBLEM_MAIL, PROBLEM_MAIL_SERVER,
	PROBLEM_LAPSED, PROBLEM_STEP, PROBLEM_CODES_HELD, PROBLEM_DISK, PROBLEM_BACKUP,
	PROBLEM_MAIL_LIMIT, PROBLEM_PARTNER, PROBLEM_QUESTION, PROBLEM_TIME_LOST, PROBLEM_KINDS
};

enum problem_trait {
	PROBLEM_IS_FAILURE = 1,       /* the operator must repair it, and /health fails */
	PROBLEM_IS_SERVER_WIDE = 2,
	PROBLEM_STOPS_VOTING = 4,
	PROBLEM_MAY_PASS = 8,         /* normal for a moment, so it is listed only after two minutes */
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
/* Returns the list without the transient problems (PROBLEM_MAY_PASS) that have only just begun. */
struct problems problems_lasting(const struct problems *list, uint64_t now);

/* Once the file exists, this also works on a full disk. */
void problems_save(const struct problems *list, const struct dir *folder);
/* Merges the folder's saved problems, if any, into `list`. */
void problems_load(struct problems *list, const struct dir *folder);

#endif
