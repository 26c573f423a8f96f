/*
 * vouched.c: decodes the transactions of blocks that a quorum has certified, without verifying them
 * again.  Each ballot is decoded once, and the curve points of several ballots are decompressed in
 * one batch.
 */
#include "common/rules/vouched.h"

#include "common/ballot/facts.h"
#include "common/base/alloc.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum { BATCH_POINTS = 64 };   /* points per batch */

struct vouched {
	struct tx tx[LIMIT_BLOCK_ITEMS];
	enum status result[LIMIT_BLOCK_ITEMS];   /* always ST_OK */
	struct verdict verdict[LIMIT_BLOCK_ITEMS];
	struct choices *read[LIMIT_BLOCK_ITEMS];
	size_t len, taken;
	struct element *point[BATCH_POINTS];     /* where the batch's decoded points will go */
	const uint8_t *bytes[BATCH_POINTS];
	size_t points;
};

enum status vouched_new(struct vouched **out)
{
	*out = alloc_zero(1, sizeof(**out));
	return *out == NULL ? ST_NO_MEMORY : ST_OK;
}

void vouched_reset(struct vouched *v)
{
	for (size_t i = 0; i < v->len; i++)
		free(v->read[i]);
	v->len = 0;
	v->taken = 0;
	v->points = 0;
}

void vouched_free(struct vouched *v)
{
	if (v == NULL)
		return;
	vouched_reset(v);
	free(v);
}

static enum status decode_points(struct vouched *v, const struct group *g)
{
	size_t len = v->points;

	v->points = 0;
	return len == 0 ? ST_OK : group_decode_many_var(g, v->point, v->bytes, len);
}

static enum status queue_point(struct vouched *v, const struct group *g, struct element *to,
                               const uint8_t *bytes)
{
	v->point[v->points] = to;
	v->bytes[v->points++] = bytes;
	return v->points == BATCH_POINTS ? decode_points(v, g) : ST_OK;
}

static enum status read_ballot(struct vouched *v, const struct manifest *m, size_t at)
{
	const struct group *g = m->suite;
	size_t one = group_element_len(g), len;
	struct choices *read;
	struct ballot b;
	enum status st = ballot_decode(&b, m, &v->tx[at]);

	if (st != ST_OK)
		return st;
	memcpy(v->verdict[at].id, b.id, sizeof(b.id));
	if (b.body.ciphertexts == NULL)
		return ST_OK;   /* a Belenios ballot: the state transition parses its text */
	len = b.body.ciphertexts_len;
	read = malloc(sizeof(*read) + len * sizeof(read->at[0]));
	if (read == NULL)
		return ST_NO_MEMORY;
	v->read[at] = read;
	read->ballot = b;
	read->wire = v->tx[at].wire;   /* no copy: the body outlives the batch */
	read->wire_len = v->tx[at].wire_len;
	read->voter = ROLL_NONE;
	read->len = len;
	for (size_t i = 0; st == ST_OK && i < len; i++) {
		const uint8_t *bytes = b.body.ciphertexts + 2 * i * one;

		if ((st = queue_point(v, g, &read->at[i].a, bytes)) == ST_OK)
			st = queue_point(v, g, &read->at[i].b, bytes + one);
	}
	return st;
}

static enum status read_item(struct vouched *v, const struct manifest *m, const uint8_t *wire,
                             size_t len)
{
	size_t at = v->len++;
	struct facts f;
	enum status st;

	v->read[at] = NULL;
	if ((st = tx_decode(&v->tx[at], wire, len)) != ST_OK)
		return st;
	if (v->tx[at].type == TX_GENESIS)
		return ST_PHASE;
	if (v->tx[at].type == TX_BALLOT)
		return read_ballot(v, m, at);
	if ((st = facts_read(&f, m, &v->tx[at])) == ST_OK)
		memcpy(v->verdict[at].id, f.id, sizeof(f.id));
	return st;
}

enum status vouched_add(struct vouched *v, const struct manifest *m, uint32_t n_items,
                        const uint8_t *body, size_t body_len)
{
	struct reader in;
	const uint8_t *wire;
	size_t len;
	enum status st = ST_OK;

	if (n_items > LIMIT_BLOCK_ITEMS - v->len)
		return v->len > 0 ? ST_AGAIN : ST_LIMIT;
	reader_init(&in, body, body_len);
	for (uint32_t i = 0; st == ST_OK && i < n_items; i++)
		if ((st = block_item_next(&in, &wire, &len)) == ST_OK)
			st = read_item(v, m, wire, len);
	return st;
}

enum status vouched_end(struct vouched *v, const struct manifest *m)
{
	return decode_points(v, m->suite);
}

struct chain_checked vouched_next(struct vouched *v, const struct election_params *p,
                                  uint32_t n_items)
{
	size_t at = v->taken;

	assert(n_items <= v->len - at);
	for (size_t i = at; i < at + n_items; i++)
		memcpy(v->verdict[i].params, p->hash, sizeof(p->hash));
	v->taken += n_items;
	return (struct chain_checked){
		.tx = v->tx + at, .result = v->result + at, .verdict = v->verdict + at,
		.read = v->read + at, .len = n_items,
	};
}
