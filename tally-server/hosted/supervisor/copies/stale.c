/*
 * stale.c: records that this copy has stopped, and explains that to the operator and to members.
 */
#include "tally-server/hosted/supervisor/copies/stale.h"

#include "common/base/clock.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/operator/site_check.h"
#include "tally-server/hosted/supervisor/sites.h"
#include "tally-server/hosted/supervisor/takedown.h"

#include <unistd.h>

#define LAST_MONITORED FOLDERS_HOSTED "/monitored"   /* the monitor counts downtime from then */

enum { AWAIT_MS = 120000, PAUSE_US = 50000 };

bool stale_is_set(const struct dir *home)
{
	return dir_has(home, STALE_FILE);
}

struct stale stale_read(const struct dir *home)
{
	json_t *file = json_read(home, STALE_FILE);
	const uint64_t cause = json_uint(file, "cause");
	const uint32_t since_min = (uint32_t)json_uint(file, "since");
	const struct stale stale = {
		.cause = cause <= STALE_MERGING ? (enum stale_cause)cause : STALE_BACKUP,
		.since_min = since_min != 0 ? since_min : clock_unix_min(),
		.own = lineage_mark_decode(json_object_get(file, "own")),
		.other = lineage_mark_decode(json_object_get(file, "other"))
	};

	json_decref(file);
	return stale;
}

enum status stale_set(const struct settings *s, enum stale_cause cause,
                      const struct lineage_mark *other, struct fault *fault)
{
	struct stale stale = stale_read(&s->home);
	enum status st;
	json_t *file;

	if (!stale_is_set(&s->home)) {
		stale.own = lineage_last(s);
		if (stale.own.serial == 0)
			stale.own.unix_min = dir_number(&s->home, PARTS_WORK "/" PARTS_SAVED);
		(void)dir_remove(&s->home, STALE_TOLD);
		(void)dir_remove(&s->home, STALE_IDLE);
	}
	if (cause == STALE_MOVED) /* a repeated move cannot vouch for the time since the first */
		stale.since_min = clock_unix_min();
	file = json_pack("{si sI so so}", "cause", (int)cause, "since", (json_int_t)stale.since_min,
	                 "own", lineage_mark_encode(&stale.own),
	                 "other", lineage_mark_encode(other != NULL ? other : &stale.other));
	st = json_save(&s->home, STALE_FILE, file, fault);
	json_decref(file);
	return st;
}

/* --- the operator's message ------------------------------------------------------------------- */

static const char *describe(char out[static FORMAT_BYTES], const struct lineage_mark *mark)
{
	char when[CLOCK_TEXT_BYTES];

	if (mark->unix_min == 0)
		return fault_word("no backup");
	clock_format_here(when, mark->unix_min);
	if (mark->serial == 0)
		return format_into(out, "%s", when);
	return format_into(out, fault_word("backup %llu, made on %s at %s"),
	                   (unsigned long long)mark->serial, mark->machine, when);
}

enum status stale_check(const struct dir *home, struct fault *fault)
{
	const struct container_advice command = container_advice("sudo kalpis server recover");
	char machine[LINEAGE_MACHINE_BYTES], when[CLOCK_TEXT_BYTES];
	struct stale stale;

	if (!stale_is_set(home))
		return ST_OK;
	stale = stale_read(home);
	(void)lineage_machine(machine);
	clock_format_here(when, stale.since_min);
	switch (stale.cause) {
	case STALE_MOVED:
		(void)fault_set(fault, ST_EXISTS, "the server on %s was stopped for a move at %s", machine,
		                when);
		fault_why(fault, "Two running copies could publish different results.");
		fault_next(fault, "Continue on the new machine. To call off the move, run: %s",
		           command.text);
		return ST_EXISTS;
	case STALE_MERGING:
		(void)fault_set(fault, ST_EXISTS, "voting on %s is interrupted until the recovery has "
		                "finished", machine);
		fault_why(fault, "Another copy of the server is being merged into this one.");
		fault_next(fault, "If the command was interrupted, repeat it.");
		return ST_EXISTS;
	case STALE_ADDRESS:
		(void)fault_set(fault, ST_EXISTS, "voting on %s has stopped, because another copy of this "
		                "server answers at its public address", machine);
		break;
	case STALE_BACKUP:
		(void)fault_set(fault, ST_EXISTS, "voting on %s has stopped, because its disk was rolled "
		                "back or another machine has taken over its backups", machine);
		break;
	}
	fault_why(fault, "This disk's state: %s. The other state: %s. Nothing has been deleted.",
	          describe(FORMAT_BUFFER, &stale.own), describe(FORMAT_BUFFER, &stale.other));
	fault_next(fault, "If another machine has replaced this one, switch this one off. To merge "
	           "both states and continue here, run: %s", command.text);
	return ST_EXISTS;
}

/* --- the elections ---------------------------------------------------------------------------- */

enum status stale_each_election(const struct dir *home, const char *condition, stale_action *act,
                                struct fault *fault)
{
	struct store store;
	enum status st = store_connect(&store, home, fault);
	json_t *rows = store_rows(&store, FORMAT("SELECT *, ? AS time, service = ? AS has_service FROM "
	                                         "elections WHERE %s", condition), "nn",
	                          60 * stale_read(home).since_min, (uint64_t)RECORDS_ALWAYS);

	if (st == ST_OK && (st = folders_make(home, fault)) == ST_OK)
		st = sites_write_list(&store, home, fault);
	for (size_t i = 0; st == ST_OK && i < json_array_size(rows); i++)
		st = act(&store, home, json_array_get(rows, i), fault);
	json_decref(rows);
	store_disconnect(&store);
	return st;
}

static enum status await_election(struct store *store, const struct dir *home, const json_t *row,
                                  struct fault *fault)
{
	return takedown_await(store, home, json_uint(row, "id"), fault);
}

static enum status release(int lock, struct fault *fault)
{
	if (lock < 0)
		return fault_set(fault, ST_AGAIN, "the service is busy; try again in a minute");
	(void)close(lock);
	return ST_OK;
}

static enum status await_change(struct store *store, const struct dir *home, const json_t *row,
                                struct fault *fault)
{
	(void)store;
	return release(records_lock(home, json_uint(row, "id"), AWAIT_MS), fault);
}

/* Drafts and finished elections have no service, but something may be changing them too. A request
 * that began before the stop may still be waiting for its election, or may create a new one. */
enum status stale_await(const struct dir *home, struct fault *fault)
{
	const uint64_t deadline = clock_mono_ms() + AWAIT_MS;
	enum status st;

	while (!dir_has(home, STALE_IDLE) && site_check_is_running(home)) {
		if (clock_mono_ms() >= deadline) {
			(void)fault_set(fault, ST_TIMEOUT, "the election's service has not stopped");
			fault_next(fault, "Restart the server, and repeat this command.");
			return ST_TIMEOUT;
		}
		(void)usleep(PAUSE_US);
	}
	if ((st = release(records_lock_all_requests(home, AWAIT_MS), fault)) != ST_OK ||
	    (st = stale_each_election(home, "TRUE", await_change, fault)) != ST_OK)
		return st;
	return stale_each_election(home, STALE_RUNNING, await_election, fault);
}

static enum status add_notice(struct store *store, const struct dir *home, const json_t *row,
                              struct fault *fault)
{
	(void)store;
	return takedown_write_notice(home, row, WORDS("Voting is interrupted"),
	                             WORDS("The election server is not taking votes at the moment. "
	                                   "Please open your voting link again later."), fault);
}

enum status stale_publish(const struct dir *home, struct fault *fault)
{
	return stale_each_election(home, STALE_RUNNING, add_notice, fault);
}

static enum status remove_notice(struct store *store, const struct dir *home, const json_t *row,
                                 struct fault *fault)
{
	const struct dir site = folders_site(home, json_text(row, "name"));

	(void)store;
	(void)fault;
	folders_remove(&site);
	return ST_OK;
}

enum status stale_clear(const struct dir *home, struct fault *fault)
{
	const unsigned long long since_min = stale_read(home).since_min;
	enum status st;

	if ((st = stale_each_election(home, STALE_RUNNING, remove_notice, fault)) != ST_OK ||
	    (st = dir_put(home, fault, LAST_MONITORED, "%llu", since_min)) != ST_OK)
		return st;
	(void)dir_remove(home, PARTS_WORK "/" PARTS_PROBLEM);
	(void)dir_remove(home, STALE_FINAL);
	sync();
	return dir_remove(home, STALE_FILE) ? ST_OK : dir_refuse(home, fault, ST_IO, STALE_FILE);
}
