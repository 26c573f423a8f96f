/*
 * counting.h: applies a question's majority and quorum to its figures.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_COUNTING_H
#define KALPIS_HOST_MEETING_LOGIC_COUNTING_H

#include "common/audit/result.h"
#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* A question is counted in one or two "ways": by heads (one vote for each member), by shares, or
 * by both, in that order. */
enum { WAYS = 2 };

struct counted {
	struct meeting_figures way[WAYS];
	unsigned int ways;
	uint64_t ballots;
	uint64_t quorum, reached;                /* members or shares, as the quorum counts */
	struct outcome outcome;
	bool is_drawn[MEETING_OPTIONS];          /* the options that won by drawing lots */
	uint32_t tied;                           /* the names that were tied before any lot */
};

/* These count a secret ballot and a show of hands. */
void meeting_count_contest(struct counted *out, const struct meeting *h,
                           const struct meeting_question *q, const struct result_contest *c);
void meeting_count_figures(struct counted *c, const struct meeting *h,
                           const struct meeting_question *q, const struct meeting_figures *heads,
                           const struct meeting_figures *shares);
/* Returns the votes needed to win, or 0 if the rule has no threshold or the threshold is a share of
 * zero votes. */
uint64_t meeting_votes_needed(const struct meeting_question *q, const struct counted *c,
                              unsigned int way);

#endif
