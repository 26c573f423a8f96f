/*
 * monitor.h: the process that looks for problems of the server and of its running elections, saves
 * them for all views, and mails them (election/problems.h).
 */
#ifndef KALPIS_SUPERVISOR_MONITOR_H
#define KALPIS_SUPERVISOR_MONITOR_H

#include "tally-server/hosted/election/lost_time.h"
#include "tally-server/hosted/election/problems.h"
#include "tally-server/hosted/supervisor/settings.h"

#include <sys/types.h>

/* Forks the monitor, and returns its process id or 0. */
pid_t monitor_start(const struct dir *home);
/* Adds the problems of the disk and the backups. */
void monitor_check_server(struct problems *found, const struct settings *s, uint64_t now);
/* Returns the oldest saved problem of each kind on the whole server. */
struct problems monitor_summary(const struct dir *home);
/* Returns the saved problems of a running election, including the server's. */
struct problems monitor_election(const struct dir *home, uint64_t id);
/* Calls lost_time_add for an election. Others may call it while the election is stopped. */
MUST_USE enum status monitor_note_outage(const struct dir *home, uint64_t id,
                                         struct lost_time_span outage, bool is_lost);
uint64_t monitor_free_mb(const struct dir *home);

#endif
