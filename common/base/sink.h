/*
 * sink.h: non-blocking line output to a terminal, pipe or journal, for programs that must not wait
 * for the reader.
 *
 * A terminal stops reading when the user presses Ctrl-S or selects text.  Unwritten output is then
 * buffered here.  When the buffer is full, whole lines are dropped and counted.
 *
 * Invariant: lines are written whole and in order, and only sink_end blocks.
 */
#ifndef KALPIS_BASE_SINK_H
#define KALPIS_BASE_SINK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

enum { SINK_BYTES = 64 << 10 };

struct sink {
	int fd;                       /* if negative, output is discarded */
	bool failed;                  /* a write failed (e.g. EPIPE); output is now discarded */
	uint64_t dropped;             /* dropped sink_put calls; the caller reports and resets it */
	size_t len;
	char waiting[SINK_BYTES];     /* len bytes that are not written yet */
};

/* Queues whole lines and tries to write them.  Returns false if they were dropped. */
bool sink_put(struct sink *s, const char *lines, size_t len);
/* Would len more bytes fit in the buffer? */
bool sink_has_room(const struct sink *s, size_t len);
/* Writes as much buffered output as is possible without blocking. */
void sink_flush(struct sink *s);
/* Flushes the buffer at program exit, waiting for at most wait_ms. */
void sink_end(struct sink *s, unsigned int wait_ms);

/*
 * Returns a line-buffered stdio stream that writes to s, or NULL if memory runs out.  Once s has
 * failed, writes to the stream fail with EPIPE.
 */
FILE *sink_stream(struct sink *s);

#endif
