/*
 * folders.h: the layout of the server's home folder (docs/spec/server.md).
 *
 * If the web processes run as a separate user, that user is in the home folder's group.
 */
#ifndef KALPIS_SUPERVISOR_FOLDERS_H
#define KALPIS_SUPERVISOR_FOLDERS_H

#include "tally-server/hosted/election/state/facts.h"

#define FOLDERS_PRIVATE   "private"     /* the database and lock files */
#define FOLDERS_ELECTIONS "elections"   /* ID/: an election's home folder */
#define FOLDERS_HOSTED    "hosted"      /* ID/: settings for an election's service */
#define FOLDERS_RUNNING   "running"     /* file ID: that service's process group */
#define FOLDERS_MAIL      "mail"        /* state of the shared rate limit on mail */
#define FOLDERS_PARTNERS  "partners"    /* the listed servers (partners.h) */
#define FOLDERS_SITES     "sites"       /* static pages of finished elections (sites.h) */
#define FOLDERS_DISCARDED "discarded"   /* gateways' files, which the launcher is to delete */
#define FOLDERS_FAILING   "running/failing"   /* lists the services that keep failing */
#define FOLDERS_MAILER    "running/mailer-%llu"   /* the process group of a draft's mailer */
#define FOLDERS_LOCK      "private/serve.lock"   /* the running supervisor holds it */
#define FOLDERS_LAST_ERASED "private/erased"   /* grows by a byte with each erasure */
#define FOLDERS_FRONT     "socket"      /* holds FOLDERS_SOCKET, for kalpis-console */
#define FOLDERS_SOCKET    "socket/supervisor"
#define FOLDERS_BACKUP_INDEX "backup-index"   /* the elections' newest parts, one a line */
#define FOLDERS_METRICS   "metrics.prom"   /* for Prometheus */

/* The subfolders of an election's home folder that its gateway may read, and those that it may
 * write. Both lists end with NULL. */
extern const char *const FOLDERS_GATEWAY_READS[], *const FOLDERS_GATEWAY_WRITES[];

/* Returns the folder HOME/parent/ID, where ID is an election's number. */
struct dir folders_of(const struct dir *home, const char *parent, uint64_t id);
struct dir folders_work(const struct dir *home, uint64_t id);
struct election_dir folders_of_election(const struct dir *home, uint64_t id);
/* Returns the folder with the static pages of the election `name`. */
struct dir folders_site(const struct dir *home, const char *name);
/* Returns the folder with the keys of an election's automatic trustees. */
struct dir folders_keys(const struct dir *election);
/* Returns RUN/name/http, the Unix socket of the host name whose first label is `name`. */
struct path folders_socket(const struct dir *run, const char *name);

/* These create any missing folders: those of the server, and those of election `id`. */
MUST_USE enum status folders_make(const struct dir *home, struct fault *fault);
MUST_USE enum status folders_make_election(const struct dir *home, uint64_t id,
                                           struct fault *fault);
/* Removes a folder with all that is in it. */
void folders_remove(const struct dir *folder);
/* Removes an election's folder, or a copy of one. Only their owner can delete the gateway's files,
 * so they may stay in FOLDERS_DISCARDED until both users have called folders_sweep. */
void folders_discard(const struct dir *home, const struct dir *election);
/* Deletes what this user can in FOLDERS_DISCARDED. Returns true if nothing is left. */
bool folders_sweep(const struct dir *home);
/* Exchanges two folders in one step. If `place` does not exist, `folder` is moved there. */
MUST_USE enum status folders_swap(const struct dir *folder, const struct dir *place,
                                  struct fault *fault);
/* Takes an flock on an election's folder without waiting, and returns its descriptor or -1. The
 * launcher holds a shared one while the gateway runs. */
int folders_lock_election(const struct dir *home, uint64_t id, bool is_shared);
void folders_remove_election(const struct dir *home, uint64_t id);

#endif
