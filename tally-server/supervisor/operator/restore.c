/*
 * restore.c: restores a server: downloads and unpacks the archives ("parts") of its backup, and
 * marks each running election as restored.
 */
#include "tally-server/supervisor/operator/restore.h"

#include "common/base/crash.h"
#include "tally-server/host/hosted.h"
#include "tally-server/host/program.h"
#include "tally-server/host/state_files.h"
#include "tally-server/supervisor/folders.h"
#include "tally-server/supervisor/operator/parts.h"
#include "tally-server/supervisor/settings.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { INDEX_BYTES_MAX = PARTS_MAX * PARTS_NAME_BYTES };

/* This path exists while a restore is unfinished. */
static const char STAGE[] = PARTS_WORK "/restoring";

enum status restore_check_empty(const struct dir *home, struct fault *fault)
{
	struct file_names elections = { 0 };
	const enum status st = dir_list(home, FOLDERS_ELECTIONS, &elections, PARTS_MAX);
	const bool has_elections = st == ST_OK && elections.count > 0 && !dir_has(home, STAGE);

	file_names_free(&elections);
	if (!has_elections && !dir_has(home, SETTINGS_FILE))
		return ST_OK;
	(void)fault_set(fault, ST_EXISTS, "%s already holds a server, so nothing was restored",
	                home->path);
	fault_next(fault, "Restore instead of running the setup. To give up what is here, stop the "
	           "server and move everything out of that folder.");
	return ST_EXISTS;
}

static enum status download(const struct parts *p, struct part_name *server,
                            const struct offsite *from, struct fault *fault)
{
	struct file_names names = { 0 };
	enum status st = offsite_download(from, p->name, ARGV("-r", "--delete", "--ignore-times"),
	                                  fault);

	if (st != ST_OK && strstr(fault->what, "No such file") == NULL)
		return st;
	if (st == ST_OK && dir_list(&p->folder, ".", &names, PARTS_MAX) == ST_OK)
		*server = parts_find(&names, PARTS_SERVER);
	file_names_free(&names);
	if (server->text[0] != '\0')
		return ST_OK;
	(void)fault_set(fault, ST_NOT_FOUND, "%s holds no backup for this recovery key", from->place);
	fault_next(fault, "Check the key, and give the folder that contains %s.", p->name);
	return ST_NOT_FOUND;
}

/* Unpacks one election. If it has started and is not marked `resting`, also creates its file
 * `restored`. The election's service announces the restore when it finds that file (restores.h). */
static enum status restore_election(const struct parts *p, const struct dir *elections,
                                    const char *name, const char *recovery_key, struct fault *fault)
{
	char id[PARTS_NAME_BYTES];
	struct dir folder;
	enum status st;

	(void)snprintf(id, sizeof(id), "%.*s", (int)strspn(name, "0123456789"), name);
	folder = dir_child(elections, id);
	if ((st = dir_make(&folder, fault, ".", FILE_PRIVATE)) != ST_OK ||
	    (st = parts_unpack(p, name, &folder, recovery_key, fault)) != ST_OK ||
	    !dir_has(&folder, LAYOUT_WORK "/" STATE_STARTED) ||
	    dir_has(&folder, LAYOUT_WORK "/" HOSTED_RESTING))
		return st;
	(void)dir_remove(&folder, LAYOUT_WORK "/" STATE_RESULT_CURRENT);
	return dir_put(&folder, fault, LAYOUT_WORK "/" STATE_RESTORED, "%llu",
	               (unsigned long long)parts_minutes(name));
}

static enum status restore_elections(const struct parts *p, const struct dir *stage,
                                     const char *recovery_key, struct fault *fault)
{
	const struct dir elections = dir_child(stage, FOLDERS_ELECTIONS);
	uint8_t *index = NULL;
	size_t len;
	enum status st = dir_read(stage, PARTS_INDEX, &index, &len, INDEX_BYTES_MAX);

	st = st == ST_OK ? dir_make(&elections, fault, ".", FILE_PUBLIC) :
	     fault_set(fault, st, "%s cannot be read: %s", PARTS_INDEX, fault_reason(st));
	for (char *rest = (char *)index; st == ST_OK && rest != NULL && rest[0] != '\0';)
		st = restore_election(p, &elections, strsep(&rest, "\n"), recovery_key, fault);
	free(index);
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

enum status restore_server(const struct dir *home, uint64_t *minutes, const struct offsite *from,
                           const char *recovery_key, struct fault *fault)
{
	const struct dir stage = dir_child(home, STAGE);
	uint8_t key[SEALED_FILE_KEY_BYTES];
	struct part_name server = { "" };
	struct parts p;
	enum status st;

	if ((st = restore_check_empty(home, fault)) != ST_OK ||
	    (st = sealed_file_public_key(key, recovery_key, fault)) != ST_OK ||
	    (st = parts_open(&p, home, key, fault)) != ST_OK)
		return st;
	if ((st = download(&p, &server, from, fault)) != ST_OK) {
		(void)rmdir(p.folder.path);
		return st;
	}
	*minutes = parts_minutes(server.text);
	dir_empty(&stage, ".");
	if ((st = dir_make(&stage, fault, ".", FILE_PRIVATE)) != ST_OK ||
	    (st = parts_unpack(&p, server.text, &stage, recovery_key, fault)) != ST_OK ||
	    (st = restore_elections(&p, &stage, recovery_key, fault)) != ST_OK ||
	    (st = dir_put(&p.work, fault, PARTS_SAVED, "%llu", (unsigned long long)*minutes)) !=
	    ST_OK || (st = move_in(home, &stage, fault)) != ST_OK)
		return st;
	(void)rmdir(stage.path);
	return ST_OK;
}
