/*
 * guided.h: the dialogues of tally-trustee's guided workflow, with a USB drive or under
 * `kalpis join`.  Those for approvals and for decrypting are in step_consent.h.
 *
 * Each uses the same functions as the scriptable commands, and adds its output to the election's
 * workflow files.
 *
 * Invariant: a manifest, an approval or a decryption is signed only after it was described to the
 * trustee, who agrees by typing the passphrase ("secret words"), under a standing consent
 * (step_consent.h), or with words that were typed a moment ago (common/desk/kept_words.h).
 */
#ifndef KALPIS_TRUSTEE_GUIDED_H
#define KALPIS_TRUSTEE_GUIDED_H

#include "common/desk/keyring.h"
#include "common/desk/review/pages.h"
#include "common/desk/talk.h"
#include "common/prompt/answer.h"
#include "tally-server/trustee/step_consent.h"

/* Does every step that is due, and asks for consent to each (cmd_guided.c). */
MUST_USE enum status guided_serve(struct keyring *s, struct fault *fault);

/* Under `kalpis join`, takes the place of the poster (cmd_joined.c).  ST_AGAIN unless the user
 * confirms that the others have the same code (common/transport/network/comparison.h).  With
 * `signs`, the question says that the same answer signs the ballot. */
MUST_USE enum status guided_compare_code(const struct workspace *d, bool signs);
/* Will that ask anything?  A single trustee may have nobody to compare with. */
bool guided_compares_code(const struct workspace *d);

/* --- before the chain (guided_sign.c) --------------------------------------------------------- */

MUST_USE enum status guided_card(struct keyring *s, struct fault *fault); /* public-key file */
/* Shows the ballot and signs the manifest.  The last trustee to sign also creates block 0. */
MUST_USE enum status guided_sign(struct keyring *s, struct fault *fault);

/* --- on the chain (guided_day.c) -------------------------------------------------------------- */

MUST_USE enum status guided_ceremony(struct keyring *s, struct fault *fault);
/* Fills *v with the open key and the verified chain, both borrowed; the caller wipes v->secret.
 * Fails if the key is bound to another election.  For a spare key, it first asks for the poster. */
MUST_USE enum status guided_key(const struct keyring *s, struct visit *v, struct fault *fault);
/* The conditions under which this key decrypts.  Typing the secret words is the confirmation. */
struct decrypt_conditions guided_conditions(const struct keyring *s);
/* If this laptop uses the trustee's spare key, warns that it may be unable to decrypt. */
void guided_say_spare_limit(const struct keyring *s);
/* Under `kalpis join`, if the count is due and a spare key lacks cosignatures, asks for its owner's
 * declaration (protocol.md 9.4), and records it in s.  Anything but ST_OK ends the step. */
MUST_USE enum status guided_declare(struct keyring *s, struct fault *fault);
/*
 * Shows the officials' proposals other than phase changes, such as notices and extensions, and
 * approves those that the trustee agrees to (guided_motion.c).  *was_due is set if there was such a
 * proposal, and *is_done if the trustee then declines to go on to closing the polls.
 */
MUST_USE enum status guided_motions(struct keyring *s, bool *was_due, bool *is_done,
                                    struct fault *fault);
/* Signs the proposal, and writes the approval to the drive. */
MUST_USE enum status guided_approve(const struct keyring *s, const struct proposal *p,
                                    struct fault *fault);
/* If trustees must compare the tally's digest before the first of them decrypts, offers to send the
 * drive to the next one, who cannot see the digest without it.  Accepting sets s->flow.next. */
MUST_USE enum status guided_offer_round(struct keyring *s);
/* When another trustee has stalled the mixing, asks whether to wait or to restart the mixing
 * (guided_remix.c). */
MUST_USE enum status guided_remix(struct keyring *s, struct fault *fault);
/* When another trustee has missed a step of the key ceremony, asks whether to wait or to approve
 * going on without them.  Does nothing before the step's waiting time is over, or in a Belenios
 * election. */
MUST_USE enum status guided_offer_to_skip(struct keyring *s, struct fault *fault);

/* Says how many more trustees (`missing`) must do this step.  `need` is how many it takes in
 * all. */
void guided_say_missing(const struct workspace *d, unsigned int need, unsigned int missing);

#endif
