/*
 * usb_parts.c: splits a large archive into pieces for the USB drive, because FAT32 files must be
 * smaller than 4 GiB, and reassembles the pieces on the laptop.
 *
 * Each part contains, in order: `kalpis-part---1` and a line feed; the election_id and the id of
 * the last block (32 bytes each); the archive's height and size (u64 each); the number of this
 * part, counted from 1, and the number of parts (u32 each); and the data. Any laptop that has the
 * whole archive rewrites a missing part.
 *
 * Invariant: a reassembled archive is verified like any other.
 */
#include "common/transport/usb/usb_impl.h"

#include "common/base/file.h"
#include "common/base/nonstring.h"
#include "common/base/reader.h"
#include "common/base/writer.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char MAGIC[16] NONSTRING = "kalpis-part---1\n";

enum { HEAD_BYTES = 16 + 32 + 32 + 8 + 8 + 4 + 4, CHUNK_BYTES = 1 << 22, PARTS_MAX = 4096 };

/* The header at the start of each piece. */
struct head {
	uint8_t election_id[32];
	uint8_t tip[32];
	uint64_t height;
	uint64_t size;               /* size of the whole archive */
	uint32_t number;             /* this piece's number, from 1 */
	uint32_t count;
};

struct usb_part {
	char *path;                  /* owned */
	struct head header;
};

bool usb_part_is(const void *bytes, size_t len)
{
	return len >= sizeof(MAGIC) && memcmp(bytes, MAGIC, sizeof(MAGIC)) == 0;
}

static void write_head(uint8_t out[static HEAD_BYTES], const struct head *h)
{
	struct writer w;

	writer_init(&w, out, HEAD_BYTES);
	writer_bytes(&w, MAGIC, sizeof(MAGIC));
	writer_bytes(&w, h->election_id, sizeof(h->election_id));
	writer_bytes(&w, h->tip, sizeof(h->tip));
	writer_u64(&w, h->height);
	writer_u64(&w, h->size);
	writer_u32(&w, h->number);
	writer_u32(&w, h->count);
}

static enum status read_head(struct head *h, const char *path)
{
	uint8_t bytes[HEAD_BYTES], magic[sizeof(MAGIC)];
	struct reader r;
	FILE *f = fopen(path, "rbe");
	size_t len = f == NULL ? 0 : fread(bytes, 1, sizeof(bytes), f);
	enum status st;

	if (f != NULL)
		(void)fclose(f);
	reader_init(&r, bytes, len);
	if ((st = reader_bytes(&r, magic, sizeof(magic))) != ST_OK ||
	    (st = reader_bytes(&r, h->election_id, sizeof(h->election_id))) != ST_OK ||
	    (st = reader_bytes(&r, h->tip, sizeof(h->tip))) != ST_OK ||
	    (st = reader_u64(&r, &h->height)) != ST_OK || (st = reader_u64(&r, &h->size)) != ST_OK ||
	    (st = reader_u32(&r, &h->number)) != ST_OK || (st = reader_u32(&r, &h->count)) != ST_OK)
		return st;
	return h->number > 0 && h->number <= h->count && h->count <= PARTS_MAX ? ST_OK : ST_FORMAT;
}

enum status usb_part_take(struct file_set *s, const char *path)
{
	struct usb_part *more = realloc(s->parts, (s->parts_len + 1) * sizeof(*more));
	struct usb_part new;

	if (more == NULL)
		return ST_NO_MEMORY;
	s->parts = more;
	if (read_head(&new.header, path) != ST_OK) {
		s->broken++;
		return ST_OK;
	}
	if ((new.path = strdup(path)) == NULL)
		return ST_NO_MEMORY;
	more[s->parts_len++] = new;
	return ST_OK;
}

void usb_parts_free(struct file_set *s)
{
	for (size_t i = 0; i < s->parts_len; i++)
		free(s->parts[i].path);
	free(s->parts);
	s->parts = NULL;
	s->parts_len = 0;
}

/* --- reassembling ---------------------------------------------------------------------------- */

static const struct usb_part *find(const struct file_set *s, const struct head *like,
                                   uint32_t number)
{
	for (size_t i = 0; i < s->parts_len; i++) {
		const struct head *h = &s->parts[i].header;

		if (h->number == number && h->count == like->count && h->size == like->size &&
		    memcmp(h->tip, like->tip, sizeof(h->tip)) == 0)
			return &s->parts[i];
	}
	return NULL;
}

static bool is_known(const struct file_set *s, const struct head *h)
{
	for (size_t i = 0; i < s->chains_len; i++)
		if (s->chains[i].size == h->size && memcmp(s->chains[i].tip, h->tip, sizeof(h->tip)) == 0)
			return true;
	return false;
}

static enum status append(FILE *to, const char *path, uint8_t *buffer)
{
	FILE *from = fopen(path, "rbe");
	size_t len;
	bool is_whole = from != NULL && fseek(from, HEAD_BYTES, SEEK_SET) == 0;

	while (is_whole && (len = fread(buffer, 1, CHUNK_BYTES, from)) > 0)
		is_whole = fwrite(buffer, 1, len, to) == len;
	is_whole = is_whole && ferror(from) == 0;
	if (from != NULL)
		(void)fclose(from);
	return is_whole ? ST_OK : ST_IO;
}

static enum status join(struct file_set *s, const struct head *h)
{
	char path[LIMIT_PATH_BYTES], name[64];
	uint8_t *buffer = malloc(CHUNK_BYTES);
	FILE *to = NULL;
	enum status st = ST_NO_MEMORY;

	(void)snprintf(name, sizeof(name), "of-parts-%" PRIu64 "-%" PRIu64 ".kalpis", h->height,
	               h->size);
	if (buffer != NULL)
		st = file_join(path, sizeof(path), s->store, name);

	if (st == ST_OK && (to = fopen(path, "wbe")) == NULL)
		st = ST_IO;
	for (uint32_t i = 1; i <= h->count && st == ST_OK; i++)
		st = append(to, find(s, h, i)->path, buffer);
	if (to != NULL && fclose(to) != 0)
		st = ST_IO;
	free(buffer);
	return st == ST_OK ? file_set_take_chain(s, path) : st;
}

enum status usb_parts_join(struct file_set *s)
{
	for (size_t i = 0; i < s->parts_len; i++) {
		const struct head *h = &s->parts[i].header;
		uint32_t have = 0;
		enum status st;

		while (have < h->count && find(s, h, have + 1) != NULL)
			have++;
		if (h->number != 1 || have < h->count || is_known(s, h))
			continue;
		if ((st = file_make_folder(s->store, FILE_PUBLIC)) != ST_OK && st != ST_EXISTS)
			return st;
		if ((st = join(s, h)) != ST_OK)
			return st;
	}
	return ST_OK;
}

/* --- splitting ------------------------------------------------------------------------------- */

/* Writes one piece under a temporary name, renames it when it is complete, and reads it back. */
static enum status write_part(const char *path, const struct head *h,
                              const struct file_copy_source *part)
{
	char temp[LIMIT_PATH_BYTES + 8];
	uint8_t head[HEAD_BYTES];
	enum status st;
	int fd;

	(void)snprintf(temp, sizeof(temp), "%s.new", path);
	if ((fd = open(temp, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644)) < 0)
		return file_status(errno);
	write_head(head, h);
	if ((st = file_copy_write(fd,
	                          &(struct file_copy_source){ .bytes = head, .len = HEAD_BYTES })) ==
	    ST_OK)
		st = file_copy_write(fd, part);
	if (fsync(fd) != 0)
		st = ST_IO;
	if (close(fd) != 0 || (st == ST_OK && rename(temp, path) != 0))
		st = ST_IO;
	if (st != ST_OK)
		(void)unlink(temp);
	return st == ST_OK ? usb_read_back(path, HEAD_BYTES, part) : st;
}

enum status usb_parts_write(struct file_set *s, const char *folder, const struct chain_copy *chain,
                            const struct file_copy_source *archive)
{
	const uint64_t each = s->part_max - HEAD_BYTES, len = archive->len;
	struct head h = { .height = chain->height, .size = len,
	                  .count = (uint32_t)((len + each - 1) / each) };
	char path[LIMIT_PATH_BYTES], name[96];
	enum status st = ST_OK;

	memcpy(h.election_id, chain->election_id, sizeof(h.election_id));
	memcpy(h.tip, chain->tip, sizeof(h.tip));
	for (h.number = 1; h.number <= h.count && st == ST_OK; h.number++) {
		const uint64_t from = (h.number - 1) * each, left = len - from;
		const struct file_copy_source part = { .fd = archive->fd, .offset = from,
		                                      .len = left < each ? left : each };

		if (find(s, &h, h.number) != NULL)
			continue;
		/* The name includes the size, so it cannot clash with an archive of the same height. */
		(void)snprintf(name, sizeof(name), "election-%06" PRIu64 "-%" PRIu64
		               "-part-%u-of-%u.kalpis", h.height, h.size, h.number, h.count);
		if ((st = file_join(path, sizeof(path), folder, name)) == ST_OK)
			st = write_part(path, &h, &part);
		if (st == ST_OK)   /* so that a later save skips it, or deletes it */
			st = usb_part_take(s, path);
	}
	return st;
}

void usb_parts_remove(const struct file_set *s, const struct chain_copy *chain)
{
	for (size_t i = 0; i < s->parts_len; i++) {
		const struct head *h = &s->parts[i].header;

		if (h->height <= chain->height && memcmp(h->election_id, chain->election_id, 32) == 0 &&
		    (h->size != chain->size || memcmp(h->tip, chain->tip, 32) != 0))
			(void)unlink(s->parts[i].path);
	}
}
