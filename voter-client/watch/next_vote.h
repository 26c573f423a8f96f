/*
 * next_vote.h: moves a watcher on to a meeting's next vote (hall.md 5.4). Its archive comes from a
 * hall's public page, or lies beside the archive that the user named.
 *
 * Invariant: it moves only to the successor that its own verified copy of the chain names.
 */
#ifndef KALPIS_WATCH_NEXT_VOTE_H
#define KALPIS_WATCH_NEXT_VOTE_H

#include "voter-client/watch/locate.h"
#include "voter-client/watch/monitor.h"

/* It starts zeroed. */
struct next_vote {
	struct manifest *earlier[MANIFEST_VOTES_MAX]; /* of the votes that it has left; owned */
	unsigned int count;
	uint64_t look_ms; /* when to look again */
	bool is_refused;  /* a further vote was offered, and does not follow */
	bool is_blocked;  /* one was offered, but the copy does not name it yet */
};

/* Returns true if there is a next vote, which l->source then names. It looks only now and then, and
 * may take seconds. Findings become the monitor's alerts. */
bool next_vote_find(struct next_vote *n, struct monitor *w, struct location *l);
void next_vote_free(struct next_vote *n);

#endif
