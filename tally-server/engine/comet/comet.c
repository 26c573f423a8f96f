/*
 * comet.c: the engine_kind for CometBFT: start-up, events, deadlines and shutdown (comet.h).
 */
#include "tally-server/engine/comet/comet.h"

#include "common/base/alloc.h"
#include "common/base/log.h"
#include "crypto/mem.h"

#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/param.h>
#include <unistd.h>

enum {
	WAKE_AGAIN_MS = 1000,             /* interval of wake-ups while a block is due */
	WAKE_ANY_MS = 5000,               /* the same when only an empty block is needed */
	STUCK_MS = 10000                  /* a decided block without a certificate is stuck */
};

/* --- when a block is needed ------------------------------------------------------------------- */

const struct block_header *comet_top(const struct comet *c, uint8_t id[static BLOCK_ID_BYTES])
{
	const struct block_header *tip;

	if (c->decided_len > 0) {
		const struct comet_block *b = &c->decided[c->decided_len - 1];

		memcpy(id, b->id, BLOCK_ID_BYTES);
		return &b->header;
	}
	tip = c->cfg.node.tip(c->cfg.node.ctx);
	block_id(id, tip);
	return tip;
}

bool comet_is_due(const struct comet *c, uint64_t *at)
{
	struct consensus_pending p = { 0 };
	uint8_t id[BLOCK_ID_BYTES];

	*at = CONSENSUS_NEVER;
	if (c->decided_len >= COMET_BACKLOG)
		return false;
	(void)comet_top(c, id);
	c->cfg.app.pending(c->cfg.app.ctx, &p, id);
	if (p.count == 0)
		return false;
	*at = p.count >= c->cfg.batch_min ? 0 : p.oldest_ms + c->cfg.batch_wait_ms;
	return *at <= comet_now(c);
}

bool comet_needs_block(const struct comet *c, uint64_t now_ms)
{
	bool is_stuck = c->decided_len > 0 && c->decided[0].decided_ms + STUCK_MS < now_ms;
	bool waits = c->is_guarded || c->has_random_key;

	for (unsigned int i = 0; i < c->cfg.committee.n; i++)
		waits = waits || now_ms < c->peer[i].waits_ms;
	return waits || is_stuck;
}

void comet_fail(struct comet *c, const char *where, enum status st)
{
	if (c->failed != ST_OK)
		return;
	c->failed = st;
	LOG_EVENT(LOG_LEVEL_ERROR, "engine-fails", LOG_TEXT("where", where), LOG_STATUS(st));
}

/* --- events ----------------------------------------------------------------------------------- */

static void wake_if_due(struct comet *c, uint64_t now_ms)
{
	uint64_t at;
	bool is_due = comet_is_due(c, &at);

	if ((is_due || comet_needs_block(c, now_ms)) && now_ms >= c->wake_ms) {
		child_wake(c);
		c->wake_ms = now_ms + (is_due ? WAKE_AGAIN_MS : WAKE_ANY_MS);
	}
	if (at == CONSENSUS_NEVER && c->decided_len == 0)
		c->work_ms = 0;
	else if (c->work_ms == 0)
		c->work_ms = now_ms;
	if (at != CONSENSUS_NEVER || comet_needs_block(c, now_ms))
		c->deadline_ms = at > c->wake_ms ? at : c->wake_ms;
}

/* Resume voting after a loss of state, once a block was decided since start-up. Any forgotten vote
 * was for that block or an earlier one, so later votes cannot contradict it. */
static void check_fresh(struct comet *c)
{
	uint8_t id[BLOCK_ID_BYTES];
	enum status st = ST_OK;

	if (!c->is_fresh || c->has_next || c->held.is_open)
		return;
	c->is_fresh = false;
	if (c->is_guarded)
		st = votes_guard(c);
	if (c->has_random_key && st == ST_OK) {
		child_end(c);
		st = home_own_key(c, c->engine_height);
	}
	if (st != ST_OK) {
		comet_fail(c, "guard", st);
		return;
	}
	LOG_EVENT(LOG_LEVEL_INFO, "votes-again", LOG_NUMBER("view", comet_top(c, id)->view + 1));
}

static enum status comet_tick(struct engine *base)
{
	struct comet *c = comet_of(base);
	uint64_t now_ms = comet_now(c);
	enum status st;

	if (c->cfg.app.end_loans != NULL)
		c->cfg.app.end_loans(c->cfg.app.ctx);
	reach_poll(c, now_ms);
	child_poll(c, now_ms);
	calls_answer(c);
	check_fresh(c);
	if (c->failed == ST_OK && (st = votes_poll(c)) != ST_OK)
		comet_fail(c, "votes", st);
	calls_answer(c);   /* a full list of decided blocks may have room now */
	c->deadline_ms = CONSENSUS_NEVER;
	wake_if_due(c, now_ms);
	c->deadline_ms = MIN(c->deadline_ms, MIN(c->resend_ms, c->status_ms));
	c->deadline_ms = MIN(c->deadline_ms, MIN(child_deadline(c), reach_deadline(c)));
	return c->failed;
}

static enum status comet_peer_up(struct engine *base, uint8_t peer)
{
	struct comet *c = comet_of(base);

	c->peer[peer] = (struct comet_peer){ .waits_ms = 0 };
	c->resend_ms = c->status_ms = 0;
	return comet_tick(base);
}

static enum status comet_message(struct engine *base, enum status *use, uint8_t peer,
                                 const uint8_t *bytes, size_t len)
{
	*use = votes_receive(comet_of(base), peer, bytes, len);
	return comet_tick(base);
}

static uint64_t comet_deadline(const struct engine *e)
{
	return ((const struct comet *)e)->deadline_ms;
}

static int comet_fd(const struct engine *e)
{
	return ((const struct comet *)e)->events;
}

/* CometBFT keeps the block log, so there is none to compact here. */
static enum status comet_tidy(struct engine *base, bool anew)
{
	struct comet *c = comet_of(base);

	(void)anew;
	home_save_height(c);
	child_tidy(c);
	return c->cfg.signer.tidy(c->cfg.signer.ctx, c->cfg.node.tip(c->cfg.node.ctx)->view);
}

static void comet_info(const struct engine *e, struct engine_info *out)
{
	const struct comet *c = (const struct comet *)e;
	uint8_t id[BLOCK_ID_BYTES];
	uint64_t now_ms = comet_now(c);
	bool is_closed = c->is_guarded || c->has_random_key;

	*out = (struct engine_info){
		.view = comet_top(c, id)->view + 1, .guarded = is_closed, .is_closed = is_closed,
		.waiting_ms = c->work_ms == 0 || now_ms < c->work_ms ? 0 : now_ms - c->work_ms,
	};
}

/* --- opening and closing ---------------------------------------------------------------------- */

static enum status open_signer(struct comet *c, struct fault *fault)
{
	const struct engine_signer *s = &c->cfg.signer;
	struct engine_past past;
	uint64_t openings;
	bool create;
	enum status st = s->past(s->ctx, &past, fault);

	if (st != ST_OK || (st = home_open(c, &past, &openings, fault)) != ST_OK)
		return st;
	create = !past.known && c->cfg.node.tip(c->cfg.node.ctx)->height == 0;
	if ((st = s->open(s->ctx, create, openings, fault)) != ST_OK)
		return st;
	c->is_guarded = s->has_amnesia(s->ctx);   /* amnesia: the vote log was lost */
	if ((!c->is_guarded && !c->has_random_key) || c->cfg.committee.n > 1)
		return ST_OK;
	return engine_refuse_alone(&c->cfg, fault);
}

/* Check the keys and the program before any file is written. */
static enum status find_program(const struct comet *c, struct fault *fault)
{
	const struct engine_external *o = &c->cfg.outside;

	for (uint16_t i = 0; i < o->manifest->trustees_len; i++)
		if (!o->manifest->trustees[i].has_engine_keys)
			return fault_set(fault, ST_DEFINITION, "the card of %s has no keys for CometBFT",
			                 o->manifest->trustees[i].name);
	if (o->program == NULL || access(o->program, X_OK) == 0)
		return ST_OK;
	(void)fault_set(fault, ST_NOT_FOUND, "%s is not there, or cannot be run", o->program);
	fault_why(fault, "The nodes of this election agree by CometBFT, a program of others.");
	fault_next(fault, "Install it (node.md 2.7), or say where it is: cometbft= in "
	           "[node].");
	return ST_NOT_FOUND;
}

static enum status open_comet(struct comet *c, struct fault *fault)
{
	enum status st;

	c->decided = alloc_zero(COMET_DECIDED_MAX, sizeof(*c->decided));
	c->deliveries = alloc_zero(COMET_DECIDED_MAX, sizeof(*c->deliveries));
	c->frame = malloc(COMET_BLOCK_BYTES);
	c->seed = mem_secret_alloc(2 * (size_t)COMET_SEED_BYTES);
	c->events = epoll_create1(EPOLL_CLOEXEC);
	if (c->decided == NULL || c->deliveries == NULL || c->frame == NULL || c->seed == NULL ||
	    c->events < 0)
		return fault_set(fault, ST_NO_MEMORY, "no memory to start with");
	memcpy(c->seed, c->cfg.outside.secret, 2 * (size_t)COMET_SEED_BYTES);
	if ((st = find_program(c, fault)) != ST_OK ||
	    (st = open_signer(c, fault)) != ST_OK ||
	    (st = socket_open(&c->socket, c->home, "app.sock", fault)) != ST_OK)
		return st;
	if (epoll_ctl(c->events, EPOLL_CTL_ADD, socket_fd(c->socket),
	              &(struct epoll_event){ .events = EPOLLIN }) != 0)
		return fault_set(fault, ST_IO, "the engine cannot be waited for");
	c->engine_height = home_saved_height(c);
	if (c->is_guarded || c->has_random_key)
		LOG_EVENT(LOG_LEVEL_WARN, "guard-waits", LOG_TEXT("for", "a-new-block"));
	return ST_OK;
}

static void comet_close(struct engine *base)
{
	struct comet *c = comet_of(base);

	child_end(c);
	if (c->home >= 0 && c->failed == ST_OK)
		home_save_height(c);
	socket_close(c->socket);
	if (c->events >= 0)
		(void)close(c->events);
	if (c->home >= 0)
		(void)close(c->home);
	free(c->decided);
	free(c->deliveries);
	free(c->frame);
	mem_secret_free(c->seed);
	free(c);
}

static enum status comet_open(struct engine **out, const struct engine_config *cfg,
                              struct fault *fault)
{
	struct comet *c = alloc_zero(1, sizeof(*c));
	enum status st;

	if (c == NULL)
		return fault_set(fault, ST_NO_MEMORY, "no memory to start with");
	c->base.kind = &engine_cometbft;
	c->cfg = *cfg;
	c->home = c->events = c->child.rpc_fd = c->child.pidfd = -1;
	c->began_s = cfg->node.wall_s(cfg->node.ctx);
	c->began_ms = cfg->node.now_ms(cfg->node.ctx);
	st = open_comet(c, fault);
	c->cfg.outside.secret = NULL;   /* borrowed only for this call */
	if (st == ST_OK)
		*out = &c->base;
	else
		comet_close(&c->base);
	return st;
}

const struct engine_kind engine_cometbft = {
	.name = "cometbft", .open = comet_open, .close = comet_close, .start = comet_tick,
	.tick = comet_tick, .peer_up = comet_peer_up, .message = comet_message,
	.deadline = comet_deadline, .fd = comet_fd, .tidy = comet_tidy, .info = comet_info,
};
