/*
 * evening.h: the results of all votes that a member has held, with their run-offs applied
 * (docs/spec/run-off.md §3).
 */
#ifndef KALPIS_MEMBER_EVENING_H
#define KALPIS_MEMBER_EVENING_H

#include "common/audit/result.h"
#include "common/transport/network/member.h"

struct evening {
	struct result *vote[MANIFEST_VOTES_MAX]; /* from the first that could be read */
	size_t count;
};

/* `last` is the member's current vote, which must have its result. Earlier archives are verified
 * once in each process. Before format 10, or if one is missing, only `last` is taken. Call
 * evening_free in any case. */
MUST_USE enum status evening_read(struct evening *out, const struct member *m,
                                  const struct election *last);
/* The latest vote that needs a run-off which can be filled in, or else the last vote. */
const struct result *evening_open_vote(const struct evening *e);
void evening_free(struct evening *e);

#endif
