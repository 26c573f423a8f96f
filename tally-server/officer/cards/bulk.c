/*
 * bulk.c: writes the many files of a batch of voting cards without syncing each one, and syncs the
 * file system once at the end.
 */
#include "tally-server/officer/cards/bulk.h"

#include "crypto/mem.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { BUFFER_BYTES = 1 << 15 };

static enum status write_all(int fd, const char *p, size_t len)
{
	while (len > 0) {
		ssize_t n = write(fd, p, len);

		if (n < 0 && errno != EINTR)
			return file_status(errno);
		p += n > 0 ? n : 0;
		len -= n > 0 ? (size_t)n : 0;
	}
	return ST_OK;
}

static int create(const char *path)
{
	return open(path, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0600);
}

enum status bulk_write(const char *path, const void *p, size_t len, enum file_access access)
{
	int fd = create(path);
	enum status st;

	if (fd < 0)
		return file_status(errno);
	st = write_all(fd, p, len);
	if (access == FILE_PUBLIC)
		(void)fchmod(fd, 0644);   /* may fail on a file system without permissions */
	return close(fd) != 0 && st == ST_OK ? file_status(errno) : st;
}

enum status bulk_sync(const char *folder)
{
	int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	enum status st;

	if (fd < 0)
		return file_status(errno);
	st = syncfs(fd) == 0 ? ST_OK : file_status(errno);
	(void)close(fd);   /* read-only, so nothing can be lost */
	return st;
}

enum status bulk_begin(struct bulk *b, const char *path)
{
	*b = (struct bulk){ .room = mem_secret_alloc(BUFFER_BYTES), .fd = -1 };
	if (b->room == NULL)
		return ST_NO_MEMORY;
	b->fd = create(path);
	return b->fd < 0 ? file_status(errno) : ST_OK;
}

static enum status flush(struct bulk *b)
{
	enum status st = write_all(b->fd, b->room, b->len);

	b->len = 0;
	return st;
}

enum status bulk_add(struct bulk *b, const void *p, size_t len)
{
	enum status st = b->len + len > BUFFER_BYTES ? flush(b) : ST_OK;

	if (st != ST_OK || len > BUFFER_BYTES)
		return st != ST_OK ? st : ST_LIMIT;
	memcpy(b->room + b->len, p, len);
	b->len += len;
	return ST_OK;
}

enum status bulk_end(struct bulk *b)
{
	enum status st = flush(b);

	if (close(b->fd) != 0 && st == ST_OK)
		st = file_status(errno);
	b->fd = -1;
	return st;
}

void bulk_drop(struct bulk *b)
{
	if (b->room == NULL)
		return;
	if (b->fd >= 0)
		(void)close(b->fd);   /* the file is abandoned, so errors do not matter */
	mem_secret_free(b->room);
	*b = (struct bulk){ .room = NULL };
}
