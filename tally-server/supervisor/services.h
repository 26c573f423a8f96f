/*
 * services.h: keeps the elections' services running as the store demands.
 *
 * Nothing here waits for a child.  After a service has ended, another process settles its election
 * (elections.h), and only then is it started again.
 */
#ifndef KALPIS_SUPERVISOR_SERVICES_H
#define KALPIS_SUPERVISOR_SERVICES_H

#include "tally-server/supervisor/child.h"
#include "tally-server/supervisor/settings.h"

enum { SERVICES_MAX = 512 };

struct services_entry {
	uint64_t id;                       /* 0: unused */
	struct child_slot service, settler;
	char name[SETTINGS_NAME_BYTES];    /* with which the service was started */
	uint64_t revision;                 /* likewise; 0 after it failed */
	uint64_t started_s;
	bool has_ended;                    /* the store does not know yet */
	bool is_wanted;
};

struct services {
	const struct dir *home, *run;
	struct services_entry entry[SERVICES_MAX];
	uint64_t restarts;                 /* services that ended with an error */
	bool has_backup;                   /* as the settings last said */
};

/* Marks finished elections whose pages are missing, as after a restore. */
MUST_USE enum status services_open(struct services *s, struct fault *fault);
/* Starts and stops whatever is due.  Call it after each change, and about once a second. */
MUST_USE enum status services_update(struct services *s, struct fault *fault);
/* Takes note of a reaped child.  False: it was none of these. */
bool services_take_exit(struct services *s, pid_t pid, int how);
/* How many run, and how many keep failing. */
void services_count(const struct services *s, uint64_t *running, uint64_t *failing);
void services_stop(struct services *s, uint64_t deadline_ms);

#endif
