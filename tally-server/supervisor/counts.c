/*
 * counts.c: copies the markers of decrypted tallies between an election's folder and the record.
 */
#include "tally-server/supervisor/counts.h"

#include "tally-server/supervisor/folders.h"

#include <fnmatch.h>

enum { FILES_MAX = 8192, MARKER_BYTES = 1024 };

/* In the home folder: a folder of markers for each election that has had keys here. */
static const char COUNTS[] = FOLDERS_PRIVATE "/counts";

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
	if (!dir_has(&record, ".") && ((st = dir_make(home, fault, COUNTS, FILE_PRIVATE)) != ST_OK ||
	                               (st = dir_make(&record, fault, ".", FILE_PRIVATE)) != ST_OK))
		return st;
	return copy_markers(&record, &keys, fault);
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
