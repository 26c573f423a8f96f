/*
 * chainview.c: takes blocks in small steps, so that the screen goes on between them.
 */
#include "voter-client/kiosk/booth/chainview.h"

#include "common/audit/cache.h"
#include "common/ballot/ballot.h"
#include "common/base/alloc.h"
#include "common/base/reader.h"
#include "common/ledger/stretch.h"
#include "common/rules/replay.h"
#include "crypto/mem.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum { HELD_MAX = 16 };          /* answers in which a node must get to a certified head */
enum { FRESH_SHARE = 32 };       /* the cache is rewritten once 1/32 of the chain is new */
enum { LEAST_BEHIND = 1 << 28 }; /* about half a minute's work, which an interruption may cost */

struct place {
	uint64_t height;
	uint8_t id[BLOCK_ID_BYTES];
};

struct chainview {
	const struct manifest *m;
	struct committee committee;
	struct replay *replay;
	/* Final blocks that wait to be applied, up to `final`: {u32 length, header and body}... */
	uint8_t *queue;
	struct reader rest;
	struct place final;
	/* What follows them, up to `taken`, and is not known to be final; it should be at `claim`. */
	uint8_t *held;
	size_t held_len;
	unsigned int held_answers;
	struct place taken;
	struct place claim;
	uint32_t head_min;               /* the latest time that a quorum signed */
	bool was_proven;
	uint64_t proven_height;
	/* Under revote "last": one key a voter; zeros for none. */
	uint8_t *slip_keys;
	bool closed[LIMIT_KIOSKS];
	struct chainview_observer observer;   /* ctx is NULL: none */
	struct chainview_memory memory;
	uint64_t fresh;                  /* bytes of blocks that it does not have */
	uint64_t cached;                 /* and of those that it has */
	uint64_t said_height;            /* of the last answer's node, by its own word */
};

/* --- life ------------------------------------------------------------------------------------ */

static void drop(struct chainview *v)
{
	free(v->queue);
	free(v->held);
	free(v->slip_keys);
	v->queue = NULL;
	v->held = NULL;
	v->held_len = 0;
	v->held_answers = 0;
	v->slip_keys = NULL;
}

static void begin(struct chainview *v)
{
	v->final.height = replay_tip(v->replay)->height;
	memcpy(v->final.id, replay_tip_id(v->replay), sizeof(v->final.id));
	v->taken = v->final;
}

enum status chainview_reset(struct chainview *v)
{
	enum status st;

	drop(v);
	reader_init(&v->rest, NULL, 0);
	v->was_proven = false;
	v->proven_height = 0;
	memset(v->closed, 0, sizeof(v->closed));
	if ((st = replay_reset(v->replay)) != ST_OK)
		return st;
	begin(v);
	return v->observer.ctx == NULL ? ST_OK : v->observer.reset(v->observer.ctx);
}

void chainview_observe(struct chainview *v, const struct chainview_observer *observer)
{
	assert(chainview_height(v) == 0);
	v->observer = *observer;
}

/* --- what an earlier run applied ------------------------------------------------------------- */

static bool has_memory(const struct chainview *v)
{
	return v->memory.folder != NULL && v->memory.folder[0] != '\0';
}

static void recall(struct chainview *v)
{
	size_t len = group_element_len(v->m->suite), voters = 0;
	bool closed[LIMIT_KIOSKS];
	struct cache m;
	uint8_t *keys;

	if (!has_memory(v) ||
	    cache_open(&m, v->memory.folder, CACHE_OF_KIOSK, v->m->election_id) != ST_OK)
		return;
	marshal_value(&m.stream, &v->cached, sizeof(v->cached));
	marshal_value(&m.stream, closed, sizeof(closed));
	keys = marshal_array(&m.stream, NULL, &voters, len, LIMIT_VOTERS);
	if (m.stream.st == ST_OK && replay_read(v->replay, &m.stream) == ST_OK) {
		memcpy(v->closed, closed, sizeof(closed));
		v->slip_keys = keys;
		keys = NULL;
		v->head_min = replay_tip(v->replay)->time_min;
		v->proven_height = replay_tip(v->replay)->height;
		v->was_proven = true;
	}
	free(keys);
	cache_close(&m);
}

/* The tip is final.  No room, no folder: then the next start reads everything again.  The cache
 * grows with the chain, so writing it at fixed intervals would take quadratic time. */
static void remember(struct chainview *v)
{
	size_t len = group_element_len(v->m->suite);
	size_t voters = v->slip_keys == NULL ? 0 : election_roll(replay_election(v->replay))->count;
	const uint64_t behind = v->memory.least_behind != 0 ? v->memory.least_behind : LEAST_BEHIND;
	const uint64_t least = v->final.height < v->said_height ? behind : v->memory.least;
	struct cache m;

	if (!has_memory(v) || v->fresh < least || v->fresh < v->cached / FRESH_SHARE ||
	    cache_begin(&m, v->memory.folder, CACHE_OF_KIOSK, v->m->election_id) != ST_OK)
		return;
	v->cached += v->fresh;
	v->fresh = 0;
	marshal_value(&m.stream, &v->cached, sizeof(v->cached));
	marshal_value(&m.stream, v->closed, sizeof(v->closed));
	v->slip_keys = marshal_array(&m.stream, v->slip_keys, &voters, len, LIMIT_VOTERS);
	if (replay_write(v->replay, &m.stream) == ST_OK)
		cache_save(&m);
	cache_close(&m);
}

enum status chainview_new(struct chainview **out, const struct manifest *m,
                          const struct chainview_memory *memory)
{
	struct chainview *v = alloc_zero(1, sizeof(*v));
	enum status st = ST_NO_MEMORY;

	*out = NULL;
	if (v == NULL)
		return st;
	v->m = m;
	v->memory = *memory;
	if ((st = manifest_committee(&v->committee, m)) != ST_OK ||
	    (st = replay_new(&v->replay, m)) != ST_OK) {
		chainview_free(v);
		return st;
	}
	recall(v);
	begin(v);
	*out = v;
	return ST_OK;
}

void chainview_free(struct chainview *v)
{
	if (v == NULL)
		return;
	drop(v);
	replay_free(v->replay);
	free(v);
}

/* --- taking ---------------------------------------------------------------------------------- */

/* Keep what still waits, and add these. */
static enum status enqueue(struct chainview *v, const uint8_t *bytes, size_t len)
{
	size_t left = reader_left(&v->rest);
	uint8_t *queue = malloc(left + len + 1);

	if (queue == NULL)
		return ST_NO_MEMORY;
	if (left > 0)
		memcpy(queue, v->rest.buf + v->rest.pos, left);
	memcpy(queue + left, bytes, len);
	free(v->queue);
	v->queue = queue;
	reader_init(&v->rest, queue, left + len);
	return ST_OK;
}

void chainview_let_go(struct chainview *v)
{
	free(v->held);
	v->held = NULL;
	v->held_len = 0;
	v->held_answers = 0;
	v->taken = v->final;
}

bool chainview_is_holding(const struct chainview *v)
{
	return v->held_len > 0;
}

/*
 * Does the stretch stand on what was taken?  *last gets its last block; *known the last one that is
 * final, and *len where that ends; 0: none is known to be.
 */
static enum status measure(const struct chainview *v, const struct stretch *s, struct place *last,
                           struct place *known, size_t *len)
{
	struct reader at = stretch_begin(s);
	struct block_header h;
	const uint8_t *body;
	size_t body_len;

	*last = v->taken;
	*len = 0;
	while (stretch_next(&at, &h, &body, &body_len) == ST_OK) {
		if (memcmp(h.parent, last->id, sizeof(h.parent)) != 0)
			return ST_PARENT;
		last->height = h.height;
		block_id(last->id, &h);
		if (v->held_len == 0 || h.height != v->claim.height)
			continue;
		if (memcmp(last->id, v->claim.id, sizeof(last->id)) != 0)
			return ST_HASH;
		*known = *last;
		*len = at.pos;
	}
	if (stretch_is_certified(s)) {
		*known = *last;
		*len = s->len;
	}
	return ST_OK;
}

static enum status hold(struct chainview *v, const uint8_t *bytes, size_t len)
{
	uint8_t *held = realloc(v->held, v->held_len + len);

	if (held == NULL)
		return ST_NO_MEMORY;
	memcpy(held + v->held_len, bytes, len);
	v->held = held;
	v->held_len += len;
	return ST_OK;
}

enum status chainview_feed(struct chainview *v, const struct message_response *msg)
{
	struct place last, known;
	struct stretch s;
	size_t len;
	enum status st;

	if (msg->blocks == 0)
		return ST_OK;   /* nothing new */
	if ((st = stretch_open(&s, msg, v->taken.height + 1, &v->committee)) != ST_OK ||
	    (st = stretch_check(&s)) != ST_OK || (st = measure(v, &s, &last, &known, &len)) != ST_OK)
		return st;
	if (len == 0 && v->held_answers + 1 == HELD_MAX)
		return ST_CERTIFICATE;
	if (len > 0) {
		if ((st = hold(v, s.bytes, len)) != ST_OK ||
		    (st = enqueue(v, v->held, v->held_len)) != ST_OK)
			return st;
		v->final = known;
		chainview_let_go(v);
	}
	if (len < s.len && (st = hold(v, s.bytes + len, s.len - len)) != ST_OK)
		return st;
	v->held_answers += len < s.len;
	v->taken = last;
	v->said_height = msg->tip;
	v->claim.height = s.head.header.height;
	block_id(v->claim.id, &s.head.header);
	if (s.head.header.time_min > v->head_min)
		v->head_min = s.head.header.time_min;
	if (v->observer.ctx != NULL)
		v->observer.head(v->observer.ctx, &s.head);
	return ST_OK;
}

/* --- working --------------------------------------------------------------------------------- */

static enum status note_ballot(struct chainview *v, const struct tx *tx)
{
	const struct roll *roll = election_roll(replay_election(v->replay));
	size_t len = group_element_len(v->m->suite);
	struct ballot b;
	uint32_t voter;

	if (v->m->revote != REVOTE_LAST || roll == NULL)
		return ST_OK;
	if (v->slip_keys == NULL)
		v->slip_keys = alloc_zero(roll->count, len);
	if (v->slip_keys == NULL)
		return ST_NO_MEMORY;
	if (ballot_decode(&b, v->m, tx) != ST_OK ||
	    (voter = roll_find(roll, b.credential)) == ROLL_NONE)
		return ST_INTERNAL;   /* the rulebook took it */
	memcpy(v->slip_keys + voter * len, b.body.slip_key, len);
	return ST_OK;
}

static enum status note_items(struct chainview *v, const uint8_t *body, size_t body_len)
{
	struct reader r;
	const uint8_t *item;
	size_t len;
	struct tx tx;
	struct tx_closing closing;
	enum status st = ST_OK;

	reader_init(&r, body, body_len);
	while (st == ST_OK && block_item_next(&r, &item, &len) == ST_OK) {
		if ((st = tx_decode(&tx, item, len)) != ST_OK)
			return st;
		if (tx.type == TX_BALLOT)
			st = note_ballot(v, &tx);
		else if (tx.type == TX_KIOSK_CLOSING &&
		         tx_closing_decode(&closing, &tx, v->m->format) == ST_OK &&
		         closing.kiosk < LIMIT_KIOSKS)
			v->closed[closing.kiosk] = true;
	}
	return st;
}

static enum status compare_with_final(struct chainview *v)
{
	uint64_t height = replay_tip(v->replay)->height;

	if (height < v->final.height)
		return ST_OK;
	assert(height == v->final.height);
	if (memcmp(replay_tip_id(v->replay), v->final.id, sizeof(v->final.id)) != 0)
		return ST_FORK;
	v->was_proven = true;
	v->proven_height = height;
	replay_settle(v->replay);
	remember(v);
	return ST_OK;
}

enum status chainview_work(struct chainview *v)
{
	struct block_header h;
	struct chain_fault fault;
	const uint8_t *body;
	size_t len;
	enum status st;

	replay_ahead(v->replay, &v->rest);
	if ((st = stretch_next(&v->rest, &h, &body, &len)) != ST_OK ||
	    (st = replay_accept(v->replay, &h, body, len, &fault)) != ST_OK ||
	    (st = note_items(v, body, len)) != ST_OK)
		return st;
	if (v->observer.ctx != NULL &&
	    (st = v->observer.block(v->observer.ctx, replay_election(v->replay), &h, body)) != ST_OK)
		return st;
	v->fresh += len;
	return compare_with_final(v);
}

/* --- looking --------------------------------------------------------------------------------- */

uint64_t chainview_wanted(const struct chainview *v)
{
	return v->taken.height;
}

uint64_t chainview_height(const struct chainview *v)
{
	return replay_tip(v->replay)->height;
}

uint64_t chainview_said_height(const struct chainview *v)
{
	return v->said_height;
}

unsigned int chainview_percent(const struct chainview *v)
{
	const uint64_t height = chainview_height(v);

	return height >= v->said_height ? 100 : (unsigned int)(100 * height / v->said_height);
}

bool chainview_has_work(const struct chainview *v)
{
	return reader_left(&v->rest) > 0;
}

bool chainview_is_proven(const struct chainview *v)
{
	return v->was_proven && v->proven_height == replay_tip(v->replay)->height &&
	       reader_left(&v->rest) == 0;
}

uint32_t chainview_head_time(const struct chainview *v)
{
	return v->head_min;
}

const struct election *chainview_election(const struct chainview *v)
{
	return v->was_proven ? replay_election(v->replay) : NULL;
}

const struct committee *chainview_committee(const struct chainview *v)
{
	return &v->committee;
}

const uint8_t *chainview_slip_key(const struct chainview *v, uint32_t voter)
{
	size_t len = group_element_len(v->m->suite);
	const uint8_t *key;

	if (v->slip_keys == NULL)
		return NULL;
	key = v->slip_keys + voter * len;
	return mem_is_zero(key, len) ? NULL : key;
}

bool chainview_has_closing(const struct chainview *v, uint16_t kiosk)
{
	return kiosk < LIMIT_KIOSKS && v->closed[kiosk];
}

enum status chainview_would_apply(const struct chainview *v, uint64_t minute, const struct tx *tx,
                                  const struct verdict *verdict, struct choices *read)
{
	/* The trial is undone, so the replay's state stays as it is. */
	const enum status st = election_would_apply_read((struct election *)replay_election(v->replay),
	                                                 minute, tx, verdict, read);

	verdict_cache_put_read(replay_verdicts(v->replay), verdict, read);
	return st;
}

/* May this ballot of the voter still be applied, now that another of theirs is live? */
static bool may_replace(const struct chainview *v, const struct ballot *b,
                        const struct ballot_record *live)
{
	return v->m->revote == REVOTE_LAST && ballot_is_replacing(b) &&
	       memcmp(b->body.replaced, live->tracker, sizeof(live->tracker)) == 0;
}

static int compare_keys(const void *a, const void *b)
{
	return memcmp(a, b, ROLL_CARD_BYTES);
}

bool chainview_is_on_paper(const struct roll *roll, const uint8_t *credential)
{
	const uint8_t *entry;

	if (roll == NULL || roll->papers == 0)
		return false;
	entry = bsearch(credential, roll->entries, roll->count, roll->entry_len, compare_keys);
	return entry != NULL &&
	       roll_is_paper(roll, (uint32_t)((size_t)(entry - roll->entries) / roll->entry_len));
}

enum ballot_prospect chainview_prospect(const struct chainview *v, const uint8_t *wire, size_t len)
{
	const struct election *e = replay_election(v->replay);
	const struct roll *roll;
	struct ballot_record r;
	struct ballot b;
	struct tx tx;
	uint32_t voter;

	if (!chainview_is_proven(v) || tx_decode(&tx, wire, len) != ST_OK || tx.type != TX_BALLOT ||
	    ballot_decode(&b, v->m, &tx) != ST_OK)
		return PROSPECT_OPEN;
	if (election_find(e, b.body.tracker, &r) == ST_OK)
		return memcmp(r.tracker, b.body.tracker, sizeof(r.tracker)) == 0 ? PROSPECT_IN :
		       PROSPECT_LOST;
	roll = election_roll(e);
	if (roll != NULL && (voter = roll_find(roll, b.credential)) != ROLL_NONE &&
	    election_find_voter(e, voter, &r) == ST_OK && !may_replace(v, &b, &r))
		return PROSPECT_TAKEN;
	if (chainview_is_on_paper(roll, b.credential))
		return PROSPECT_TAKEN;
	/* Listing a ballot whose card was changed would hold up the count.  Before the close, an
	 * unknown card may only mean that this view is behind. */
	if ((v->m->format >= 5 || manifest_is_remote(v->m)) && election_phase(e) == PHASE_CLOSED &&
	    roll != NULL && roll_find(roll, b.credential) == ROLL_NONE)
		return PROSPECT_LOST;
	return election_phase(e) >= PHASE_ENDED ? PROSPECT_LOST : PROSPECT_OPEN;
}
