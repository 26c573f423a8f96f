/*
 * merging_records.c: matches the elections of two copies of a server, and merges their databases,
 * settings and backups. The other copy's database is attached as `other`.
 */
#include "tally-server/hosted/supervisor/copies/merging.h"

#include "common/base/clock.h"
#include "tally-server/hosted/election/system/tools.h"
#include "tally-server/hosted/supervisor/bounces/reports.h"
#include "tally-server/hosted/supervisor/copies/count_hold.h"
#include "tally-server/hosted/supervisor/counts.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/operator/pins.h"
#include "tally-server/hosted/supervisor/operator/replacing.h"
#include "tally-server/hosted/supervisor/signin/providers.h"

#include <errno.h>
#include <unistd.h>

/* The last number that a database has given to an election or a token. */
#define LAST_ID(db, table) \
	"coalesce((SELECT seq FROM " db ".sqlite_sequence WHERE name = '" table "'), 0)"
#define TAKEDOWN_COLUMNS "?, state, time, reason"

enum { KEPT_S = 7 * 24 * 3600 };

static enum status check_store(const struct merging *m, struct fault *fault)
{
	return m->store.st == ST_OK ? ST_OK : dir_refuse(&m->s->home, fault, m->store.st, STORE_FILE);
}

/* --- matching --------------------------------------------------------------------------------- */

/* Returns this copy's number for an election of the other, also if it has been deleted here, or 0.
 * Elections that releases up to 0.6.0 created have no tag, so their number must do. */
static uint64_t find_own(struct store *store, uint64_t other)
{
	return store_number(store, "SELECT a.election FROM main.origins a JOIN other.origins b USING "
	                    "(tag) WHERE b.election = ?1 UNION SELECT ?1 WHERE ?1 <= "
	                    LAST_ID("main", "elections") " AND ?1 NOT IN (SELECT election FROM "
	                    "main.origins UNION SELECT election FROM other.origins) UNION SELECT "
	                    "election FROM main.origins WHERE tag = -?1", "n", other);
}

/* Adds an empty draft. It keeps the other copy's number unless that has been used here. */
static uint64_t add_record(struct store *store, uint64_t other)
{
	uint64_t id;

	store_run(store, "BEGIN IMMEDIATE", "");
	id = store_number(store, "INSERT INTO main.elections (id, kind, creator, name, changed) SELECT "
	                  "iif(id IN (SELECT election FROM main.origins UNION SELECT id FROM "
	                  "main.elections), 1 + max(" LAST_ID("main", "elections") ", "
	                  LAST_ID("other", "elections") "), id), kind, creator, 'recovered-' || "
	                  "lower(hex(randomblob(3))), 0 FROM other.elections WHERE id = ? RETURNING id",
	                  "n", other);
	store_run(store, "REPLACE INTO main.origins VALUES (?1, coalesce((SELECT tag FROM "
	          "other.origins WHERE election = ?2), -?2))", "nn", id, other);
	store_run(store, "COMMIT", "");
	return id;
}

/* --- one election ----------------------------------------------------------------------------- */

/* A change of FOLDERS_LAST_ERASED deletes the older copies of the database too. */
static enum status erase(struct merging *m, uint64_t id, struct fault *fault)
{
	const struct dir *home = &m->s->home, record = folders_of(home, COUNTS_FOLDER, id);
	FILE *f = fopen(dir_path(home, FOLDERS_LAST_ERASED).text, "ae");
	const bool is_written = f != NULL && fputc('.', f) != EOF;

	if (f == NULL || fclose(f) != 0 || !is_written)
		return dir_refuse(home, fault, file_status(errno), FOLDERS_LAST_ERASED);
	folders_remove_election(home, id);
	folders_remove(&record);
	store_run(&m->store, "DELETE FROM main.organisers WHERE election = ?", "n", id);
	store_run(&m->store, "DELETE FROM main.tellers WHERE election = ?", "n", id);
	talk_say(TALK_OK, "Election %llu was deleted on the other copy, and now here too.",
	         (unsigned long long)id);
	return ST_OK;
}

/* Replaces an election's rows in a table with the other copy's. In `columns`, ? is `id`. */
static void take_rows(struct store *store, const char *table, const char *columns, uint64_t id,
                      uint64_t other)
{
	store_run(store, FORMAT("DELETE FROM main.%s WHERE election = ?", table), "n", id);
	store_run(store, FORMAT("INSERT INTO main.%s SELECT %s FROM other.%s WHERE election = ?", table,
	                        columns, table), "nn", id, other);
}

/* A draft gives up its name to the other copy's election. */
static void take_record(struct store *store, uint64_t id, const struct record *other)
{
	store_run(store, "UPDATE main.elections SET name = 'recovered-' || lower(hex(randomblob(3))), "
	          "is_named = 0, is_stale = 1 WHERE name = ? AND id != ? AND NOT is_started", "tn",
	          other->name, id);
	store_run(store, "UPDATE OR IGNORE main.elections SET name = ? WHERE id = ?", "tn", other->name,
	          id);
	store_run(store, "UPDATE main.elections SET (is_named, is_started, service, port, has_lease, "
	          "summary, language) = (SELECT is_named, is_started, service, port, has_lease, "
	          "summary, language FROM other.elections WHERE id = ?) WHERE id = ?", "nn", other->id,
	          id);
}

static void keep_common(struct store *store, const char *table, uint64_t id, uint64_t other)
{
	json_t *rows = store_rows(store, FORMAT("SELECT address FROM (SELECT address FROM main.%s "
		"WHERE election = ? UNION ALL SELECT address FROM other.%s WHERE election = ?) GROUP BY "
		"address HAVING count(*) = 1", table, table), "nn", id, other);

	for (size_t i = 0; i < json_array_size(rows); i++) {
		const char *address = json_text(json_array_get(rows, i), "address");

		store_run(store, FORMAT("DELETE FROM main.%s WHERE election = ? AND address = ?", table),
		          "nt", id, address);
		talk_say(TALK_WAIT, "Election %llu: %s had a role in only one copy, and has lost it. An "
		         "organiser can add them again.", (unsigned long long)id, address);
	}
	json_decref(rows);
}

/* Somebody who was removed in the newer copy must not return by changing the older one. Without an
 * organiser in common, the newer copy decides. */
static void merge_roles(struct merging *m, const struct merging_election *e)
{
	const uint64_t id = e->own->id, other = e->other->id;
	struct store *store = &m->store;

	if (e->is_other_changed_last != m->is_newer &&
	    store_number(store, "SELECT count(*) FROM main.organisers a JOIN other.organisers b USING "
	                 "(address) WHERE a.election = ? AND b.election = ?", "nn", id, other) > 0) {
		keep_common(store, "organisers", id, other);
		keep_common(store, "tellers", id, other);
	} else if (m->is_newer || store_number(store, "SELECT count(*) FROM main.organisers WHERE "
	                                       "election = ?", "n", id) == 0) {
		take_rows(store, "organisers", "address, ?", id, other);
		take_rows(store, "tellers", "address, ?", id, other);
		store_run(store, "UPDATE main.elections SET (changed, changed_by) = (SELECT changed, "
		          "changed_by FROM other.elections WHERE id = ?) WHERE id = ?", "nn", other, id);
	}
}

/* The other copy's generations join this one's, so that the next upload does not delete them. */
static enum status adopt_parts(const struct merging *m, uint64_t id, struct fault *fault)
{
	const char *subject = id == 0 ? PARTS_SERVER : FORMAT("%llu", (unsigned long long)id);

	for (size_t i = 0; i < m->names.count; i++) {
		const char *name = m->names.name[i];

		if (generations_parse(name).election == id && !dir_has(&m->own.folder, name) &&
		    parts_check(&m->other, name) == ST_OK &&
		    link(dir_path(&m->other.folder, name).text, dir_path(&m->own.folder, name).text) != 0)
			return dir_refuse(&m->own.folder, fault, file_status(errno), name);
	}
	return pins_add(&m->s->home, parts_find(&m->names, subject).text, KEPT_S, fault);
}

static struct merging_election pair(struct merging *m, const struct record *own,
                                    const struct record *other)
{
	return (struct merging_election){ .own = own, .other = other, .is_other_changed_last =
		store_number(&m->store, "SELECT (b.changed, b.revision, ?) > (a.changed, a.revision, 0) "
		             "FROM main.elections a, other.elections b WHERE a.id = ? AND b.id = ?", "nnn",
		             (uint64_t)m->is_newer, own->id, other->id) != 0 };
}

static enum status preview_deletion(struct merging *m, const json_t *row, struct fault *fault)
{
	(void)fault;
	talk_say(TALK_STOP, "The election %s was deleted on the other copy, so it would be deleted "
	         "here too, for good.", json_text(row, "name"));
	m->asks_person = true;
	return ST_OK;
}

/* Nothing is lost of an election that only one copy has. */
static enum status preview_row(struct merging *m, const json_t *row, struct fault *fault)
{
	const uint64_t id = find_own(&m->store, json_uint(row, "id"));
	struct merging_election e;
	struct record own, other;

	if (!records_parse(&other, row) || !records_load(&m->store, &own, id) ||
	    takedown_state(&m->store, id) == TAKEDOWN_ERASED)
		return ST_OK;
	if (json_uint(row, "state") == TAKEDOWN_ERASED)
		return preview_deletion(m, row, fault);
	e = pair(m, &own, &other);
	return merging_election(m, &e, fault);
}

static enum status merge_present(struct merging *m, const struct record *own,
                                 const struct record *other, struct fault *fault)
{
	const struct dir *home = &m->s->home;
	struct store *store = &m->store;
	struct merging_election e = pair(m, own, other);
	enum status st;

	if ((st = replacing_settle(store, home, own->id, fault)) != ST_OK ||
	    (st = merging_election(m, &e, fault)) != ST_OK ||
	    (own->id == other->id && (st = adopt_parts(m, own->id, fault)) != ST_OK) ||
	    (st = counts_begin_history(home, own->id, clock_unix_s(), fault)) != ST_OK)
		return st;
	count_hold_forget(home, own->id);
	store_run(store, "BEGIN IMMEDIATE", "");
	if (e.takes_other)
		take_record(store, own->id, other);
	merge_roles(m, &e);
	if (m->is_newer || !own->is_started)
		take_rows(store, "takedowns", TAKEDOWN_COLUMNS, own->id, other->id);
	store_run(store, "UPDATE main.elections SET revision = 1 + max(revision, ?), is_stale = 1, "
	          "ran = 0 WHERE id = ?", "nn", other->revision, own->id);
	store_run(store, "COMMIT", "");
	if ((st = folders_make_election(home, own->id, fault)) != ST_OK || m->is_complete ||
	    !replacing_asks_chair(home, own->id))
		return st;
	return takedown_set(store, home, own, TAKEDOWN_STOPPED, "", fault);
}

/* A draft that was deleted here stays deleted, unless the other copy has started it. */
static enum status merge_row(struct merging *m, const json_t *row, struct fault *fault)
{
	struct store *store = &m->store;
	uint64_t id = find_own(store, json_uint(row, "id"));
	struct record own, other;
	enum status st;

	if (!records_parse(&other, row))
		return fault_set(fault, ST_VERSION, "%s was written by a newer Kalpis", m->server.text);
	if (!records_load(store, &own, id) && (id == 0 || other.is_started)) {
		store_run(store, "DELETE FROM main.origins WHERE election = ?", "n", id);
		id = add_record(store, other.id);
	}
	if (!records_load(store, &own, id) || takedown_state(store, id) == TAKEDOWN_ERASED)
		return check_store(m, fault);
	if (json_uint(row, "state") != TAKEDOWN_ERASED)
		return merge_present(m, &own, &other, fault);
	if ((st = erase(m, id, fault)) == ST_OK) {
		take_record(store, id, &other);
		take_rows(store, "takedowns", TAKEDOWN_COLUMNS, id, other.id);
	}
	return st;
}

/* Both copies may have given the same name or ports to different elections, whose manifests fix
 * them. The one from the backup then stays stopped. */
static enum status check_conflict(struct merging *m, const json_t *row, struct fault *fault)
{
	const unsigned long long id = find_own(&m->store, json_uint(row, "id"));
	const unsigned long long rival = store_number(&m->store, "SELECT b.id FROM main.elections a, "
		"main.elections b WHERE a.id = ? AND b.id != a.id AND a.is_started AND b.is_started AND "
		"a.has_lease AND (b.name = ? OR (b.has_lease AND a.port = b.port AND b." TAKEDOWN_MAY_RUN
		"))", "nt", (uint64_t)id, json_text(row, "name"));
	struct record r;

	if (rival == 0 || !records_load(&m->store, &r, id))
		return ST_OK;
	talk_say(TALK_STOP, "Election %llu stays stopped, because election %llu has the same ports or "
	         "name. With different names, you can stop one and resume the other.", id, rival);
	return takedown_set(&m->store, &m->s->home, &r, TAKEDOWN_STOPPED, "", fault);
}

static enum status delete_draft(struct merging *m, const json_t *row, struct fault *fault)
{
	const enum status st = erase(m, json_uint(row, "id"), fault);

	if (st == ST_OK)
		store_run(&m->store, "DELETE FROM main.elections WHERE id = ?", "n",
		          json_uint(row, "id"));
	return st;
}

/* --- the whole server ------------------------------------------------------------------------- */

static enum status for_each(struct merging *m, const char *query,
                            enum status (*act)(struct merging *, const json_t *, struct fault *),
                            struct fault *fault)
{
	json_t *rows = store_rows(&m->store, query, "");
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < json_array_size(rows); i++)
		st = act(m, json_array_get(rows, i), fault);
	json_decref(rows);
	return st == ST_OK ? check_store(m, fault) : st;
}

/* A token that the newer copy once had, and no longer has, was revoked there. */
static enum status take_settings(struct merging *m, struct fault *fault)
{
	static const char *const FILES[] = { SETTINGS_FILE, FOLDERS_PARTNERS, PROVIDERS_FOLDER, NULL };
	enum status st = ST_OK;

	store_run(&m->store, "DELETE FROM main.tokens WHERE id <= " LAST_ID("other", "tokens"), "");
	store_run(&m->store, "REPLACE INTO main.tokens SELECT * FROM other.tokens", "");
	store_run(&m->store, "REPLACE INTO main.blocked SELECT * FROM other.blocked", "");
	for (const char *const *name = FILES; st == ST_OK && *name != NULL; name++)
		if (dir_changed_ns(&m->home, *name) > dir_changed_ns(&m->s->home, *name))
			st = tool_run(&m->home, fault, ARGV("rsync", "-rptI", "--delete", "--", *name,
			                                    m->s->home.path));
	if (st == ST_OK && dir_has(&m->home, REPORTS_KEY_FILE))   /* it may be newer than this disk */
		st = dir_rename(&m->s->home, fault, dir_path(&m->home, REPORTS_KEY_FILE).text,
		                REPORTS_KEY_FILE);
	return st == ST_OK ? check_store(m, fault) : st;
}

enum status merging_run(struct merging *m, struct fault *fault)
{
	static const char OTHERS[] =
		"SELECT * FROM other.elections LEFT JOIN other.takedowns ON election = id ORDER BY id";
	static const char DELETED_DRAFTS[] =
		"SELECT id, name FROM main.elections LEFT JOIN main.origins a ON election = id WHERE NOT "
		"is_started AND iif(a.tag IS NULL, id <= " LAST_ID("other", "elections") " AND id NOT IN "
		"(SELECT id FROM other.elections), a.tag IN (SELECT tag FROM other.origins WHERE election "
		"NOT IN (SELECT id FROM other.elections)))";
	enum status st = store_connect(&m->store, &m->home, fault);   /* this adds any new tables */

	store_disconnect(&m->store);
	if (st == ST_OK && (st = store_connect(&m->store, &m->s->home, fault)) == ST_OK)
		store_run(&m->store, "ATTACH ? AS other", "t", dir_path(&m->home, STORE_FILE).text);
	m->losses = 0;
	if (st == ST_OK)
		st = for_each(m, DELETED_DRAFTS, m->is_preview ? preview_deletion : delete_draft, fault);
	if (st == ST_OK && m->is_preview)
		st = for_each(m, OTHERS, preview_row, fault);
	else if (st == ST_OK && (st = for_each(m, OTHERS, merge_row, fault)) == ST_OK &&
	         (st = for_each(m, OTHERS, check_conflict, fault)) == ST_OK &&
	         (st = takedown_publish(&m->store, &m->s->home, 0, fault)) == ST_OK &&
	         (st = adopt_parts(m, 0, fault)) == ST_OK && m->is_newer)
		st = take_settings(m, fault);
	store_disconnect(&m->store);
	return st;
}
