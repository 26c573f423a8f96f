/*
 * auto.h: declarations shared by the files of `tally-trustee auto`, the command with which a server
 * acts as a trustee under a fixed policy (docs/spec/auto-trustee.md).
 */
#ifndef KALPIS_TRUSTEE_AUTO_H
#define KALPIS_TRUSTEE_AUTO_H

#include "common/office/auto_record.h"
#include "tally-server/trustee/trustee.h"

/* One run of the command. */
struct auto_run {
	char folder[LIMIT_PATH_BYTES];   /* the folder that contains the key file */
	struct auto_offer offer;         /* with --offer */
	struct auto_facts facts;
	struct auto_clock clock;         /* zero at a meeting, and for AUTO_SIGN */
	uint32_t rare_below;             /* a weight is rare if fewer voters than this share it */
	struct visit visit;              /* key and verified chain; for AUTO_SIGN, only the key */
	struct manifest *manifest;       /* for AUTO_SIGN */
	struct proposal proposal;        /* for AUTO_APPROVE; borrows from proposal_file */
	uint8_t *proposal_file;
	struct tx tx;                    /* with --offer, a valid proposal; borrows from wire */
	uint8_t *wire;
};

/* Fills run->facts.partners and run->tx, once the other facts are known. */
MUST_USE enum status auto_partners_gather(struct auto_run *run, struct fault *fault);
/* Writes the question for a clause that is asked only with partners.  Returns false if it cannot be
 * written in full. */
bool auto_partners_describe(char out[static AUTO_QUESTION_TEXT], const struct auto_run *run,
                            enum auto_clause clause);

/* Computes the ID of the question for a policy clause that needs the operator's approval. */
void auto_question_id(char out[static AUTO_ID_TEXT], const struct auto_run *run,
                      enum auto_clause clause);
/* Makes the question for such a clause, if it decided the verdict. ST_LIMIT: it is too long. */
MUST_USE enum status auto_question_make(struct auto_question *out, const struct auto_run *run,
                                        enum auto_clause clause, struct fault *fault);
/* Explains in *fault why the policy's answer is not AUTO_YES.  For an invalid proposal, *fault
 * already holds the explanation and is left unchanged. */
void auto_explain(struct fault *fault, const struct auto_run *run, struct auto_verdict verdict);

#endif
