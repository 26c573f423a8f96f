/*
 * packing.c: packs each election and the rest of the server into parts, and deletes old parts.
 */
#include "tally-server/hosted/supervisor/operator/packing.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "tally-server/hosted/election/backup/chains.h"
#include "tally-server/hosted/election/backup/election_files.h"
#include "tally-server/hosted/election/conductor/count_guard.h"
#include "tally-server/hosted/supervisor/clock_guard.h"
#include "tally-server/hosted/supervisor/copies/lineage.h"
#include "tally-server/hosted/supervisor/counts.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/operator/pins.h"
#include "tally-server/hosted/supervisor/signin/providers.h"
#include "tally-server/hosted/supervisor/takedown.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define DATABASE_COPY FOLDERS_PRIVATE "/server-copy.db"   /* packed in place of STORE_FILE */

enum { PASSES = 3, BY_HAND_S = 24 * 3600, PAUSE_US = 50000 };

#define OMIT(path) { (path), BACKUP_NEVER, NULL }
static const struct files_row SERVER_FILES[] = { OMIT(FOLDERS_ELECTIONS),
	                                             OMIT(FOLDERS_RUNNING),
	                                             OMIT(FOLDERS_HOSTED),
	                                             OMIT(FOLDERS_SITES),
	                                             OMIT(FOLDERS_MAIL),
	                                             OMIT(FOLDERS_FRONT),
	                                             OMIT("*" FOLDERS_METRICS "*"),
	                                             OMIT(PARTS_WORK),
	                                             OMIT(PROVIDERS_TESTS),
	                                             OMIT(SETTINGS_OWN_RUN),
	                                             OMIT("*.log"),
	                                             OMIT(STORE_FILE),
	                                             OMIT(STORE_JOURNAL),
	                                             OMIT(FOLDERS_DISCARDED),
	                                             OMIT(COUNTS_FOLDER "/*/*/*.*"),
	                                             { FOLDERS_LAST_ERASED, BACKUP_SECRET, NULL },
	                                             { LINEAGE_FILE, BACKUP_UNSTAMPED, NULL },
	                                             { PINS_FILE, BACKUP_UNSTAMPED, NULL },
	                                             { FOLDERS_PRIVATE "/" PRESENCE_FILE,
	                                               BACKUP_UNSTAMPED, NULL },
	                                             { .path = NULL } };

/* True if the personal data was deleted on purpose. Unlike the loss of the working folder, that
 * also removes the public state and the gateway's key. An election that was cancelled while its
 * nodes did not run has no STATE_FINAL. */
static bool is_deleted(const struct dir *folder)
{
	return !facts_is_in(folder, LAYOUT_WORK, FACT_STARTED) &&
	       !dir_has(folder, LAYOUT_PUBLIC "/" LAYOUT_PUBLIC_STATE) &&
	       !dir_has(folder, LAYOUT_GATEWAY "/" LAYOUT_GATEWAY_KEY) &&
	       (facts_is(folder, FACT_FINAL) ||
	        dir_has(folder, LAYOUT_GATEWAY "/" LAYOUT_GATEWAY_SETTINGS));
}

static enum generations_stage meeting_stage(const struct dir *folder)
{
	json_t *view = json_read(folder, STATE_MEETING_VIEW);
	const enum generations_stage stage =
		json_is_true(json_object_get(view, "is_deleted")) ? GENERATIONS_NO_MEMBERS :
		strcmp(json_text(view, "phase"), "final") == 0 ? GENERATIONS_NO_KEY : GENERATIONS_STARTED;

	json_decref(view);
	return stage;
}

/* Files decide the later stages, because r->service also drops when the folder is lost. */
bool packing_stage(enum generations_stage *out, const struct dir *home, const struct record *r)
{
	const struct dir folder = folders_of(home, FOLDERS_ELECTIONS, r->id);
	const bool has_work = facts_is_in(&folder, LAYOUT_WORK, FACT_STARTED);
	const bool is_meeting = r->is_started && facts_is(&folder, FACT_MEETING_VIEW);
	const bool is_election = dir_has(&folder, API_RECORD) || facts_is(&folder, FACT_FINAL) ||
	                         r->kind == &RECORDS_PARTNER;

	if (is_meeting)
		*out = meeting_stage(&folder);
	else if (r->is_started && is_election && is_deleted(&folder))
		*out = GENERATIONS_NO_MEMBERS;
	else if (facts_is_in(&folder, LAYOUT_WORK, FACT_KEYS_ERASED) ||
	         (facts_is(&folder, FACT_FINAL) && r->service == RECORDS_DAILY))
		*out = GENERATIONS_NO_KEY;
	else
		*out = r->is_started || has_work ? GENERATIONS_STARTED : GENERATIONS_DRAFT;
	return r->is_started ? has_work || is_meeting || *out == GENERATIONS_NO_MEMBERS :
	                       dir_has(&folder, LAYOUT_WORK);
}

enum status packing_set_aside(struct part_name *out, const struct parts *p, const struct dir *home,
                              const struct record *r, bool omits_codes, struct fault *fault)
{
	struct snapshot snapshot = { .folder = folders_of(home, FOLDERS_ELECTIONS, r->id),
	                             .table = FILES_TABLE };
	enum generations_stage stage;

	(void)packing_stage(&stage, home, r);   /* whatever is left is set aside */
	snapshot.omits_secrets = omits_codes;
	return parts_pack(p, out, FORMAT("%llu", (unsigned long long)r->id), &snapshot, stage,
	                  GENERATIONS_SET_ASIDE, fault);
}

static const char *find_damage(char out[static FORMAT_BYTES], const struct dir *folder)
{
	static const char *const ARCHIVE = IN_WORK(LAYOUT_ARCHIVE);

	return !chains_is_intact(dir_path(folder, ARCHIVE).text) && dir_has(folder, ARCHIVE) &&
	       facts_is_in(folder, LAYOUT_WORK, FACT_OPENED) ? ARCHIVE :
	       election_files_find_damage(out, folder);
}

static enum status advise_restore(unsigned long long id, struct fault *fault)
{
	fault_next(fault, "Run: %s", FORMAT("sudo kalpis server restore --election %llu", id));
	return fault->st;
}

/* Names order parts only to the second, and a pinned part must come before its successor. */
static void wait_after(const struct part_name *last, const struct dir *home)
{
	const uint64_t packed_s = generations_parse(last->text).unix_s;
	json_t *pins = packed_s == clock_unix_s() ? pins_read(home) : NULL;

	while (json_object_get(pins, last->text) != NULL && packed_s == clock_unix_s())
		(void)usleep(PAUSE_US);
	json_decref(pins);
}

static pid_t find_group(const struct dir *home, unsigned long long id)
{
	const pid_t group = (pid_t)dir_number(home, folders_of(home, FOLDERS_RUNNING, id).path);

	return group != 0 ? group : (pid_t)dir_number(home, FORMAT(FOLDERS_MAILER, id));
}

/* A damaged folder is packed too, because it may still be taking ballots. */
static enum status pack_election(struct packing_election *e, const struct parts *p,
                                 const struct dir *home, const struct record *r,
                                 struct fault *fault)
{
	const struct dir tallies = counts_tallies(home, r->id);
	struct snapshot snapshot = { .folder = folders_of(home, FOLDERS_ELECTIONS, r->id),
	                             .table = FILES_TABLE };
	const bool has_opened = facts_is_in(&snapshot.folder, LAYOUT_WORK, FACT_OPENED);
	const bool was_damaged = generations_parse(e->part.text).mark == GENERATIONS_DAMAGED;
	const unsigned long long id = r->id;
	enum generations_stage stage;
	enum status st;
	const char *damaged;
	bool is_current;

	if (!packing_stage(&stage, home, r)) {
		if (e->part.text[0] == '\0')
			return ST_OK;   /* it is only being created */
		(void)fault_set(fault, ST_NOT_FOUND, "the files of election %llu are missing from the "
		                "disk; its backups are kept", id);
		return advise_restore(id, fault);
	}
	if ((st = election_files_note_checksums(&snapshot.folder, fault)) != ST_OK)
		return st;
	is_current = parts_is_current(&e->part, &snapshot, stage);
	damaged = is_current && !was_damaged ? NULL : find_damage(FORMAT_BUFFER, &snapshot.folder);
	if (!is_current || was_damaged != (damaged != NULL)) {
		wait_after(&e->part, home);
		for (int i = 0; i < 2; i++) { /* a service that starts meanwhile is not paused */
			snapshot.group = find_group(home, id);
			st = parts_pack(p, &e->part, FORMAT("%llu", id), &snapshot, stage,
			                damaged != NULL ? GENERATIONS_DAMAGED : GENERATIONS_PLAIN, fault);
			if (st != ST_AGAIN || find_group(home, id) == snapshot.group)
				break;
		}
	}
	e->had_opened = st == ST_OK && has_opened;
	if (st == ST_OK && stage >= GENERATIONS_NO_KEY)
		(void)dir_remove(&tallies, COUNT_GUARD_CHAIN);
	if (st != ST_OK || (st = counts_record(home, id, fault)) != ST_OK || damaged == NULL)
		return st;
	(void)fault_set(fault, ST_IO, "the file %s of election %llu is missing or damaged", damaged,
	                id);
	return advise_restore(id, fault);
}

static enum status pack_elections(struct packing *out, const struct parts *p,
                                  const struct dir *home, const json_t *rows, struct fault *fault)
{
	struct file_names old;
	struct draft index;
	enum status st = parts_list(p, &old, fault);

	free(out->elections);
	*out = (struct packing){ .server = parts_find(&old, PARTS_SERVER),
		.elections = alloc_zero(json_array_size(rows) + 1, sizeof(*out->elections)) };
	if (st != ST_OK || out->elections == NULL || (st = draft_open(&index, fault)) != ST_OK) {
		file_names_free(&old);
		return st != ST_OK ? st : fault_set(fault, ST_NO_MEMORY, "not enough memory");
	}
	for (; out->count < json_array_size(rows); out->count++) {
		struct packing_election *e = &out->elections[out->count];
		struct fault failure = { 0 };
		struct record r;

		(void)records_parse(&r, json_array_get(rows, out->count));   /* any kind is packed */
		e->id = r.id;
		e->part = parts_find(&old, FORMAT("%llu", (unsigned long long)r.id));
		if ((failure.st = pack_election(e, p, home, &r, &failure)) != ST_OK &&
		    out->skipped.st == ST_OK)
			out->skipped = failure;
		if (e->part.text[0] != '\0')
			(void)fprintf(index.f, "%s\n", e->part.text);
	}
	file_names_free(&old);
	return draft_save(&index, home, FOLDERS_BACKUP_INDEX, FILE_PRIVATE, fault);
}

/* Copies the database, and reads the elections that belong in the backup. */
static enum status read_database(json_t **rows, const struct dir *home, struct fault *fault)
{
	struct store store;
	enum status st = store_connect(&store, home, fault);

	*rows = store_rows(&store, "SELECT id, kind, is_started, service FROM elections WHERE id NOT "
	                   "IN (SELECT election FROM takedowns WHERE state = ?)", "n",
	                   (uint64_t)TAKEDOWN_ERASED);
	for (size_t i = 0; i < json_array_size(*rows); i++) {
		json_t *row = json_array_get(*rows, i);

		json_put_number(row, "counts", counts_changed_ns(home, json_uint(row, "id")));
	}
	if (st == ST_OK)
		st = store_copy(&store, home, DATABASE_COPY, fault);
	store_disconnect(&store);
	return st;
}

/* A folder that the database does not know was not deleted on purpose, so its parts stay. */
const char *packing_current(const struct packing *k, const struct dir *home, const char *newest)
{
	const uint64_t id = generations_parse(newest).election;

	if (strncmp(newest, PARTS_SERVER ".", strlen(PARTS_SERVER ".")) == 0)
		return k->server.text;
	for (size_t i = 0; i < k->count; i++)
		if (k->elections[i].id == id)
			return k->elections[i].part.text;
	return file_is_folder(folders_of(home, FOLDERS_ELECTIONS, id).path) ? newest : NULL;
}

static enum status prune(const struct packing *k, const struct parts *p, const struct settings *s,
                         struct fault *fault)
{
	const bool lacks_space = !settings_has_room(s, 0);
	struct file_names names;
	enum status st = parts_list(p, &names, fault);
	json_t *pins = lacks_space ? NULL : pins_read(&s->home);
	bool *keep = alloc_zero(names.count + 1, sizeof(bool));

	for (size_t i = 0, span; keep != NULL && i < names.count; i += span) {
		const char *current;

		span = generations_span(names.name + i, names.count - i);
		if ((current = packing_current(k, &s->home, names.name[i + span - 1])) == NULL)
			continue;
		generations_plan(keep + i, names.name + i, span, current, clock_guard_surely_passed_s(),
		                 lacks_space);
		for (size_t n = i; n < i + span; n++)
			keep[n] = keep[n] || (json_object_get(pins, names.name[n]) != NULL &&
			                      strcmp(names.name[n], current) < 0 &&
			                      !generations_has_erased_data(names.name[n], current));
	}
	for (size_t i = 0; st == ST_OK && i < names.count; i++)
		if (keep == NULL || (!keep[i] && !dir_remove(&p->folder, names.name[i])))
			st = dir_refuse(&p->folder, fault, ST_IO, names.name[i]);
	free(keep);
	json_decref(pins);
	file_names_free(&names);
	return st;
}

static enum status pack_server(struct part_name *name, const struct parts *p,
                               const struct settings *s, struct fault *fault)
{
	const struct snapshot server = { .folder = s->home, .table = SERVER_FILES,
		.tar_option = "--transform=s,^" DATABASE_COPY "$," STORE_FILE "," };

	if (parts_is_current(name, &server, GENERATIONS_DRAFT))
		return ST_OK;
	wait_after(name, &s->home);
	return parts_pack(p, name, PARTS_SERVER, &server, GENERATIONS_DRAFT, GENERATIONS_PLAIN, fault);
}

enum status packing_replace_server(const struct parts *p, const struct settings *s,
                                   struct fault *fault)
{
	struct file_names old;
	enum status st = parts_list(p, &old, fault);
	struct part_name name = parts_find(&old, PARTS_SERVER);
	json_t *rows = NULL;

	if (name.text[0] != '\0' && (st = read_database(&rows, &s->home, fault)) == ST_OK)
		st = pack_server(&name, p, s, fault);
	for (size_t i = 0; st == ST_OK && i < old.count; i++)
		if (generations_parse(old.name[i]).election == 0 && strcmp(old.name[i], name.text) != 0 &&
		    !dir_remove(&p->folder, old.name[i]))
			st = dir_refuse(&p->folder, fault, ST_IO, old.name[i]);
	json_decref(rows);
	file_names_free(&old);
	return st;
}

static enum status pin_elections(const struct packing *k, const struct dir *home,
                                 struct fault *fault)
{
	json_t *pins = pins_read(home);
	enum status st;

	for (size_t i = 0; i < k->count; i++)
		pins_set(pins, k->elections[i].part.text, BY_HAND_S);
	st = json_save(home, PINS_FILE, pins, fault);
	json_decref(pins);
	return st;
}

/* The database should describe the elections as they were packed, so they are packed again, up to
 * PASSES times in all, if one was created, started, counted, finished or deleted meanwhile. */
enum status packing_run(struct packing *out, const struct parts *p, const struct settings *s,
                        enum packing_mode mode, struct fault *fault)
{
	json_t *before = NULL, *after;
	enum status st = read_database(&after, &s->home, fault);

	*out = (struct packing){ 0 };
	for (int i = 0; st == ST_OK && i < PASSES && !json_equal(before, after); i++) {
		json_decref(before);
		before = after;
		after = NULL;
		if ((st = pack_elections(out, p, &s->home, before, fault)) == ST_OK)
			st = read_database(&after, &s->home, fault);
	}
	json_decref(before);
	json_decref(after);
	if (st == ST_OK && mode == PACKING_PINS)
		st = pin_elections(out, &s->home, fault);
	if (st == ST_OK)
		st = pack_server(&out->server, p, s, fault);
	if (st == ST_OK && mode == PACKING_PINS)
		st = pins_add(&s->home, out->server.text, BY_HAND_S, fault);
	return st == ST_OK ? prune(out, p, s, fault) : st;
}
