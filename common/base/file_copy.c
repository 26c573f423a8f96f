/*
 * file_copy.c: copies and compares files in fixed-size chunks.
 */
#include "common/base/file_copy.h"

#include "common/base/file.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { CHUNK_BYTES = 1 << 15 };

enum status file_copy_open(struct file_copy_source *out, const char *path)
{
	struct stat info;

	*out = (struct file_copy_source){ .fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK) };
	if (out->fd < 0)
		return ST_NOT_FOUND;
	if (fstat(out->fd, &info) != 0 || !S_ISREG(info.st_mode) || info.st_size <= 0) {
		(void)close(out->fd);
		return ST_IO;
	}
	out->len = (uint64_t)info.st_size;
	return ST_OK;
}

static size_t chunk_len(const struct file_copy_source *s, uint64_t at)
{
	return s->len - at < CHUNK_BYTES ? (size_t)(s->len - at) : (size_t)CHUNK_BYTES;
}

static enum status read_chunk(uint8_t out[static CHUNK_BYTES], const struct file_copy_source *s,
                              uint64_t at)
{
	const size_t len = chunk_len(s, at);

	if (s->bytes != NULL) {
		memcpy(out, s->bytes + at, len);
		return ST_OK;
	}
	for (size_t done = 0; done < len; ) {
		ssize_t n = pread(s->fd, out + done, len - done, (off_t)(s->offset + at + done));

		if (n > 0)
			done += (size_t)n;
		else if (n == 0 || errno != EINTR)
			return ST_IO;
	}
	return ST_OK;
}

enum status file_copy_write(int fd, const struct file_copy_source *from)
{
	uint8_t chunk[CHUNK_BYTES];

	for (uint64_t at = 0; at < from->len; ) {
		ssize_t n;

		if (read_chunk(chunk, from, at) != ST_OK)
			return ST_IO;
		n = write(fd, chunk, chunk_len(from, at));
		if (n > 0)
			at += (uint64_t)n;
		else if (n == 0 || errno != EINTR)
			return n == 0 ? ST_IO : file_status(errno);
	}
	return ST_OK;
}

enum status file_copy_check(const char *path, uint64_t skip, const struct file_copy_source *from)
{
	uint8_t wanted[CHUNK_BYTES], found[CHUNK_BYTES];
	struct file_copy_source copy;
	enum status st = file_copy_open(&copy, path);

	if (st != ST_OK)
		return st;
	(void)posix_fadvise(copy.fd, 0, 0, POSIX_FADV_DONTNEED);   /* only a hint */
	if (copy.len != skip + from->len)
		st = ST_CONFLICT;
	copy.offset = skip;
	copy.len = from->len;
	for (uint64_t at = 0; st == ST_OK && at < from->len; at += CHUNK_BYTES)
		if ((st = read_chunk(wanted, from, at)) == ST_OK &&
		    (st = read_chunk(found, &copy, at)) == ST_OK &&
		    memcmp(wanted, found, chunk_len(from, at)) != 0)
			st = ST_CONFLICT;
	(void)close(copy.fd);
	return st;
}

enum status file_copy_create(const char *path, const struct file_copy_source *from)
{
	char temp[LIMIT_PATH_BYTES];
	struct stat info;
	enum status st;
	int fd;

	if (from->bytes != NULL)
		return file_write(path, from->bytes, (size_t)from->len, FILE_SAME, FILE_PUBLIC);
	if (lstat(path, &info) == 0)
		return S_ISREG(info.st_mode) && file_copy_check(path, 0, from) == ST_OK ? ST_OK : ST_EXISTS;
	if ((st = file_temp(&fd, temp, path)) != ST_OK)
		return st;
	st = file_copy_write(fd, from);
	(void)fchmod(fd, 0644);   /* may fail: FAT has no permissions */
	if (st == ST_OK && fsync(fd) != 0)
		st = file_status(errno);
	if (close(fd) != 0 && st == ST_OK)
		st = file_status(errno);
	if (st == ST_OK)
		st = file_name(temp, path, FILE_NEW);
	if (st != ST_OK)
		(void)unlink(temp);
	return st;
}
