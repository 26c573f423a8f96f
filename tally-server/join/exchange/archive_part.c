/*
 * archive_part.c: finds how far earlier transfers have come (archive_part.h).
 */
#include "tally-server/join/exchange/archive_part.h"

#include "common/base/file_copy.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/param.h>
#include <unistd.h>

#define PART "in/part-%u"

/* The bytes of the archive from `start` to `end`; all zeros if a part is of no use. */
struct span {
	uint64_t start, end;
};

static struct span useful_span(int fd, uint64_t own_end, uint64_t limit, bool only_blocks)
{
	const uint64_t start = archive_tail_offset(fd), size = (uint64_t)lseek(fd, 0, SEEK_END);
	struct archive_peek record;
	uint64_t len = only_blocks ? TAIL_HEAD_BYTES : size, end;

	if (start == 0 || start > own_end)
		return (struct span){ 0, 0 };
	while (len < size && archive_peek(&record, fd, len) && record.kind == ARCHIVE_BLOCK)
		len += record.len;
	end = start + MIN(len, size) - TAIL_HEAD_BYTES;
	return end > own_end && end <= limit ? (struct span){ start, end } : (struct span){ 0, 0 };
}

/* Replaces the part at `fd` with the longest useful one of another host, if that is longer. */
static bool borrow(int fd, struct span *have, const struct member *m, unsigned int slot,
                   const struct part_wish *wish)
{
	struct file_copy_source best = { .fd = -1 };

	for (unsigned int other = 0; other < SLOT_HOSTS && wish->borrow_end > 0; other++) {
		const int from = other == slot ?
		                     -1 :
		                     open(member_path(m, PART, other).text, O_RDONLY | O_CLOEXEC);
		const struct span s = useful_span(from, wish->own_end, wish->borrow_end, true);

		(void)close(s.end > have->end ? best.fd : from);
		if (s.end > have->end) {
			best = (struct file_copy_source){ .fd = from,
				                              .len = TAIL_HEAD_BYTES + s.end - s.start };
			*have = s;
		}
	}
	if (best.fd < 0)
		return false;
	if (lseek(fd, 0, SEEK_SET) != 0 || file_copy_write(fd, &best) != ST_OK ||
	    archive_tail_offset(fd) != have->start)
		*have = (struct span){ 0, 0 }; /* its thread has just started again */
	(void)close(best.fd);
	return have->end > 0;
}

enum status archive_part_open(struct archive_part *out, const struct member *m, unsigned int slot,
                              const struct part_wish *wish)
{
	const int fd = open(member_path(m, PART, slot).text, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
	struct span have = useful_span(fd, wish->own_end, wish->size, !wish->is_same_offer);
	off_t len;

	if (fd < 0)
		return file_status(errno);
	out->is_borrowed = borrow(fd, &have, m, slot, wish);
	out->is_new = out->is_borrowed || have.end == 0;
	out->offset = have.end > 0 ? have.end : wish->own_end;
	len = have.end > 0 ? (off_t)(TAIL_HEAD_BYTES + have.end - have.start) : 0;
	if (ftruncate(fd, len) != 0 || lseek(fd, len, SEEK_SET) != len ||
	    (out->file = fdopen(fd, "wb")) == NULL) {
		(void)close(fd);
		return ST_IO;
	}
	if (len == 0)
		archive_tail_begin(out->file, wish->own_end);
	return ST_OK;
}

enum status archive_part_deliver(const struct member *m, unsigned int slot)
{
	return rename(member_path(m, PART, slot).text,
	              member_path(m, MEMBER_PEER_ARCHIVE, slot).text) == 0 ?
	           ST_OK :
	           file_status(errno);
}

void archive_part_remove(const struct member *m, unsigned int slot)
{
	(void)unlink(member_path(m, PART, slot).text);
}
