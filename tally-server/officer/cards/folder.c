/*
 * folder.c: builds the registrar's output in a temporary folder, and renames it when complete.
 */
#include "tally-server/officer/cards/folder.h"

#include "common/base/crash.h"
#include "tally-server/officer/cards/bulk.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

static bool ends_with(const char *name, const char *end)
{
	size_t len = strlen(name), end_len = strlen(end);

	return len > end_len && strcmp(name + len - end_len, end) == 0;
}

static bool is_ours(const char *name)
{
	return ends_with(name, ".card") || strcmp(name, FOLDER_ISSUED) == 0 ||
	       strcmp(name, FOLDER_RESERVE) == 0 ||
	       (strncmp(name, "change-", 7) == 0 && ends_with(name, ".proposal")) ||
	       (strncmp(name, "roll-", 5) == 0 && ends_with(name, ".tx"));
}

/* Remove the files that an interrupted run left. */
static enum status empty(const char *folder)
{
	struct file_names names = { NULL, 0 };
	char path[LIMIT_PATH_BYTES];
	enum status st = file_sweep(folder);

	if (st != ST_OK || (st = file_list(&names, folder, FOLDER_CARDS_MAX)) != ST_OK)
		return st == ST_NOT_FOUND ? ST_OK : st;
	for (size_t i = 0; st == ST_OK && i < names.count; i++)
		if (is_ours(names.name[i]) &&
		    (st = file_join(path, sizeof(path), folder, names.name[i])) == ST_OK &&
		    unlink(path) != 0)
			st = ST_IO;
	file_names_free(&names);
	return st;
}

static enum status make(struct folder *f)
{
	char lock[LIMIT_PATH_BYTES];
	int n = snprintf(f->part, sizeof(f->part), "%s.part", f->out);
	enum status st;

	if (n < 0 || (size_t)n >= sizeof(f->part))
		return ST_LIMIT;
	if (file_is_there(f->out))
		return ST_EXISTS;
	if ((st = file_make_folder(f->part, FILE_PRIVATE)) == ST_EXISTS)
		st = ST_OK;
	if (st != ST_OK ||
	    (st = file_join(f->cards, sizeof(f->cards), f->part, "cards")) != ST_OK ||
	    (st = file_join(lock, sizeof(lock), f->part, "lock")) != ST_OK ||
	    (st = file_lock(&f->lock, lock)) != ST_OK ||
	    (st = empty(f->part)) != ST_OK || (st = empty(f->cards)) != ST_OK)
		return st;
	st = file_make_folder(f->cards, FILE_PRIVATE);
	return st == ST_EXISTS ? ST_OK : st;
}

enum status folder_begin(struct folder *f, const char *out, struct fault *fault)
{
	enum status st;

	*f = (struct folder){ .out = out, .lock = -1 };
	if ((st = make(f)) == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "the folder %s cannot be made: %s", out, fault_reason(st));
	fault_next(fault, st == ST_AGAIN ? "Another program is writing to it." :
	           FAULT_TEXT("Choose a folder that does not exist yet."));
	return st;
}

static enum status write_as(const struct folder *f, const char *name, const void *bytes, size_t len,
                            enum file_access access, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = file_join(path, sizeof(path), f->part, name);

	if (st == ST_OK)
		st = bulk_write(path, bytes, len, access);
	return st == ST_OK ? ST_OK :
	       fault_set(fault, st, "%s/%s cannot be written: %s", f->part, name, fault_reason(st));
}

enum status folder_write(const struct folder *f, const char *name, const void *bytes, size_t len,
                         struct fault *fault)
{
	return write_as(f, name, bytes, len, FILE_PUBLIC, fault);
}

enum status folder_write_private(const struct folder *f, const char *name, const void *bytes,
                                 size_t len, struct fault *fault)
{
	return write_as(f, name, bytes, len, FILE_PRIVATE, fault);
}

enum status folder_name(const struct folder *f, struct fault *fault)
{
	char lock[LIMIT_PATH_BYTES];
	enum status st;

	crash_point("enrol-made");
	if ((st = bulk_sync(f->part)) != ST_OK ||
	    (st = file_join(lock, sizeof(lock), f->out, "lock")) != ST_OK ||
	    (st = file_rename_folder(f->part, f->out)) != ST_OK)
		return fault_set(fault, st, "%s cannot be renamed to %s: %s", f->part, f->out,
		                 fault_reason(st));
	crash_point("enrol-named");
	(void)unlink(lock);
	return ST_OK;
}

void folder_end(struct folder *f)
{
	file_unlock(f->lock);
	f->lock = -1;
}
