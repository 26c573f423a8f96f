/*
 * api_slate.h: applies a draft's `slate` to its plan, and asks for the rules that its candidates
 * need. A draft without that key is not affected.
 */
#ifndef KALPIS_HOST_API_API_SLATE_H
#define KALPIS_HOST_API_API_SLATE_H

#include "tally-server/hosted/election/api/api_ballot.h"

/* May the question go on the ballot without candidates? */
bool api_slate_is_vacant(const struct api *a, const json_t *question);
/* Changes the plan in a->o, and sets b->slate to Plan.slate. question_of gives each contest's index
 * in the draft. */
void api_slate_apply(struct api_ballot *b, const struct api *a, const uint8_t *question_of);
/* The index in the draft of an option on the ballot, which omits those in Plan.slate.left_out. */
size_t api_slate_typed_option(const json_t *slate, size_t question, size_t option);
/* Adds the problems. Call it after those of the nominations, which delay a declaration. */
void api_slate_describe(json_t *plan, struct api *a, const struct api_ballot *b);

#endif
