/*
 * auto.h: what the parts of `tally-trustee auto` share (docs/spec/auto-trustee.md).
 */
#ifndef KALPIS_TRUSTEE_AUTO_H
#define KALPIS_TRUSTEE_AUTO_H

#include "common/office/auto_record.h"

/* One run of the command. */
struct auto_run {
	char folder[LIMIT_PATH_BYTES];   /* of the key */
	struct auto_facts facts;
	struct auto_clock clock;         /* zero at a meeting, and for AUTO_SIGN */
	uint32_t rare_below;             /* facts.rare_weights are shared by fewer voters than this */
};

/* The question that a clause asks.  False if it is not one that asks. */
bool auto_question_make(struct auto_question *out, const struct auto_run *run,
                        enum auto_clause clause);
/* Explains any answer but AUTO_YES.  A fault that is already set gives the details. */
void auto_explain(struct fault *fault, const struct auto_run *run, struct auto_verdict verdict);

#endif
