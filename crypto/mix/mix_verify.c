/*
 * mix_verify.c: verifies a mix step (protocol-mix.md 4, whose equation numbers are used here).  The
 * encoded step has a "row" for each ballot, and a "head" with the rest of the proof.
 *
 * Each equation is multiplied by a fresh secret 128-bit weight, and all are added into one
 * multi-scalar multiplication, which is computed in chunks.  Rows are processed from last to first,
 * because row i contributes to the factor of the previous row's link in the commitment chain.
 *
 * Not constant time: public data only.
 */
#include "crypto/mem.h"
#include "crypto/mix/mix_impl.h"
#include "crypto/rng.h"

#include <assert.h>

/* The points that each row adds to the sum: those of the first enum once, and those of the second
 * for each of the row's ciphertexts. */
enum { C, CHAIN, T, F, ROW_TERMS };
enum { IN_ALPHA, IN_BETA, ALPHA, BETA, CIPHERTEXT_TERMS };

enum {
	EQUATIONS = 6,        /* equations (1) to (6); (7) holds per row, and (8) per number */
	READ_AT_ONCE = 8,     /* ciphertexts decoded at once, in whole rows */
	READ_TERMS = READ_AT_ONCE * (ROW_TERMS + CIPHERTEXT_TERMS),
	SUMMED_AT_ONCE = 4096,   /* terms per chunk of the sum */
	HEAD_TERMS = 10
};
_Static_assert((int)MIX_WIDTH_MAX <= (int)READ_AT_ONCE, "the widest row is read at once");

struct check {
	const struct mix_statement *s;
	const struct mix_place *p;
	const uint8_t *layer;
	uint8_t d[HASH512_BYTES];
	struct scalar x;
	struct scalar z[MIX_WIDTH_MAX];
	struct scalar answer[MIX_ANSWERS];
	struct scalar weight[EQUATIONS];    /* weight[i] belongs to equation i + 1 */
	struct scalar x_weight[EQUATIONS];  /* x * weight[i] */
	struct scalar for_alpha;            /* the factor of each u_i alpha_i */
	struct scalar product;              /* the product of the u_i */
	struct scalar of_g;                 /* the factor of g so far */
	struct scalar of_chain;             /* the following row's contribution to this link's factor */
	struct element sum;
	struct group_terms terms;
	size_t terms_len;
	struct element *work;
	size_t work_len;
};

/* to += a b, or to -= a b */
static void mul_add(const struct group *g, struct scalar *to, const struct scalar *a,
                    const struct scalar *b)
{
	struct scalar product;

	group_scalar_mul_var(g, &product, a, b);
	group_scalar_add_var(g, to, to, &product);
}

static void mul_sub(const struct group *g, struct scalar *to, const struct scalar *a,
                    const struct scalar *b)
{
	struct scalar product;

	group_scalar_mul_var(g, &product, a, b);
	group_scalar_sub_var(g, to, to, &product);
}

static void draw_weights(const struct group *g, struct scalar *out, size_t len)
{
	uint64_t bits[2 * 2 * READ_AT_ONCE];

	assert(2 * len <= sizeof(bits) / sizeof(bits[0]));
	rng_bytes(bits, 2 * len * sizeof(bits[0]));
	for (size_t i = 0; i < len; i++)
		group_scalar_u128(g, &out[i], bits[2 * i], bits[2 * i + 1]);
	mem_wipe(bits, sizeof(bits));
}

/* --- rows ------------------------------------------------------------------------------------- */

static size_t row_terms(const struct check *c)
{
	return ROW_TERMS + (size_t)CIPHERTEXT_TERMS * c->s->width;
}

/* Decodes the elements of `len` rows and of their inputs: row_terms elements per row. */
static enum status read_rows(struct element *rows, const struct check *c, size_t first, size_t len)
{
	const struct mix_statement *s = c->s;
	const uint8_t *bytes[READ_TERMS];
	struct element *out[READ_TERMS];
	size_t n = 0;

	for (size_t i = first; i < first + len; i++, rows += row_terms(c)) {
		const uint8_t *input = s->inputs + i * mix_ballot_bytes(s);
		const uint8_t *output = mix_at(s, c->layer, i, MIX_ALPHA);

		for (size_t k = C; k <= T; k++) {
			bytes[n] = mix_at(s, c->layer, i, MIX_C) + k * MIX_PART_BYTES;
			out[n++] = &rows[k];
		}
		rows[F] = s->bases[i + 1];
		for (size_t k = 0; k < (size_t)CIPHERTEXT_TERMS * s->width; k++) {
			bytes[n] = (k % CIPHERTEXT_TERMS < ALPHA ? input : output) +
			           k / CIPHERTEXT_TERMS * MIX_CIPHERTEXT_BYTES + k % 2 * MIX_PART_BYTES;
			out[n++] = &rows[ROW_TERMS + k];
		}
	}
	return group_decode_many_var(s->g, out, bytes, n);
}

/* Adds equation (8) for plaintext number i, multiplied by weight. */
static enum status add_number(struct check *c, struct scalar *of_beta, size_t i,
                              const struct scalar *weight)
{
	const struct group *g = c->s->g;
	uint32_t number = mix_number(c->s, c->layer, i);
	struct scalar value;

	if (number >= c->s->bound)
		return ST_RANGE;
	group_scalar_u64(g, &value, number);
	mul_sub(g, &c->of_g, weight, &value);
	group_scalar_add_var(g, of_beta, of_beta, weight);
	return ST_OK;
}

/* Equations (4) and (5): the factors of a row's ciphertexts.  Those of ciphertext j are multiplied
 * by z^j. */
static void fold_row(const struct check *c, struct scalar *k, const struct scalar *u,
                     const struct scalar *s_u)
{
	const struct group *g = c->s->g;

	group_scalar_mul_var(g, &k[IN_ALPHA], &c->for_alpha, u);
	group_scalar_mul_var(g, &k[IN_BETA], &c->x_weight[4], u);
	group_scalar_zero(g, &k[ALPHA]);
	mul_sub(g, &k[ALPHA], &c->weight[3], s_u);
	group_scalar_zero(g, &k[BETA]);
	mul_sub(g, &k[BETA], &c->weight[4], s_u);
	for (size_t at = CIPHERTEXT_TERMS; at < (size_t)CIPHERTEXT_TERMS * c->s->width; at++)
		group_scalar_mul_var(g, &k[at], &k[at % CIPHERTEXT_TERMS], &c->z[at / CIPHERTEXT_TERMS]);
}

/* Adds one row's terms.  weight[0] is for equation (7), and the following ones for (8). */
static enum status add_row(struct check *c, size_t i, const struct element *row,
                           const struct scalar *weight)
{
	const struct mix_statement *s = c->s;
	const struct group *g = s->g;
	struct scalar k[ROW_TERMS + CIPHERTEXT_TERMS * MIX_WIDTH_MAX], u, s_chain, s_u;
	enum status st = group_scalar_decode_var(g, &s_chain, mix_at(s, c->layer, i, MIX_S_CHAIN));

	if (st != ST_OK ||
	    (st = group_scalar_decode_var(g, &s_u, mix_at(s, c->layer, i, MIX_S_U))) != ST_OK)
		return st;
	mix_weight(g, &u, c->d, i + 1);
	group_scalar_mul_var(g, &c->product, &c->product, &u);
	fold_row(c, k + ROW_TERMS, &u, &s_u);
	k[C] = c->x_weight[0];
	mul_add(g, &k[C], &c->x_weight[2], &u);
	group_scalar_neg_var(g, &k[F], &c->x_weight[0]);
	mul_sub(g, &k[F], &c->weight[2], &s_u);
	k[T] = weight[0];
	k[CHAIN] = c->of_chain;
	mul_add(g, &k[CHAIN], &weight[0], &c->x);
	group_scalar_zero(g, &c->of_chain);
	mul_sub(g, &c->of_chain, &weight[0], &s_u);
	mul_sub(g, &c->of_g, &weight[0], &s_chain);
	for (size_t j = 0; c->p->is_last && j < s->width; j++)
		if ((st = add_number(c, &k[ROW_TERMS + CIPHERTEXT_TERMS * j + BETA], i * s->width + j,
		                     &weight[1 + j])) != ST_OK)
			return st;
	group_terms_put_var(&c->terms, c->terms_len, k, row, row_terms(c));
	c->terms_len += row_terms(c);
	return ST_OK;
}

static void add_up(struct check *c)
{
	struct element part;

	group_terms_sum_var(&c->terms, &part, 0, c->terms_len, c->work, c->work_len);
	group_add_var(c->s->g, &c->sum, &c->sum, &part);
	c->terms_len = 0;
}

static enum status add_rows(struct check *c)
{
	const size_t rows_at_once = READ_AT_ONCE / c->s->width, row_weights = 1u + c->s->width;
	struct element rows[READ_TERMS];
	struct scalar weights[2 * READ_AT_ONCE];
	enum status st = ST_OK;

	for (size_t end = c->s->len; end > 0 && st == ST_OK;) {
		size_t len = (end - 1) % rows_at_once + 1;

		end -= len;
		draw_weights(c->s->g, weights, row_weights * len);
		st = read_rows(rows, c, end, len);
		for (size_t i = len; i-- > 0 && st == ST_OK;)
			st = add_row(c, end + i, &rows[row_terms(c) * i], &weights[row_weights * i]);
		if (c->terms_len + READ_TERMS > SUMMED_AT_ONCE)
			add_up(c);
	}
	mem_wipe(weights, sizeof(weights));
	return st;
}

/* --- the head --------------------------------------------------------------------------------- */

static enum status begin(struct check *c, struct element t[MIX_ELEMENTS])
{
	const struct group *g = c->s->g;
	const uint8_t *head = mix_head(c->s, c->layer);
	struct scalar s5_lambda;
	enum status st;

	for (size_t i = 0; i < MIX_ELEMENTS; i++)
		if ((st = group_decode_var(g, &t[i], head + i * MIX_PART_BYTES)) != ST_OK)
			return st;
	head += (size_t)MIX_ELEMENTS * MIX_PART_BYTES;
	for (size_t i = 0; i < MIX_ANSWERS; i++)
		if ((st = group_scalar_decode_var(g, &c->answer[i], head + i * MIX_PART_BYTES)) != ST_OK)
			return st;
	mix_digest(c->d, c->s, c->p, c->layer);
	mix_fold_factors(c->s, c->z, c->d);
	mix_challenge(c->s, &c->x, c->d, c->layer);
	draw_weights(g, c->weight, EQUATIONS);
	for (size_t i = 0; i < EQUATIONS; i++)
		group_scalar_mul_var(g, &c->x_weight[i], &c->x, &c->weight[i]);
	group_scalar_mul_var(g, &s5_lambda, &c->answer[4], &c->p->lambda);
	c->for_alpha = c->x_weight[3];
	mul_sub(g, &c->for_alpha, &c->weight[4], &s5_lambda);
	group_scalar_u64(g, &c->product, 1);
	group_scalar_zero(g, &c->of_g);
	c->of_chain = c->x_weight[1];       /* the last link's factor in equation (2) */
	group_identity(g, &c->sum);
	return ST_OK;
}

/* Adds the terms that belong to no row: h, g, K', Y_j and t1 .. t6. */
static void finish(struct check *c, const struct element t[MIX_ELEMENTS])
{
	const struct group *g = c->s->g;
	const struct scalar *w = c->weight, *s = c->answer;
	struct element points[HEAD_TERMS] = { c->s->bases[0] };
	struct scalar k[HEAD_TERMS] = { c->of_chain };

	mul_sub(g, &k[0], &c->x_weight[1], &c->product);
	group_generator(g, &points[1]);
	k[1] = c->of_g;
	mul_sub(g, &k[1], &w[0], &s[0]);
	mul_sub(g, &k[1], &w[1], &s[1]);
	mul_sub(g, &k[1], &w[2], &s[2]);
	mul_add(g, &k[1], &w[3], &s[3]);
	mul_sub(g, &k[1], &w[5], &s[4]);
	points[2] = c->p->after;
	group_scalar_mul_var(g, &k[2], &w[4], &s[3]);
	points[3] = *c->p->part;
	k[3] = c->x_weight[5];
	for (size_t i = 0; i < MIX_ELEMENTS; i++) {
		points[4 + i] = t[i];
		k[4 + i] = w[i];
	}
	group_terms_put_var(&c->terms, c->terms_len, k, points, HEAD_TERMS);
	c->terms_len += HEAD_TERMS;
	add_up(c);
}

/* --- verification ----------------------------------------------------------------------------- */

enum { TERMS_MAX = SUMMED_AT_ONCE + HEAD_TERMS };

size_t mix_verify_bytes(const struct group *g)
{
	return group_terms_bytes(g, TERMS_MAX) + group_msm_work(g, TERMS_MAX) * sizeof(struct element);
}

enum status mix_verify_var(const struct mix_statement *s, const uint8_t *layer, size_t layer_len,
                           void *room)
{
	struct element t[MIX_ELEMENTS];
	struct mix_place p;
	struct check c = { .s = s, .p = &p, .layer = layer };
	enum status st;

	if ((st = mix_place_of(&p, s)) != ST_OK)
		return st;
	if (layer_len != mix_len(s))
		return ST_FORMAT;
	group_terms_init(&c.terms, s->g, TERMS_MAX, room);
	c.work = (struct element *)(void *)((uint8_t *)room + group_terms_bytes(s->g, TERMS_MAX));
	c.work_len = group_msm_work(s->g, TERMS_MAX);
	if ((st = begin(&c, t)) == ST_OK && (st = add_rows(&c)) == ST_OK) {
		finish(&c, t);
		st = group_is_identity(s->g, &c.sum) ? ST_OK : ST_PROOF;
	}
	group_terms_wipe(&c.terms, TERMS_MAX);
	mem_wipe(&c, sizeof(c));
	return st;
}
