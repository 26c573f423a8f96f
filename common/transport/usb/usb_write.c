/*
 * usb_write.c: writes the election's workflow files and newest archive to the
 * laptop's copy and to the USB drive, and deletes obsolete files.
 *
 * Invariant: obsolete files are deleted from a medium only after all new files have been written to
 * it and read back.
 */
#include "common/transport/usb/usb_impl.h"

#include "common/base/file.h"
#include "common/transport/usb/usb_drive.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>
#include <unistd.h>

enum { NAME = 96, MB = 1000000 };

enum status usb_read_back(const char *path, size_t skip, const struct file_copy_source *from)
{
	enum status st = file_copy_check(path, skip, from);

	return st == ST_CONFLICT ? ST_IO : st;
}

/*
 * Writes folder/name.kalpis, or name-2.kalpis and so on.  It uses the first name, from number *nth,
 * that is free or already has these bytes.  The caller keeps *nth between calls, because a large
 * roll has hundreds of files with the same base name.
 */
static enum status put(char path[static LIMIT_PATH_BYTES], const char *folder, const char *name,
                       unsigned int *nth, const struct file_copy_source *from)
{
	char file[NAME + 16];
	enum status st = ST_EXISTS;

	for (; st == ST_EXISTS && *nth <= FILE_SET_MAX; (*nth)++) {
		if (*nth == 1)
			(void)snprintf(file, sizeof(file), "%s.kalpis", name);
		else
			(void)snprintf(file, sizeof(file), "%s-%u.kalpis", name, *nth);
		if ((st = file_join(path, LIMIT_PATH_BYTES, folder, file)) == ST_OK)
			st = file_copy_create(path, from);
	}
	return st == ST_OK ? usb_read_back(path, 0, from) : st;
}

/* --- workflow files --------------------------------------------------------------------------- */

static void name_item(char out[static NAME], const struct workflow_file *s,
                      const struct people *people)
{
	const struct person *who = people_find(people, s->role, s->number);
	char slug[PEOPLE_SLUG] = "";
	int len;

	if (who != NULL)
		people_slug(slug, who->name);
	len = snprintf(out, NAME, "%02u-%s--%u", workflow_file_step(s), workflow_file_word(s),
	               s->number);
	if (slug[0] != '\0' && len > 0 && len < NAME)
		(void)snprintf(out + len, NAME - (size_t)len, "-%s", slug);
}

static bool has_copy(const struct file_set *s, size_t item, bool on_drive)
{
	for (size_t i = 0; i < s->files_len; i++)
		if (s->files[i].item == item && s->files[i].on_drive == on_drive)
			return true;
	return false;
}

static enum status write_items(struct file_set *s, const struct people *people, const char *folder,
                               bool on_drive)
{
	char waiting[LIMIT_PATH_BYTES], path[LIMIT_PATH_BYTES], name[NAME], last[NAME] = "";
	unsigned int nth = 1;
	enum status st = file_join(waiting, sizeof(waiting), folder, USB_WAITING_FOLDER);

	if (st == ST_OK && (st = file_make_folder(waiting, FILE_PUBLIC)) == ST_EXISTS)
		st = ST_OK;
	for (size_t i = 0; i < s->count && st == ST_OK; i++) {
		const struct held_file *item = &s->items[i];
		const struct file_copy_source from = { .bytes = item->bytes, .len = item->len };
		const struct usb_location written = { .on_drive = on_drive, .is_ours = true, .item = i };

		if (item->is_gone || has_copy(s, i, on_drive))
			continue;
		name_item(name, &item->is, people);
		nth = strcmp(name, last) == 0 ? nth : 1;
		memcpy(last, name, sizeof(last));
		st = item->is.kind == WORKFLOW_FILE_PEOPLE ?
		     put(path, folder, "people", &nth, &from) :
		     put(path, waiting, name, &nth, &from);
		if (st == ST_OK)   /* a later save may have to delete it */
			st = usb_list_file(s, written, path);
	}
	return st;
}

/* --- the chain ------------------------------------------------------------------------------- */

static bool is_below(const char *path, const char *folder)
{
	size_t len = strlen(folder);

	return strncmp(path, folder, len) == 0 && path[len] == '/';
}

static bool is_same_copy(const struct chain_copy *a, const struct chain_copy *b)
{
	return a->height == b->height && a->size == b->size && memcmp(a->tip, b->tip, 32) == 0;
}

static const struct chain_copy *find_copy(const struct file_set *s, const char *folder,
                                          const struct chain_copy *chain)
{
	for (size_t i = 0; i < s->chains_len; i++)
		if (is_below(s->chains[i].path, folder) && is_same_copy(&s->chains[i], chain))
			return &s->chains[i];
	return NULL;
}

/* Lists a copy that was just written, so that a later save skips it, or deletes it. */
static enum status list_copy(struct file_set *s, const struct chain_copy *copy)
{
	struct chain_copy *more = realloc(s->chains, (s->chains_len + 1) * sizeof(*more));

	if (more == NULL)
		return ST_NO_MEMORY;
	s->chains = more;
	s->chains[s->chains_len++] = *copy;
	return ST_OK;
}

static enum status write_chain(struct file_set *s, const char *folder, bool on_drive,
                               const struct chain_copy *chain)
{
	struct chain_copy copy = *chain;
	char name[NAME];
	struct file_copy_source from;
	enum status st;

	if (find_copy(s, folder, chain) != NULL)
		return ST_OK;
	(void)snprintf(name, sizeof(name), "election-%06" PRIu64, chain->height);
	if ((st = file_copy_open(&from, chain->path)) != ST_OK)
		return st;
	if (on_drive && from.len > s->part_max)
		st = usb_parts_write(s, folder, chain, &from);
	else if ((st = put(copy.path, folder, name, &(unsigned int){ 1 }, &from)) == ST_OK)
		st = list_copy(s, &copy);
	(void)close(from.fd);
	return st;
}

enum status usb_keep(struct file_set *s, struct chain_copy *chain)
{
	const struct chain_copy *kept = find_copy(s, s->store, chain);
	enum status st = kept != NULL ? ST_OK : file_make_folder(s->store, FILE_PUBLIC);

	if (st == ST_OK || st == ST_EXISTS)
		st = write_chain(s, s->store, false, chain);
	if (st == ST_OK)
		*chain = kept != NULL ? *kept : s->chains[s->chains_len - 1];
	return st;
}

bool usb_is_older(const struct file_set *s, const struct chain_copy *chain)
{
	bool has_chain = false, has_newest = false;

	if (s->folder[0] == '\0')
		return false;
	for (size_t i = 0; i < s->count; i++)
		if (!s->items[i].is_gone && !s->items[i].is_ahead && !has_copy(s, i, true))
			return true;
	for (size_t i = 0; i < s->chains_len && chain != NULL; i++) {
		has_chain = has_chain || is_below(s->chains[i].path, s->folder);
		has_newest = has_newest || (is_below(s->chains[i].path, s->folder) &&
		                            s->chains[i].height >= chain->height);
	}
	return has_chain && !has_newest;
}

/* --- deleting obsolete files ----------------------------------------------------------------- */

static void remove_old(struct file_set *s, const char *folder, bool on_drive,
                       const struct chain_copy *chain)
{
	for (size_t i = 0; i < s->files_len; i++) {
		struct usb_location *f = &s->files[i];

		if (f->on_drive == on_drive && f->is_ours &&
		    (f->item == FILE_SET_NONE || s->items[f->item].is_gone)) {
			(void)unlink(f->path);   /* failure is harmless */
			f->is_ours = false;      /* a later save may reuse the name */
			f->item = FILE_SET_NONE;
		}
	}
	if (on_drive && chain != NULL)
		usb_parts_remove(s, chain);
	for (size_t i = s->chains_len; chain != NULL && i-- > 0;) {
		struct chain_copy *c = &s->chains[i];

		if (is_below(c->path, folder) && !is_same_copy(c, chain) && c->height <= chain->height &&
		    memcmp(c->election_id, chain->election_id, 32) == 0 &&
		    strcmp(c->path, chain->path) != 0) {
			(void)unlink(c->path);
			memmove(c, c + 1, (--s->chains_len - i) * sizeof(*c));   /* the name may be reused */
		}
	}
}

static enum status write_place(struct file_set *s, const struct people *people, const char *folder,
                               bool on_drive, const struct chain_copy *chain)
{
	enum status st = file_make_folder(folder, FILE_PUBLIC);

	if (st == ST_EXISTS)
		st = ST_OK;
	if (st == ST_OK && !on_drive)
		st = usb_unsynced_write(s);
	if (st == ST_OK)
		st = write_items(s, people, folder, on_drive);
	if (st == ST_OK && chain != NULL)
		st = write_chain(s, folder, on_drive, chain);
	if (st == ST_OK) {
		remove_old(s, folder, on_drive, chain);
		st = file_sync_folder(folder);
	}
	if (st == ST_OK && on_drive)
		usb_unsynced_end(s);
	return st;
}

/* Returns how many more megabytes the drive needs for everything to fit.  Returns 0 if everything
 * fits, or if the free space is unknown. */
static uint64_t missing_megabytes(const struct file_set *s, const struct chain_copy *chain)
{
	uint64_t needed = 0, room;
	struct statvfs disk;

	for (size_t i = 0; i < s->count; i++)
		needed += s->items[i].is_gone || has_copy(s, i, true) ? 0 : s->items[i].len;
	if (chain != NULL && find_copy(s, s->folder, chain) == NULL)
		needed += chain->size;
	if (statvfs(s->folder, &disk) != 0)
		return 0;
	room = (uint64_t)disk.f_bavail * disk.f_frsize;
	return room >= needed ? 0 : (needed - room) / MB + 1;
}

enum status usb_write(struct file_set *s, const struct people *people,
                      const struct chain_copy *chain, struct fault *fault)
{
	struct chain_copy own;
	enum status st = ST_OK;

	if (chain != NULL)   /* it may be one of s->chains, which move */
		chain = memcpy(&own, chain, sizeof(own));
	if (s->store[0] != '\0' && (st = write_place(s, people, s->store, false, chain)) != ST_OK) {
		(void)fault_set(fault, st, "%s cannot be written", s->store);
		fault_next(fault, "Check that this laptop's disk is not full.");
		return st;
	}
	if (s->folder[0] != '\0' && (st = write_place(s, people, s->folder, true, chain)) != ST_OK) {
		const bool is_protected = st == ST_DENIED || errno == EROFS;
		const uint64_t mb = missing_megabytes(s, chain);

		errno = 0; /* any other drive will do, so the advice for a disk does not apply */
		(void)fault_set(fault, st, "cannot write to the USB drive");
		if (mb > 0)
			(void)fault_set(fault, st, "the USB drive is full: it needs %llu MB more",
			                (unsigned long long)mb);
		fault_why(fault, "Nothing is lost: this laptop has a copy of everything.");
		fault_next(fault,
		           is_protected ?
		               "Turn off the write-protection switch on its side, or use any other USB "
		               "drive." :
		               FAULT_TEXT(
						   "Plug it in again, or use any other USB drive with enough space."));
	}
	return st;
}
