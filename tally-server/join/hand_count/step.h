/*
 * step.h: what the officials' screen says and asks about the hand count of a paper record.
 */
#ifndef KALPIS_JOIN_HAND_COUNT_STEP_H
#define KALPIS_JOIN_HAND_COUNT_STEP_H

#include "common/audit/result.h"
#include "tally-server/join/session.h"

/* Describes the command `papers`, untranslated. NULL: it is not offered. */
const char *hand_count_step_command(const struct roles *all);
/* Once there is a result, says whether the hand count is outstanding. */
void hand_count_step_add_next(struct notices *to, const struct roles *all);
/* Before `stop` or `next`: asks whether to go on if it is outstanding. */
MUST_USE enum status hand_count_step_may_skip(bool *goes_on, struct session *s,
                                              struct fault *fault);

/* Leads through the count, and records its findings (dialogue.c). */
MUST_USE enum status hand_count_step_run(struct session *s, struct fault *fault);

#endif
