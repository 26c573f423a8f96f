/*
 * chain.c: checks a block's items together, applies them in order, and remembers what was checked
 * before.
 */
#include "common/rules/chain.h"

#include "common/ballot/facts.h"
#include "common/base/alloc.h"
#include "common/ledger/amend.h"
#include "common/rules/genesis.h"
#include "common/rules/index.h"
#include "crypto/mem.h"
#include "crypto/rng.h"

#include <stdlib.h>
#include <string.h>

/* --- verdicts -------------------------------------------------------------------------------- */

struct kept {
	struct verdict verdict;
	struct choices *read;              /* owned, or NULL */
	uint32_t older;                    /* as a head */
};

_Static_assert(_Alignof(struct kept) <= _Alignof(max_align_t), "for alloc_sparse");

struct verdict_cache {
	struct kept *ring;
	size_t capacity;
	size_t len;
	size_t next;      /* the slot that is written next: the oldest, once full */
	size_t bare;      /* the oldest slot that may still have choices */
	size_t bytes;     /* of these */
	uint32_t *head;   /* by hash of the id: the newest slot there, counted from 1 */
	uint32_t *by_bytes;   /* the same by hash of a ballot's last bytes, without a chain */
	unsigned int bits;
	uint64_t secret[INDEX_WORDS + 1];
};

enum status verdict_cache_new(struct verdict_cache **out, size_t capacity)
{
	struct verdict_cache *c = alloc_zero(1, sizeof(*c));

	*out = NULL;
	if (c == NULL)
		return ST_NO_MEMORY;
	c->capacity = capacity;
	for (c->bits = 1; (size_t)1 << c->bits < capacity; c->bits++)
		;
	c->ring = alloc_sparse(capacity, sizeof(*c->ring));
	c->head = alloc_sparse((size_t)2 << c->bits, sizeof(*c->head));
	if (c->ring == NULL || c->head == NULL) {
		free(c->ring);
		free(c->head);
		free(c);
		return ST_NO_MEMORY;
	}
	c->by_bytes = c->head + ((size_t)1 << c->bits);
	rng_bytes(c->secret, sizeof(c->secret));
	*out = c;
	return ST_OK;
}

static size_t bytes_of(const struct choices *read)
{
	return read == NULL ? 0 : read->len * sizeof(read->at[0]) + read->wire_len;
}

static void drop_choices(struct verdict_cache *c, struct kept *k)
{
	c->bytes -= bytes_of(k->read);
	free(k->read);
	k->read = NULL;
}

void verdict_cache_free(struct verdict_cache *c)
{
	if (c == NULL)
		return;
	for (size_t i = 0; i < c->len; i++)
		drop_choices(c, &c->ring[i]);
	free(c->head);
	free(c->ring);
	free(c);
}

static uint32_t *head_of(const struct verdict_cache *c, const struct verdict *v)
{
	return &c->head[index_hash(c->secret, v->id, sizeof(v->id)) >> (64 - c->bits)];
}

static struct kept *find(const struct verdict_cache *c, const struct verdict *v)
{
	uint32_t at = c == NULL ? 0 : *head_of(c, v);

	while (at != 0 && memcmp(&c->ring[at - 1].verdict, v, sizeof(*v)) != 0)
		at = c->ring[at - 1].older;
	return at == 0 ? NULL : &c->ring[at - 1];
}

/* A ballot ends with a signature, which tells it from others.  A collision only costs a miss. */
static uint32_t *slot_of_bytes(const struct verdict_cache *c, const uint8_t *wire, size_t len)
{
	const size_t tail = len < TX_ID_BYTES ? len : TX_ID_BYTES;

	return &c->by_bytes[index_hash(c->secret, wire + len - tail, tail) >> (64 - c->bits)];
}

/* Like facts_read.  Comparing a ballot with a cached copy costs far less than hashing it. */
static enum status cached_facts(struct facts *out, const struct verdict_cache *c,
                                const struct manifest *m, const struct tx *tx)
{
	const uint32_t at = c == NULL ? 0 : *slot_of_bytes(c, tx->wire, tx->wire_len);
	const struct choices *read = at == 0 ? NULL : c->ring[at - 1].read;

	if (read == NULL || !election_is_read_from(read, tx))
		return facts_read(out, m, tx);
	facts_of_ballot(out, tx, &read->ballot, read->wire);
	return ST_OK;
}

static void link_out(struct verdict_cache *c, const struct kept *slot)
{
	uint32_t *at = head_of(c, &slot->verdict);

	while (&c->ring[*at - 1] != slot)
		at = &c->ring[*at - 1].older;
	*at = slot->older;
}

bool verdict_cache_has(const struct verdict_cache *c, const struct verdict *v)
{
	return find(c, v) != NULL;
}

const struct choices *verdict_cache_read(const struct verdict_cache *c, const struct verdict *v)
{
	const struct kept *k = find(c, v);

	return k == NULL ? NULL : k->read;
}

void verdict_cache_put(struct verdict_cache *c, const struct verdict *v)
{
	verdict_cache_put_read(c, v, NULL);
}

void verdict_cache_put_read(struct verdict_cache *c, const struct verdict *v,
                            struct choices *read)
{
	struct kept *slot;
	uint32_t *head;

	if (c == NULL || verdict_cache_has(c, v)) {
		free(read);
		return;
	}
	slot = &c->ring[c->next];
	if (c->len == c->capacity)
		link_out(c, slot);
	else
		c->len++;
	drop_choices(c, slot);
	head = head_of(c, v);
	*slot = (struct kept){ .verdict = *v, .read = read, .older = *head };
	*head = (uint32_t)c->next + 1;
	if (read != NULL)
		*slot_of_bytes(c, read->wire, read->wire_len) = *head;
	c->bytes += bytes_of(read);
	c->next = (c->next + 1) % c->capacity;
	for (; c->bytes > VERDICT_READ_BYTES; c->bare = (c->bare + 1) % c->capacity)
		drop_choices(c, &c->ring[c->bare]);
}

/* protocol.md 7.11 */
enum status chain_tx_id(uint8_t id[static TX_ID_BYTES], const struct manifest *m,
                        const struct tx *tx)
{
	struct facts f;
	enum status st = facts_read(&f, m, tx);

	if (st == ST_OK)
		memcpy(id, f.id, TX_ID_BYTES);
	return st;
}

enum status chain_body_facts(struct facts **out, const struct verdict_cache *cache,
                             const struct manifest *m, uint32_t n, const uint8_t *body,
                             size_t body_len)
{
	struct facts *facts = alloc_zero(n + (size_t)1, sizeof(*facts));
	enum status st = facts == NULL ? ST_NO_MEMORY : ST_OK;
	struct reader r;
	const uint8_t *wire;
	size_t len;
	struct tx tx;

	*out = NULL;
	reader_init(&r, body, body_len);
	for (uint32_t i = 0; st == ST_OK && i < n; i++)
		if ((st = block_item_next(&r, &wire, &len)) == ST_OK &&
		    (st = tx_decode(&tx, wire, len)) == ST_OK)
			st = cached_facts(&facts[i], cache, m, &tx);
	if (st == ST_OK)
		*out = facts;
	else
		free(facts);
	return st;
}

/* --- accepting ------------------------------------------------------------------------------- */

static enum status fail(struct chain_fault *fault, uint32_t item, enum tx_type type,
                        enum status st)
{
	*fault = (struct chain_fault){ .item = item, .type = type, .st = st };
	return st;
}

/* An item of a block, opened once for all that is done with it. */
struct item {
	struct tx tx;
	struct verdict verdict;    /* what a check would give: worth something once there was one */
	struct ballot ballot;      /* of a ballot whose check is not at hand */
	bool is_checked;
	const struct choices *read;
};

/* What is known of the items of a block before it is opened. */
struct known {
	struct verdict_cache *cache;             /* or NULL */
	const struct chain_checked *checked;     /* or NULL */
	size_t next;                             /* of these */
};

/* Was it checked where it stands? */
static bool find_checked(struct known *k, const struct election_params *p, struct item *it)
{
	const struct chain_checked *c = k->checked;
	size_t at = k->next;

	if (c == NULL || at == c->len || c->tx[at].wire != it->tx.wire)
		return false;
	k->next++;
	if (c->result[at] != ST_OK ||
	    memcmp(c->verdict[at].params, p->hash, sizeof(p->hash)) != 0)
		return false;
	it->verdict = c->verdict[at];
	it->read = c->read[at];
	it->is_checked = true;
	return true;
}

/* What can be said of an item without any signature or proof; and its id. */
static enum status look_at(struct known *k, const struct election_params *p, struct item *it)
{
	struct facts f;
	enum status st;

	if (!check_is_of_phase(p->manifest, it->tx.type, p->phase))
		return ST_PHASE;
	if (find_checked(k, p, it))
		return ST_OK;
	memcpy(it->verdict.params, p->hash, sizeof(p->hash));
	if ((st = cached_facts(&f, k->cache, p->manifest, &it->tx)) != ST_OK)
		return st;
	memcpy(it->verdict.id, f.id, TX_ID_BYTES);
	it->ballot = f.ballot;
	return ST_OK;
}

/*
 * Items of a body, opened: n_items of them.  All are looked at before any is checked, so that a
 * leader does not buy the proofs of 4095 ballots with one that is none (attacks N76).
 */
static enum status open_items(struct known *k, const struct election_params *p,
                              const struct block_header *h, const uint8_t *body, size_t body_len,
                              struct item *items, struct chain_fault *fault)
{
	struct reader r;
	const uint8_t *wire;
	size_t len;
	enum status st;

	reader_init(&r, body, body_len);
	for (uint32_t i = 0; i < h->n_items; i++) {
		struct tx *tx = &items[i].tx;

		if ((st = block_item_next(&r, &wire, &len)) != ST_OK ||
		    (st = tx_decode(tx, wire, len)) != ST_OK)
			return fail(fault, i, TX_GENESIS, st);
		if (!tx_is_of_format(tx->type, manifest_tx_format(p->manifest)))
			return fail(fault, i, TX_GENESIS, ST_FORMAT);
		if ((st = look_at(k, p, &items[i])) != ST_OK)
			return fail(fault, i, tx->type, st);
	}
	return ST_OK;
}

/* Items whose verdict is not known yet, and what the check says of them. */
struct unknown {
	struct tx *txs;
	const struct ballot **decoded;
	uint32_t *place;         /* in the block */
	enum status *results;
	struct verdict *verdicts;
	struct choices **read;
	size_t len;
};

static enum status unknown_room(struct unknown *u, size_t len)
{
	u->txs = alloc_zero(len, sizeof(*u->txs));
	u->decoded = alloc_zero(len, sizeof(*u->decoded));
	u->place = alloc_zero(len, sizeof(*u->place));
	u->results = alloc_zero(len, sizeof(*u->results));
	u->verdicts = alloc_zero(len, sizeof(*u->verdicts));
	u->read = alloc_zero(len, sizeof(*u->read));
	return u->txs == NULL || u->place == NULL || u->results == NULL || u->verdicts == NULL ||
	       u->read == NULL || u->decoded == NULL ? ST_NO_MEMORY : ST_OK;
}

static void unknown_free(struct unknown *u)
{
	for (size_t i = 0; i < u->len; i++)
		free(u->read[i]);
	free(u->txs);
	free(u->decoded);
	free(u->place);
	free(u->results);
	free(u->verdicts);
	free(u->read);
}

static bool is_known(const struct known *k, const struct item *it)
{
	return it->is_checked || verdict_cache_has(k->cache, &it->verdict);
}

/* The check of all items whose verdict is not known yet. */
static enum status judge_items(struct checker *checker, const struct known *known,
                               const struct election_params *p, const struct item *items,
                               uint32_t n, struct chain_fault *fault)
{
	struct unknown u = { .len = 0 };
	uint32_t first = 0;
	enum status st;

	while (first < n && is_known(known, &items[first]))
		first++;
	if (first == n)
		return ST_OK;
	if ((st = unknown_room(&u, n - first)) != ST_OK) {
		unknown_free(&u);
		return fail(fault, CHAIN_NO_ITEM, TX_GENESIS, st);
	}
	for (uint32_t i = first; i < n; i++) {
		if (is_known(known, &items[i]))
			continue;
		u.txs[u.len] = items[i].tx;
		u.decoded[u.len] = &items[i].ballot;
		u.place[u.len++] = i;
	}
	checker_run_decoded(checker, p, u.txs, u.decoded, u.len, u.results, u.verdicts, u.read);
	for (size_t k = 0; st == ST_OK && k < u.len; k++) {
		if (u.results[k] != ST_OK) {
			st = fail(fault, u.place[k], u.txs[k].type, u.results[k]);
		} else {
			verdict_cache_put_read(known->cache, &u.verdicts[k], u.read[k]);
			u.read[k] = NULL;
		}
	}
	unknown_free(&u);
	return st;
}

static enum status apply_item(struct election *e, const struct verdict_cache *cache,
                              const struct item *it)
{
	if (it->is_checked)
		return election_apply_ballot(e, &it->tx, &it->verdict,
		                             it->read == NULL ? NULL : &it->read->ballot, it->read);
	return election_apply_ballot(e, &it->tx, &it->verdict, &it->ballot,
	                             it->tx.type != TX_BALLOT ? NULL :
	                             verdict_cache_read(cache, &it->verdict));
}

static enum status apply_items(struct election *e, const struct verdict_cache *cache,
                               const struct block_header *h, const struct item *items,
                               struct chain_fault *fault)
{
	struct election_digest digest;
	uint8_t id[BLOCK_ID_BYTES];
	enum status st;

	if ((st = election_begin(e, h->height, h->time_min)) != ST_OK)
		return fail(fault, CHAIN_NO_ITEM, TX_GENESIS, st);
	for (uint32_t i = 0; i < h->n_items; i++)
		if ((st = apply_item(e, cache, &items[i])) != ST_OK)
			return fail(fault, i, items[i].tx.type, st);
	if ((st = election_finish(e, &digest)) != ST_OK)
		return fail(fault, CHAIN_NO_ITEM, TX_GENESIS, st);
	if (digest.log_size != h->log_size ||
	    !mem_is_equal(digest.log_root, h->log_root, sizeof(h->log_root)) ||
	    !mem_is_equal(digest.state_hash, h->state_hash, sizeof(h->state_hash)))
		return fail(fault, CHAIN_NO_ITEM, TX_GENESIS, ST_HASH);
	block_id(id, h);
	if ((st = election_push(e, id)) != ST_OK)
		return fail(fault, CHAIN_NO_ITEM, TX_GENESIS, st);
	return ST_OK;
}

static enum status accept(struct election *e, struct checker *checker, struct known *known,
                          const struct block_header *parent, const struct block_header *header,
                          const uint8_t *body, size_t body_len, struct chain_fault *fault)
{
	const struct election_params *p = NULL;
	struct item *items = NULL;
	enum status st;

	*fault = (struct chain_fault){ .item = CHAIN_NO_ITEM, .st = ST_OK };
	if ((st = block_follows(header, parent, election_tip(e))) != ST_OK ||
	    (st = block_body_check(header, body, body_len)) != ST_OK)
		return fail(fault, CHAIN_NO_ITEM, TX_GENESIS, st);
	items = alloc_zero(header->n_items, sizeof(*items));
	if (items == NULL)
		return fail(fault, CHAIN_NO_ITEM, TX_GENESIS, ST_NO_MEMORY);
	p = election_params(e);
	if ((st = open_items(known, p, header, body, body_len, items, fault)) == ST_OK &&
	    (st = judge_items(checker, known, p, items, header->n_items, fault)) == ST_OK &&
	    (st = apply_items(e, known->cache, header, items, fault)) != ST_OK)
		election_drop(e);
	params_unref(p);
	free(items);
	return st;
}

enum status chain_accept(struct election *e, struct checker *checker,
                         struct verdict_cache *cache, const struct block_header *parent,
                         const struct block_header *header, const uint8_t *body, size_t body_len,
                         struct chain_fault *fault)
{
	struct known known = { .cache = cache };

	return accept(e, checker, &known, parent, header, body, body_len, fault);
}

enum status chain_accept_checked(struct election *e, struct checker *checker,
                                 const struct chain_checked *checked,
                                 const struct block_header *parent,
                                 const struct block_header *header, const uint8_t *body,
                                 size_t body_len, struct chain_fault *fault)
{
	struct known known = { .checked = checked };

	return accept(e, checker, &known, parent, header, body, body_len, fault);
}

/* --- building -------------------------------------------------------------------------------- */

enum status chain_candidate_init(struct chain_candidate *c, const struct manifest *m,
                                 const struct tx *tx, const struct verdict *verdict)
{
	struct facts f;
	enum status st = ST_OK;

	*c = (struct chain_candidate){ .tx = *tx, .verdict = *verdict, .taken = ST_AGAIN };
	memcpy(c->key, verdict->id, sizeof(c->key));
	if (tx_has_tracker(tx->type) && (st = facts_read(&f, m, tx)) == ST_OK)
		memcpy(c->key, f.tracker, sizeof(c->key));
	return st;
}

/* protocol.md §7: the order of a block. */
static int compare_candidates(const void *pa, const void *pb)
{
	const struct chain_candidate *a = pa;
	const struct chain_candidate *b = pb;

	if (tx_has_tracker(a->tx.type) != tx_has_tracker(b->tx.type))
		return tx_has_tracker(a->tx.type) ? 1 : -1;
	if (!tx_has_tracker(a->tx.type) && a->tx.type != b->tx.type)
		return a->tx.type < b->tx.type ? -1 : 1;
	return memcmp(a->key, b->key, sizeof(a->key));
}

static bool has_room(const struct block_header *h, const struct tx *tx, size_t used)
{
	size_t need = 4 + tx->wire_len;

	return h->n_items == 0 ? need <= BLOCK_BODY_BYTES_MAX : used + need <= LIMIT_BLOCK_BYTES;
}

static bool take_item(struct election *e, struct chain_candidate *c, struct block_header *h,
                      struct writer *w)
{
	if (c->waits || h->n_items >= LIMIT_BLOCK_ITEMS || !has_room(h, &c->tx, w->pos))
		return false;
	c->taken = election_apply_read(e, &c->tx, &c->verdict, c->read);
	if (c->taken != ST_OK)
		return false;
	block_item_write(w, c->tx.wire, c->tx.wire_len);
	h->n_items++;
	return true;
}

static bool changes_place(const struct amend_card *msg, uint32_t place)
{
	size_t low = 0, high = msg->count;

	while (high - low > 1) {
		const size_t mid = low + (high - low) / 2;

		if (amend_card_at(msg, mid).place <= place)
			low = mid;
		else
			high = mid;
	}
	return amend_card_at(msg, low).place == place;
}

/* protocol.md 7.6: a card is not changed while a ballot that was cast with it waits, too. */
static bool is_held(const struct chain_candidate *change, const struct chain_candidate *all,
                    size_t len, const struct election *e, uint64_t minutes)
{
	const struct manifest *m = election_manifest(e);
	const struct roll *roll = election_roll(e);
	struct amend_card msg;
	struct facts f;

	if (change->tx.type != TX_CARD_CHANGE || amend_card_decode(&msg, &change->tx) != ST_OK ||
	    roll == NULL)
		return false;
	for (size_t i = 0; i < len; i++) {
		uint32_t place;

		if (all[i].tx.type != TX_BALLOT || facts_read(&f, m, &all[i].tx) != ST_OK)
			continue;
		place = roll_find(roll, f.credential);
		/* A ballot that missed the members' deadline must not hold up their paper. */
		if (place != ROLL_NONE && changes_place(&msg, place) &&
		    (!election_is_closed_to_members(e, minutes) || roll_is_paper(roll, place)))
			return true;
	}
	return false;
}

/*
 * What must be alone waits for what arrived before it, so that a ballot is not overtaken by `end`,
 * and not for what came later, so that it is never starved.
 */
static void take_items(struct election *e, struct chain_candidate *candidates, size_t len,
                       struct block_header *h, struct writer *w)
{
	size_t first_alone = SIZE_MAX;

	for (size_t i = 0; i < len; i++)
		if (tx_is_alone(candidates[i].tx.type) && !candidates[i].waits &&
		    candidates[i].arrival < first_alone)
			first_alone = candidates[i].arrival;
	for (size_t i = 0; i < len; i++)
		if (candidates[i].arrival < first_alone)
			(void)take_item(e, &candidates[i], h, w);
	for (size_t i = 0; h->n_items == 0 && i < len; i++)
		if (candidates[i].arrival == first_alone)
			(void)take_item(e, &candidates[i], h, w);
	for (size_t i = 0; h->n_items == 0 && i < len; i++)
		if (tx_is_alone(candidates[i].tx.type))
			(void)take_item(e, &candidates[i], h, w);
	if (h->n_items > 0 || first_alone == SIZE_MAX)
		return;
	/* All of these were refused: the rest goes on without them. */
	for (size_t i = 0; i < len; i++)
		if (!tx_is_alone(candidates[i].tx.type))
			(void)take_item(e, &candidates[i], h, w);
}

enum status chain_build(struct election *e, struct chain_candidate *candidates,
                        size_t candidates_len, struct block_header *header, uint8_t *body)
{
	struct election_digest digest;
	uint8_t id[BLOCK_ID_BYTES];
	struct writer w;
	size_t len;
	enum status st;

	for (size_t i = 0; i < candidates_len; i++) {
		candidates[i].arrival = i;
		candidates[i].waits = is_held(&candidates[i], candidates, candidates_len, e,
		                              header->time_min);
	}
	if (candidates_len > 1)
		qsort(candidates, candidates_len, sizeof(*candidates), compare_candidates);
	if ((st = election_begin(e, header->height, header->time_min)) != ST_OK)
		return st;
	header->n_items = 0;
	writer_init(&w, body, BLOCK_BODY_BYTES_MAX);
	take_items(e, candidates, candidates_len, header, &w);
	if ((st = election_finish(e, &digest)) != ST_OK ||
	    (st = writer_end(&w, &len)) != ST_OK) {
		election_drop(e);
		return st;
	}
	header->body_len = (uint32_t)len;
	block_body_hash(header->body_hash, body, len);
	header->log_size = digest.log_size;
	memcpy(header->log_root, digest.log_root, sizeof(header->log_root));
	memcpy(header->state_hash, digest.state_hash, sizeof(header->state_hash));
	block_id(id, header);
	if ((st = election_push(e, id)) != ST_OK)
		election_drop(e);
	return st;
}

enum status chain_genesis(struct block_header *out, const struct election *e)
{
	const struct manifest *m = election_manifest(e);
	uint8_t *body = malloc(m->len + 5);
	struct election_digest digest;

	if (body == NULL)
		return ST_NO_MEMORY;
	if (election_height(e) != 0) {
		free(body);
		return ST_INTERNAL;
	}
	genesis_body(body, m);
	election_digest(e, &digest);
	genesis_header(out, m, body, &digest);
	free(body);
	return ST_OK;
}
