/*
 * admit.c: checked transactions on their way into the pool, and what is promised.
 *
 * Invariant: what enters the pool was checked against the snapshot that its verdict names; what is
 * promised was synced before.
 */
#include "tally-server/node/node.h"

#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/base/log.h"
#include "common/rules/check.h"

#include <stdlib.h>
#include <string.h>

enum {
	IGNORE_MS = 60000             /* a peer that passed on a false ballot */
};

/* --- promises -------------------------------------------------------------------------------- */

/* A ballot that replaces one which is not final falls with that one's block. */
static bool has_firm_ground(const struct node *n, const struct pool_entry *e)
{
	struct facts f;

	if (e->type != TX_BALLOT || n->manifest->revote == REVOTE_NEVER)
		return true;
	return facts_of(&f, n->manifest, e->wire, e->wire_len) == ST_OK &&
	       (f.replaced == NULL || branch_is_final(n->branch, f.replaced, f.id));
}

/* It is in the log, and perhaps not on the disk yet. */
static bool is_fresh(const struct node *n, const struct pool_entry *e)
{
	for (size_t i = 0; i < n->fresh_len; i++)
		if (memcmp(n->fresh[i], e->id, sizeof(e->id)) == 0)
			return true;
	return false;
}

uint64_t admit_minutes(const struct node *n)
{
	uint64_t now = branch_minutes(n->branch), tip = branch_tip(n->branch)->time_min;

	return now > tip ? now : tip;
}

/*
 * A quorum's clocks are ahead of this machine's.  How late it is, is unknown here then, and what it
 * said of a ballot could be held against it (formats-evidence.md 2.5).  Others promise it.
 */
static bool is_behind(const struct node *n, const struct pool_entry *e)
{
	return e->type == TX_BALLOT &&
	       branch_tip(n->branch)->time_min > branch_minutes(n->branch) + CONSENSUS_EARLY_MIN;
}

void admit_promise(struct node *n, struct pool_entry *e)
{
	enum status st;

	if (e->promised_min != 0) {
		if (!is_fresh(n, e))   /* else admit_flush says it */
			door_submitted(n, e->id, e, ST_OK);
		return;
	}
	if (is_behind(n, e) || !has_firm_ground(n, e)) {
		door_submitted(n, e->id, NULL, ST_AGAIN);
		return;
	}
	if (n->fresh_len == NODE_JOB_MAX)
		admit_flush(n);
	e->promised_min = admit_minutes(n);
	if ((st = pool_log_append(n, e)) != ST_OK) {
		node_fail(n, "pool.log", st);
		return;
	}
	memcpy(n->fresh[n->fresh_len++], e->id, sizeof(e->id));
}

void admit_flush(struct node *n)
{
	struct pool_entry *entries[NODE_JOB_MAX];
	size_t len = 0;
	enum status st;

	if (n->fresh_len == 0 || n->failed != ST_OK)
		return;
	crash_point("pool-append");
	if ((st = wal_sync(n->pool_log)) != ST_OK) {
		node_fail(n, "pool.log", st);
		return;
	}
	crash_point("pool-sync");
	for (size_t i = 0; i < n->fresh_len; i++) {
		struct pool_entry *e = pool_find(n->pool, n->fresh[i]);

		if (e != NULL)
			entries[len++] = e;
	}
	n->fresh_len = 0;
	gossip_say(n, entries, len);
	crash_point("gossip");
	door_promised(n, entries, len);
	crash_point("promise");
	n->tick = true;
}

/* --- into the pool --------------------------------------------------------------------------- */

static void say_refused(const struct intake_item *item, enum status st)
{
	struct log_line line;

	log_begin(&line, LOG_LEVEL_INFO, "refused");
	log_text(&line, "type", tx_type_name(item->facts.tx.type));
	if (item->source >= INTAKE_ASKER)
		log_number(&line, "kiosk", item->source - INTAKE_ASKER);
	else if (item->source >= INTAKE_PEER)
		log_number(&line, "node", item->source - INTAKE_PEER);
	log_status(&line, st);
	log_end(&line);
}

static void refuse(struct node *n, const struct intake_item *item, enum status st)
{
	if (item->source >= INTAKE_ASKER || st == ST_PROOF || st == ST_SIGNATURE)
		say_refused(item, st);
	door_submitted(n, item->facts.id, NULL, st);
}

/* One ballot of a card waits.  One that came late holds no place: its kiosk may never list it. */
static bool has_rival(struct node *n, uint32_t voter)
{
	const struct pool_entry *e = pool_find_voter(n->pool, voter);
	struct tx tx;

	return e != NULL && (tx_decode(&tx, e->wire, e->wire_len) != ST_OK ||
	                     branch_try(n->branch, &tx, &e->verdict) != ST_PHASE);
}

/*
 * May it wait here, by what the pool holds and the chain says?  What stands in a block that is not
 * final yet is kept besides, when it is to be promised: that block may be dropped.
 */
static enum status judge(struct node *n, const struct facts *f, uint32_t voter,
                         const struct verdict *v, bool held)
{
	if (has_rival(n, voter))
		return held ? ST_AGAIN : ST_VOTED;
	return held ? ST_OK : branch_try(n->branch, &f->tx, v);
}

static void admit(struct node *n, const struct intake_item *item, const struct verdict *v)
{
	const struct facts *f = &item->facts;
	bool asked = asks_has(n->asks, MESSAGE_SUBMIT, f->id);
	struct pool_entry e = {
		.verdict = *v, .type = f->tx.type, .wire = f->tx.wire, .wire_len = f->tx.wire_len,
		.has_tracker = f->has_tracker, .voter = facts_voter(f, election_roll(n->election)),
		.source = item->source, .arrived_ms = clock_mono_ms(),
	};
	struct pool_entry *in = pool_find(n->pool, f->id);
	const uint8_t *tracker = f->has_tracker ? f->tracker : NULL;
	bool held = branch_holds(n->branch, tracker, f->id);
	enum status st = ST_OK;

	if (held && (!asked || branch_is_final(n->branch, tracker, f->id))) {
		door_submitted(n, f->id, NULL, ST_OK);   /* another node was quicker */
		return;
	}
	if (in == NULL && (st = judge(n, f, e.voter, v, held)) == ST_OK) {
		memcpy(e.id, f->id, sizeof(e.id));
		memcpy(e.tracker, f->tracker, sizeof(e.tracker));
		st = pool_add(n->pool, &in, &e,
		              item->source >= INTAKE_ASKER ? POOL_SOURCE_MAX : 0);
	}
	if (st == ST_EARLY && hours_keep(n, f, asked))
		return;
	if (st != ST_OK) {
		refuse(n, item, st);
		return;
	}
	branch_mark(n->branch, in);
	if (in->type == TX_KIOSK_CLOSING)
		pool_unpark(n->pool);   /* the ballots that it lists can stand beside it */
	n->tick = true;
	if (asked)
		admit_promise(n, in);
	else if (item->source == INTAKE_PEER + (uint32_t)n->self)
		gossip_say(n, &in, 1);   /* this node's own evidence: its file keeps it (accusations.c) */
}

/* --- outcomes -------------------------------------------------------------------------------- */

static bool is_current(const struct node *n, const struct verdict *v)
{
	return memcmp(v->params, branch_params_hash(n->branch), sizeof(v->params)) == 0;
}

static void drop(struct node *n, struct pool_entry *e, enum status st)
{
	LOG_EVENT(e->promised_min != 0 ? LOG_LEVEL_WARN : LOG_LEVEL_INFO, "dropped",
	          LOG_TEXT("type", tx_type_name(e->type)),
	          LOG_TEXT("promised", e->promised_min != 0 ? "yes" : "no"), LOG_STATUS(st));
	door_submitted(n, e->id, NULL, st);
	pool_remove(n->pool, e);
}

/*
 * It is not its time, and that may still come.  A ballot waits until `end`: behind the time to
 * finish a kiosk may list it (protocol.md 7.13).  A node that lost its chain fetches it again, from
 * the first phase on: what it promised waits until the chain is where it was.
 */
static bool has_time_ahead(const struct node *n, const struct pool_entry *e)
{
	unsigned int phase = (unsigned int)branch_phase(n->branch);

	if (e->type == TX_BALLOT)
		return phase < PHASE_ENDED;
	if (e->promised_min == 0 ||
	    check_is_of_phase(n->manifest, e->type, (enum election_phase)phase))
		return false;
	while (phase < PHASE_FINAL)
		if (check_is_of_phase(n->manifest, e->type, (enum election_phase)++phase))
			return true;
	return false;
}

/* Can it never enter any more? */
static bool is_lost(const struct node *n, const struct pool_entry *e, enum status st)
{
	if (st == ST_PHASE && has_time_ahead(n, e))
		return false;
	if (st == ST_TRACKER && e->type == TX_BALLOT && e->promised_min != 0 &&
	    !has_firm_ground(n, e))
		return false;
	return branch_is_hopeless(st);
}

/* It stays, and no block is made for it. */
static void park(struct node *n, struct pool_entry *e)
{
	pool_set_flags(n->pool, e, e->flags | POOL_PARKED);
}

/* A ballot that came too late, unless its kiosk lists it: so that the kiosk does, it hears so. */
static bool is_late(const struct node *n, const struct pool_entry *e, enum status st)
{
	return st == ST_PHASE && e->type == TX_BALLOT && branch_phase(n->branch) == PHASE_CLOSED;
}

/*
 * A pool entry was checked against a new snapshot.  It may stand in a block that is not final,
 * which the branch in force would hold against it: what was promised waits for that block's fate.
 */
static void rechecked(struct node *n, struct pool_entry *e, const struct intake_item *item,
                      enum status result, const struct verdict *v)
{
	enum status st = result;

	if (st == ST_OK) {
		pool_set_verdict(n->pool, e, v);
		pool_set_flags(n->pool, e, e->flags & ~(unsigned int)POOL_UNCHECKED);
		branch_mark(n->branch, e);
		st = branch_try_final(n->branch, &item->facts.tx, v);
		n->tick = true;
	}
	if (is_late(n, e, st))
		door_submitted(n, e->id, NULL, st);
	if (is_lost(n, e, st))
		drop(n, e, st);
	else if (st != ST_OK && st != ST_EARLY)   /* which time alone mends */
		park(n, e);
	else if (st == ST_OK && asks_has(n->asks, MESSAGE_SUBMIT, e->id))
		admit_promise(n, e);
}

/* No honest node passes on a ballot that fails so, in whatever phase it is. */
static void blame(struct node *n, const struct intake_item *item, enum status result)
{
	uint32_t peer = item->source - INTAKE_PEER;

	if (item->source < INTAKE_PEER || item->source >= INTAKE_ASKER ||
	    item->facts.tx.type != TX_BALLOT || (result != ST_PROOF && result != ST_SIGNATURE))
		return;
	n->peer[peer].ignored_until_ms = clock_mono_ms() + IGNORE_MS;
	LOG_EVENT(LOG_LEVEL_ERROR, "peer-false-ballot", LOG_NUMBER("node", peer), LOG_STATUS(result));
}

void admit_outcome(struct node *n, struct intake_item *item, enum status result,
                    const struct verdict *v, const uint8_t *params)
{
	struct pool_entry *e = pool_find(n->pool, item->facts.id);
	bool stale = memcmp(params, branch_params_hash(n->branch), 32) != 0;
	/* What another brought once more may be the check that an entry waits for (requeue). */
	uint32_t source = e != NULL && (e->flags & POOL_UNCHECKED) != 0 ? INTAKE_OWN : item->source;

	if (item->source == INTAKE_OWN && e == NULL) {
		return;
	} else if (stale || result == ST_NO_MEMORY) {
		/* The phase changed meanwhile: once more, against the new snapshot. */
		enum status st = intake_put(n->intake, source, &item->facts);

		if (st != ST_OK && st != ST_DUPLICATE)
			door_submitted(n, item->facts.id, NULL, ST_AGAIN);
	} else if (source == INTAKE_OWN) {
		rechecked(n, e, item, result, v);
	} else if (result != ST_OK) {
		blame(n, item, result);
		refuse(n, item, result);
	} else {
		admit(n, item, v);
	}
}

/* --- after the chain grew -------------------------------------------------------------------- */

static void requeue(struct node *n, struct pool_entry *e)
{
	struct facts f;
	enum status st = facts_of(&f, n->manifest, e->wire, e->wire_len);

	pool_set_flags(n->pool, e, e->flags | POOL_UNCHECKED);
	if (st == ST_OK)
		st = intake_put(n->intake, INTAKE_OWN, &f);
	if (st != ST_OK && st != ST_DUPLICATE)
		node_fail(n, "pool", st);
}

void admit_recheck(struct node *n)
{
	for (struct pool_entry *e = pool_first(n->pool); e != NULL; e = pool_next(e))
		if (!is_current(n, &e->verdict))
			requeue(n, e);
}

static int compare_voters(const void *a, const void *b)
{
	uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;

	return x < y ? -1 : x > y;
}

/* Is it worth asking the rules again? */
static bool is_touched(const struct pool_entry *e, const uint32_t *voters, size_t len,
                       uint32_t types)
{
	if (e->flags & POOL_UNCHECKED)
		return false;
	if (e->flags & POOL_PARKED)
		return true;   /* refused beside others of a block: which may be final now */
	if (e->type == TX_BALLOT)
		return len > 0 &&
		       bsearch(&e->voter, voters, len, sizeof(*voters), compare_voters) != NULL;
	return e->type != TX_TEST && (types >> e->type & 1) != 0;
}

bool admit_refuses(struct node *n, struct pool_entry *e)
{
	struct tx tx;
	enum status st;

	if (tx_decode(&tx, e->wire, e->wire_len) != ST_OK ||
	    branch_holds(n->branch, e->has_tracker ? e->tracker : NULL, e->id))
		return false;
	st = branch_try_final(n->branch, &tx, &e->verdict);
	if (is_lost(n, e, st)) {
		drop(n, e, st);
		return true;
	}
	if (!is_late(n, e, st))
		return false;
	park(n, e);
	door_submitted(n, e->id, NULL, st);
	return true;
}

void admit_review(struct node *n, uint32_t *voters, size_t voters_len, uint32_t types)
{
	/* There ballots can come too late, by the clock alone. */
	bool is_closed = branch_phase(n->branch) == PHASE_CLOSED;
	struct pool_entry *next;

	if (voters_len > 1)
		qsort(voters, voters_len, sizeof(*voters), compare_voters);
	for (struct pool_entry *e = pool_first(n->pool); e != NULL; e = next) {
		bool touched = is_touched(e, voters, voters_len, types);

		next = pool_next(e);
		pool_set_flags(n->pool, e, e->flags & ~(unsigned int)POOL_PARKED);
		if (touched || (is_closed && e->type == TX_BALLOT && e->flags == 0))
			(void)admit_refuses(n, e);
	}
}
