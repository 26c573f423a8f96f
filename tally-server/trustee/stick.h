/*
 * stick.h: what the files of tally-trustee's one command share.
 *
 * Each act is made by the functions of the other commands, put on the stick, and said in words.
 *
 * Invariant: nothing is signed that was not shown, and no decision is taken without the five words.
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
/* The ballot is shown and signed; whoever signs last begins the chain. */
MUST_USE enum status stick_sign(struct keyring *s, struct fault *fault);

/* --- on the chain (stick_day.c) -------------------------------------------------------------- */

MUST_USE enum status stick_ceremony(struct keyring *s, struct fault *fault);
/* open, close, end; in format 1 also the result. */
MUST_USE enum status stick_agree(struct keyring *s, enum tx_type type, struct fault *fault);
MUST_USE enum status stick_share(struct keyring *s, struct fault *fault);
/*
 * What officials bring forward is shown, and approved or not (stick_motion.c).  *was_due: there was
 * something; *is_all: nothing else is wanted from this visit.
 */
MUST_USE enum status stick_motions(struct keyring *s, bool *was_due, bool *is_all,
                                   struct fault *fault);
/* A signature of this proposal, onto the stick. */
MUST_USE enum status stick_approve(const struct keyring *s, const struct proposal *p,
                                   struct fault *fault);
/* Whether this laptop may decrypt and mix now (decrypt_policy.h), with the reason if not. */
MUST_USE enum status stick_may_decrypt(const struct desk *d, struct fault *fault);
/* A fingerprint or digest: all 64 digits, in two lines. */
void stick_say_digits(const uint8_t hash[static 32]);
/* The digest of the sums, all 64 digits; nothing if there is none. */
void stick_say_digest(const struct desk *d);
/* A trustee has stalled the mixing: wait, or start a new turn (stick_remix.c). */
MUST_USE enum status stick_remix(struct keyring *s, struct fault *fault);
/* Somebody is silent: wait, or go on without them, for good. */
MUST_USE enum status stick_without(struct keyring *s, struct fault *fault);

/* "2 others must do the same."  need: how many must, all together. */
void stick_say_missing(const struct desk *d, unsigned int need, unsigned int missing);

#endif
