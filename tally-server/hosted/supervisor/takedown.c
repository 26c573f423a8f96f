/*
 * takedown.c: records the operator's intervention in an election, and writes the public notice.
 */
#include "tally-server/hosted/supervisor/takedown.h"

#include "common/base/clock.h"
#include "common/words/date.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/layout.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/monitor.h"
#include "tally-server/hosted/supervisor/sites.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

enum { AWAIT_MS = 120000, PAUSE_US = 100000 };

enum takedown takedown_state(struct store *store, uint64_t id)
{
	return (enum takedown)store_number(store, "SELECT state FROM takedowns WHERE election = ?", "n",
	                                   id);
}

const char *takedown_sentence(enum takedown state)
{
	switch (state) {
	case TAKEDOWN_NONE:
		return WORDS("The server's operator has made this election available again.");
	case TAKEDOWN_UNPUBLISHED:
		return WORDS("The server's operator has removed this election's public pages.");
	case TAKEDOWN_STOPPED:
		return WORDS("The server's operator has stopped this election. Nobody can vote here at the "
		             "moment.");
	case TAKEDOWN_ERASED:
		break;
	}
	return WORDS("The server's operator has erased this election from the server, with its ballots "
	             "and its member list.");
}

static void put_element(FILE *f, const char *tag, const char *text)
{
	(void)fprintf(f, "<%s dir=\"auto\">", tag);
	for (; *text != '\0'; text++)
		(void)fprintf(f, strchr("<>&", *text) != NULL ? "&#%d;" : "%c", *text);
	(void)fprintf(f, "</%s>\n", tag);
}

enum status takedown_write_notice(const struct dir *home, const json_t *row, const char *heading,
                                  const char *sentence, struct fault *fault)
{
	const struct dir site = folders_site(home, json_text(row, "name"));
	const char *tag = words_has(json_text(row, "language")) ? json_text(row, "language") : "en";
	const char *title = words_in(tag, heading);
	char day[WORDS_DATE];
	struct draft d;
	enum status st;

	dir_empty(&site, ".");
	if ((st = dir_make(home, fault, FOLDERS_SITES, FILE_PUBLIC)) != ST_OK ||
	    (st = dir_make(&site, fault, ".", FILE_PUBLIC)) != ST_OK ||
	    (st = dir_make(&site, fault, LAYOUT_STATUS, FILE_PUBLIC)) != ST_OK ||
	    (st = draft_open(&d, fault)) != ST_OK)
		return st;
	(void)fprintf(d.f, "<!doctype html>\n<html lang=\"%s\"><meta charset=\"utf-8\">\n"
	              "<meta name=\"viewport\" content=\"width=device-width\">\n", tag);
	put_element(d.f, "title", title);
	(void)fputs("<main>\n", d.f);
	put_element(d.f, "h1", title);
	put_element(d.f, "p",
	            words_local_date(day, tag, (uint32_t)(json_uint(row, "time") / 60)));
	put_element(d.f, "p", words_in(tag, sentence));
	put_element(d.f, "blockquote", json_text(row, "reason"));
	put_element(d.f, "p", words_in(tag, "If you have questions, ask the election's organiser."));
	(void)fputs("</main></html>\n", d.f);
	return draft_save(&d, &site, LAYOUT_STATUS "/" LAYOUT_INDEX, FILE_PUBLIC, fault);
}

enum status takedown_publish(struct store *store, const struct dir *home, uint64_t id,
                             struct fault *fault)
{
	json_t *rows = store_rows(store, "SELECT * FROM elections, takedowns WHERE election = id AND "
	                          "is_started AND ? IN (0, id)", "n", id);
	enum status st = rows != NULL ? ST_OK : dir_refuse(home, fault, ST_IO, STORE_FILE);

	for (size_t i = 0; st == ST_OK && i < json_array_size(rows); i++) {
		const json_t *row = json_array_get(rows, i);

		st = takedown_write_notice(home, row, WORDS("This election is not available"),
		                           takedown_sentence((enum takedown)json_uint(row, "state")),
		                           fault);
	}
	json_decref(rows);
	return st;
}

enum status takedown_set(struct store *store, const struct dir *home, const struct record *r,
                         enum takedown state, const char *reason, struct fault *fault)
{
	const struct dir site = folders_site(home, r->name);

	if (state != TAKEDOWN_NONE) {
		store_run(store, "REPLACE INTO takedowns VALUES (?, ?, ?, ?)", "nnnt", r->id,
		          (uint64_t)state, clock_unix_s(), reason);
	} else {
		if (r->is_started)
			folders_remove(&site);
		store_run(store, "UPDATE elections SET is_stale = 1 WHERE id = ?", "n", r->id);
		store_run(store, "DELETE FROM takedowns WHERE election = ?", "n", r->id);
	}
	return takedown_publish(store, home, r->id, fault);
}

/* The public state is still that of the moment when the service stopped. */
enum status takedown_note_stop(struct store *store, const struct dir *home, uint64_t id,
                               struct fault *fault)
{
	const struct election_dir dir = folders_of_election(home, id);
	const struct facts f = facts_load_public(&dir);
	const bool is_due = !facts_is(&dir.work, FACT_OPENED) && f.opens <= clock_unix_min();
	const struct lost_time_span stop = {
		store_number(store, "SELECT time FROM takedowns WHERE election = ?", "n", id) / 60 + 1,
		clock_unix_min()
	};

	if (takedown_state(store, id) != TAKEDOWN_STOPPED || f.stage == STAGE_DRAFT)
		return ST_OK;
	(void)!monitor_note_outage(home, id, stop, true);   /* the result states the stop anyway */
	return f.phase == ONLINE_OPEN || is_due ? dir_mark(&dir.work, fault, STATE_WAS_STOPPED) : ST_OK;
}

static bool has_service(const struct dir *home, uint64_t id)
{
	if (!file_is_there(folders_of(home, FOLDERS_RUNNING, id).path) &&
	    !dir_has(home, FORMAT(FOLDERS_MAILER, (unsigned long long)id)))
		return false;
	return dir_probe_lock(home, FOLDERS_LOCK) != ST_OK;
}

static bool has_gateway(const struct dir *home, uint64_t id)
{
	const int lock = folders_lock_election(home, id, false);

	return lock < 0 ? errno == EWOULDBLOCK : close(lock) != 0;
}

/* The launcher may be running without the supervisor, which usually writes its list. */
enum status takedown_await(struct store *store, const struct dir *home, uint64_t id,
                           struct fault *fault)
{
	const uint64_t deadline = clock_mono_ms() + AWAIT_MS;
	enum status st;

	if ((st = folders_make(home, fault)) != ST_OK ||
	    (st = sites_write_list(store, home, fault)) != ST_OK)
		return st;
	do {
		(void)usleep(PAUSE_US);
		if (!has_service(home, id) && !has_gateway(home, id))
			return ST_OK;
	} while (clock_mono_ms() < deadline);
	(void)fault_set(fault, ST_TIMEOUT, "the election's service has not stopped");
	fault_next(fault, "Restart the server, and repeat this command.");
	return ST_TIMEOUT;
}
