/*
 * meaning.h: reads a typed question's majority and quorums (docs/spec/outcomes.md 1.4), and reports
 * its doubts as problems.
 */
#ifndef KALPIS_HOST_API_QUESTIONS_MEANING_H
#define KALPIS_HOST_API_QUESTIONS_MEANING_H

#include "common/define/plan.h"
#include "tally-server/hosted/election/api/api.h"

/* Sets the majority and its base, unless they have a problem.  Call it once c has its options. */
void meaning_fill(struct plan_contest *c, const json_t *question);
/* Adds the problems of the draft's question `index`, from which c was filled. */
void meaning_check(struct api *a, size_t index, struct plan_contest *c);
/* Does the question give a base, in `majority_of` or in `majority_text`? */
bool meaning_has_base(const json_t *question);
/* Returns Plan.majorities, or NULL if no question has a `majority_text`. */
json_t *meaning_majorities(const struct api *a);

void api_quorum_fill(struct plan_contest *c, const struct api *a);
/* Adds the problems of the draft's quorums. */
void api_quorum_check(struct api *a);

#endif
