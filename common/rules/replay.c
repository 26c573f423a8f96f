/*
 * replay.c: takes blocks before they are final, and undoes those that another branch replaces.
 */
#include "common/rules/replay.h"

#include "common/base/alloc.h"
#include "common/base/marshal.h"
#include "common/belenios/crew.h"
#include "common/ledger/stretch.h"

#include <stdlib.h>
#include <string.h>

enum {
	VERDICTS = 8192,
	AHEAD = 1280,                /* ballots: those of a full answer from a node */
	THREADS_MAX = 4,
	THREAD_BALLOTS_MIN = 128     /* smaller batches cost more for each ballot */
};

/* Ballots that nobody has checked yet. */
struct batch_ahead {
	const struct election_params *p;
	struct tx tx[AHEAD];
	struct verdict verdict[AHEAD];
	enum status result[AHEAD];
	struct choices *read[AHEAD];
	size_t len, parts;
};

struct replay {
	const struct manifest *m;
	struct election *e;
	struct checker *checker[THREADS_MAX];
	struct verdict_cache *verdicts;
	struct batch_ahead ahead;
	struct block_header tip;
	struct block_header settled;
	uint64_t sealed;             /* up to here nothing can be undone; at least settled.height */
};

enum status replay_reset(struct replay *r)
{
	enum status st;

	election_free(r->e);
	r->e = NULL;
	if ((st = election_new(&r->e, r->m)) != ST_OK)
		return st;
	st = chain_genesis(&r->tip, r->e);
	r->settled = r->tip;
	r->sealed = 0;
	return st;
}

enum status replay_new(struct replay **out, const struct manifest *m)
{
	struct replay *r = alloc_zero(1, sizeof(*r));
	enum status st = ST_OK;

	*out = NULL;
	if (r == NULL)
		return ST_NO_MEMORY;
	r->m = m;
	for (size_t i = 0; st == ST_OK && i < THREADS_MAX; i++)
		st = checker_new(&r->checker[i]);
	if (st != ST_OK || (st = verdict_cache_new(&r->verdicts, VERDICTS)) != ST_OK ||
	    (st = replay_reset(r)) != ST_OK) {
		replay_free(r);
		return st;
	}
	*out = r;
	return ST_OK;
}

void replay_free(struct replay *r)
{
	if (r == NULL)
		return;
	election_free(r->e);
	verdict_cache_free(r->verdicts);
	for (size_t i = 0; i < THREADS_MAX; i++)
		checker_free(r->checker[i]);
	free(r);
}

/* Returns false if the batch is full, if its first ballot has been checked, or at a transaction
 * that may change the parameters, and so the verdicts on later ballots. */
static bool collect(struct replay *r, const struct election_params *p, struct batch_ahead *b,
                    const uint8_t *body, size_t body_len)
{
	struct verdict v;
	struct reader in;
	const uint8_t *item;
	size_t len;
	struct tx tx;

	memcpy(v.params, p->hash, sizeof(v.params));
	reader_init(&in, body, body_len);
	while (block_item_next(&in, &item, &len) == ST_OK) {
		if (tx_decode(&tx, item, len) != ST_OK)
			continue;
		if (tx_is_alone(tx.type))
			return false;
		if (tx.type != TX_BALLOT || (b->len == 0 && chain_tx_id(v.id, r->m, &tx) != ST_OK))
			continue;
		if (b->len == AHEAD || (b->len == 0 && verdict_cache_has(r->verdicts, &v)))
			return false;
		b->tx[b->len++] = tx;
	}
	return true;
}

static enum status check_part(void *ctx, size_t worker, size_t part, struct crew_note *note)
{
	struct replay *r = ctx;
	struct batch_ahead *b = &r->ahead;
	const size_t first = part * b->len / b->parts, end = (part + 1) * b->len / b->parts;

	(void)worker, (void)note;
	checker_run_reading(r->checker[part], b->p, b->tx + first, end - first, b->result + first,
	                    b->verdict + first, b->read + first);
	return ST_OK;
}

void replay_ahead(struct replay *r, const struct reader *at)
{
	const struct election_params *p = election_params(r->e);
	struct batch_ahead *b = &r->ahead;
	struct reader next = *at;
	struct block_header h;
	struct crew_note note;
	const uint8_t *body;
	size_t len;

	b->p = p;
	b->len = 0;
	while (p->ballots != NULL && p->ballots->belenios == NULL &&
	       stretch_next(&next, &h, &body, &len) == ST_OK && collect(r, p, b, body, len))
		;
	b->parts = b->len < 2 * THREAD_BALLOTS_MIN ? 1 : crew_threads(0);
	while (b->parts > THREADS_MAX || (b->parts > 1 && b->len / b->parts < THREAD_BALLOTS_MIN))
		b->parts--;
	if (b->len > 1 && crew_run(b->parts, b->parts, check_part, r, &note) == ST_OK)
		for (size_t i = 0; i < b->len; i++)
			if (b->result[i] == ST_OK)
				verdict_cache_put_read(r->verdicts, &b->verdict[i], b->read[i]);
	params_unref(p);
}

static void seal(struct replay *r)
{
	election_seal(r->e, r->tip.height);
	r->sealed = r->tip.height;
}

enum status replay_accept(struct replay *r, const struct block_header *h, const uint8_t *body,
                          size_t body_len, struct chain_fault *fault)
{
	enum status st;

	if (h->proposer >= r->m->trustees_len) {
		*fault = (struct chain_fault){ .item = CHAIN_NO_ITEM, .st = ST_ROLE };
		return ST_ROLE;
	}
	/* The journal keeps so many blocks: then they are forgotten, all at once. */
	if (r->tip.height - r->sealed == REPLAY_UNDO_MAX)
		seal(r);
	st = chain_accept(r->e, r->checker[0], r->verdicts, &r->tip, h, body, body_len, fault);
	if (st == ST_OK)
		r->tip = *h;
	return st;
}

void replay_settle(struct replay *r)
{
	r->settled = r->tip;
	seal(r);
}

enum status replay_undo(struct replay *r)
{
	if (r->sealed > r->settled.height)
		return replay_reset(r);
	while (election_height(r->e) > r->settled.height)
		if (election_pop(r->e) != ST_OK)
			return ST_INTERNAL;
	r->tip = r->settled;
	return ST_OK;
}

enum status replay_write(const struct replay *r, struct marshal *t)
{
	struct block_header tip = r->tip;

	if (!election_is_lasting(r->e))
		return ST_PHASE;
	marshal_value(t, &tip, sizeof(tip));
	return election_write(r->e, t);
}

enum status replay_read(struct replay *r, struct marshal *t)
{
	struct block_header tip;
	struct election *e;
	enum status st;

	marshal_value(t, &tip, sizeof(tip));
	if ((st = election_read(&e, r->m, t)) != ST_OK)
		return st;
	election_free(r->e);
	r->e = e;
	r->tip = r->settled = tip;
	r->sealed = tip.height;
	return ST_OK;
}

const struct manifest *replay_manifest(const struct replay *r)
{
	return r->m;
}

const struct election *replay_election(const struct replay *r)
{
	return r->e;
}

struct verdict_cache *replay_verdicts(struct replay *r)
{
	return r->verdicts;
}

const struct block_header *replay_tip(const struct replay *r)
{
	return &r->tip;
}

const uint8_t *replay_tip_id(const struct replay *r)
{
	return election_tip(r->e);
}

uint64_t replay_settled(const struct replay *r)
{
	return r->settled.height;
}
