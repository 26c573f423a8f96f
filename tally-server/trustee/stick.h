/*
 * stick.h: the steps of tally-trustee's guided workflow, which works through a USB drive.
 *
 * Each step uses the same functions as the single commands, writes its output to the drive, and
 * explains it to the trustee.
 *
 * Invariant: nothing is signed before it was shown and the trustee has typed the secret words.
 */
#ifndef KALPIS_TRUSTEE_STICK_H
#define KALPIS_TRUSTEE_STICK_H

#include "common/desk/answer.h"
#include "common/desk/pages.h"
#include "common/desk/keyring.h"
#include "common/desk/talk.h"
#include "tally-server/trustee/trustee.h"

/* --- before the chain (stick_sign.c) --------------------------------------------------------- */

MUST_USE enum status stick_card(struct keyring *s, struct fault *fault);
/* Shows the ballot and signs the manifest.  The last trustee to sign also creates block 0. */
MUST_USE enum status stick_sign(struct keyring *s, struct fault *fault);

/* --- on the chain (stick_day.c) -------------------------------------------------------------- */

MUST_USE enum status stick_ceremony(struct keyring *s, struct fault *fault);
/* Approves `open`, `close` or `end`, or in format 1 the result. */
MUST_USE enum status stick_agree(struct keyring *s, enum tx_type type, struct fault *fault);
MUST_USE enum status stick_share(struct keyring *s, struct fault *fault);
/*
 * Shows the officials' other proposals, and approves those that the trustee agrees to
 * (stick_motion.c).  *was_due is set if there was one, and *is_all if the trustee wants to do
 * nothing more now.
 */
MUST_USE enum status stick_motions(struct keyring *s, bool *was_due, bool *is_all,
                                   struct fault *fault);
/* Signs the proposal, and writes the approval to the drive. */
MUST_USE enum status stick_approve(const struct keyring *s, const struct proposal *p,
                                   struct fault *fault);
/* Returns ST_OK if this laptop may decrypt and mix now.  Otherwise *fault gives the reason. */
MUST_USE enum status stick_may_decrypt(const struct desk *d, struct fault *fault);
/* Prints all 64 hexadecimal digits of a fingerprint or digest, in two lines. */
void stick_say_digits(const uint8_t hash[static 32]);
/* Prints all 64 digits of the tally's digest, if there is a tally. */
void stick_say_digest(const struct desk *d);
/* When another trustee has stalled the mixing, asks whether to wait or to restart the mixing
 * (stick_remix.c). */
MUST_USE enum status stick_remix(struct keyring *s, struct fault *fault);
/* When another trustee has missed a step of the key ceremony, asks whether to wait or to approve
 * going on without them. */
MUST_USE enum status stick_without(struct keyring *s, struct fault *fault);

/* Says how many more trustees must do this step.  `need` is the total. */
void stick_say_missing(const struct desk *d, unsigned int need, unsigned int missing);

#endif
