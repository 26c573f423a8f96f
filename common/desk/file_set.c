/*
 * file_set.c: reads and merges the election's files from the USB drive and from the laptop's
 * copy.  The files are archives and workflow files (see workflow_file.h).
 *
 * Of two files of one kind and author, the drive keeps the newer, unless the laptop holds that
 * person's key, or its file `not-on-the-stick` lists the other by its last 32 bytes. An official
 * retracts a file with a memo that names those bytes (memo.h). A new file is synced and read back
 * before the old one is deleted.
 */
#include "common/desk/file_set.h"

#include "common/base/file.h"
#include "common/desk/file_set_impl.h"
#include "common/desk/kept_chain.h"
#include "common/ledger/archive.h"
#include "common/ledger/transaction.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum { HEAD_BYTES = 16, FOLDERS_MAX = 16 };

static const size_t FAT_MAX = UINT32_MAX;   /* FAT32's maximum file size */

/* --- archives -------------------------------------------------------------------------------- */

static enum status read_genesis(struct chain_copy *out, const struct archive_record *r)
{
	struct tx tx;
	enum status st = archive_genesis(&tx, r);

	if (st == ST_OK)
		hash256(out->election_id, tx.payload, tx.payload_len);
	return st;
}

/* Skips the blocks that this process has verified already. */
static enum status read_blocks(struct chain_copy *out, const char *path, FILE *f)
{
	struct archive_reader a = { 0 };
	struct archive_record r;
	struct archive_place kept;
	enum status st = archive_read_begin(&a, f);

	if (st == ST_OK && kept_chain_look(out, &kept, path, fileno(f))) {
		a.records = out->height + 1;
		st = fseeko(f, (off_t)kept.end, SEEK_SET) == 0 ? ST_OK : ST_IO;
	}
	while (st == ST_OK && (st = archive_read_next(&a, &r)) == ST_OK) {
		if (r.kind != ARCHIVE_BLOCK)
			continue;
		out->height = r.header.height;
		block_id(out->tip, &r.header);
		if (r.header.height == 0)
			st = read_genesis(out, &r);
	}
	archive_read_end(&a);
	return st == ST_NOT_FOUND ? ST_OK : st;   /* ST_NOT_FOUND is the normal end of file */
}

enum status chain_copy_look(struct chain_copy *out, const char *path)
{
	FILE *f = fopen(path, "rbe");
	struct stat info;
	enum status st;

	*out = (struct chain_copy){ .height = 0 };
	if (f == NULL)
		return ST_NOT_FOUND;
	if (strlen(path) >= sizeof(out->path) || fstat(fileno(f), &info) != 0) {
		(void)fclose(f);
		return ST_LIMIT;
	}
	st = read_blocks(out, path, f);
	memcpy(out->path, path, strlen(path) + 1);
	out->size = (uint64_t)info.st_size;
	(void)fclose(f);
	return st;
}

enum status chain_copy_has_block(const char *path, uint64_t height, const uint8_t id[static 32])
{
	struct archive_reader a = { 0 };
	struct archive_record r;
	uint8_t found[32];
	FILE *f = fopen(path, "rbe");
	enum status st = f == NULL ? ST_NOT_FOUND : archive_read_begin(&a, f);

	while (st == ST_OK && (st = archive_read_next(&a, &r)) == ST_OK) {
		if (r.kind == ARCHIVE_BLOCK && r.header.height < height)
			continue;
		if (r.kind != ARCHIVE_BLOCK)
			break;
		block_id(found, &r.header);
		st = memcmp(found, id, sizeof(found)) == 0 ? ST_OK : ST_FORK;
		break;
	}
	archive_read_end(&a);
	if (f != NULL)
		(void)fclose(f);
	return st;
}

/* --- files ----------------------------------------------------------------------------------- */

static bool is_same_slot(const struct workflow_file *a, const struct workflow_file *b)
{
	return workflow_file_is_one_per_author(a->kind) && a->kind == b->kind && a->role == b->role &&
	       a->number == b->number;
}

/* Is the key of the file's author on this laptop?  Then the file was made here, so the laptop's
 * copy of it is at least as new as the drive's. */
static bool is_own(const struct file_set *s, const struct workflow_file *is)
{
	char path[LIMIT_PATH_BYTES];
	int len = snprintf(path, sizeof(path), "%s/../%s-%u.key", s->store, people_role_name(is->role),
	                   is->number);

	return len > 0 && len < LIMIT_PATH_BYTES && file_is_there(path);
}

/* Takes ownership of bytes, and adds the file unless an identical one is known.  Sets *at to its
 * index, or to FILE_SET_NONE if a newer file by the same author supersedes it. */
static enum status intern(struct file_set *s, size_t *at, const struct workflow_file *is,
                          uint8_t *bytes, size_t len, bool on_drive)
{
	bool is_ahead = usb_is_unsynced(s, bytes, len) ||
	                (!on_drive && workflow_file_is_one_per_author(is->kind) && is_own(s, is));
	struct held_file *more;

	for (*at = 0; *at < s->count; (*at)++)
		if (s->items[*at].len == len && memcmp(s->items[*at].bytes, bytes, len) == 0) {
			free(bytes);
			return ST_OK;
		}
	for (size_t i = 0; i < s->count; i++) {
		if (s->items[i].is_gone || !is_same_slot(&s->items[i].is, is))
			continue;
		if (!is_ahead) {
			free(bytes);
			*at = FILE_SET_NONE;
			return ST_OK;
		}
		s->items[i].is_gone = true;
	}
	more = realloc(s->items, (s->count + 1) * sizeof(*more));
	if (more == NULL) {
		free(bytes);
		return ST_NO_MEMORY;
	}
	s->items = more;
	more[s->count++] = (struct held_file){
		.is = *is, .bytes = bytes, .len = len, .is_ahead = is_ahead
	};
	return ST_OK;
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
		return intern(s, &f->item, &is, bytes, len, f->on_drive);
	}
	s->broken += st != ST_OK;
	s->foreign += st == ST_OK;
	free(bytes);
	return ST_OK;
}

enum status file_set_take_file(struct file_set *s, const uint8_t *bytes, size_t len)
{
	uint8_t *copy = malloc(len);
	struct workflow_file is;
	size_t at;
	const enum status st = copy == NULL ? ST_NO_MEMORY :
	                                      workflow_file_decode(&is, memcpy(copy, bytes, len), len);

	if (st == ST_OK && memcmp(is.workflow_id, s->workflow_id, sizeof(is.workflow_id)) == 0)
		return intern(s, &at, &is, copy, len, true);
	free(copy);
	s->foreign += st == ST_OK;
	return st;
}

static int by_height(const void *one, const void *other)
{
	const struct chain_copy *a = one, *b = other;

	if (a->height != b->height)
		return a->height > b->height ? -1 : 1;
	return a->size == b->size ? 0 : a->size > b->size ? -1 : 1;
}

enum status file_set_take_chain(struct file_set *s, const char *path)
{
	struct chain_copy *more = realloc(s->chains, (s->chains_len + 1) * sizeof(*more));

	if (more == NULL)
		return ST_NO_MEMORY;
	s->chains = more;
	if (chain_copy_look(&more[s->chains_len], path) == ST_OK)
		s->chains_len++;
	else
		s->broken++;
	qsort(s->chains, s->chains_len, sizeof(*s->chains), by_height);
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
			if (strcmp(names.name[i], USB_RESULT_FOLDER) == 0 ||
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

enum status file_set_begin(struct file_set *s, const char *folder,
                           const uint8_t workflow_id[static WORKFLOW_ID_BYTES])
{
	*s = (struct file_set){ .part_max = FAT_MAX };
	memcpy(s->workflow_id, workflow_id, sizeof(s->workflow_id));
	if (strlen(folder) >= sizeof(s->folder))
		return ST_LIMIT;
	memcpy(s->folder, folder, strlen(folder) + 1);
	return ST_OK;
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
	if (s->chains_len > 0)
		qsort(s->chains, s->chains_len, sizeof(*s->chains), by_height);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "the USB drive cannot be read");
}

void file_set_free(struct file_set *s)
{
	for (size_t i = 0; i < s->count; i++)
		free(s->items[i].bytes);
	for (size_t i = 0; i < s->files_len; i++)
		free(s->files[i].path);
	usb_parts_free(s);
	free(s->items);
	free(s->chains);
	free(s->files);
	*s = (struct file_set){ .count = 0 };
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

size_t usb_workflows(uint8_t workflows[static USB_WORKFLOWS_MAX][WORKFLOW_ID_BYTES],
                     const char *folder)
{
	struct file_names names;
	size_t count = 0;

	if (file_list(&names, folder, FILE_SET_MAX) != ST_OK)
		return 0;
	for (size_t i = 0; i < names.count && count < USB_WORKFLOWS_MAX; i++) {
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

/* --- workflow files --------------------------------------------------------------------------- */

const struct workflow_file *file_set_find(const struct file_set *s, enum workflow_file_kind kind,
                                     enum person_role role, unsigned int number)
{
	for (size_t i = 0; i < s->count; i++) {
		const struct workflow_file *is = &s->items[i].is;

		if (!s->items[i].is_gone && is->kind == kind && is->role == role && is->number == number)
			return is;
	}
	return NULL;
}

enum status file_set_add(struct file_set *s, enum workflow_file_kind kind, enum person_role role,
                         unsigned int number, const void *bytes, size_t len)
{
	struct workflow_file is = {
		.kind = kind, .role = role, .number = (uint8_t)number, .bytes = bytes, .len = len
	};
	size_t cap = len + WORKFLOW_FILE_BYTES_MAX - WORKFLOW_FILE_PAYLOAD_MAX, file_len, at;
	uint8_t *file = malloc(cap);
	enum status st;

	if (file == NULL)
		return ST_NO_MEMORY;
	memcpy(is.workflow_id, s->workflow_id, sizeof(is.workflow_id));
	if ((st = workflow_file_encode(&is, file, cap, &file_len)) != ST_OK ||
	    (st = workflow_file_decode(&is, file, file_len)) != ST_OK) {
		free(file);
		return st;
	}
	for (size_t i = 0; i < s->count; i++)
		if (is_same_slot(&s->items[i].is, &is) &&
		    (s->items[i].len != file_len || memcmp(s->items[i].bytes, file, file_len) != 0))
			s->items[i].is_gone = true;
	if ((st = intern(s, &at, &is, file, file_len, true)) != ST_OK)
		return st;
	s->items[at].is_gone = false;
	s->items[at].is_ahead = true;
	return ST_OK;
}
