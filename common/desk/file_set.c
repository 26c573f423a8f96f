/*
 * file_set.c: holds the workflow files and archives that a transport has brought.
 */
#include "common/desk/file_set.h"

#include "common/base/file.h"
#include "common/desk/kept_chain.h"
#include "common/ledger/archive.h"
#include "common/ledger/transaction.h"
#include "common/transport/usb/usb_impl.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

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

enum status file_set_intern(struct file_set *s, size_t *at, const struct workflow_file *is,
                            uint8_t *bytes, size_t len, bool is_ahead)
{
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

enum status file_set_take_file(struct file_set *s, const uint8_t *bytes, size_t len)
{
	uint8_t *copy = malloc(len);
	struct workflow_file is;
	size_t at;
	const enum status st = copy == NULL ? ST_NO_MEMORY :
	                                      workflow_file_decode(&is, memcpy(copy, bytes, len), len);

	if (st == ST_OK && memcmp(is.workflow_id, s->workflow_id, sizeof(is.workflow_id)) == 0)
		return file_set_intern(s, &at, &is, copy, len, false);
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
	if ((st = file_set_intern(s, &at, &is, file, file_len, false)) != ST_OK)
		return st;
	s->items[at].is_gone = false;
	s->items[at].is_ahead = true;
	return ST_OK;
}

enum status file_set_print(const struct file_set *s, const char *name, const void *bytes,
                           size_t len, struct fault *fault)
{
	char folder[LIMIT_PATH_BYTES], path[LIMIT_PATH_BYTES];
	enum status st = file_join(folder, sizeof(folder), s->folder, PRINT_FOLDER);

	if (st == ST_OK && (st = file_make_folder(folder, FILE_PUBLIC)) == ST_EXISTS)
		st = ST_OK;
	if (st == ST_OK && (st = file_join(path, sizeof(path), folder, name)) == ST_OK)
		st = file_write(path, bytes, len, FILE_REPLACE, FILE_PUBLIC);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "%s cannot be written to the USB drive",
	                                       name);
}
