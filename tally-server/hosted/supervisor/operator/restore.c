/*
 * restore.c: downloads and unpacks the archives ("parts") of a server's backup.
 */
#include "tally-server/hosted/supervisor/operator/restore.h"

#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/desk/talk.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/election/base/program.h"
#include "tally-server/hosted/supervisor/copies/gap_question.h"
#include "tally-server/hosted/supervisor/copies/moving.h"
#include "tally-server/hosted/supervisor/copies/presence_keeper.h"
#include "tally-server/hosted/supervisor/copies/recovery.h"
#include "tally-server/hosted/supervisor/copies/stale.h"
#include "tally-server/hosted/supervisor/counts.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/monitor.h"
#include "tally-server/hosted/supervisor/operator/backups.h"
#include "tally-server/hosted/supervisor/operator/checking.h"
#include "tally-server/hosted/supervisor/operator/control.h"
#include "tally-server/hosted/supervisor/operator/parts.h"
#include "tally-server/hosted/supervisor/operator/questions.h"
#include "tally-server/hosted/supervisor/operator/replacing.h"
#include "tally-server/hosted/supervisor/store.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { INDEX_BYTES_MAX = PARTS_MAX * PARTS_NAME_BYTES };

/* This path exists while a restore is unfinished. */
static const char STAGE[] = PARTS_WORK "/" PARTS_STAGE;

struct job {
	const struct restore_request *request;
	const struct dir *home;
	struct dir stage;
	struct parts parts;
	struct file_names names;   /* of all parts */
	struct part_name server;
	struct store store;
	struct fault left_out;     /* why the first election could not be restored */
	struct presence_return how;
};

enum status restore_check_empty(const struct dir *home, struct fault *fault)
{
	if ((!questions_has_elections(home) || dir_has(home, STAGE)) && !dir_has(home, SETTINGS_FILE))
		return ST_OK;
	(void)fault_set(fault, ST_EXISTS, "%s already holds a server, so nothing was restored",
	                home->path);
	fault_next(fault, "Restore instead of running the setup. To give up what is here, stop the "
	           "server and move everything out of that folder.");
	return ST_EXISTS;
}

/* --- steps ------------------------------------------------------------------------------------ */

/* A server that has parts of its own keeps them, because they may be newer. */
static enum status download(struct job *j, struct fault *fault)
{
	const struct offsite *from = &j->request->from;
	const bool is_set_up = dir_has(j->home, SETTINGS_FILE);
	enum status st = ST_OK;

	if (from->place != NULL)
		st = is_set_up ? checking_fetch(&j->parts, from, fault) :
		     offsite_download(from, j->parts.name, ARGV("-r", "--checksum", "--delete"), fault);
	if (st != ST_OK && strstr(fault->what, "No such file") == NULL)
		return st;
	if (st == ST_OK && parts_list(&j->parts, &j->names, fault) == ST_OK)
		j->server = parts_find(&j->names, PARTS_SERVER);
	if (j->server.text[0] != '\0')
		return ST_OK;
	return parts_refuse_missing(&j->parts, from->place != NULL ? from->place : j->parts.work.path,
	                            fault);
}

static enum status unpack(const struct job *j, struct fault *fault)
{
	folders_discard(j->home, &j->stage);
	return parts_unpack(&j->parts, j->server.text, &j->stage, j->request->recovery_key, fault);
}

/* The newest server part is used even for an older generation, because it lists the decrypted
 * tallies (counts.h) and the blocked organisers. With --at, a damaged part is skipped for an older
 * one. */
static enum status unpack_server(struct job *j, struct fault *fault)
{
	struct file_names older = j->names;
	enum status st;

	while ((st = unpack(j, fault)) == ST_SEAL && j->request->time != NULL) {
		older.count--;
		if ((j->server = parts_find(&older, PARTS_SERVER)).text[0] == '\0')
			break;
		talk_say(TALK_WAIT, "The newest copy of the settings and the database is damaged, so an "
		         "older one is used.");
	}
	return st;
}

static struct staging_request staging_of(const struct job *j, uint64_t id)
{
	return (struct staging_request){
		.parts = &j->parts, .names = &j->names, .recovery_key = j->request->recovery_key,
		.home = j->home, .id = id, .time = j->request->time, .is_undo = j->request->is_undo,
		.folder = j->stage, .scratch = dir_child(&j->parts.work, PARTS_SCRATCH)
	};
}

static enum status with_backup(const struct restore_request *request,
                               enum status (*act)(struct job *, struct fault *),
                               struct fault *fault)
{
	struct job j = { .request = request,
		             .home = request->home,
		             .how.answer = request->answer,
		             .stage = dir_child(request->home, STAGE) };
	uint8_t key[SEALED_FILE_KEY_BYTES];
	enum status st;
	int lock;

	if ((st = sealed_file_public_key(key, request->recovery_key, fault)) != ST_OK ||
	    (st = parts_open(&j.parts, j.home, key, fault)) != ST_OK ||
	    (st = parts_lock(&j.parts, &lock, fault)) != ST_OK)
		return st;
	st = act(&j, fault);
	(void)rmdir(j.parts.folder.path);   /* only if it is empty */
	store_disconnect(&j.store);
	if (dir_has(j.home, SETTINGS_FILE))
		parts_clean(&j.parts, j.home);
	else if (st == ST_DENIED)   /* the operator said no, and the stage has the server's secrets */
		dir_empty(&j.stage, ".");
	file_names_free(&j.names);
	file_unlock(lock);
	return st;
}

/* --- the whole server ------------------------------------------------------------------------- */

/* If the parts of the requested time have been deleted, returns the time of the oldest one. */
static const char *time_for(char oldest[static CLOCK_TEXT_BYTES], const struct job *j, uint64_t id)
{
	for (size_t i = 0; i < j->names.count; i++) {
		const struct generations_part part = generations_parse(j->names.name[i]);

		if (part.election != id || part.mark == GENERATIONS_SET_ASIDE)
			continue;
		clock_format(oldest, part.unix_s, true);
		return strcmp(oldest, j->request->time) > 0 ? oldest : j->request->time;
	}
	return j->request->time;
}

/* Tells what is wrong with one election's backup from a failure of this machine. */
static bool is_refusal(enum status st)
{
	return st == ST_SEAL || st == ST_NOT_FOUND || st == ST_FORK || st == ST_PHASE ||
	       st == ST_DENIED;
}

static enum status prepare_election(struct staging_outcome *out, struct staging_request *request,
                                    struct fault *fault)
{
	enum status st = staging_prepare(out, request, fault);

	if (request->time == NULL)
		return st;
	if (st == ST_OK)
		return counts_begin_history(request->home, request->id, out->entry.unix_s, fault);
	if (!is_refusal(st))
		return st;
	talk_say(TALK_WAIT, "Election %llu cannot go back to that time, so its newest state is used: "
	         "%s", (unsigned long long)request->id, fault->what);
	request->time = NULL;
	return staging_prepare(out, request, fault);
}

/* `newest` is the election's newest part that the database describes. */
static enum status stage_election(struct job *j, const char *newest, struct fault *fault)
{
	const uint64_t id = generations_parse(newest).election;
	struct staging_request request = staging_of(j, id);
	struct staging_outcome outcome;
	char oldest[CLOCK_TEXT_BYTES];
	struct record r;
	enum status st;

	request.home = &j->stage;
	request.folder = folders_of(&j->stage, FOLDERS_ELECTIONS, id);
	request.stage = generations_parse(newest).stage;
	request.time = request.time != NULL ? time_for(oldest, j, id) : NULL;
	request.newest = newest;
	request.is_server_lost = true;
	request.is_move = *j->request->is_move && request.time == NULL;
	if (is_refusal(st = prepare_election(&outcome, &request, fault))) {
		if (st == ST_NOT_FOUND)
			(void)parts_refuse(newest, fault);
		talk_say(TALK_STOP, "Election %llu is not restored: %s", (unsigned long long)id,
		         fault->what);
		j->left_out = j->left_out.st == ST_OK ? *fault : j->left_out;
		folders_remove(&request.folder);
		return ST_OK;
	}
	if (st == ST_OK && !outcome.has_newest && j->how.answer == GAP_NO)
		j->how.answer = GAP_UNKNOWN; /* it was about the time since the newest backup */
	if (st == ST_OK && (request.time != NULL || outcome.entry.backup_min != parts_minutes(newest)))
		staging_report(id, &outcome.entry);
	if (st == ST_OK && !request.is_move)   /* the monitor records a move */
		(void)!monitor_note_outage(&j->stage, id, (struct lost_time_span){ outcome.entry.backup_min,
		                           clock_unix_min() }, false);
	if (st == ST_OK && outcome.entry.loss == RESTORE_LOG_NOTHING)
		return moving_take_spool(&request.folder, j->home, fault);
	if (st != ST_OK || !records_load(&j->store, &r, id) || !replacing_asks_chair(&j->stage, id))
		return st != ST_OK ? st : j->store.st;
	return takedown_set(&j->store, &j->stage, &r, TAKEDOWN_STOPPED, "", fault);
}

static enum status stage_newest(struct job *j, struct fault *fault)
{
	uint8_t *index = NULL;
	size_t len;
	enum status st = dir_read(&j->stage, FOLDERS_BACKUP_INDEX, &index, &len, INDEX_BYTES_MAX);

	if (st != ST_OK)
		return fault_set(fault, st, "%s cannot be read: %s", FOLDERS_BACKUP_INDEX,
		                 fault_reason(st));
	for (char *rest = (char *)index; st == ST_OK && rest != NULL && rest[0] != '\0';)
		st = stage_election(j, strsep(&rest, "\n"), fault);
	free(index);
	return st;
}

static enum status stage_generation(struct job *j, struct fault *fault)
{
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < j->names.count;
	     i += generations_span(j->names.name + i, j->names.count - i)) {
		const unsigned long long id = generations_parse(j->names.name[i]).election;
		const struct part_name newest = parts_find(&j->names, FORMAT("%llu", id));

		if (newest.text[0] != '\0' && takedown_state(&j->store, id) != TAKEDOWN_ERASED)
			st = stage_election(j, newest.text, fault);
	}
	return st;
}

static enum status move_in(const struct dir *home, const struct dir *stage, struct fault *fault)
{
	struct file_names names = { 0 };
	enum status st = dir_list_all(stage, ".", &names, PARTS_MAX);

	for (size_t i = 0; st == ST_OK && i < names.count; i++) {
		if (strcmp(names.name[i], SETTINGS_FILE) == 0)
			continue;
		dir_empty(home, names.name[i]);
		st = dir_rename(home, fault, dir_path(stage, names.name[i]).text, names.name[i]);
	}
	file_names_free(&names);
	sync();
	crash_point("server-restoring");
	return st != ST_OK ? st :
	       dir_rename(home, fault, dir_path(stage, SETTINGS_FILE).text, SETTINGS_FILE);
}

/* A machine that ran from a copy of a move's folder, or could not upload, has left no mark in it.
 * If one has taken ballots, the backup is like that of a lost server. */
static enum status ask_about_other_machines(struct job *j, uint64_t stopped_min,
                                            struct fault *fault)
{
	const bool may_ask = j->request->may_ask &&
	                     store_number(&j->store,
	                                  "SELECT count(*) FROM elections WHERE is_started "
	                                  "AND service = ?",
	                                  "n", (uint64_t)RECORDS_ALWAYS) > 0;
	bool *is_move = j->request->is_move;
	enum status st;

	j->how.since_min = *is_move ? stopped_min : parts_minutes(j->server.text);
	if (may_ask && *is_move && j->how.answer == GAP_UNKNOWN) {
		talk_say(TALK_PLAIN, "This is the last backup of a move.");
		if ((st = gap_question_ask_since(&j->how.answer, j->how.since_min, fault)) != ST_OK)
			return st;
	}
	*is_move = *is_move && j->how.answer != GAP_YES;
	j->how.is_restore = !*is_move || j->request->time != NULL;
	if (!may_ask || *is_move)
		return ST_OK;
	talk_say(TALK_WAIT, "Is the old machine switched off for good? This backup has an unfinished "
	         "election, and two machines could publish different results. If the old one may still "
	         "be running, switch it off first, and then repeat this command.");
	return recovery_ask(fault);
}

static enum status replace_server(struct job *j, struct fault *fault)
{
	char when[CLOCK_TEXT_BYTES];
	enum status st;

	if ((st = download(j, fault)) != ST_OK || (st = unpack_server(j, fault)) != ST_OK)
		return st;
	const uint64_t stopped_min = stale_read(&j->stage).since_min;

	if ((st = moving_arrive(j->request->is_move, &j->stage, j->server.text, &j->request->from,
	                        fault)) != ST_OK ||
	    (st = dir_make(&j->stage, fault, FOLDERS_ELECTIONS, FILE_PUBLIC)) != ST_OK ||
	    (st = store_connect(&j->store, &j->stage, fault)) != ST_OK ||
	    (st = ask_about_other_machines(j, stopped_min, fault)) != ST_OK)
		return st;
	st = j->request->time == NULL ? stage_newest(j, fault) : stage_generation(j, fault);
	store_disconnect(&j->store);
	if (st != ST_OK || (st = presence_keeper_resume(&j->stage, j->how, fault)) != ST_OK ||
	    (st = dir_put(&j->parts.work, fault, PARTS_SAVED, "%llu",
	                  (unsigned long long)parts_minutes(j->server.text))) != ST_OK ||
	    (st = move_in(j->home, &j->stage, fault)) != ST_OK)
		return st;
	clock_format_here(when, parts_minutes(j->server.text));
	if (j->request->time == NULL)
		talk_say(TALK_OK, "The server is restored as it was on %s.", when);
	else
		talk_say(TALK_OK, "The database is restored as it was on %s.", when);
	gap_question_advise(j->home);
	*fault = j->left_out;
	fault_next(fault, "Everything else is restored. For each election named above, run restore "
	           "--election with another copy of the backup, or erase it.");
	return j->left_out.st;
}

enum status restore_server(const struct restore_request *request, struct fault *fault)
{
	const enum status st = restore_check_empty(request->home, fault);

	return st == ST_OK ? with_backup(request, replace_server, fault) : st;
}

/* --- one election ----------------------------------------------------------------------------- */

/* If a local part is damaged, the destination may have a sound copy. */
static void repair_parts(const struct job *j, uint64_t id)
{
	const struct offsite from = backups_destination(j->request->settings, &j->parts.work);
	struct fault fault = { 0 };
	bool is_damaged = false;

	for (size_t i = 0; i < j->names.count && !is_damaged; i++)
		is_damaged = generations_parse(j->names.name[i]).election == id &&
		             parts_check(&j->parts, j->names.name[i]) != ST_OK;
	if (is_damaged && from.place[0] != '\0' && checking_fetch(&j->parts, &from, &fault) != ST_OK)
		talk_fault(&fault);
}

static enum status replace_election(struct job *j, struct fault *fault)
{
	struct record r;
	enum status st;

	if ((st = download(j, fault)) != ST_OK ||
	    (st = store_connect(&j->store, j->home, fault)) != ST_OK ||
	    (st = control_lock(&j->store, &r, j->home, j->request->election, fault)) != ST_OK)
		return st;
	if (takedown_state(&j->store, r.id) == TAKEDOWN_ERASED)
		return fault_set(fault, ST_NOT_FOUND, "the election %s has been erased", r.name);
	parts_clean(&j->parts, j->home);
	repair_parts(j, r.id);
	return replacing_run(&j->store, j->request->settings, &r, staging_of(j, r.id),
	                     j->request->is_confirmed, j->how.answer, fault);
}

enum status restore_one(const struct restore_request *request, struct fault *fault)
{
	return with_backup(request, replace_election, fault);
}

/* --- exchanging the database ------------------------------------------------------------------ */

/* Does the present database know more of this election than `restored`? True if unreadable. */
static bool would_lose(struct store *restored, const struct dir *home, uint64_t id)
{
	static const char PROGRESS[] = "SELECT 1 + is_started FROM elections WHERE id = ?";
	struct fault ignored;
	struct store present;
	const bool would = store_connect(&present, home, &ignored) != ST_OK ||
	                   store_number(&present, PROGRESS, "n", id) >
	                       store_number(restored, PROGRESS, "n", id) ||
	                   !store_is_sound(&present);

	store_disconnect(&present);
	return would;
}

static enum status check_election(struct store *store, const struct dir *home, uint64_t id,
                                  bool is_undo, struct fault *fault)
{
	const struct dir folder = folders_of(home, FOLDERS_ELECTIONS, id);
	const bool is_started = facts_is_in(&folder, LAYOUT_WORK, FACT_STARTED) ||
	                        facts_is(&folder, FACT_MEETING_VIEW);

	if (id == 0 || store_number(store, "SELECT 1 FROM elections WHERE id = ? AND is_started >= ?",
	                            "nn", id, (uint64_t)is_started) == 1)
		return ST_OK;
	if (is_undo && would_lose(store, home, id)) {
		(void)fault_set(fault, ST_DENIED,
		                "election %llu was created or started after that "
		                "database was set aside",
		                (unsigned long long)id);
		fault_next(fault, "Restore a later state, or leave out --at and --undo.");
		return ST_DENIED;
	}
	talk_say(TALK_WAIT,
	         "Election %llu was created or started after that backup, so its organiser "
	         "may have to set it up again. Its files are kept.",
	         (unsigned long long)id);
	/* Its number must not be given to a new election. */
	store_run(store,
	          "INSERT INTO sqlite_sequence SELECT 'elections', 0 WHERE 'elections' NOT IN "
	          "(SELECT name FROM sqlite_sequence)",
	          "");
	store_run(store, "UPDATE sqlite_sequence SET seq = max(seq, ?) WHERE name = 'elections'", "n",
	          id);
	return ST_OK;
}

/* Checks the database in `unpacked`, and names each election in `home` that is newer than it. With
 * is_undo, ST_DENIED refuses to lose such an election. */
static enum status check_database(const struct dir *unpacked, const struct dir *home, bool is_undo,
                                  struct fault *fault)
{
	struct file_names names = { 0 };
	struct store store;
	enum status st = store_connect(&store, unpacked, fault);

	if (st == ST_IO || (st == ST_OK && !store_is_sound(&store)))
		st = parts_refuse(STORE_FILE, fault);
	if (st == ST_OK && dir_has(home, FOLDERS_ELECTIONS) &&
	    (st = dir_list(home, FOLDERS_ELECTIONS, &names, PARTS_MAX)) != ST_OK)
		(void)fault_set(fault, st, "%s cannot be read: %s", FOLDERS_ELECTIONS, fault_reason(st));
	for (size_t i = 0; st == ST_OK && i < names.count; i++)
		st = check_election(&store, home, strtoull(names.name[i], NULL, 10), is_undo, fault);
	store_run(&store, "UPDATE elections SET is_stale = 1", "");
	if (st == ST_OK && store.st != ST_OK)
		st = dir_refuse(unpacked, fault, store.st, STORE_FILE);
	file_names_free(&names);
	store_disconnect(&store);
	return st;
}

static enum status link_if_there(const struct dir *to, const struct dir *from, const char *name,
                                 struct fault *fault)
{
	return link(dir_path(from, name).text, dir_path(to, name).text) == 0 || errno == ENOENT ?
	           ST_OK :
	           dir_refuse(to, fault, file_status(errno), name);
}

/* A damaged database is kept as it is, with its journal. As in the server's other parts,
 * FOLDERS_LAST_ERASED makes the next erasure delete this one. */
static enum status set_aside(const struct dir *home, const struct parts *p, struct fault *fault)
{
	static const struct files_row TABLE[] = { { FOLDERS_LAST_ERASED, BACKUP_SECRET, NULL }, { 0 } };
	const struct snapshot old = { .folder = dir_child(&p->work, PARTS_SCRATCH), .table = TABLE };
	struct part_name name;
	struct store store;
	bool is_copied;
	enum status st;

	folders_remove(&old.folder);
	if ((st = dir_make(&old.folder, fault, ".", FILE_PRIVATE)) != ST_OK ||
	    (st = dir_make(&old.folder, fault, FOLDERS_PRIVATE, FILE_PRIVATE)) != ST_OK ||
	    (st = link_if_there(&old.folder, home, FOLDERS_LAST_ERASED, fault)) != ST_OK)
		return st;
	is_copied = store_connect(&store, home, fault) == ST_OK &&
	            store_copy(&store, &old.folder, STORE_FILE, fault) == ST_OK;
	store_disconnect(&store);
	if (!is_copied && ((st = link_if_there(&old.folder, home, STORE_FILE, fault)) != ST_OK ||
	                   (st = link_if_there(&old.folder, home, STORE_JOURNAL, fault)) != ST_OK))
		return st;
	return parts_pack(p, &name, PARTS_SERVER, &old, GENERATIONS_DRAFT, GENERATIONS_SET_ASIDE,
	                  fault);
}

/* Sets the database of `home` aside, if it has one, and moves the prepared one in. The caller must
 * not be connected to either. */
static enum status exchange_database(const struct dir *unpacked, const struct dir *home,
                                     const struct parts *p, struct fault *fault)
{
	struct stat info;
	const bool is_there = stat(dir_path(home, STORE_FILE).text, &info) == 0 && info.st_size > 0;
	const enum status st = is_there ? set_aside(home, p, fault) : ST_OK;

	if (st != ST_OK)
		return st;
	sync();
	crash_point("database-set-aside");
	(void)dir_remove(home, STORE_JOURNAL);
	return dir_rename(home, fault, dir_path(unpacked, STORE_FILE).text, STORE_FILE);
}

/* --- the database, and the list --------------------------------------------------------------- */

static enum status unpack_set_aside(struct job *j, struct fault *fault)
{
	const char *time = j->request->time;

	for (size_t i = j->names.count; i-- > 0;) {
		const struct generations_part part = generations_parse(j->names.name[i]);

		if (part.election != 0 || part.mark != GENERATIONS_SET_ASIDE ||
		    part.secrets != generations_parse(j->server.text).secrets ||   /* an erasure since */
		    (time != NULL && generations_find(&j->names.name[i], 1, time) != 0))
			continue;
		(void)snprintf(j->server.text, sizeof(j->server.text), "%s", j->names.name[i]);
		return unpack(j, fault);
	}
	return fault_set(fault, ST_NOT_FOUND, "no database is set aside");
}

static enum status replace_database(struct job *j, struct fault *fault)
{
	const bool is_sound = store_connect(&j->store, j->home, fault) == ST_OK &&
	                      store_is_sound(&j->store);
	char when[CLOCK_TEXT_BYTES];
	enum status st;

	store_disconnect(&j->store);
	if ((st = download(j, fault)) != ST_OK)
		return st;
	if (is_sound && !j->request->is_confirmed) {
		(void)fault_set(fault, ST_EXISTS, "the database is not damaged, so nothing was restored");
		fault_next(fault, "To go ahead, repeat the command with --yes.");
		return ST_EXISTS;
	}
	st = j->request->is_undo ? unpack_set_aside(j, fault) : unpack_server(j, fault);
	if (st != ST_OK ||
	    (st = check_database(&j->stage, j->home, j->request->is_undo, fault)) != ST_OK ||
	    (st = exchange_database(&j->stage, j->home, &j->parts, fault)) != ST_OK)
		return st;
	clock_format_here(when, parts_minutes(j->server.text));
	talk_say(TALK_OK, "The database is restored as it was on %s.", when);
	talk_say(TALK_NEXT, "Repeat any later block, stop or revocation of a token.");
	if (is_sound) {
		talk_say(TALK_PLAIN, "The replaced database is set aside for a week, or until an election "
		         "is erased. To put it back, run:");
		puts(container_advice("sudo kalpis server restore --database --undo --yes").text);
	}
	return ST_OK;
}

enum status restore_database(const struct restore_request *request, struct fault *fault)
{
	return with_backup(request, replace_database, fault);
}

static enum status list(struct job *j, struct fault *fault)
{
	return checking_list(&j->parts, &j->request->from, dir_has(j->home, SETTINGS_FILE), fault);
}

enum status restore_list(const struct restore_request *request, struct fault *fault)
{
	return with_backup(request, list, fault);
}
