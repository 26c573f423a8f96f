/*
 * progress.c: redraws a progress line in place, once the work has taken two seconds.
 */
#include "common/base/progress.h"

#include "common/base/clock.h"

#include <stdio.h>
#include <unistd.h>

enum { QUIET_MS = 2000, EACH_MS = 200, POLL_EVERY = 64 };

void progress_begin(struct progress *p, const char *what, size_t of)
{
	*p = (struct progress){ .what = what, .of = of, .began_ms = clock_mono_ms(),
	                        .is_seen = isatty(STDERR_FILENO) == 1 };
}

/* Estimates the remaining time from the average rate so far. */
static unsigned int seconds_left(const struct progress *p, size_t done, uint64_t now)
{
	return (unsigned int)((now - p->began_ms) * (p->of - done) / done / 1000) + 1;
}

static bool is_due(struct progress *p)
{
	uint64_t now = clock_mono_ms();

	if (now - p->began_ms < QUIET_MS || now - p->shown_ms < EACH_MS)
		return false;
	p->shown_ms = now;
	return true;
}

void progress_step(struct progress *p, size_t done)
{
	if (!p->is_seen || done == 0 || done % POLL_EVERY != 0 || !is_due(p))
		return;
	if (p->of > done)
		(void)fprintf(stderr, "\r%zu of %zu %s, %u s to go \x1b[K", done, p->of, p->what,
		              seconds_left(p, done, p->shown_ms));
	else
		(void)fprintf(stderr, "\r%zu %s \x1b[K", done, p->what);
	(void)fflush(stderr);
}

void progress_share(struct progress *p, size_t done)
{
	if (!p->is_seen || done >= p->of || !is_due(p))
		return;
	(void)fprintf(stderr, "\r%s: %u%% \x1b[K", p->what,
	              (unsigned int)((uint64_t)done * 100 / p->of));
	(void)fflush(stderr);
}

void progress_announce(struct progress *p, const char *what, bool is_slow)
{
	progress_begin(p, what, 0);
	if (!p->is_seen || !is_slow)
		return;
	p->shown_ms = p->began_ms;
	(void)fprintf(stderr, "\r%s ... \x1b[K", what);
	(void)fflush(stderr);
}

void progress_end(struct progress *p)
{
	if (p->shown_ms > 0)
		(void)fputs("\r\x1b[K", stderr);
	p->shown_ms = 0;
	p->is_seen = false;
}
