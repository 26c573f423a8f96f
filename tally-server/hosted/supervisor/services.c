/*
 * services.c: starts and stops the elections' background services to match the database. After a
 * service ends, a short-lived process, the "settler", updates the election's record.
 */
#include "tally-server/hosted/supervisor/services.h"

#include "common/base/clock.h"
#include "common/base/idle.h"
#include "common/base/log.h"
#include "tally-server/hosted/election/mail/mailer_state.h"
#include "tally-server/hosted/supervisor/api/elections.h"
#include "tally-server/hosted/supervisor/api/tokens.h"
#include "tally-server/hosted/supervisor/bounces/mailbox.h"
#include "tally-server/hosted/supervisor/child.h"
#include "tally-server/hosted/supervisor/copies/presence_keeper.h"
#include "tally-server/hosted/supervisor/counts.h"
#include "tally-server/hosted/supervisor/delegate.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/partners/fetcher.h"
#include "tally-server/hosted/supervisor/partners/partners.h"
#include "tally-server/hosted/supervisor/records.h"
#include "tally-server/hosted/supervisor/sites.h"
#include "tally-server/hosted/supervisor/takedown.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum { DAY_S = 24 * 3600, SETTLERS_MAX = 4, FAILING_FROM = 3 };

static void log_event(enum log_level level, const char *event, uint64_t id, int how)
{
	struct log_line line;

	log_begin(&line, level, event);
	log_number(&line, "election", id);
	if (how != 0)
		log_number(&line, WIFEXITED(how) ? "exit" : "signal",
		           (uint64_t)(WIFEXITED(how) ? WEXITSTATUS(how) : WTERMSIG(how)));
	log_end(&line);
}

enum status services_open(struct services *s, struct fault *fault)
{
	struct store store;
	enum status st = store_connect(&store, s->home, fault);
	json_t *rows = store_rows(&store, "SELECT id, name FROM elections WHERE is_started AND "
	                          "service != ?", "n", (uint64_t)RECORDS_ALWAYS);

	dir_empty(s->home, FOLDERS_RUNNING);
	for (size_t i = 0; i < json_array_size(rows); i++)
		if (!sites_is_published(s->home, json_text(json_array_get(rows, i), "name")))
			store_run(&store, "UPDATE elections SET is_stale = 1 WHERE id = ?", "n",
			          json_uint(json_array_get(rows, i), "id"));
	if (st == ST_OK && takedown_publish(&store, s->home, 0, NULL) != ST_OK)
		log_event(LOG_LEVEL_ERROR, "publishing-failed", 0, 0);
	json_decref(rows);
	store_disconnect(&store);
	return st;
}

/* --- the drafts' mailers ---------------------------------------------------------------------- */

/* Drafts that have nominations need a mailer (election/mail/mailer_state.h). It ends within about a
 * minute, and the drafts take turns, so few processes serve them all. */

/* Returns the rows of the drafts that may send mail, in the order of their turns. */
static json_t *read_drafts(const struct services *s, struct store *store)
{
	return store_rows(
		store,
		"SELECT id, kind, name, port FROM elections WHERE NOT is_started AND " TAKEDOWN_MAY_RUN
		" ORDER BY id <= ?, id",
		"n", s->last_mailed);
}

/* A draft keeps its slot during the delay after a failure. */
static struct services_mailer *find_mailer(struct services *s, uint64_t id)
{
	struct services_mailer *unused = NULL;

	for (struct services_mailer *e = s->mailer; e < s->mailer + SERVICES_MAILERS_MAX; e++) {
		if (e->id == id)
			return child_is_due(&e->child) ? e : NULL;
		if (child_is_due(&e->child) && (unused == NULL || e->id == 0))
			unused = e;
	}
	return unused;
}

static bool is_listed(const json_t *drafts, uint64_t id)
{
	for (size_t i = 0; i < json_array_size(drafts); i++)
		if (json_uint(json_array_get(drafts, i), "id") == id)
			return true;
	return false;
}

static void start_mailer_if_due(struct services *s, const struct settings *settings,
                                const struct record *r)
{
	const struct dir work = folders_work(s->home, r->id);
	struct services_mailer *e = find_mailer(s, r->id);

	if (e == NULL || !mailer_state_is_due(&work))
		return;
	s->last_mailed = e->id = r->id;
	mailbox_expect(s->home);
	child_begin(&e->child, delegate_start_mailer(settings, s->run, r));
	if (e->child.pid != 0) /* without this file, a backup cannot pause it, and tries again */
		(void)!dir_put(s->home, NULL, FORMAT(FOLDERS_MAILER, (unsigned long long)r->id), "%d",
		               (int)e->child.pid);
}

/* Starts the mailers that are due among these drafts, and stops those of any others. */
static void update_mailers(struct services *s, const struct settings *settings,
                           const json_t *drafts)
{
	struct record r;

	for (const struct services_mailer *e = s->mailer; e < s->mailer + SERVICES_MAILERS_MAX; e++)
		if (e->child.pid != 0 && !is_listed(drafts, e->id))
			child_stop(&e->child);
	for (size_t i = 0; i < json_array_size(drafts); i++)
		if (records_parse(&r, json_array_get(drafts, i)))
			start_mailer_if_due(s, settings, &r);
}

/* Records the exit of a reaped child. Returns false if it was not a mailer. */
static bool take_mailer_exit(struct services *s, pid_t pid, int how)
{
	struct services_mailer *e = s->mailer;

	while (e < s->mailer + SERVICES_MAILERS_MAX && e->child.pid != pid)
		e++;
	if (e == s->mailer + SERVICES_MAILERS_MAX)
		return false;
	(void)dir_remove(s->home, FORMAT(FOLDERS_MAILER, (unsigned long long)e->id));
	child_note_end(&e->child);
	if (how == 0) {
		*e = (struct services_mailer){ 0 };
		return true;
	}
	LOG_EVENT(LOG_LEVEL_WARN, "mailer-ended", LOG_NUMBER("election", e->id),
	          LOG_NUMBER("wait-status", (uint64_t)how));
	return true;
}

/* --- starting -------------------------------------------------------------------------------- */

/* Finds or allocates the election's entry. NULL: all entries are in use, so it has to wait. */
static struct services_entry *find_entry(struct services *s, uint64_t id)
{
	struct services_entry *unused = NULL;

	for (struct services_entry *e = s->entry; e < s->entry + SERVICES_MAX; e++) {
		if (e->id == id)
			return e;
		if (e->id == 0 && unused == NULL)
			unused = e;
	}
	if (unused != NULL)
		*unused = (struct services_entry){ .id = id };
	return unused;
}

static void start_settler(const struct services *s, struct services_entry *e)
{
	static struct call c;
	unsigned int running = 0;
	enum status st;
	pid_t pid;

	for (size_t i = 0; i < SERVICES_MAX; i++)
		running += s->entry[i].settler.pid != 0;
	if (running >= SETTLERS_MAX)
		return;
	if ((pid = fork()) != 0) {
		child_begin(&e->settler, pid < 0 ? 0 : pid);
		return;
	}
	c.socket = child_detach(-1);
	if ((st = call_open(&c, s->home, s->run, NULL)) == ST_OK)
		st = elections_settle(&c, e->id);
	call_close(&c);
	_exit(st == ST_OK ? EXIT_SUCCESS : EXIT_FAILURE);
}

static void start_service(const struct services *s, struct services_entry *e,
                          const struct settings *settings, const struct record *r)
{
	const struct dir folder = folders_of(s->home, FOLDERS_ELECTIONS, r->id);
	char pid[32];

	child_begin(&e->service, delegate_start_service(settings, s->run, r));
	if (e->service.pid != 0) {
		e->watches[0] = idle_watch(folder.path, false);
		e->watches[1] = idle_watch(dir_path(&folder, LAYOUT_WORK).text, false);
	}
	e->revision = r->revision;
	e->started_s = clock_unix_s();
	memcpy(e->name, r->name, sizeof(e->name));
	(void)snprintf(pid, sizeof(pid), "%d", (int)e->service.pid);
	if (e->service.pid == 0)
		log_event(LOG_LEVEL_ERROR, "service-not-started", r->id, 0);
	else if (file_write(folders_of(s->home, FOLDERS_RUNNING, r->id).path, pid, strlen(pid),
	                    FILE_REPLACE, FILE_PRIVATE) != ST_OK)
		log_event(LOG_LEVEL_ERROR, "service-not-recorded", r->id, 0);
	else
		log_event(LOG_LEVEL_INFO, "service-started", r->id, 0);
}

static bool was_interrupted(const struct services *s, const struct record *r)
{
	const int lock = r->is_changing ? records_lock(s->home, r->id, 0) : -1;

	return lock >= 0 && close(lock) == 0;
}

/* Starts the election's settler or service if one is due. If the settler keeps failing, the service
 * still runs between its attempts. */
static void update_one(struct services *s, const struct settings *settings, const struct record *r)
{
	struct services_entry *e = find_entry(s, r->id);
	const bool needs_service = r->service == RECORDS_ALWAYS ||
	                           (r->service == RECORDS_DAILY && r->ran + DAY_S <= clock_unix_s());

	if (e == NULL)
		return;
	e->is_wanted = true;
	if (e->service.pid != 0 && strcmp(e->name, r->name) != 0) {
		child_stop(&e->service);   /* a draft was renamed during its test, which is no failure */
		e->service.failures = 0;
	}
	if (e->service.pid != 0 || e->settler.pid != 0)
		return;
	if (child_is_due(&e->settler) && (r->is_stale || r->has_expired || was_interrupted(s, r)))
		start_settler(s, e);
	else if (needs_service && child_is_due(&e->service) &&
	         presence_keeper_update(s->home, r->id) != ST_AGAIN)
		start_service(s, e, settings, r);
}

/* Returns the rows of the elections that need a process, or have one. */
static json_t *read_demands(struct services *s, struct store *store)
{
	for (struct services_entry *e = s->entry; e < s->entry + SERVICES_MAX; e++) {
		if (e->has_ended)   /* `ran` becomes 0 if the run failed or the election changed */
			store_run(store, "UPDATE elections SET is_stale = 1, ran = ? * (revision = ?) WHERE "
			          "id = ?", "nnn", e->started_s, e->revision, e->id);
		e->has_ended = e->has_ended && store->st != ST_OK;
		e->is_wanted = e->service.pid != 0 &&
		               store_number(store, "SELECT 1 FROM elections WHERE id = ? AND "
		                            TAKEDOWN_MAY_RUN, "n", e->id) != 0;
	}
	tokens_sweep(store);
	return store_rows(store, "SELECT * FROM elections WHERE " TAKEDOWN_MAY_RUN " AND "
	                  "(is_stale OR is_changing OR service = ? "
	                  "OR (service = ? AND ran <= ?) OR (NOT is_started AND changed <= ?))", "nnnn",
	                  (uint64_t)RECORDS_ALWAYS, (uint64_t)RECORDS_DAILY, clock_unix_s() - DAY_S,
	                  clock_unix_s() - RECORDS_DRAFT_S);
}

static bool is_fetcher_due(const struct services *s, const struct services_entry *e)
{
	return e->service.pid != 0 && child_is_due(&e->fetcher) && fetcher_is_needed(s->home, e->id);
}

bool services_lack_fetcher(const struct services *s)
{
	const uint64_t now_ms = clock_mono_ms();

	for (const struct services_entry *e = s->entry; e < s->entry + SERVICES_MAX; e++)
		if (now_ms < e->service.started_ms + CHILD_LONG_RUN_MS && is_fetcher_due(s, e))
			return true;
	return false;
}

enum status services_update(struct services *s, struct fault *fault)
{
	static struct settings settings;
	const struct dir sites = dir_child(s->home, FOLDERS_SITES);
	struct store store = { 0 };
	json_t *rows = NULL, *drafts = NULL;
	struct record r;
	enum status st;

	if ((st = settings_read(&settings, s->home->path, fault)) == ST_OK &&
	    (st = store_connect(&store, s->home, fault)) == ST_OK) {
		s->has_backup = settings.backup[0] != '\0';
		rows = read_demands(s, &store);
		drafts = read_drafts(s, &store);
		if ((st = partners_copy(&settings, &sites, fault)) == ST_OK)
			st = sites_write_list(&store, s->home, fault);
	}
	store_disconnect(&store);
	for (size_t i = 0; i < json_array_size(rows); i++)
		if (records_parse(&r, json_array_get(rows, i)))
			update_one(s, &settings, &r);
	for (const struct services_entry *e = s->entry; e < s->entry + SERVICES_MAX; e++)
		if (e->id != 0)
			(void)counts_record(s->home, e->id, NULL);   /* the backup reports a failure */
	for (struct services_entry *e = s->entry; rows != NULL && e < s->entry + SERVICES_MAX; e++) {
		if (!e->is_wanted)
			child_stop(&e->service);   /* it was stopped, or deleted during its test */
		if (e->service.pid == 0)
			child_stop(&e->fetcher);
		else if (is_fetcher_due(s, e))
			child_begin(&e->fetcher, fetcher_start(s->home, e->id));
		if (!e->is_wanted && e->service.pid == 0 && e->settler.pid == 0 && e->fetcher.pid == 0)
			e->id = 0;
	}
	update_mailers(s, &settings, drafts);
	json_decref(drafts);
	json_decref(rows);
	settings_release(&settings);
	return st;
}

/* --- ending ---------------------------------------------------------------------------------- */

bool services_take_exit(struct services *s, pid_t pid, int how)
{
	for (struct services_entry *e = s->entry; e < s->entry + SERVICES_MAX; e++) {
		if (e->settler.pid == pid) {
			child_note_end(&e->settler);
			if (how == 0)
				e->settler = (struct child_slot){ 0 };
			return true;
		}
		if (e->fetcher.pid == pid) {
			child_note_end(&e->fetcher);
			if (!WIFSIGNALED(how) || WTERMSIG(how) != SIGTERM)
				log_event(LOG_LEVEL_WARN, "fetcher-ended", e->id, how);
			return true;
		}
		if (e->service.pid == pid) {
			child_note_end(&e->service);
			(void)close(e->watches[0]);
			(void)close(e->watches[1]);
			e->service.failures = e->is_wanted ? e->service.failures : 0;
			e->has_ended = true;
			e->revision = how == 0 ? e->revision : 0;
			s->restarts += how != 0;
			(void)!presence_keeper_update(s->home, e->id); /* it notes the last ballot */
			(void)unlink(folders_of(s->home, FOLDERS_RUNNING, e->id).path);
			log_event(how == 0 ? LOG_LEVEL_INFO : LOG_LEVEL_WARN, "service-ended", e->id, how);
			return true;
		}
	}
	return take_mailer_exit(s, pid, how);
}

void services_count(const struct services *s, uint64_t *running, uint64_t *failing,
                    char ids[static SERVICES_FAILING_BYTES])
{
	size_t len = 0;

	ids[0] = '\0';
	*running = *failing = 0;
	for (const struct services_entry *e = s->entry; e < s->entry + SERVICES_MAX; e++) {
		const bool has_recovered = e->service.pid != 0 &&
		                           clock_mono_ms() >= e->service.started_ms + CHILD_LONG_RUN_MS;

		*running += e->service.pid != 0;
		if (e->id == 0 || has_recovered ||
		    (e->service.failures < FAILING_FROM && e->settler.failures < FAILING_FROM))
			continue;
		++*failing;
		len += (size_t)snprintf(ids + len, SERVICES_FAILING_BYTES - len, " %llu,",
		                        (unsigned long long)e->id);
	}
}

bool services_halt(struct services *s, bool is_forced)
{
	bool is_idle = true;

	for (size_t i = 0; i < SERVICES_MAILERS_MAX; i++) {
		child_stop(&s->mailer[i].child);
		is_idle = is_idle && s->mailer[i].child.pid == 0;
	}
	for (struct services_entry *e = s->entry; e < s->entry + SERVICES_MAX; e++) {
		e->is_wanted = false;
		child_stop(&e->service);
		child_stop(&e->fetcher);
		if (is_forced && e->service.pid > 0)
			(void)kill(-e->service.pid, SIGKILL);
		is_idle = is_idle && e->service.pid == 0 && e->fetcher.pid == 0 && e->settler.pid == 0;
	}
	return is_idle;
}

void services_stop(struct services *s, uint64_t deadline_ms)
{
	(void)services_halt(s, false);
	for (size_t i = 0; i < SERVICES_MAX; i++) {
		child_await(&s->entry[i].service, deadline_ms);
		child_await(&s->entry[i].fetcher, deadline_ms);
	}
	for (size_t i = 0; i < SERVICES_MAILERS_MAX; i++)
		child_await(&s->mailer[i].child, deadline_ms);
	dir_empty(s->home, FOLDERS_RUNNING);
}
