/*
 * notice.h: the public page of `voter-follow --publish`. It shows the live state during the
 * election, and is replaced by voter-observer's result page once the result is final.
 *
 * Invariant: the live page is replaced atomically, at most every NOTICE_MS. While the local copy of
 * the chain is behind the nodes, the first page is delayed by up to NOTICE_STILL_MS, so that it
 * does not show an open election as not yet begun.
 *
 * In a hall, the page also has the ballot numbers. It is then large, so a new block alone does not
 * renew it. A new phase, ballot or state of a node renews it at once.
 */
#ifndef KALPIS_FOLLOW_NOTICE_H
#define KALPIS_FOLLOW_NOTICE_H

#include "common/ballot/ballot.h"
#include "voter-client/observer/follow/lookout.h"
#include "voter-client/observer/follow/presence.h"
#include "voter-client/observer/follow/reports.h"
#include "voter-client/observer/follow/series.h"
#include "voter-client/observer/site/live.h"

/* The time between rewrites of the page: after a change, and while nothing changes. */
enum { NOTICE_MS = 30 * 1000, NOTICE_STILL_MS = 5 * 60 * 1000 };

/* The numbers of cast ballots that the live page shows, read once each from the copy. */
struct ballot_numbers {
	uint8_t (*number)[BALLOT_PREFIX_BYTES]; /* sorted; whoever has the notice frees them */
	size_t count;
	bool is_full;  /* there are more than a page can embed */
	uint64_t leaf; /* index of the next transaction to read */
};

struct notice {
	const char *folder;          /* NULL without --publish */
	const char *address;         /* NULL without --hall */
	const struct series *series; /* NULL unless the manifest has `hall` too */
	struct ballot_numbers numbers;   /* in a hall */
	uint64_t numbers_height;     /* of the copy when they were read */
	size_t numbers_shown;        /* on the last page */
	uint64_t level_ms;           /* when the copy last had all the nodes' blocks */
	uint64_t index_ms;           /* last write of the large page */
	struct lookout_view shown;   /* what the last page showed */
	size_t reports;              /* the number of reports on it */
	struct site_step step[SITE_STEPS];   /* the turnout during this run */
	size_t steps;
	uint64_t begun_ms;           /* when the nodes first answered, or 0 */
	uint64_t written_ms;         /* last write in this run, or 0 */
	uint64_t again_ms;           /* earliest next attempt at the result page */
	uint64_t result_height;      /* of the archive that the result page was made from */
	bool omits_result;           /* another program publishes it */
	bool is_over;                /* the result page has been written */
	bool is_failing;             /* the last page could not be written */
};

/* Whether the page should be rewritten now. The wait for missing blocks is limited, because a node
 * may claim blocks that it does not have. */
bool notice_is_due(struct notice *n, const struct lookout_view *v, size_t reports, uint64_t now_ms);
/* Write the live page if it is due. A write error is reported once, and the write is retried. */
void notice_tick(struct notice *n, struct copy *c, const struct lookout_view *v,
                 struct presence *p, const struct reports *r, uint64_t now_ms);
/* Publish the final result with voter-observer, and again after each later decision. */
void notice_end(struct notice *n, const struct copy *c, uint64_t now_ms);

#endif
