/*
 * result.c: the unsigned transactions, which every node submits automatically: the result, unless
 * the manifest requires it to be signed (protocol.md 8.6), and, with automatic closing, `close` and
 * `end` (7.18, 7.19).
 *
 * All nodes compute the same transaction, so it does not matter whose copy reaches a block.
 */
#include "tally-server/node/node.h"

#include "common/base/log.h"
#include "common/office/act.h"
#include "common/office/due.h"

#include <stdlib.h>

enum { POLL_EVERY_MS = 2000 };

/* An unsigned result is due once voting has ended, any mixing is complete, and either a threshold
 * of decryption shares has arrived or there is nothing to decrypt. */
static bool is_result_due(const struct node *n)
{
	const struct tally *tally = election_tally(n->election);
	struct state_summary s;

	if (manifest_signs_result(n->manifest) || election_phase(n->election) != PHASE_ENDED)
		return false;
	election_summary(n->election, &s);
	return election_is_mixed(n->election) &&
	       (tally->opened_len == 0 ||
	       (unsigned int)__builtin_popcount(s.shared) >= n->manifest->threshold);
}

/* The step that this node should submit now; TX_GENESIS if there is none. */
static enum tx_type step_due(const struct node *n)
{
	struct due due;

	if (is_result_due(n))
		return TX_RESULT;
	if (!n->manifest->day.closes_automatically ||
	    branch_minutes(n->branch) < n->manifest->day.closes)
		return TX_GENESIS;
	if (getenv("KALPIS_KEEP_POLLS_OPEN") != NULL)   /* a restore is applying later orders again */
		return TX_GENESIS;
	due_of(&due, n->election);
	return due.is_automatic && branch_minutes(n->branch) >= due.not_before ? due_step(due.act) :
	                                                                         TX_GENESIS;
}

/* Writes the whole transaction to n->frame. */
static enum status make_step(struct node *n, enum tx_type step, size_t *len)
{
	enum status st = act_propose(n->election, step, n->frame, LIMIT_TX_BYTES - 1, len);

	if (st == ST_OK && step != TX_RESULT)
		n->frame[(*len)++] = 0;   /* an empty list of signatures */
	return st;
}

void result_look(struct node *n, uint64_t now_ms)   /* periodic check */
{
	enum tx_type step;
	struct facts f;   /* a decoded transaction and its id */
	size_t len;
	enum status st;

	if (now_ms < n->result_ms || n->failed != ST_OK || (step = step_due(n)) == TX_GENESIS)
		return;
	n->result_ms = now_ms + POLL_EVERY_MS;
	if ((st = make_step(n, step, &len)) == ST_OK &&
	    (st = facts_of(&f, n->manifest, n->frame, len)) == ST_OK &&
	    pool_find(n->pool, f.id) == NULL)
		st = intake_put(n->intake, INTAKE_PEER + n->self, &f);
	if (st == ST_OK || st == ST_DUPLICATE)
		return;
	LOG_EVENT(LOG_LEVEL_WARN, "result-waits", LOG_STATUS(st));
}
