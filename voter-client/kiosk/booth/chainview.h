/*
 * chainview.h: the kiosk's own copy of the election, replayed from the manifest (kiosk.md).
 *
 * A kiosk believes no node.  It applies a block once a quorum of nodes has made it final, and by
 * the rulebook.  What one node shows beyond that is held until it gets to a certified head, and
 * costs nothing to let go: else one node could have the whole chain read again and again.
 *
 * Invariant: the view stands on a chain that the rulebook accepts and a quorum has made final.
 */
#ifndef KALPIS_BOOTH_CHAINVIEW_H
#define KALPIS_BOOTH_CHAINVIEW_H

#include "common/ledger/receipt.h"
#include "common/rules/chain.h"
#include "common/wire/message.h"

struct chainview;

/* Where this program keeps what it has applied, so that its next start need not
 * (common/audit/cache.h). */
struct chainview_memory {
	const char *folder;              /* NULL or "": nowhere */
	uint64_t least;                  /* so many bytes of new blocks are worth it */
	uint64_t least_behind;           /* the same while it catches up; 0 for the default */
};

/* Told of every block from the first on, so the view must have no memory. */
struct chainview_observer {
	void *ctx;
	/* A head whose certificate holds, before the blocks that came with it are applied. */
	void (*head)(void *ctx, const struct certified_head *head);
	/* A final block was applied.  A failure is treated like a block that the rules refuse. */
	enum status (*block)(void *ctx, const struct election *e, const struct block_header *h,
	                     const uint8_t *body);
	/* The view is back at block 0. */
	enum status (*reset)(void *ctx);
};

/* m and the folder are borrowed for the life of the view.  ST_NO_MEMORY. */
MUST_USE enum status chainview_new(struct chainview **out, const struct manifest *m,
                                   const struct chainview_memory *memory);
void chainview_free(struct chainview *v);
/* Before the first chainview_feed.  It is copied. */
void chainview_observe(struct chainview *v, const struct chainview_observer *observer);
/* Back to block 0: what was fed turned out to be another chain. */
MUST_USE enum status chainview_reset(struct chainview *v);

/*
 * Take an answer to BLOCKS from the height after the last one taken (copied).  Its certificate is
 * checked at once; its blocks when chainview_work gets to them.  ST_FORMAT, ST_ELECTION,
 * ST_CERTIFICATE, ST_SIGNATURE, ST_PARENT (not the next heights, or one does not name the one
 * before it), ST_HASH: the node that sent it lies, and what is held of it must go.
 */
MUST_USE enum status chainview_feed(struct chainview *v, const struct message_response *r);
/* Are blocks held that are not known to be final?  Then the same node must go on. */
bool chainview_is_holding(const struct chainview *v);
/* It does not: they go. */
void chainview_let_go(struct chainview *v);
/* Apply one block.  ST_NOT_FOUND: none waits.  ST_FORK: the chain is not the certified one.  Else
 * the rulebook's refusal.  After both the view wants chainview_reset. */
MUST_USE enum status chainview_work(struct chainview *v);

/* The height after which blocks are wanted, those that wait included. */
uint64_t chainview_wanted(const struct chainview *v);
/* The height that the node claimed in the last answer; it is not verified. */
uint64_t chainview_said_height(const struct chainview *v);
/* The height of the last block applied. */
uint64_t chainview_height(const struct chainview *v);
/* How much of the chain is applied, if the last node told the truth about its height. */
unsigned int chainview_percent(const struct chainview *v);
/* Do blocks wait for chainview_work? */
bool chainview_has_work(const struct chainview *v);
/* Is the tip certified, and nothing left to do? */
bool chainview_is_proven(const struct chainview *v);
/* Minutes since 1970, of the newest head that a quorum signed. */
uint32_t chainview_head_time(const struct chainview *v);
/* The state; NULL until the tip was proven for the first time.  Valid until the next call. */
const struct election *chainview_election(const struct chainview *v);
const struct committee *chainview_committee(const struct chainview *v);

/* Under revote "last": the slip key of a voter's live ballot, encoded.  NULL: there is none. */
const uint8_t *chainview_slip_key(const struct chainview *v, uint32_t voter);
/* Is the closing of this kiosk on the chain? */
bool chainview_has_closing(const struct chainview *v, uint16_t kiosk);

/* election_would_apply on the state of chainview_election, which must not be NULL.  The view keeps
 * the verdict for the block that will hold tx, and takes ownership of `read` (check.h), if any. */
MUST_USE enum status chainview_would_apply(const struct chainview *v, uint64_t minute,
                                           const struct tx *tx, const struct verdict *verdict,
                                           struct choices *read);

/* Was this the first credential of a place that a paper ballot has taken?  roll may be NULL. */
bool chainview_is_on_paper(const struct roll *roll, const uint8_t *credential);

/* Can a signed ballot transaction still come to count? */
enum ballot_prospect {
	PROSPECT_OPEN,      /* perhaps */
	PROSPECT_IN,        /* it is on the chain */
	PROSPECT_TAKEN,     /* never: another ballot of its card counts, or a paper */
	PROSPECT_LOST       /* never: voting has ended, its card is gone, or its number is taken */
};
enum ballot_prospect chainview_prospect(const struct chainview *v, const uint8_t *wire,
                                        size_t len);

#endif
