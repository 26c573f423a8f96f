/*
 * restore_log.h: what each restore of an election on a server has lost.
 *
 * The restore writes the log into the election's working folder, and the service announces it.
 * `kalpis online` and releases up to 0.5.0 write no entries.
 */
#ifndef KALPIS_HOST_BACKUP_RESTORE_LOG_H
#define KALPIS_HOST_BACKUP_RESTORE_LOG_H

#include "tally-server/hosted/election/base/dir.h"

/* The log stores these numbers. */
enum restore_log_loss {
	RESTORE_LOG_UNKNOWN = 0,   /* `dropped` is only a lower bound */
	RESTORE_LOG_COUNTED = 1,   /* `dropped` is exact; ballots without a receipt are lost too */
	RESTORE_LOG_NOTHING = 2    /* the chain and the gateway's spool were kept */
};

struct restore_log_entry {
	uint64_t unix_s;           /* when the restore was made; 0: there is no entry */
	uint64_t backup_min;       /* when its backup was made */
	uint64_t orders_min;       /* orders from this minute on may be missing; 0: none is */
	uint64_t dropped;          /* recorded ballots that are known to be lost */
	enum restore_log_loss loss;
};

/* Appends an entry, or replaces the last one if that has the same unix_s. */
MUST_USE enum status restore_log_put(const struct dir *work, const struct restore_log_entry *entry,
                                     struct fault *fault);
/* Appends an entry, after raising its unix_s above the last one's if necessary. */
MUST_USE enum status restore_log_add(const struct dir *work, struct restore_log_entry *entry,
                                     struct fault *fault);
/* Appends an election's entry as restore_log_add does, and marks it for the service to announce.
 * `work` must have the log of `replaced`. If that has a loss which is still unannounced, the stored
 * entry covers it too. */
MUST_USE enum status restore_log_announce(const struct dir *work, const struct dir *replaced,
                                          struct restore_log_entry *entry, struct fault *fault);
/* Returns the sum of all entries' dropped ballots. */
uint64_t restore_log_dropped(const struct dir *work);
/* Returns the earliest backup_min of the restores that may have lost ballots, or 0 if there are
 * none. Those that are also in the log of `other`, which may be NULL, are left out. */
uint64_t restore_log_first_own_loss(const struct dir *work, const struct dir *other);
/* Another history has `ballots` that may be the ones that such restores dropped. Subtracts them,
 * and marks those losses as unknown. */
MUST_USE enum status restore_log_discount(const struct dir *work, const struct dir *other,
                                          uint64_t ballots, struct fault *fault);
/* Returns the entry with this index, counted back from the newest. */
struct restore_log_entry restore_log_get(const struct dir *work, size_t index);

#endif
