/*
 * archive_tail.c: appends a tail with a redo log (archive_tail.h).  The tail itself is the log: it
 * is renamed to REDO before the archive is touched, and removed once the archive is on the disk.
 */
#include "tally-server/join/archive_tail.h"

#include "common/base/file_copy.h"
#include "common/base/part.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

#define REDO_FOLDER "work/service"
#define REDO REDO_FOLDER "/redo"
#define REDO_LOCK REDO_FOLDER "/redo.lock"

/* How long to wait for readers before the whole archive is copied instead.  Others fetch a host's
 * archive, but nobody waits for that of a voting machine. */
enum { HOST_PATIENCE_MS = 1000, MACHINE_PATIENCE_MS = 20000, POLL_MS = 10 };

void archive_tail_begin(FILE *tail, uint64_t offset)
{
	uint8_t head[TAIL_HEAD_BYTES];
	struct writer w;

	if (offset == ARCHIVE_MAGIC_BYTES) {
		archive_write_begin(&(struct archive_writer){ .file = NULL }, tail);
		return;
	}
	writer_init(&w, head, sizeof(head));
	writer_u64(&w, offset);
	(void)fwrite(head, 1, sizeof(head), tail);
}

uint64_t archive_tail_offset(int fd)
{
	uint8_t head[TAIL_HEAD_BYTES];
	struct reader r;
	uint64_t offset;

	if (pread(fd, head, sizeof(head), 0) != (ssize_t)sizeof(head))
		return 0;
	if (archive_is(head, sizeof(head)))
		return ARCHIVE_MAGIC_BYTES;
	reader_init(&r, head, sizeof(head));
	return reader_u64(&r, &offset) == ST_OK ? offset : 0;
}

/* On success, *out is what follows the offset, and the caller closes out->fd. */
static enum status open_tail(struct file_copy_source *out, uint64_t *offset, const char *path)
{
	const enum status st = file_copy_open(out, path);

	if (st != ST_OK)
		return st;
	if ((*offset = archive_tail_offset(out->fd)) == 0) {
		(void)close(out->fd);
		return ST_FORMAT;
	}
	out->offset = TAIL_HEAD_BYTES;
	out->len -= TAIL_HEAD_BYTES;
	return ST_OK;
}

enum status archive_tail_join(const char *path, const struct member *m, const char *tail)
{
	struct file_copy_source front = { .fd = -1 }, rest;
	struct part joined = { .file = NULL };
	enum status st = open_tail(&rest, &front.len, tail);

	if (st != ST_OK)
		return st;
	front.fd = open(member_path(m, MEMBER_ARCHIVE).text, O_RDONLY | O_CLOEXEC);
	if ((st = part_open(&joined, path)) == ST_OK &&
	    (st = file_copy_write(fileno(joined.file), &front)) == ST_OK &&
	    (st = file_copy_write(fileno(joined.file), &rest)) == ST_OK &&
	    (st = part_sync(&joined)) == ST_OK)
		st = part_name(&joined, true);
	part_drop(&joined);
	(void)close(front.fd);
	(void)close(rest.fd);
	return st;
}

/* The kernel signals a reader's arrival, and SIGURG is ignored by default. */
static bool take_lease(int fd, int patience_ms)
{
	if (fcntl(fd, F_SETSIG, SIGURG) != 0)
		return false;
	for (int waited = 0; fcntl(fd, F_SETLEASE, F_WRLCK) != 0; waited += POLL_MS) {
		if (errno != EAGAIN || waited >= patience_ms)
			return false;
		(void)usleep(POLL_MS * 1000);
	}
	return true;
}

/* Returns ST_AGAIN, with the archive unchanged, if there is no lease or no room.  Room is reserved
 * first, so that a full disk cannot leave the archive half written. */
static enum status write_in_place(const char *archive, const char *tail, int patience_ms)
{
	struct file_copy_source rest;
	uint64_t offset;
	int fd;
	enum status st = open_tail(&rest, &offset, tail);

	if (st != ST_OK)
		return st;
	fd = open(archive, O_RDWR | O_CLOEXEC);
	if (fd < 0 || lseek(fd, 0, SEEK_END) < (off_t)offset ||
	    fallocate(fd, FALLOC_FL_KEEP_SIZE, (off_t)offset, (off_t)rest.len) != 0 ||
	    !take_lease(fd, patience_ms))
		st = ST_AGAIN;
	else if (lseek(fd, (off_t)offset, SEEK_SET) < 0 || file_copy_write(fd, &rest) != ST_OK ||
	         ftruncate(fd, (off_t)(offset + rest.len)) != 0 || fdatasync(fd) != 0)
		st = ST_IO;
	(void)close(fd);
	(void)close(rest.fd);
	return st;
}

/* A log that returns after a power cut writes the same bytes again.  So its removal needs a sync
 * only before the archive changes, which the next log's name or archive_tail_replace provides. */
static enum status redo(const struct member *m, bool is_in_place)
{
	const struct member_path archive = member_path(m, MEMBER_ARCHIVE), log = member_path(m, REDO);
	const int patience_ms = m->slot < SLOT_HOSTS ? HOST_PATIENCE_MS : MACHINE_PATIENCE_MS;
	enum status st = is_in_place ? write_in_place(archive.text, log.text, patience_ms) : ST_AGAIN;

	if (st == ST_AGAIN)
		st = archive_tail_join(archive.text, m, log.text);
	if (st != ST_OK)
		return st;
	return unlink(log.text) == 0 ? ST_OK : ST_IO;
}

enum status archive_tail_append(const struct member *m, const char *tail, bool is_over)
{
	int lock;
	enum status st = member_wait_for_lock(&lock, member_path(m, REDO_LOCK).text);

	if (st != ST_OK)
		return st;
	if ((st = file_name(tail, member_path(m, REDO).text, FILE_REPLACE)) == ST_OK)
		st = redo(m, !is_over);
	file_unlock(lock);
	return st;
}

enum status archive_tail_replace(const struct member *m, const char *path)
{
	const struct member_path own = member_path(m, MEMBER_ARCHIVE);
	struct stat old, new;
	enum status st = ST_OK;

	if (stat(own.text, &old) == 0) {
		if (stat(path, &new) == 0 && old.st_ino == new.st_ino)
			return ST_OK;
		st = file_sync_folder(member_path(m, REDO_FOLDER).text);
	}
	if (st == ST_OK)
		st = member_link(path, own.text);
	return st == ST_OK ? file_sync_folder(member_path(m, MEMBER_OUT).text) : st;
}

enum status archive_tail_recover(const struct member *m)
{
	const struct member_path log = member_path(m, REDO);
	int lock;
	enum status st;

	if (!file_is_there(log.text))
		return ST_OK;
	if ((st = member_wait_for_lock(&lock, member_path(m, REDO_LOCK).text)) != ST_OK)
		return st;
	if (file_is_there(log.text) && file_is_there(member_path(m, MEMBER_ARCHIVE).text))
		st = redo(m, false);
	else
		(void)unlink(log.text);
	file_unlock(lock);
	return st;
}
