/*
 * restore_log.c: reads and writes the log of restores. Each line has the five numbers of an entry,
 * and the newest comes first.
 */
#include "tally-server/host/backup/restore_log.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { LOG_BYTES = 2 * DIR_TEXT };

static char *read_from(char text[static LOG_BYTES], const struct dir *work, size_t index)
{
	char *at = text;

	(void)dir_get(work, text, LOG_BYTES, RESTORE_LOG);
	for (size_t i = 0; i < index; i++) {
		at += strcspn(at, "\n");
		at += strspn(at, "\n");
	}
	return at;
}

struct restore_log_entry restore_log_get(const struct dir *work, size_t index)
{
	char text[LOG_BYTES], *at = read_from(text, work, index);
	struct restore_log_entry entry;

	entry.unix_s = strtoull(at, &at, 10);
	entry.backup_min = strtoull(at, &at, 10);
	entry.orders_min = strtoull(at, &at, 10);
	entry.dropped = strtoull(at, &at, 10);
	entry.loss = (enum restore_log_loss)strtoul(at, &at, 10);
	return entry;
}

enum status restore_log_put(const struct dir *work, const struct restore_log_entry *entry,
                            struct fault *fault)
{
	char text[LOG_BYTES];
	const char *older = read_from(text, work, restore_log_get(work, 0).unix_s == entry->unix_s);

	return dir_put(work, fault, RESTORE_LOG,
	               "%" PRIu64 " %" PRIu64 " %" PRIu64 " %" PRIu64 " %d\n%s", entry->unix_s,
	               entry->backup_min, entry->orders_min, entry->dropped, (int)entry->loss, older);
}

enum status restore_log_add(const struct dir *work, struct restore_log_entry *entry,
                            struct fault *fault)
{
	const uint64_t last_s = restore_log_get(work, 0).unix_s;

	if (entry->unix_s <= last_s)
		entry->unix_s = last_s + 1;
	return restore_log_put(work, entry, fault);
}
