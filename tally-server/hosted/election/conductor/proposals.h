/*
 * proposals.h: the pending proposal, a transaction that awaits the trustees' approval (online.md
 * 4.4). There is at most one at a time.
 *
 * conductor_step collects the approvals, and submits the proposal once it has enough. A proposal
 * that the chain no longer accepts stays until the caller drops or replaces it.
 */
#ifndef KALPIS_HOST_PROPOSALS_H
#define KALPIS_HOST_PROPOSALS_H

#include "common/office/draft.h"
#include "tally-server/hosted/election/conductor/conductor.h"

struct proposal_request {
	enum tx_type type;
	struct draft_request details; /* the details for extend, cancel, notice and decision */
	const char *text;         /* the text for cancel, notice and decision, in every language */
	trustee_set mixers;       /* the trustees for `mixers`; 0: those that the rules suggest */
};

/* Drafts a proposal on c->chain, and makes it the pending one. An extension, cancellation, notice
 * or decision also gets the officials' signatures that it needs. */
MUST_USE enum status proposal_request(struct conductor *c, const struct proposal_request *r,
                                      struct fault *fault);
/* Makes an encoded proposal the pending one. The caller must have validated it. */
MUST_USE enum status proposal_adopt(struct conductor *c, const uint8_t *bytes, size_t len,
                                    struct fault *fault);
void proposal_drop(const struct conductor *c);

/* Reads the pending proposal, or returns false if there is none. p points into *bytes, which the
 * caller frees in either case. */
bool proposal_read(const struct conductor *c, struct proposal *p, uint8_t **bytes);
/* Returns the name of the pending proposal's type, or NULL if no proposal is pending. */
const char *proposal_pending(const struct conductor *c);
/* Is this trustee's approval still wanted? */
bool proposal_awaits(const struct conductor *c, unsigned int trustee);
bool proposal_is_approved(const struct conductor *c);
/* Stores a trustee's valid approval of the pending proposal. Any other approval is ignored. */
MUST_USE enum status proposal_take_approval(struct conductor *c, const struct approval *a,
                                            const uint8_t encoded[static APPROVAL_BYTES],
                                            struct fault *fault);
/* Part of conductor_step: publishes the pending proposal. Submits it once enough trustees have
 * approved and the chain would accept it, unless c->is_held. `open` also waits for the opening
 * time. */
MUST_USE enum status proposal_advance(struct conductor *c, struct fault *fault);

#endif
