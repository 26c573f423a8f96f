/*
 * guided_lists.c: backs up the registrar's lists of issued and reserve cards, which exist only on
 * the registrar's laptop. The copy is encrypted with the passphrase and kept beside the spare key,
 * so lost cards can still be replaced if the laptop is lost.
 *
 * Format, for each file: folder number (u8), index into FILES (u8), length (u32), content.
 */
#include "tally-server/officer/cards/folder.h"
#include "tally-server/officer/guided/guided.h"

#include "common/base/file.h"
#include "common/base/reader.h"
#include "common/base/writer.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* This file exists in the election's home folder while a backup is being offered. */
static const char BACKUP_DUE[] = "lists-backup-due";
static const char *const FILES[] = { FOLDER_ISSUED, FOLDER_RESERVE, FOLDER_NAMES };
enum { FILES_LEN = sizeof(FILES) / sizeof(FILES[0]), HEAD_BYTES = 6, FILE_MAX = 64 << 20 };

static enum status append(uint8_t **all, size_t *len, const struct workspace *d, unsigned int nth,
                          size_t which)
{
	char path[LIMIT_PATH_BYTES];
	uint8_t *bytes = NULL, *more;
	struct writer w;
	size_t file_len, written;
	enum status st = nth == 1 && strcmp(FILES[which], FOLDER_RESERVE) == 0 ?
	                     guided_reserve_list(path, d) :
	                     guided_file(path, d, nth, FILES[which]);

	if (st != ST_OK || !file_is_there(path))
		return st;
	if ((st = file_read(path, &bytes, &file_len, FILE_MAX)) != ST_OK)
		return st;
	if ((more = realloc(*all, *len + HEAD_BYTES + file_len)) == NULL) {
		free(bytes);
		return ST_NO_MEMORY;
	}
	*all = more;
	writer_init(&w, more + *len, HEAD_BYTES + file_len);
	writer_u8(&w, (uint8_t)nth);
	writer_u8(&w, (uint8_t)which);
	writer_vec32(&w, bytes, file_len);
	st = writer_end(&w, &written);
	*len += written;
	free(bytes);
	return st;
}

enum status guided_keep_lists(struct keyring *s, struct fault *fault)
{
	uint8_t *all = NULL;
	size_t len = 0;
	unsigned int count = guided_folders(s->workspace);
	char due[LIMIT_PATH_BYTES];
	enum status st = file_join(due, sizeof(due), s->workspace->home, BACKUP_DUE);

	if (st == ST_OK && (st = file_write(due, "1\n", 2, FILE_REPLACE, FILE_PRIVATE)) != ST_OK)
		return fault_set(fault, st, "%s cannot be written", due);
	for (unsigned int i = 1; i <= count && i <= UINT8_MAX && st == ST_OK; i++)
		for (size_t k = 0; k < FILES_LEN && st == ST_OK; k++)
			st = append(&all, &len, s->workspace, i, k);
	if (st != ST_OK)
		(void)fault_set(fault, st, "your lists cannot be read: %s", fault_reason(st));
	else if (len > 0)
		st = spare_put(s, all, len, fault);
	free(all);
	if (st == ST_OK)
		(void)unlink(due);   /* at worst, the backup is offered once more */
	return st;
}

enum status guided_resume_lists(struct keyring *s, struct fault *fault)
{
	char due[LIMIT_PATH_BYTES];
	enum status st = file_join(due, sizeof(due), s->workspace->home, BACKUP_DUE);

	if (st != ST_OK || s->workspace->me.role != PERSON_REGISTRAR || !file_is_there(due))
		return ST_OK;
	st = keyring_open(s, "Your lists of cards have not been backed up yet. To do that now, type "
	                  "your five secret words. To do it later, just press Enter.", fault);
	return st == ST_OK ? guided_keep_lists(s, fault) : st == ST_AGAIN ? ST_OK : st;
}

static enum status unpack(const struct workspace *d, const uint8_t *all, size_t len)
{
	char path[LIMIT_PATH_BYTES], folder[LIMIT_PATH_BYTES];
	const uint8_t *bytes;
	uint8_t nth, which;
	struct reader r;
	size_t file_len;
	enum status st = ST_OK;

	reader_init(&r, all, len);
	while (st == ST_OK && reader_end(&r) != ST_OK) {
		if ((st = reader_u8(&r, &nth)) != ST_OK || (st = reader_u8(&r, &which)) != ST_OK ||
		    (st = reader_vec32(&r, &bytes, &file_len, FILE_MAX)) != ST_OK)
			break;
		if (nth == 0 || which >= FILES_LEN)
			return ST_FORMAT;
		if ((st = guided_folder(folder, d, nth)) == ST_OK &&
		    (st = file_make_folder(folder, FILE_PRIVATE)) == ST_EXISTS)
			st = ST_OK;
		if (st == ST_OK && (st = guided_file(path, d, nth, FILES[which])) == ST_OK)
			st = file_write(path, bytes, file_len, FILE_REPLACE, FILE_PRIVATE);
	}
	return st;
}

enum status guided_take_lists(struct keyring *s, struct fault *fault)
{
	uint8_t *all;
	size_t len;
	enum status st;

	if (s->workspace->me.role != PERSON_REGISTRAR || guided_folders(s->workspace) > 0)
		return ST_OK;
	if ((st = spare_get(s, &all, &len, fault)) != ST_OK)
		return st == ST_NOT_FOUND ? ST_OK : st;   /* no cards had been issued */
	st = unpack(s->workspace, all, len);
	free(all);
	if (st != ST_OK)
		return fault_set(fault, st, "your lists cannot be copied to this laptop");
	talk_say(TALK_OK, "Your lists of cards have been restored too.");
	return ST_OK;
}
