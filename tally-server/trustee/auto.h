/*
 * auto.h: declarations shared by the files of `tally-trustee auto`, the command with which a server
 * acts as a trustee under a fixed policy (docs/spec/auto-trustee.md).
 */
#ifndef KALPIS_TRUSTEE_AUTO_H
#define KALPIS_TRUSTEE_AUTO_H

#include "common/office/auto_record.h"

/* One run of the command. */
struct auto_run {
	char folder[LIMIT_PATH_BYTES];   /* the folder that contains the key file */
	struct auto_offer offer;         /* with --offer */
	struct auto_facts facts;
	struct auto_clock clock;         /* zero at a meeting, and for AUTO_SIGN */
	uint32_t rare_below;             /* a weight is rare if fewer voters than this share it */
};

/* Makes the question that the server's operator must answer for this clause of the policy.  Returns
 * false if the clause is not one that the operator can approve. */
bool auto_question_make(struct auto_question *out, const struct auto_run *run,
                        enum auto_clause clause);
/* Explains in *fault why the policy's answer is not AUTO_YES.  For an invalid proposal, *fault
 * already holds the explanation and is left unchanged. */
void auto_explain(struct fault *fault, const struct auto_run *run, struct auto_verdict verdict);

#endif
