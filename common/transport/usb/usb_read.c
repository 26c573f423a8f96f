/*
 * usb_read.c: reads and merges the election's files from the USB drive and from the laptop's
 * copy.  The files are archives and workflow files (see workflow_file.h).
 *
 * Of two files of one kind and author, the drive keeps the newer, unless the laptop holds that
 * person's key, or its file `not-on-the-stick` lists the other by its last 32 bytes. An official
 * retracts a file with a memo that names those bytes (memo.h). A new file is synced and read back
 * before the old one is deleted.
 */
#include "common/base/file.h"
#include "common/ledger/archive.h"
#include "common/transport/usb/usb_drive.h"
#include "common/transport/usb/usb_impl.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { HEAD_BYTES = 16, FOLDERS_MAX = 16 };

/* Is the key of the file's author on this laptop?  Then the file was made here, so the laptop's
 * copy of it is at least as new as the drive's. */
static bool is_own(const struct file_set *s, const struct workflow_file *is)
{
	char path[LIMIT_PATH_BYTES];
	int len = snprintf(path, sizeof(path), "%s/../%s-%u.key", s->store, people_role_name(is->role),
	                   is->number);

	return len > 0 && len < LIMIT_PATH_BYTES && file_is_there(path);
}

static enum status take_item(struct file_set *s, struct usb_location *f, const char *path)
{
	struct workflow_file is;
	uint8_t *bytes;
	size_t len;
	enum status st = file_read(path, &bytes, &len, WORKFLOW_FILE_BYTES_MAX);

	if (st == ST_OK && (st = workflow_file_decode(&is, bytes, len)) == ST_OK &&
	    memcmp(is.workflow_id, s->workflow_id, sizeof(is.workflow_id)) == 0) {
		f->is_ours = true;
		return file_set_intern(
			s, &f->item, &is, bytes, len,
			usb_is_unsynced(s, bytes, len) ||
				(!f->on_drive && workflow_file_is_one_per_author(is.kind) && is_own(s, &is)));
	}
	s->broken += st != ST_OK;
	s->foreign += st == ST_OK;
	free(bytes);
	return ST_OK;
}

enum status usb_list_file(struct file_set *s, struct usb_location f, const char *path)
{
	struct usb_location *more = realloc(s->files, (s->files_len + 1) * sizeof(*more));

	if (more == NULL)
		return ST_NO_MEMORY;
	s->files = more;
	if ((f.path = strdup(path)) == NULL)
		return ST_NO_MEMORY;
	more[s->files_len++] = f;
	return ST_OK;
}

/* Reads a workflow file, an archive or a piece of an archive.  Other files are ignored. */
static enum status take_file(struct file_set *s, const char *path, bool on_drive)
{
	struct usb_location f = { .on_drive = on_drive, .item = FILE_SET_NONE };
	uint8_t head[HEAD_BYTES];
	FILE *file = fopen(path, "rbe");
	size_t len = file == NULL ? 0 : fread(head, 1, sizeof(head), file);
	enum status st;

	if (file != NULL)
		(void)fclose(file);
	if (usb_part_is(head, len))
		return on_drive ? usb_part_take(s, path) : ST_OK;
	if (!workflow_file_is(head, len) && !archive_is(head, len))
		return ST_OK;
	st = workflow_file_is(head, len) ? take_item(s, &f, path) : file_set_take_chain(s, path);
	return st == ST_OK ? usb_list_file(s, f, path) : st;
}

/* --- folders --------------------------------------------------------------------------------- */

/* Reads the folder and up to FOLDERS_MAX of its immediate subfolders, except the result folder. */
static enum status read_place(struct file_set *s, const char *folder, bool on_drive)
{
	char path[LIMIT_PATH_BYTES], inner[FOLDERS_MAX][LIMIT_PATH_BYTES / 8];
	size_t inner_len = 0;
	enum status st = ST_OK;

	for (size_t at = 0; at <= inner_len && st == ST_OK; at++) {
		const char *here = at == 0 ? folder : inner[at - 1];
		struct file_names names;

		if (file_list(&names, here, FILE_SET_MAX) != ST_OK)
			continue;
		for (size_t i = 0; i < names.count && st == ST_OK; i++) {
			if (strcmp(names.name[i], RESULT_FOLDER_NAME) == 0 ||
			    file_join(path, sizeof(path), here, names.name[i]) != ST_OK)
				continue;
			if (!file_is_folder(path))
				st = take_file(s, path, on_drive);
			else if (at == 0 && inner_len < FOLDERS_MAX && strlen(path) < sizeof(inner[0]))
				memcpy(inner[inner_len++], path, strlen(path) + 1);
		}
		file_names_free(&names);
	}
	return st;
}

enum status usb_read(struct file_set *s, const char *folder, const char *store,
                     const uint8_t workflow_id[static WORKFLOW_ID_BYTES], struct fault *fault)
{
	enum status st;

	if (file_set_begin(s, folder, workflow_id) != ST_OK || strlen(store) >= sizeof(s->store))
		return fault_set(fault, ST_LIMIT, "the folder name is too long");
	memcpy(s->store, store, strlen(store) + 1);
	if ((st = usb_unsynced_read(s)) == ST_OK && (st = read_place(s, folder, true)) == ST_OK)
		st = read_place(s, store, false);
	if (st == ST_OK)
		st = usb_parts_join(s);
	free(s->ahead);
	s->ahead = NULL;
	s->ahead_len = 0;
	return st == ST_OK ? ST_OK : fault_set(fault, st, "the USB drive cannot be read");
}

enum status usb_move(struct file_set *s, const char *folder)
{
	size_t kept = 0;

	for (size_t i = 0; i < s->files_len; i++) {
		if (s->files[i].on_drive)
			free(s->files[i].path);
		else
			s->files[kept++] = s->files[i];
	}
	s->files_len = kept;
	usb_parts_free(s);
	kept = 0;
	for (size_t i = 0; i < s->chains_len; i++)
		if (s->folder[0] == '\0' ||
		    strncmp(s->chains[i].path, s->folder, strlen(s->folder)) != 0)
			s->chains[kept++] = s->chains[i];
	s->chains_len = kept;
	(void)snprintf(s->folder, sizeof(s->folder), "%s", folder);
	return folder[0] == '\0' ? ST_OK : read_place(s, folder, true);
}

size_t usb_workflows(uint8_t workflows[static WORKFLOWS_MAX][WORKFLOW_ID_BYTES],
                     const char *folder)
{
	struct file_names names;
	size_t count = 0;

	if (file_list(&names, folder, FILE_SET_MAX) != ST_OK)
		return 0;
	for (size_t i = 0; i < names.count && count < WORKFLOWS_MAX; i++) {
		char path[LIMIT_PATH_BYTES];
		struct workflow_file is;
		uint8_t *bytes;
		size_t len, k = 0;

		if (file_join(path, sizeof(path), folder, names.name[i]) != ST_OK ||
		    file_read(path, &bytes, &len, WORKFLOW_FILE_BYTES_MAX) != ST_OK)
			continue;
		if (workflow_file_decode(&is, bytes, len) == ST_OK && is.kind == WORKFLOW_FILE_PEOPLE) {
			while (k < count && memcmp(workflows[k], is.workflow_id, sizeof(is.workflow_id)) != 0)
				k++;
			memcpy(workflows[k], is.workflow_id, sizeof(is.workflow_id));
			count += k == count;
		}
		free(bytes);
	}
	file_names_free(&names);
	return count;
}
