/*
 * sink.c: buffers the output that the reader has not accepted yet, and drops whole lines when the
 * buffer is full.
 */
#include "common/base/sink.h"

#include "common/base/clock.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

static bool is_ready(int fd, int wait_ms)
{
	struct pollfd p = { .fd = fd, .events = POLLOUT };

	return poll(&p, 1, wait_ms) > 0;
}

/*
 * Writes without blocking.  A terminal can accept part of the data and then block, even after poll,
 * so O_NONBLOCK is needed.  The flag is shared with the shell and other programs on the terminal,
 * so it is set only for this one write.
 */
static ssize_t write_now(int fd, const char *p, size_t len)
{
	int flags = fcntl(fd, F_GETFL), was;
	ssize_t n;

	if (flags < 0 || !is_ready(fd, 0)) {
		errno = flags < 0 ? errno : EAGAIN;
		return -1;
	}
	if ((flags & O_NONBLOCK) != 0)
		return write(fd, p, len);
	(void)fcntl(fd, F_SETFL, flags | O_NONBLOCK);
	n = write(fd, p, len);
	was = errno;
	(void)fcntl(fd, F_SETFL, flags);
	errno = was;
	return n;
}

void sink_flush(struct sink *s)
{
	size_t done = 0;

	while (done < s->len && s->fd >= 0 && !s->failed) {
		ssize_t n = write_now(s->fd, s->waiting + done, s->len - done);

		if (n > 0)
			done += (size_t)n;
		else if (n == 0 || errno == EAGAIN)
			break;
		else if (errno != EINTR)
			s->failed = true;
	}
	if (s->fd < 0 || s->failed)
		done = s->len;
	s->len -= done;
	memmove(s->waiting, s->waiting + done, s->len);
}

bool sink_has_room(const struct sink *s, size_t len)
{
	return len <= SINK_BYTES - s->len;
}

bool sink_put(struct sink *s, const char *lines, size_t len)
{
	sink_flush(s);
	if (!sink_has_room(s, len)) {
		s->dropped++;
		return false;
	}
	memcpy(s->waiting + s->len, lines, len);
	s->len += len;
	sink_flush(s);
	return true;
}

void sink_end(struct sink *s, unsigned int wait_ms)
{
	uint64_t now = clock_mono_ms(), end = now + wait_ms;

	for (sink_flush(s); s->len > 0 && now < end; now = clock_mono_ms()) {
		(void)is_ready(s->fd, (int)(end - now));
		sink_flush(s);
	}
}

/* --- stdio stream ---------------------------------------------------------------------------- */

static ssize_t stream_write(void *cookie, const char *p, size_t len)
{
	struct sink *s = cookie;

	(void)sink_put(s, p, len);
	if (!s->failed)
		return (ssize_t)len;
	errno = EPIPE;
	return 0;
}

FILE *sink_stream(struct sink *s)
{
	const cookie_io_functions_t calls = { .write = stream_write };
	FILE *f = fopencookie(s, "w", calls);

	if (f != NULL && setvbuf(f, NULL, _IOLBF, SINK_BYTES / 4) != 0) {
		(void)fclose(f);
		return NULL;
	}
	return f;
}
