/*
 * hints.h: the addresses at which one host may be, and the order in which to try them.
 *
 * Invariant: announcements need no key, so they get at most every second attempt, and never replace
 * an address from another source.
 */
#ifndef KALPIS_JOIN_NEARBY_HINTS_H
#define KALPIS_JOIN_NEARBY_HINTS_H

#include "common/transport/network/roster.h"

enum hint_source {
	HINT_STATED,   /* by the host itself, in its bundle or a request */
	HINT_TYPED,    /* by a person on this computer */
	HINT_WORKED,   /* the last at which the host answered */
	HINT_ANNOUNCED /* the newest HINTS_ANNOUNCED are kept */
};

enum { HINTS_ANNOUNCED = 4, HINTS = HINT_ANNOUNCED + HINTS_ANNOUNCED };

/* All zeros is empty. */
struct hints {
	struct hint {
		struct address at; /* no host: unused */
		uint64_t tried;    /* the number of its last attempt, or 0 */
	} list[HINTS];
	uint64_t attempts;
	unsigned int announcements;
	bool prefers_announced; /* for the next attempt */
};

/* HINT_WORKED also forgets the announcements.  A new HINT_STATED or HINT_TYPED is tried next. */
void hints_add(struct hints *h, enum hint_source source, const struct address *at);
bool hints_are_empty(const struct hints *h);
/* Returns the address to try now.  There must be one. */
struct address hints_next(struct hints *h);

#endif
