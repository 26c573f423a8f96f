/*
 * usb_unsynced.c: keeps a list of the workflow files that were created on this laptop but have
 * not reached the USB drive, because it was full, write-protected or unplugged. When the laptop and
 * the drive hold different versions of a file, the laptop's version wins if it is on this list.
 *
 * Invariant: a file is added to the list before it is written to the laptop's copy.
 */
#include "common/transport/usb/usb_impl.h"

#include "common/base/file.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define LIST "not-on-the-stick"

enum { SUM = 32, LIST_MAX = FILE_SET_MAX * SUM }; /* each file ends with its SHA-256 */

static enum status list_path(const struct file_set *s, char out[static LIMIT_PATH_BYTES])
{
	return s->store[0] == '\0' ? ST_NOT_FOUND : file_join(out, LIMIT_PATH_BYTES, s->store, LIST);
}

enum status usb_unsynced_read(struct file_set *s)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = list_path(s, path);

	if (st == ST_OK)
		st = file_read(path, &s->ahead, &s->ahead_len, LIST_MAX);
	return st == ST_NO_MEMORY ? st : ST_OK;   /* the list is usually absent */
}

bool usb_is_unsynced(const struct file_set *s, const uint8_t *item, size_t len)
{
	for (size_t at = 0; at + SUM <= s->ahead_len; at += SUM)
		if (memcmp(s->ahead + at, item + len - SUM, SUM) == 0)
			return true;
	return false;
}

enum status usb_unsynced_write(const struct file_set *s)
{
	char path[LIMIT_PATH_BYTES];
	uint8_t *list = malloc((s->count + 1) * SUM);
	size_t len = 0;
	enum status st = list == NULL ? ST_NO_MEMORY : list_path(s, path);

	for (size_t i = 0; i < s->count && st == ST_OK; i++) {
		const struct held_file *d = &s->items[i];

		if (!d->is_ahead || d->is_gone)
			continue;
		memcpy(list + len, d->bytes + d->len - SUM, SUM);
		len += SUM;
	}
	if (st == ST_OK && len > 0)
		st = file_write(path, list, len, FILE_REPLACE, FILE_PUBLIC);
	free(list);
	return st;
}

void usb_unsynced_end(struct file_set *s)
{
	char path[LIMIT_PATH_BYTES];

	for (size_t i = 0; i < s->count; i++)
		s->items[i].is_ahead = false;
	if (list_path(s, path) == ST_OK)
		(void)unlink(path);   /* all listed files are now on the drive */
}
