/*
 * motion.h: motions, which are officials' ad hoc proposals outside the election's regular steps.
 * Examples are a correction of the roll, the replacement of a lost voting card, a notice to voters
 * and a later closing time.
 *
 * The author puts the proposal on the USB drive.  The drive then goes to those who must sign it,
 * and finally to a server.  A request for the next vote is submitted in the same way, but is
 * approved only with its draft (common/member/next_draft.h), so motion_next and motion_of skip it.
 *
 * Invariant: a pending motion never blocks a regular step of the election.
 */
#ifndef KALPIS_DESK_MOTION_H
#define KALPIS_DESK_MOTION_H

#include "common/desk/workspace.h"

/* Decodes the proposal in this file.  Returns true if the chain would accept it, the officials'
 * signatures on it are valid and include the registrar's where that is required, and it has not yet
 * been combined into a signed transaction. */
bool motion_read(struct proposal *out, const struct workspace *d, const struct held_file *s);
/* Finds the first proposal that p must sign or, if p is a server, submit.  False if there is
 * none. */
bool motion_for(struct proposal *out, const struct workspace *d, const struct person *p);
/* Like motion_for, but starts at file index *at and advances *at past the match.  Use it both to
 * list the proposals and to sign them, so that the user signs exactly those that were listed. */
bool motion_next(struct proposal *out, const struct workspace *d, const struct person *p,
                 size_t *at);
/* Finds a pending proposal by the official with this role. */
bool motion_of(struct proposal *out, const struct workspace *d, enum person_role role);

/* Is a proposal or transaction of this type waiting on the drive? */
bool motion_waits(const struct workspace *d, enum tx_type type);
/* p replaces a voting card.  Does another pending change issue the same reserve card, or replace
 * the same card?  The chain would reject the second one, leaving a voter with a useless card. */
bool motion_clashes(const struct workspace *d, const struct proposal *p);
/* Does a pending change issue the reserve card with this public key? */
bool motion_issues_card(const struct workspace *d, const uint8_t *key);
/* Does the proposal still need approvals, and lack this trustee's? */
bool motion_awaits_trustee(const struct workspace *d, const struct proposal *p,
                           unsigned int number);
/* Returns how many more trustees must approve the proposal. */
unsigned int motion_approvals_needed(const struct workspace *d, const struct proposal *p);
/* Combines the proposal and its approvals into the transaction tx.  Returns ST_THRESHOLD if
 * approvals are still missing. */
MUST_USE enum status motion_combine(const struct workspace *d, const struct proposal *p,
                                    uint8_t *tx, size_t cap, size_t *len);
/* Adds a proposal by the current user to the drive. */
MUST_USE enum status motion_add(struct workspace *d, const struct proposal *p, struct fault *fault);

/* Is this proposal still applicable, so that its file should be kept? */
bool motion_is_current(const struct workspace *d, const struct workflow_file *s);

#endif
