/*
 * services.h: keeps each election's background service running when the database requires it.
 *
 * Only services_stop waits for children. After a service has ended, a "settler" process updates the
 * election's record (elections_settle) before the service is started again. If the settler keeps
 * failing, the service runs between its attempts.
 */
#ifndef KALPIS_SUPERVISOR_SERVICES_H
#define KALPIS_SUPERVISOR_SERVICES_H

#include "tally-server/hosted/supervisor/child.h"
#include "tally-server/hosted/supervisor/settings.h"

enum { SERVICES_MAX = 512, SERVICES_FAILING_BYTES = 24 * SERVICES_MAX, SERVICES_MAILERS_MAX = 8 };

struct services_entry {
	uint64_t id;                       /* 0: unused */
	struct child_slot service, settler, fetcher;
	int watches[2];                    /* idle_watch on its folders, while the service runs */
	char name[SETTINGS_NAME_BYTES];    /* the election's name when the service started */
	uint64_t revision;                 /* its revision at that time; 0 if the service failed */
	uint64_t started_s;                /* when the service started, in Unix time */
	bool has_ended;                    /* the service's end is not yet in the database */
	bool is_wanted;                    /* false: its service is to be stopped */
};

struct services {
	const struct dir *home, *run;      /* run: the folder of sockets */
	struct services_entry entry[SERVICES_MAX];
	struct services_mailer {
		uint64_t id;
		struct child_slot child;
	} mailer[SERVICES_MAILERS_MAX];
	uint64_t last_mailed;              /* the draft whose mailer was started last */
	uint64_t restarts;                 /* services that ended with an error */
	bool has_backup;                   /* the settings name a backup target */
};

/* Marks finished elections whose static pages are missing, as after a restore, for republishing. */
MUST_USE enum status services_open(struct services *s, struct fault *fault);
/* Starts and stops whatever is due.  Call it after each change, and several times a minute. */
MUST_USE enum status services_update(struct services *s, struct fault *fault);
/* True if a service that has just started waits for services_update to start its fetcher. */
bool services_lack_fetcher(const struct services *s);
/* Records the exit of a reaped child. Returns false if it does not belong to an election. */
bool services_take_exit(struct services *s, pid_t pid, int how);   /* how: its wait status */
/* Counts the running services, and the elections whose processes keep failing. `ids` lists
 * the latter, each as " ID,". */
void services_count(const struct services *s, uint64_t *running, uint64_t *failing,
                    char ids[static SERVICES_FAILING_BYTES]);
/* Asks all services to end, or kills them. Returns true if no election has a process left. */
bool services_halt(struct services *s, bool is_forced);
void services_stop(struct services *s, uint64_t deadline_ms);

#endif
