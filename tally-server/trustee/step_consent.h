/*
 * step_consent.h: where the guided workflow obtains a trustee's consent to a step of step.h,
 * including the consent to decrypt.  There are three ways, and no other code calls step_take:
 *
 *   - step_consent_ask shows the step with all its warnings, and the trustee agrees by typing the
 *     secret words.  Both transports use it.
 *   - Under `kalpis join`, agreeing to close the polls or to end the voting also gives a standing
 *     consent to the count, which the screen announces.  step_consent_use takes a step under it.
 *   - Signing a further vote leaves the key open for half an hour.  step_consent_ask then shows the
 *     opening of that vote as usual, and the word "agree" takes the place of the secret words.
 *
 * Invariant: a step with a warning is never taken under a standing consent.
 */
#ifndef KALPIS_TRUSTEE_STEP_CONSENT_H
#define KALPIS_TRUSTEE_STEP_CONSENT_H

#include "common/desk/keyring.h"
#include "tally-server/trustee/step.h"

/* It lasts ten minutes, which begin again whenever the chain accepts a step of the count, for at
 * most two hours.  It ends at once if a voting card or the roll is changed.  All zeros: none. */
struct standing_consent {
	uint64_t until_ms, limit_ms; /* by clock_mono_ms */
	uint64_t card_changes;       /* when it was given */
	uint64_t progress;           /* how far the count had come when until_ms was set */
	uint64_t opens_until_ms;     /* the half hour after signing this further vote */
};

/* Prepares the step that is due, asks for consent, and takes it.  ST_AGAIN: the trustee declined.
 * `standing` is NULL with a USB drive. */
MUST_USE enum status step_consent_ask(struct keyring *s, struct standing_consent *standing,
                                      struct fault *fault);
/* Is the key still kept open for the opening of this further vote? */
bool step_consent_awaits_opening(const struct standing_consent *standing, const struct workspace *d,
                                 uint64_t now_ms);
/* Does the consent cover the state of this election?  Renews its ten minutes if they have not
 * passed, and the count has advanced. */
bool step_consent_holds(struct standing_consent *standing, const struct workspace *d,
                        uint64_t now_ms);
/* Ends the voting or decrypts, without asking.  ST_AGAIN: it did nothing, because the consent does
 * not hold, another step is due, or this one has a warning. */
MUST_USE enum status step_consent_use(struct keyring *s, struct standing_consent *standing,
                                      struct fault *fault);

#endif
