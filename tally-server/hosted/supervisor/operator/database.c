/*
 * database.c: compares a restored database with the elections' folders, and exchanges it for the
 * present one.
 */
#include "tally-server/hosted/supervisor/operator/database.h"

#include "common/base/crash.h"
#include "common/desk/talk.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/store.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

/* Does the present database know more of this election than `restored`? True if unreadable. */
static bool would_lose(struct store *restored, const struct dir *home, uint64_t id)
{
	static const char PROGRESS[] = "SELECT 1 + is_started FROM elections WHERE id = ?";
	struct fault ignored;
	struct store present;
	const bool would = store_connect(&present, home, &ignored) != ST_OK ||
	                   store_number(&present, PROGRESS, "n", id) >
	                   store_number(restored, PROGRESS, "n", id) || !store_is_sound(&present);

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
		(void)fault_set(fault, ST_DENIED, "election %llu was created or started after that "
		                "database was set aside", (unsigned long long)id);
		fault_next(fault, "Restore a later state, or leave out --at and --undo.");
		return ST_DENIED;
	}
	talk_say(TALK_WAIT, "Election %llu was created or started after that backup, so its organiser "
	         "may have to set it up again. Its files are kept.", (unsigned long long)id);
	/* Its number must not be given to a new election. */
	store_run(store, "INSERT INTO sqlite_sequence SELECT 'elections', 0 WHERE 'elections' NOT IN "
	          "(SELECT name FROM sqlite_sequence)", "");
	store_run(store, "UPDATE sqlite_sequence SET seq = max(seq, ?) WHERE name = 'elections'", "n",
	          id);
	return ST_OK;
}

enum status database_prepare(const struct dir *unpacked, const struct dir *home, bool is_undo,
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
	       ST_OK : dir_refuse(to, fault, file_status(errno), name);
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

enum status database_replace(const struct dir *unpacked, const struct dir *home,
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
