/*
 * step.h: the steps for which a trustee's key is used once the election key exists: approving the
 * opening, the close or the end of voting, and decrypting.  Preparing a step returns what would be
 * signed and every warning about it, as data.  step_consent.h decides whether it may be taken.
 *
 * Invariant: nothing here prints or prompts.
 */
#ifndef KALPIS_TRUSTEE_STEP_H
#define KALPIS_TRUSTEE_STEP_H

#include "common/desk/workspace.h"
#include "common/prompt/notices.h"
#include "tally-server/trustee/trustee.h"

struct step {
	enum tx_type type;        /* what is approved; TX_SHARE for decrypting and mixing */
	struct proposal proposal; /* unless TX_SHARE */
	uint8_t *tx;              /* owned: the proposal's bytes */
	struct notices facts;     /* the checklist, or what was verified before decrypting */
	struct notices groups;    /* for TX_SHARE: what would be decrypted */
	struct decrypt_conditions conditions;
};

/* Is told of each mixed list: number i of `of`. */
typedef void step_progress(size_t i, size_t of);

/* Prepares the step that is due for d->me.  Call step_free even after a failure.  ST_ONCE and
 * ST_EARLY: this key may not decrypt now (decrypt_policy.h). */
MUST_USE enum status step_prepare(struct step *out, const struct workspace *d,
                                  struct decrypt_conditions conditions, struct fault *fault);
/* How many of its messages a person must read first. */
unsigned int step_warnings(const struct step *s);
/* Signs or decrypts exactly what was prepared, and adds the files to d, which must not have changed
 * in between. */
MUST_USE enum status step_take(const struct step *s, struct workspace *d, const struct visit *key,
                               step_progress *progress, struct fault *fault);
void step_free(struct step *s);

/* Adds an approval of any proposal to d. */
MUST_USE enum status step_approve(const struct proposal *p, struct workspace *d,
                                  const struct visit *key, struct fault *fault);
/* Returns ST_OK if this key may decrypt and mix now.  Otherwise *fault gives the reason. */
MUST_USE enum status step_may_decrypt(const struct workspace *d,
                                      struct decrypt_conditions conditions, struct fault *fault);
/* Adds a warning for voters who were added or removed after the polls opened. */
void step_add_roll_changes(struct notices *to, const struct election *e);

#endif
