/*
 * chainlink.h: the kiosk's link to the chain: follows it, brings transactions to it, and fetches
 * receipts (kiosk.md).
 *
 * It submits to f + 1 nodes at once and to the others one by one while no receipt is there, so that
 * one honest node at least has the transaction.  An answer is worth what its signatures are worth:
 * a node whose answer does not hold is asked less often.
 *
 * Nothing here blocks; time and answers are handed in.
 *
 * Invariant: a receipt is given out only after receipt_check against the manifest's committee, and
 * only for the very bytes that were submitted.
 */
#ifndef KALPIS_BOOTH_CHAINLINK_H
#define KALPIS_BOOTH_CHAINLINK_H

#include "common/net/port.h"
#include "voter-client/kiosk/booth/chainview.h"

enum {
	CHAINLINK_JOBS_MAX = 32,
	CHAINLINK_SYNC_MS = 2000,        /* between questions for new blocks, when there are none */
	CHAINLINK_HASTE_MS = 200,        /* the same, while it is not ready */
	CHAINLINK_TIMEOUT_MS = 5000,     /* of one question */
	CHAINLINK_RECEIPT_MS = 250,      /* between questions for a receipt */
	CHAINLINK_WIDEN_MS = 2000,       /* until one more node gets a transaction */
	CHAINLINK_PENALTY = 8,           /* turns that a node loses for an answer that does not hold */
	CHAINLINK_LOST_MS = 20000,       /* without any answer: the nodes are unreachable */
	CHAINLINK_LEVEL_MS = 30000,      /* so long "nothing newer" says that the next block is new */
	CHAINLINK_HEARD_MS = 60000,      /* so long a node counts as heard */
	CHAINLINK_SLOW_MS = 1000,        /* a relay avoids a node that falls so far behind others */
	CHAINLINK_PROBE_MS = 30000,      /* until a relay tries a node again that failed it */
	CHAINLINK_PHASE_MS = 500         /* between questions for the phase, each to another node */
};

struct chainlink;

/* port, m and memory's folder are borrowed. */
MUST_USE enum status chainlink_new(struct chainlink **out, const struct port *port,
                                   const struct manifest *m,
                                   const struct chainview_memory *memory);
void chainlink_free(struct chainlink *l);

/*
 * For a gateway, before the first tick.  No receipts are fetched, and the view is observed.  Up to
 * f nodes that failed are avoided until they answer a probe: at a gateway's rate of requests, a
 * penalty of a few turns is over at once, and every timeout holds up many voters.
 */
void chainlink_relay(struct chainlink *l, const struct chainview_observer *observer);
/* Ask for new blocks no later than ms from now. */
void chainlink_sync_within(struct chainlink *l, uint64_t now_ms, uint32_t ms);

/* Ask what is due.  Call it often (every 50 ms or so). */
void chainlink_tick(struct chainlink *l, uint64_t now_ms);
/* An answer from the port. */
void chainlink_answer(struct chainlink *l, const struct client_event *event, uint64_t now_ms);
/* Apply one block that waits, which may take a second; true when there was one. */
bool chainlink_work(struct chainlink *l);

const struct chainview *chainlink_view(const struct chainlink *l);
/*
 * f + 1 nodes said that there was nothing after what we have proved, once at least, and we have
 * read whatever a receipt proved: who has just voted here is known to have voted.
 */
bool chainlink_is_ready(const struct chainlink *l);
bool chainlink_is_lost(const struct chainlink *l, uint64_t now_ms);
/* Did this node answer anything lately? */
bool chainlink_has_heard(const struct chainlink *l, uint32_t node, uint64_t now_ms);
/* Nodes that answered anything lately. */
unsigned int chainlink_heard(const struct chainlink *l, uint64_t now_ms);
/*
 * The time by the nodes' clocks, in minutes since 1970: a quorum signed it with a block that came
 * as it was made, and it is reckoned on from there.  False: there was none since the last
 * chainlink_forget_minute.
 */
bool chainlink_minute(const struct chainlink *l, uint64_t now_ms, uint64_t *minute);
void chainlink_forget_minute(struct chainlink *l);
/*
 * While a voter is there no block is applied, and the polls may close.  So the nodes are asked for
 * their phase meanwhile; nobody signs it.  When this ends, what they said is forgotten.
 */
void chainlink_heed_phase(struct chainlink *l, bool is_heeded);
/* Do f + 1 nodes say that the election stands at this phase, or behind it?  One of them is honest.
 * Cancelled is no phase behind another one. */
bool chainlink_is_at(const struct chainlink *l, enum election_phase phase);

/* --- transactions ----------------------------------------------------------------------------- */

/*
 * Bring a transaction to the chain (copied).  A ballot's receipt is fetched; of others the view
 * tells when they are there.  ST_AGAIN: CHAINLINK_JOBS_MAX are under way; ST_EXISTS: this one is.
 */
MUST_USE enum status chainlink_send(struct chainlink *l, uint64_t now_ms,
                                    const uint8_t tracker[static 32], const uint8_t *wire,
                                    size_t len);
bool chainlink_is_sending(const struct chainlink *l, const uint8_t tracker[static 32]);
/* The earliest promise of a node to bring it, verified, whatever it said later; NULL: none. */
const struct promise *chainlink_promise(const struct chainlink *l,
                                        const uint8_t tracker[static 32]);
/* Did f + 1 nodes promise it?  Then one honest node has it, and brings it without us. */
bool chainlink_is_promised(const struct chainlink *l, const uint8_t tracker[static 32]);
/* Do f + 1 nodes refuse it, whatever others promise?  One of them is honest.  It may be behind the
 * chain: that is reason enough to list a ballot, and none to give it up. */
bool chainlink_is_unwanted(const struct chainlink *l, const uint8_t tracker[static 32]);
/* Do n - f nodes refuse it, and none promises it?  The last word of each counts: what was promised
 * before the close may come too late. */
bool chainlink_is_refused(const struct chainlink *l, const uint8_t tracker[static 32]);
/* The same, and not because of the phase: it will never do. */
bool chainlink_is_barred(const struct chainlink *l, const uint8_t tracker[static 32]);
/* Stop bringing it. */
void chainlink_drop(struct chainlink *l, const uint8_t tracker[static 32]);

enum chainlink_news {
	CHAINLINK_RECEIPT,     /* receipt, receipt_len, height: verified; the job is over */
	CHAINLINK_REFUSED      /* n - f nodes refuse it, the last with status; the job goes on */
};

struct chainlink_outcome {
	enum chainlink_news news;
	uint8_t tracker[32];
	uint8_t receipt[RECEIPT_BYTES_MAX];
	size_t receipt_len;
	uint64_t height;       /* of the certified head in the receipt */
	enum status status;
};
/* The next outcome; false when there is none. */
bool chainlink_outcome(struct chainlink *l, struct chainlink_outcome *out);

#endif
