/*
 * api_quorum.h: a draft's quorums, as numbers or fractions (docs/spec/outcomes.md 1.4).
 */
#ifndef KALPIS_HOST_API_API_QUORUM_H
#define KALPIS_HOST_API_API_QUORUM_H

#include "common/define/plan.h"
#include "tally-server/hosted/election/api/api.h"

void api_quorum_fill(struct plan_contest *c, const struct api *a);
/* Adds the problems of the draft's quorums. */
void api_quorum_check(struct api *a);

#endif
