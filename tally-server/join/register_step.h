/*
 * register_step.h: what the officials' screen says and asks about the register's count
 * (common/desk/statement/register_count.h). The result, the advice and the question before `stop`
 * include the hand count (hand_count/step.h).
 */
#ifndef KALPIS_JOIN_REGISTER_STEP_H
#define KALPIS_JOIN_REGISTER_STEP_H

#include "common/audit/result.h"
#include "tally-server/join/session.h"

/* Describes the command `register`, untranslated. NULL: it is not offered. */
const char *register_step_command(const struct roles *all);
/* Adds the comparison, which comes before the outcomes. A trustee who can still be the first to
 * confirm the count sees no numbers. */
void register_step_add_result(struct notices *to, const struct workspace *d,
                              const struct result *r);
/* Once there is a result, says who must still state the count. */
void register_step_add_next(struct notices *to, const struct roles *all);

/* Runs the dialogue. */
MUST_USE enum status register_step_run(struct session *s, struct fault *fault);
/* Before `stop` or `next`: if the count is outstanding, asks whether to go on without it. */
MUST_USE enum status register_step_may_skip(bool *goes_on, struct session *s, struct fault *fault);

#endif
