/*
 * progress.h: a one-line progress indicator for slow operations.
 *
 * Invariant: nothing is written unless standard error is a terminal and the operation has already
 * taken two seconds, or is expected to.
 */
#ifndef KALPIS_BASE_PROGRESS_H
#define KALPIS_BASE_PROGRESS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct progress {
	const char *what;     /* label, such as "voting cards"; borrowed */
	size_t of;            /* total number of items; 0 if unknown */
	uint64_t began_ms;
	uint64_t shown_ms;    /* time of the last update; 0 if never shown */
	bool is_seen;         /* standard error is a terminal */
};

void progress_begin(struct progress *p, const char *what, size_t of);
void progress_step(struct progress *p, size_t done);
/* Like progress_step, but shows a percentage instead of a count: "Checking: 45%". */
void progress_share(struct progress *p, size_t done);
/* Like progress_begin, for work that cannot count its steps. With is_slow, shows `what` at once. */
void progress_announce(struct progress *p, const char *what, bool is_slow);
void progress_end(struct progress *p);   /* erases the progress line */

#endif
