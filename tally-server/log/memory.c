/*
 * memory.c: a text with one election a line, and a small mark in the data folder.
 */
#include "tally-server/log/memory.h"

#include "common/base/file.h"
#include "common/base/reader.h"
#include "common/base/writer.h"
#include "common/text/hex.h"
#include "common/text/number.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

/* A mark is two numbers and their CRC-32C, in one sector: it is there whole, or the one before. */
enum { ID_DIGITS = 64, MARK_ID_BYTES = 8, MARK_BYTES = 20 };

struct line {
	const char *text;
	size_t len;                   /* without the line feed */
	uint8_t election_id[32];
	struct memory memory;
};

/* "12 34" */
static enum status read_numbers(struct memory *out, const char *text, size_t len)
{
	const char *space = memchr(text, ' ', len);
	size_t first = space == NULL ? 0 : (size_t)(space - text);
	enum status st;

	if (space == NULL)
		return ST_FORMAT;
	if ((st = number_decode(&out->votes, text, first, UINT64_MAX)) != ST_OK)
		return st;
	return number_decode(&out->node, space + 1, len - first - 1, UINT64_MAX);
}

/* The next line of *text.  ST_NOT_FOUND at the end. */
static enum status next_line(struct line *out, const char **text)
{
	const char *end = strchr(*text, '\n');

	if (**text == '\0')
		return ST_NOT_FOUND;
	if (end == NULL || end - *text < ID_DIGITS + 2 || (*text)[ID_DIGITS] != ' ')
		return ST_FORMAT;
	out->text = *text;
	out->len = (size_t)(end - *text);
	*text = end + 1;
	if (hex_decode(out->election_id, sizeof(out->election_id), out->text, ID_DIGITS) != ST_OK)
		return ST_FORMAT;
	return read_numbers(&out->memory, out->text + ID_DIGITS + 1, out->len - ID_DIGITS - 1);
}

/* The whole file; an empty text when there is none. */
static enum status read_all(char **out, const char *path)
{
	uint8_t *bytes = NULL;
	size_t len = 0;
	enum status st = file_read(path, &bytes, &len, MEMORY_BYTES_MAX);

	*out = NULL;
	if (st == ST_NOT_FOUND) {
		*out = strdup("");
		return *out == NULL ? ST_NO_MEMORY : ST_OK;
	}
	/* It is never written empty: what it said is lost. */
	if (st == ST_OK && (len == 0 || strlen((char *)bytes) != len))
		st = ST_FORMAT;
	if (st != ST_OK) {
		free(bytes);
		return st;
	}
	*out = (char *)bytes;
	return ST_OK;
}

enum status memory_read(const char *path, const uint8_t election_id[static 32], bool *known,
                        struct memory *out)
{
	struct line line;
	const char *at;
	char *text;
	enum status st;

	*known = false;
	*out = (struct memory){ 0 };
	if ((st = read_all(&text, path)) != ST_OK)
		return st;
	at = text;
	while ((st = next_line(&line, &at)) == ST_OK)
		if (memcmp(line.election_id, election_id, sizeof(line.election_id)) == 0) {
			*known = true;
			*out = line.memory;
		}
	free(text);
	return st == ST_NOT_FOUND ? ST_OK : st;
}

static enum status write_lines(FILE *f, const char *text, const uint8_t *election_id,
                               const struct memory *m)
{
	struct memory most = *m;
	char hex[ID_DIGITS + 1];
	struct line line;
	enum status st;

	while ((st = next_line(&line, &text)) == ST_OK)
		if (memcmp(line.election_id, election_id, sizeof(line.election_id)) != 0) {
			(void)fprintf(f, "%.*s\n", (int)line.len, line.text);
		} else {
			most.votes = MAX(most.votes, line.memory.votes);
			most.node = MAX(most.node, line.memory.node);
		}
	if (st != ST_NOT_FOUND)
		return st;
	hex_encode(hex, election_id, 32);
	(void)fprintf(f, "%s %" PRIu64 " %" PRIu64 "\n", hex, most.votes, most.node);
	return ST_OK;
}

enum status memory_write(const char *path, const uint8_t election_id[static 32],
                         const struct memory *m)
{
	char *text, *bytes = NULL;
	size_t len = 0;
	FILE *f;
	enum status st;

	if ((st = read_all(&text, path)) != ST_OK)
		return st;
	f = open_memstream(&bytes, &len);
	st = f == NULL ? ST_NO_MEMORY : write_lines(f, text, election_id, m);
	if (f != NULL && fclose(f) != 0)
		st = ST_NO_MEMORY;
	if (st == ST_OK && len > MEMORY_BYTES_MAX)
		st = ST_LIMIT;
	if (st == ST_OK)
		st = file_write(path, bytes, len, FILE_REPLACE, FILE_PRIVATE);
	free(bytes);
	free(text);
	return st;
}

/* --- the mark --------------------------------------------------------------------------------- */

/* "MEMORY.0123456789abcdef": of the election's id, which two elections of one key never share. */
static enum status mark_path(char out[static LIMIT_PATH_BYTES], const char *path,
                             const uint8_t election_id[static 32])
{
	char hex[2 * MARK_ID_BYTES + 1];
	int len;

	hex_encode(hex, election_id, MARK_ID_BYTES);
	len = snprintf(out, LIMIT_PATH_BYTES, "%s.%s", path, hex);
	return len < 0 || len >= LIMIT_PATH_BYTES ? ST_LIMIT : ST_OK;
}

enum status memory_mark_open(int *fd, const char *path, const uint8_t election_id[static 32])
{
	char name[LIMIT_PATH_BYTES];
	enum status st = mark_path(name, path, election_id);

	*fd = -1;
	if (st != ST_OK)
		return st;
	*fd = open(name, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW | O_NOCTTY, 0600);
	return *fd < 0 ? file_status(errno) : ST_OK;
}

static void decode_mark(struct wal_reach *out, const uint8_t *bytes, size_t len)
{
	struct wal_reach reach;
	struct reader r;
	uint32_t crc;

	reader_init(&r, bytes, len);
	if (reader_u64(&r, &reach.instance) == ST_OK && reader_u64(&r, &reach.next) == ST_OK &&
	    reader_u32(&r, &crc) == ST_OK && reader_end(&r) == ST_OK &&
	    crc == wal_crc32c(0, bytes, MARK_BYTES - sizeof(crc)))
		*out = reach;
}

enum status memory_mark_read(struct wal_reach *out, const char *path,
                             const uint8_t election_id[static 32])
{
	uint8_t bytes[MARK_BYTES + 1];
	enum status st = ST_OK;
	ssize_t len;
	int fd;

	*out = (struct wal_reach){ 0 };
	if ((st = memory_mark_open(&fd, path, election_id)) != ST_OK)
		return st;
	len = pread(fd, bytes, sizeof(bytes), 0);
	/* What it says now must outlive whatever becomes of this start. */
	if (len < 0 || fdatasync(fd) != 0)
		st = ST_IO;
	else
		decode_mark(out, bytes, (size_t)len);
	(void)close(fd);
	return st;
}

enum status memory_mark(int fd, const struct wal_reach *reach)
{
	uint8_t bytes[MARK_BYTES];
	struct writer w;
	ssize_t done;

	writer_init(&w, bytes, sizeof(bytes));
	writer_u64(&w, reach->instance);
	writer_u64(&w, reach->next);
	writer_u32(&w, wal_crc32c(0, bytes, w.pos));
	do
		done = pwrite(fd, bytes, sizeof(bytes), 0);
	while (done < 0 && errno == EINTR);
	return done == (ssize_t)sizeof(bytes) ? ST_OK : ST_IO;
}
