/*
 * logs.c: opens a node's three logs together: the engine's wal.log, the signer's votes.log, and
 * pool.log with the transactions that the node has promised to include. It also gives the engine
 * its signer callbacks.
 *
 * The memory file lies outside the data folder, and has a line for each election in which the
 * node's key has signed (log/memory.h).
 *
 * Invariant: the memory file lists an election only after all of its logs exist.
 */
#include "tally-server/node/node.h"

#include "common/base/crash.h"
#include "common/base/file.h"
#include "common/base/file_version.h"
#include "common/net/isolate.h"
#include "crypto/rng.h"

/* --- opening --------------------------------------------------------------------------------- */

/*
 * The memory file lists only other elections, and there is no vote log. Either this is a first
 * start, or the disk was replaced and this election's line is mistyped or in another key's file.
 * The operator must confirm a first start.
 */
static enum status ask_first(const struct node *n, struct fault *fault)
{
	if (n->is_first || !file_is_there(n->set->memory) || settings_has(n->set, "votes.log"))
		return ST_OK;
	(void)fault_set(fault, ST_AMNESIA, "%s names other elections, but not this one",
	                n->set->memory);
	fault_why(fault, "If this key has voted here, and its line is mistyped or missing, the node "
	          "would contradict itself.");
	fault_next(fault, "If the key was never used in this election, say so once: tally-server run "
	           "--config FILE --first-start.  Else correct the line (node.md 2.6).");
	return ST_AMNESIA;   /* the vote log may have been lost */
}

/* Tell the signer the election, and ask whether its key has been used in it. */
static enum status signer_past(void *ctx, struct engine_past *out, struct fault *fault)
{
	struct node *n = ctx;
	struct remote_past past;
	enum status st = remote_begin(n->signer, &past, &n->committee, n->self);

	if (st == ST_OK) {
		*out = (struct engine_past){ past.known, past.node_instance };
		return past.known ? ST_OK : ask_first(n, fault);
	}
	if (remote_is_gone(n->signer))
		return remote_fault(n->signer, fault);
	(void)fault_set(fault, st, "%s cannot be read", n->set->memory);
	fault_why(fault, "It remembers in which elections this key was used; without it a node could "
	          "sign twice after its data were lost.");
	fault_next(fault, "Make the file readable for the user who runs the node; if it was written by "
	           "hand, every line ends with a newline (node.md 2.6).  Never put another file "
	           "in its place.");
	return st;
}

/* The signer forgets its amnesia once it has passed the guard, and may then cosign a second `end`.
 * This file tells the service of `kalpis join`, which warns the trustees (protocol.md 9.4). */
static enum status mark_amnesia(const struct node *n)
{
	return isolate_is_asked() ? settings_write(n->set, "amnesia", "") : ST_OK;
}

/* Open pool.log, then have the signer open the vote log and update the memory file. */
static enum status signer_open(void *ctx, bool create, uint64_t log_instance, struct fault *fault)
{
	struct node *n = ctx;
	struct remote_report report;
	enum status st = engine_open_log(&n->pool_log, n->set->data, "pool.log", &n->committee, n->self,
	                                 create, 0);

	if (st != ST_OK)
		return engine_refuse_logs(n->set->data, st, fault);
	crash_point("logs-opened");
	if ((st = remote_open(n->signer, &report, create, log_instance)) == ST_OK) {
		wal_say("votes.log", &report.log);
		st = remote_has_amnesia(n->signer) ? mark_amnesia(n) : ST_OK;
		return st == ST_OK ? ST_OK : engine_refuse_logs(n->set->data, st, fault);
	}
	if (remote_is_gone(n->signer))
		return remote_fault(n->signer, fault);
	if (engine_refuse_logs(n->set->data, st, fault) == ST_VERSION)
		return st;
	fault_why(fault, "The signer opens votes.log, and notes in %s that it did before it signs.",
	          n->set->memory);
	fault_next(fault, "Make that file and its folder writable for the user who runs the node.  If "
	           "the disk is full, make room.");
	return st;
}

/* --- votes ----------------------------------------------------------------------------------- */

static bool signer_has_amnesia(void *ctx)
{
	const struct node *n = ctx;

	return remote_has_amnesia(n->signer);
}

static enum status signer_set_amnesia(void *ctx)
{
	const struct node *n = ctx;
	const enum status st = remote_set_amnesia(n->signer);

	return st == ST_OK ? mark_amnesia(n) : st;
}

static enum status signer_guard(void *ctx, uint64_t above)
{
	const struct node *n = ctx;

	return remote_guard(n->signer, above);
}

static enum status signer_sign(void *ctx, struct vote *votes, enum status *each, size_t count)
{
	const struct node *n = ctx;

	return remote_sign(n->signer, votes, each, count);
}

static enum status signer_has(void *ctx, bool *has, const struct vote *v)
{
	const struct node *n = ctx;

	return remote_has(n->signer, has, v->type, v->view, v->block);
}

static enum status signer_replay(void *ctx, engine_vote_fn *each, void *to)
{
	const struct node *n = ctx;

	return remote_replay(n->signer, each, to);
}

static enum status signer_tidy(void *ctx, uint64_t final_view)
{
	const struct node *n = ctx;

	return remote_wants_compaction(n->signer) ? remote_compact(n->signer, final_view) : ST_OK;
}

/* --- all logs -------------------------------------------------------------------------------- */

enum status logs_open(struct node *n, struct fault *fault)
{
	struct engine_config cfg = {
		.kind = n->manifest->engine, .folder = n->set->data, .committee = n->committee,
		.self = n->self,
		.delta_ms = n->set->delta_ms, .batch_min = n->manifest->batch_min,
		.batch_wait_ms = n->manifest->batch_wait_ms, .views = CONSENSUS_VIEWS,
		.verify = vote_verify_ed25519, .app = branch_app(n->branch),
		.signer = {
			.ctx = n, .past = signer_past, .open = signer_open,
			.has_amnesia = signer_has_amnesia, .set_amnesia = signer_set_amnesia,
			.guard = signer_guard, .sign = signer_sign, .has = signer_has,
			.replay = signer_replay, .tidy = signer_tidy,
		},
		.node = order_calls(n),   /* the callbacks for the engine */
		.outside = {
			.manifest = n->manifest, .program = n->set->engine, .bind = n->set->bind,
			.secret = n->keys->engine_seeds,
		},
	};
	enum status st;

	rng_bytes(&cfg.seed, sizeof(cfg.seed));
	if ((st = engine_open(&n->engine, &cfg, fault)) != ST_OK)
		return st;
	if ((st = pool_log_load(n)) == ST_VERSION)
		return file_version_refuse(fault, n->set->data);
	if (st != ST_OK)
		return fault_set(fault, st, "the log of promises cannot be read: %s",
		                 status_text(st));
	return ST_OK;
}

/*
 * Compact the logs, and rewrite them at each change of the election's phase. Their records of
 * abandoned blocks and of inclusion promises reveal more about the order of voters than the chain
 * does. If the election has only one node, a change of phase leaves the engine's log alone: it has
 * no abandoned blocks, and is the only other copy of the chain.
 */
enum status logs_tidy(struct node *n)
{
	bool anew = n->phase != n->tidy_phase;
	enum status st = engine_tidy(n->engine, anew && n->committee.n > 1);

	if (st == ST_OK)
		st = pool_log_tidy(n, anew);
	n->tidy_phase = n->phase;
	return st;
}
