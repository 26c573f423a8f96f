/*
 * counts.c: reads and writes the record that is kept outside each election's folder.
 */
#include "tally-server/hosted/supervisor/counts.h"

#include "tally-server/hosted/election/conductor/count_guard.h"
#include "tally-server/hosted/election/system/tools.h"
#include "tally-server/hosted/supervisor/folders.h"

#include <errno.h>
#include <fnmatch.h>
#include <string.h>
#include <unistd.h>

enum { FILES_MAX = 8192, MARKER_BYTES = 1024 };

static const char COUNTS[] = COUNTS_FOLDER, HISTORY[] = "history-begins";

static enum status make_record(const struct dir *home, const struct dir *record,
                               struct fault *fault)
{
	enum status st = ST_OK;

	if (!dir_has(record, ".") && (st = dir_make(home, fault, COUNTS, FILE_PRIVATE)) == ST_OK)
		st = dir_make(record, fault, ".", FILE_PRIVATE);
	return st;
}

static enum status copy_markers(const struct dir *to, const struct dir *from, struct fault *fault)
{
	struct file_names names = { 0 };
	uint8_t marker[MARKER_BYTES];
	size_t len;
	enum status st = dir_list(from, ".", &names, FILES_MAX);

	for (size_t i = 0; st == ST_OK && i < names.count; i++) {
		const char *name = names.name[i];

		if (fnmatch("*.key.opening.*", name, 0) == 0 && !dir_has(to, name) &&
		    (st = file_read_into(dir_path(from, name).text, marker, &len, sizeof(marker))) == ST_OK)
			st = dir_write(to, NULL, name, marker, len, FILE_PRIVATE);
	}
	file_names_free(&names);
	return st == ST_OK ? ST_OK : dir_refuse(to, fault, st, ".");
}

enum status counts_record(const struct dir *home, uint64_t id, struct fault *fault)
{
	const struct dir election = folders_of(home, FOLDERS_ELECTIONS, id);
	const struct dir record = folders_of(home, COUNTS, id), keys = folders_keys(&election);
	enum status st;

	if (!dir_has(&keys, "."))
		return ST_OK;
	st = make_record(home, &record, fault);
	return st == ST_OK ? copy_markers(&record, &keys, fault) : st;
}

enum status counts_apply(const struct dir *restored, const struct dir *home, uint64_t id,
                         struct fault *fault)
{
	const struct dir record = folders_of(home, COUNTS, id), keys = folders_keys(restored);

	return dir_has(&record, ".") && dir_has(&keys, ".") ? copy_markers(&keys, &record, fault) :
	                                                      ST_OK;
}

bool counts_has_record(const struct dir *home, uint64_t id)
{
	return file_is_folder(folders_of(home, COUNTS, id).path);
}

struct dir counts_tallies(const struct dir *home, uint64_t id)
{
	const struct dir record = folders_of(home, COUNTS, id);

	return dir_child(&record, COUNT_GUARD_LINK);
}

enum status counts_share(const struct dir *home, uint64_t id)
{
	const struct dir record = folders_of(home, COUNTS, id);
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id);
	const char *target = FORMAT("../../%s/%llu/" COUNT_GUARD_LINK, COUNTS, (unsigned long long)id);
	enum status st;

	if ((st = make_record(home, &record, NULL)) != ST_OK ||
	    (st = dir_make(&record, NULL, COUNT_GUARD_LINK, FILE_PRIVATE)) != ST_OK)
		return st;
	return symlink(target, dir_path(&hosted, COUNT_GUARD_LINK).text) == 0 || errno == EEXIST ?
	       ST_OK : file_status(errno);
}

uint64_t counts_changed_ns(const struct dir *home, uint64_t id)
{
	return dir_changed_ns(home, counts_tallies(home, id).path);
}

size_t counts_ends(const struct dir *home, uint64_t id)
{
	const struct dir tallies = counts_tallies(home, id);
	struct file_names names;
	size_t count = 0;

	if (dir_list(&tallies, ".", &names, FILES_MAX) != ST_OK)
		return 0;
	for (size_t i = 0; i < names.count; i++)
		count += strchr(names.name[i], '.') == NULL;
	file_names_free(&names);
	return count;
}

/* A backup has no COUNT_GUARD_CHAIN, and this copy's would claim that the end is its own. */
enum status counts_merge(const struct dir *home, uint64_t id, const struct dir *other_home,
                         uint64_t other_id, bool prefers_other, struct fault *fault)
{
	const struct dir record = folders_of(home, COUNTS, id), tallies = counts_tallies(home, id);
	const struct dir other = folders_of(other_home, COUNTS, other_id);
	enum status st = make_record(home, &record, fault);

	if (st != ST_OK || !dir_has(&other, ".") ||
	    (st = copy_markers(&record, &other, fault)) != ST_OK ||
	    counts_ends(other_home, other_id) == 0)
		return st;
	(void)dir_remove(&tallies, COUNT_GUARD_CHAIN);
	return tool_run(&other, fault, ARGV("rsync", "-rp", prefers_other ? "--ignore-times" :
	                                    "--ignore-existing", COUNT_GUARD_LINK, record.path));
}

uint64_t counts_history_begins(const struct dir *home, uint64_t id)
{
	const struct dir record = folders_of(home, COUNTS, id);

	return dir_number(&record, HISTORY);
}

enum status counts_begin_history(const struct dir *home, uint64_t id, uint64_t unix_s,
                                 struct fault *fault)
{
	const struct dir record = folders_of(home, COUNTS, id);
	const enum status st = make_record(home, &record, fault);

	return st == ST_OK ? dir_put(&record, fault, HISTORY, "%llu", (unsigned long long)unix_s) : st;
}
