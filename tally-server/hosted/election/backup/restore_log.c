/*
 * restore_log.c: reads and writes the log of restores. Each line has the five numbers of an entry,
 * and the newest comes first.
 */
#include "tally-server/hosted/election/backup/restore_log.h"

#include "tally-server/hosted/election/state/facts.h"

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

static const char *format_entry(char out[static FORMAT_BYTES], const struct restore_log_entry *e)
{
	return format_into(out, "%" PRIu64 " %" PRIu64 " %" PRIu64 " %" PRIu64 " %d\n", e->unix_s,
	                   e->backup_min, e->orders_min, e->dropped, (int)e->loss);
}

enum status restore_log_put(const struct dir *work, const struct restore_log_entry *entry,
                            struct fault *fault)
{
	char text[LOG_BYTES];
	const char *older = read_from(text, work, restore_log_get(work, 0).unix_s == entry->unix_s);

	return dir_put(work, fault, RESTORE_LOG, "%s%s", format_entry(FORMAT_BUFFER, entry), older);
}

enum status restore_log_add(const struct dir *work, struct restore_log_entry *entry,
                            struct fault *fault)
{
	const uint64_t last_s = restore_log_get(work, 0).unix_s;

	if (entry->unix_s <= last_s)
		entry->unix_s = last_s + 1;
	return restore_log_put(work, entry, fault);
}

/* 0 stands for no time. */
static uint64_t earlier(uint64_t a, uint64_t b)
{
	return a == 0 || (b != 0 && b < a) ? b : a;
}

/* With partners, the other servers have every ballot, so there is no loss to cover. */
enum status restore_log_announce(const struct dir *work, const struct dir *replaced,
                                 struct restore_log_entry *entry, struct fault *fault)
{
	const struct restore_log_entry last = restore_log_get(work, 0);
	struct restore_log_entry stored = *entry;
	enum status st;

	if (facts_is(replaced, FACT_RESTORED) && last.loss != RESTORE_LOG_NOTHING &&
	    !dir_has(work, OFFER_FILE)) {
		stored.backup_min = earlier(stored.backup_min, dir_number(replaced, STATE_RESTORED));
		stored.orders_min = earlier(stored.orders_min, last.orders_min);
		if (last.loss == RESTORE_LOG_UNKNOWN)
			stored.loss = RESTORE_LOG_UNKNOWN;
	}
	st = restore_log_add(work, &stored, fault);
	entry->unix_s = stored.unix_s;
	return st == ST_OK ? dir_put(work, fault, STATE_RESTORED, "%" PRIu64, stored.backup_min) : st;
}

uint64_t restore_log_dropped(const struct dir *work)
{
	struct restore_log_entry entry;
	uint64_t sum = 0;

	for (size_t i = 0; (entry = restore_log_get(work, i)).unix_s != 0; i++)
		sum += entry.dropped;
	return sum;
}

static bool is_own_loss(const struct restore_log_entry *entry, const struct dir *other)
{
	uint64_t unix_s;

	for (size_t i = 0; other != NULL && (unix_s = restore_log_get(other, i).unix_s) != 0; i++)
		if (unix_s == entry->unix_s)
			return false;
	return entry->loss != RESTORE_LOG_NOTHING;
}

uint64_t restore_log_first_own_loss(const struct dir *work, const struct dir *other)
{
	struct restore_log_entry entry;
	uint64_t first_min = 0;

	for (size_t i = 0; (entry = restore_log_get(work, i)).unix_s != 0; i++)
		if ((entry.dropped > 0 || entry.loss == RESTORE_LOG_UNKNOWN) && is_own_loss(&entry, other))
			first_min = earlier(first_min, entry.backup_min);
	return first_min;
}

/* The log does not say which ballots were dropped, so only a lower bound remains. Entries that
 * dropped none are marked too, because their announcement may cover an earlier restore. */
enum status restore_log_discount(const struct dir *work, const struct dir *other, uint64_t ballots,
                                 struct fault *fault)
{
	struct restore_log_entry entry;
	char text[LOG_BYTES] = "";

	if (ballots == 0 || restore_log_first_own_loss(work, other) == 0)
		return ST_OK;
	for (size_t i = 0; (entry = restore_log_get(work, i)).unix_s != 0; i++) {
		const size_t len = strlen(text);

		if (is_own_loss(&entry, other)) {
			const uint64_t found = entry.dropped < ballots ? entry.dropped : ballots;

			ballots -= found;
			entry.dropped -= found;
			entry.loss = RESTORE_LOG_UNKNOWN;
		}
		(void)snprintf(text + len, sizeof(text) - len, "%s", format_entry(FORMAT_BUFFER, &entry));
	}
	return dir_put(work, fault, RESTORE_LOG, "%s", text);
}
