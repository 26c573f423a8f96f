/*
 * branch_app.c: the application of consensus/app.h: bodies, verdicts, new blocks: see branch.h.
 */
#include "tally-server/node/chain/branch_impl.h"

#include "common/base/alloc.h"
#include "common/base/log.h"

#include <stdlib.h>
#include <string.h>

/* --- bodies ---------------------------------------------------------------------------------- */

static enum status app_put(void *ctx, const struct block_header *header,
                           const uint8_t id[static 32], const uint8_t *body, size_t body_len)
{
	struct branch *b = ctx;
	struct branch_block *blk;

	if (branch_find(b, id) != NULL)
		return ST_OK;
	if (b->blocks == BRANCH_BLOCKS_MAX || body_len > BRANCH_BYTES_MAX - b->bytes)
		return ST_NO_MEMORY;
	blk = alloc_zero(1, sizeof(*blk));
	if (blk == NULL)
		return ST_NO_MEMORY;
	if (body_len > 0 && (blk->body = malloc(body_len)) == NULL) {
		free(blk);
		return ST_NO_MEMORY;
	}
	if (body_len > 0)
		memcpy(blk->body, body, body_len);
	blk->header = *header;
	blk->header.body_len = (uint32_t)body_len;
	memcpy(blk->id, id, sizeof(blk->id));
	blk->mark = NO_MARK;
	b->block[b->blocks++] = blk;
	b->bytes += body_len;
	return ST_OK;
}

/* A final block, from the store.  Its body is lent until branch_end_loans; NULL: only the
 * header. */
static enum status lend(struct branch *b, struct block_header *header, const uint8_t **body,
                        size_t *body_len, const uint8_t id[static 32])
{
	uint64_t height;
	uint8_t *copy;
	enum status st = store_height_of(b->cfg.store, &height, id);

	if (st != ST_OK || body == NULL)
		return st != ST_OK ? st : store_block(b->cfg.store, height, header, NULL, NULL);
	if (b->loans == LOANS_MAX || b->loan_bytes > LOAN_BYTES_MAX)
		return ST_NO_MEMORY;
	if ((st = store_block(b->cfg.store, height, header, &copy, body_len)) != ST_OK)
		return st;
	b->loan[b->loans++] = copy;
	b->loan_bytes += *body_len;
	*body = copy;
	return ST_OK;
}

static enum status app_get(void *ctx, struct block_header *header, const uint8_t **body,
                           size_t *body_len, const uint8_t id[static 32])
{
	struct branch *b = ctx;
	const struct branch_block *blk = branch_find(b, id);

	if (blk == NULL)
		return lend(b, header, body, body_len, id);
	*header = blk->header;
	if (body != NULL) {
		*body = blk->body;
		*body_len = blk->header.body_len;
	}
	return ST_OK;
}

static enum status app_committed(void *ctx, uint8_t id[static 32], uint64_t height)
{
	const struct branch *b = ctx;

	return store_id_of(b->cfg.store, id, height);
}

static enum status app_certified(void *ctx, uint64_t *height, struct certificate *cert,
                                 uint64_t from, uint64_t to)
{
	const struct branch *b = ctx;
	struct certified_head head;
	enum status st = store_certified(b->cfg.store, &head, from, to);

	if (st != ST_OK)
		return st;
	*height = head.header.height;
	*cert = head.certificate;
	return ST_OK;
}

/* --- what waits ------------------------------------------------------------------------------ */

static uint64_t mark_of(const struct branch_block *blk)
{
	return blk->mark == NO_MARK ? 0 : (uint64_t)1 << blk->mark;
}

/*
 * The marks of a branch and the snapshot after it.  An unknown one: the final chain.  It is asked
 * for many times in a step, nearly always of the branch in force, which may be long.
 */
static const uint8_t *marks_of(const struct branch *b, uint64_t *marks, const uint8_t *parent)
{
	const struct branch_block *top = branch_find(b, parent);
	const struct branch_block *at = top;
	size_t depth = 0;

	*marks = 0;
	if (top == NULL || !top->valid)
		return b->params->hash;
	for (; at != NULL && at->valid && !branch_is_under(b, at, &depth);
	     at = branch_find(b, at->header.parent))
		*marks |= mark_of(at);
	for (; depth > 0; depth--)
		*marks |= mark_of(b->stack[depth - 1]);
	return top->params;
}

static void app_pending(void *ctx, struct consensus_pending *out, const uint8_t parent[static 32])
{
	struct branch *b = ctx;
	struct pool_waiting waiting;
	uint64_t marks;
	const uint8_t *params = marks_of(b, &marks, parent);

	pool_waiting(b->cfg.pool, &waiting, params, marks);
	out->count = waiting.count;
	out->oldest_ms = waiting.oldest_ms;
}

/* --- building -------------------------------------------------------------------------------- */

/*
 * The waiting entries, oldest first, as far as a block could hold them.  One that is too large for
 * company goes alone; in a long stall, when blocks have to be small, it waits.
 */
static size_t choose(struct branch *b, struct chain_candidate *out, const uint8_t *params,
                     uint64_t marks, const struct consensus_limits *limits)
{
	size_t len = 0, bytes = 0;
	struct tx tx;

	for (struct pool_entry *e = pool_first(b->cfg.pool); e != NULL && len < limits->items;
	     e = pool_next(e)) {
		if (!pool_is_waiting(e, params, marks))
			continue;
		if ((len > 0 || limits->is_stalled) &&
		    bytes + e->wire_len + 4 > limits->body_bytes)
			break;
		if (tx_decode(&tx, e->wire, e->wire_len) != ST_OK)
			continue;
		out[len] = (struct chain_candidate){
			.tx = tx, .verdict = e->verdict, .taken = ST_AGAIN,
			.read = verdict_cache_read(b->verdicts, &e->verdict),
		};
		memcpy(out[len].key, e->has_tracker ? e->tracker : e->id, sizeof(out[len].key));
		bytes += e->wire_len + 4;
		len++;
	}
	return len;
}

bool branch_is_hopeless(enum status st)
{
	return st != ST_OK && st != ST_AGAIN && st != ST_EARLY && st != ST_NO_MEMORY &&
	       st != ST_ORDER && st != ST_LIMIT && st != ST_UNVERIFIED;
}

/*
 * What the rules refused beside the others of a block waits for the fate of that block: when it is
 * final, whoever brought this is told why it cannot enter (admit_review).
 */
static void park_refused(struct branch *b, const struct chain_candidate *c, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		struct pool_entry *e = pool_find(b->cfg.pool, c[i].verdict.id);

		if (e != NULL && c[i].taken != ST_OK && c[i].taken != ST_AGAIN &&
		    c[i].taken != ST_ORDER && c[i].taken != ST_EARLY)
			pool_set_flags(b->cfg.pool, e, e->flags | POOL_PARKED);
	}
}

/* The block that was just built is the state's tip: it is kept as if it had been judged. */
static enum status keep_built(struct branch *b, const struct block_header *header)
{
	uint8_t id[BLOCK_ID_BYTES];
	struct branch_block *blk;
	enum status st;

	block_id(id, header);
	if ((st = app_put(b, header, id, b->built, header->body_len)) != ST_OK)
		return branch_undo(b, st);
	if ((blk = branch_find(b, id)) == NULL)
		return branch_undo(b, ST_AGAIN);
	/* The same as before, where an engine's round came to nothing: it is judged already. */
	return blk->valid ? branch_undo(b, ST_OK) : branch_settle(b, blk);
}

static enum status build_on(struct branch *b, struct block_header *header,
                            const struct consensus_limits *limits, bool on_final)
{
	uint64_t marks;
	const uint8_t *params = marks_of(b, &marks, header->parent);
	size_t waiting = pool_count(b->cfg.pool);
	size_t most = waiting < limits->items ? waiting : limits->items;
	struct chain_candidate *c = alloc_zero(most + 1, sizeof(*c));
	size_t len;
	enum status st;

	if (c == NULL)
		return ST_NO_MEMORY;
	len = choose(b, c, params, marks, limits);
	st = chain_build(b->cfg.election, c, len, header, b->built);
	if (st == ST_OK)
		park_refused(b, c, len);
	free(c);
	if (st != ST_OK)
		return st;
	/* When nothing of it can enter there is no reason for a block. */
	return len > 0 && header->n_items == 0 && on_final ? branch_undo(b, ST_AGAIN)
	                                                   : keep_built(b, header);
}

static enum status app_build(void *ctx, struct block_header *header, const uint8_t **body,
                             size_t *body_len, const struct block_header *parent,
                             const uint8_t parent_id[static 32],
                             const struct consensus_limits *limits)
{
	struct branch *b = ctx;
	bool on_final = memcmp(parent_id, b->tip_id, sizeof(b->tip_id)) == 0;
	uint64_t now = limits->time_min != 0 ? limits->time_min : b->cfg.minutes();
	enum status st;

	if ((st = branch_stand(b, parent_id)) != ST_OK)
		return st;
	if (b->stack_len == STACK_MAX)
		return ST_AGAIN;
	header->time_min = now > parent->time_min ? (uint32_t)now : parent->time_min;
	st = build_on(b, header, limits, on_final);
	*body = b->built;
	*body_len = header->body_len;
	return st;
}

/* --- judging --------------------------------------------------------------------------------- */

/* Has every transaction of the block a verdict against the snapshot it meets? */
static bool has_verdicts(const struct branch *b, struct branch_block *blk,
                         const struct election_params *p)
{
	struct verdict v;

	if (branch_read(b, blk) != ST_OK)
		return true;   /* chain_accept says what is wrong with it */
	memcpy(v.params, p->hash, sizeof(v.params));
	for (uint32_t i = 0; i < blk->header.n_items; i++) {
		memcpy(v.id, blk->facts[i].id, sizeof(v.id));
		if (!verdict_cache_has(b->verdicts, &v))
			return false;
	}
	return true;
}

static bool needs_worker(struct branch *b, struct branch_block *blk)
{
	const struct election_params *p = election_params(b->cfg.election);
	bool needs = !has_verdicts(b, blk, p);

	params_unref(p);
	blk->wants_work = needs;
	return needs;
}

/* Once for a block: the machine asks again at each of its steps. */
static void say_untimely(struct branch_block *blk, uint64_t clock_min)
{
	const struct block_header *h = &blk->header;
	bool is_ahead = h->time_min > clock_min;

	if (blk->told)
		return;
	blk->told = true;
	LOG_EVENT(LOG_LEVEL_WARN, "vote-withheld", LOG_NUMBER("height", h->height),
	          LOG_NUMBER("view", h->view), LOG_NUMBER("node", h->proposer),
	          LOG_NUMBER(is_ahead ? "minutes-ahead" : "minutes-behind",
	                     is_ahead ? h->time_min - clock_min : clock_min - h->time_min));
}

/* The block could not be looked at: that is held against nobody. */
static bool is_own_trouble(enum status st)
{
	return st == ST_NO_MEMORY || st == ST_AGAIN || st == ST_INTERNAL;
}

/* Nobody looks at its transactions any more. */
static void condemn(struct branch_block *blk, enum status why)
{
	blk->bad = why;
	free(blk->facts);
	blk->facts = NULL;
}

static enum consensus_verdict app_check(void *ctx, enum status *why,
                                        const struct block_header *header,
                                        const uint8_t id[static 32], bool certified)
{
	struct branch *b = ctx;
	struct branch_block *blk = branch_find(b, id);
	uint64_t now = b->cfg.minutes();
	enum status st;

	if (blk == NULL)
		return CONSENSUS_WAIT;
	if (blk->valid)
		return CONSENSUS_VALID;
	*why = blk->bad;
	if (blk->bad != ST_OK)
		return CONSENSUS_INVALID;
	if (!certified && !consensus_is_timely(header->time_min, now)) {
		say_untimely(blk, now);
		return CONSENSUS_WAIT;
	}
	if (branch_stand(b, header->parent) != ST_OK || blk->at_work || needs_worker(b, blk))
		return CONSENSUS_WAIT;
	st = branch_accept(b, blk);
	if (st == ST_OK)
		return CONSENSUS_VALID;
	if (is_own_trouble(st))
		return CONSENSUS_WAIT;
	condemn(blk, st);
	*why = st;
	return CONSENSUS_INVALID;
}

/* --- the worker ------------------------------------------------------------------------------ */

static struct branch_block *next_to_judge(const struct branch *b)
{
	struct branch_block *first = NULL;

	for (size_t i = 0; i < b->blocks; i++)
		if (b->block[i]->wants_work &&
		    (first == NULL || b->block[i]->header.height < first->header.height))
			first = b->block[i];
	return first;
}

/* Those without a verdict, as many as the job takes.  *bytes: of all that it holds. */
static void fill_from(const struct branch *b, struct work_job *job, size_t *bytes,
                      struct branch_block *blk)
{
	uint32_t items = branch_read(b, blk) == ST_OK ? blk->header.n_items : 0;
	struct verdict v;

	memcpy(v.params, job->params->hash, sizeof(v.params));
	for (uint32_t i = 0; i < items && work_takes_more(b->cfg.manifest, job, *bytes); i++) {
		const struct facts *f = &blk->facts[i];

		memcpy(v.id, f->id, sizeof(v.id));
		if (verdict_cache_has(b->verdicts, &v))
			continue;
		*bytes += f->tx.wire_len;
		job->owner[job->len] = NULL;
		job->decoded[job->len] = &f->ballot;
		job->txs[job->len++] = f->tx;
	}
	blk->wants_work = false;
	blk->at_work = true;
}

static struct branch_block *next_after(const struct branch *b, const struct branch_block *blk)
{
	for (size_t i = 0; i < b->blocks; i++)
		if (!b->block[i]->valid && b->block[i]->bad == ST_OK &&
		    memcmp(b->block[i]->header.parent, blk->id, sizeof(blk->id)) == 0)
			return b->block[i];
	return NULL;
}

/*
 * Whoever catches up holds the blocks that come next: where they are small they are looked at
 * together, and then become final together.  A verdict against another snapshot than the one that
 * a block meets is of no use, and does no harm.
 */
bool branch_fill(struct branch *b, struct work_job *job)
{
	struct branch_block *blk = next_to_judge(b);
	size_t bytes = 0, own;

	if (blk == NULL)
		return false;
	blk->wants_work = false;
	if (branch_stand(b, blk->header.parent) != ST_OK)
		return false;   /* it is asked for again if it still matters */
	job->params = election_params(b->cfg.election);
	memcpy(job->block, blk->id, sizeof(job->block));
	fill_from(b, job, &bytes, blk);
	own = job->len;
	while (job->len < WORK_AHEAD_MAX && work_takes_more(b->cfg.manifest, job, bytes) &&
	       (blk = next_after(b, blk)) != NULL)
		fill_from(b, job, &bytes, blk);
	job->ahead = job->len - own;
	return true;
}

void branch_judged(struct branch *b, struct work_job *job)
{
	struct branch_block *blk = branch_find(b, job->block);

	for (size_t i = 0; i < job->len; i++) {
		if (job->results[i] == ST_OK) {
			verdict_cache_put_read(b->verdicts, &job->verdicts[i], job->read[i]);
			job->read[i] = NULL;
		} else if (i < job->len - job->ahead && blk != NULL && blk->bad == ST_OK &&
		         !is_own_trouble(job->results[i])) {
			condemn(blk, job->results[i]);
		}
	}
	for (size_t i = 0; i < b->blocks; i++)
		b->block[i]->at_work = false;   /* there is one job at a time */
}

static void app_end_loans(void *ctx)
{
	branch_end_loans(ctx);
}

struct consensus_app branch_app(struct branch *b)
{
	return (struct consensus_app){
		.ctx = b, .pending = app_pending, .build = app_build, .check = app_check,
		.put = app_put, .get = app_get, .committed = app_committed,
		.certified = app_certified, .end_loans = app_end_loans,
	};
}
