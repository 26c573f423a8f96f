/*
 * mix_prove.c: shuffles a list of encrypted ballots and proves the mix step (protocol-mix.md 5).
 * The encoded step has a "row" for each ballot, and a "head" with the rest of the proof.  D is the
 * digest of the statement, the outputs and the commitments to the permutation.
 *
 * The rows' nonces are derived again wherever they are needed (mix_draw.c), so the permutation is
 * the only secret that is kept for all rows.  The commitment chain is tracked by its coefficients
 * of g and h, so each link costs two table-based multiplications.
 *
 * Constant time in the secrets, apart from the permutation.
 */
#include "crypto/mem.h"
#include "crypto/mix/mix_impl.h"

#include <assert.h>
#include <string.h>

enum {
	ROWS_AT_ONCE = 32,    /* ciphertexts that are decoded and encoded in one batch */
	SUMMED_AT_ONCE = 512  /* terms of one multi-scalar multiplication */
};

/* Kept in locked memory, and wiped at the end of mix_prove. */
struct secrets {
	struct mix_draw early;               /* for nonces that are needed before D is known */
	struct mix_draw late;                /* for nonces that also depend on D */
	struct scalar strip;                 /* lambda_j x_j: the key share to remove */
	struct scalar mask[MIX_ANSWERS];
	struct scalar witness[MIX_ANSWERS];  /* the witnesses of the head's responses */
	struct scalar chain_g, chain_h;      /* the last link is chain_g * g + chain_h * h */
	struct scalar r, c, chain, w_chain, u, k;
	struct scalar w[ROWS_AT_ONCE];       /* for each ciphertext k of a row: its w times z^k */
	struct element part;
	struct element t[MIX_ELEMENTS];
	struct element points[2 * ROWS_AT_ONCE];
	struct element stripped[ROWS_AT_ONCE];   /* strip * alpha */
	uint16_t order[MIX_LIST_MAX];        /* order[i] is the input that becomes row i */
};

/* Kept in the caller's workspace. */
struct prover {
	struct group_table after;            /* table of K', the public key after this step */
	struct group_table h;
	const struct mix_statement *s;
	const struct group *g;
	struct mix_place p;
	struct secrets *own;
	uint8_t *layer;
	uint8_t d[HASH512_BYTES];
	struct element points[SUMMED_AT_ONCE];
	struct scalar u[MIX_LIST_MAX];       /* the inputs' weights */
	struct scalar z[MIX_WIDTH_MAX];
	struct scalar factors[SUMMED_AT_ONCE];
};

size_t mix_secret_bytes(void)
{
	return sizeof(struct secrets);
}

static size_t mix_prove_bytes(const struct group *g)
{
	return sizeof(struct prover) + group_msm_work(g, SUMMED_AT_ONCE) * sizeof(struct element);
}

size_t mix_room_bytes(const struct group *g)
{
	size_t verify = mix_verify_bytes(g), prove = mix_prove_bytes(g);

	return verify > prove ? verify : prove;
}

static void mul_add(const struct group *g, struct scalar *to, const struct scalar *a,
                    const struct scalar *b)
{
	struct scalar product;

	group_scalar_mul(g, &product, a, b);
	group_scalar_add(g, to, to, &product);
	mem_wipe(&product, sizeof(product));
}

static void report_steps(const struct mix_statement *s, size_t steps)
{
	while (s->on_step != NULL && steps-- > 0)
		s->on_step(s->step_ctx);
}

/* --- outputs and commitments ------------------------------------------------------------------ */

static void put(struct prover *v, size_t row, enum mix_part part, const uint8_t *bytes)
{
	memcpy(v->layer + mix_offset(v->s, row, part), bytes, MIX_PART_BYTES);
}

/* Encodes own->points into len rows from `first` on: `each` consecutive fields per row, starting at
 * `part`. */
static void put_points(struct prover *v, size_t first, size_t len, enum mix_part part, size_t each)
{
	uint8_t bytes[2 * ROWS_AT_ONCE * MIX_PART_BYTES];

	group_encode_many(v->g, bytes, v->own->points, each * len);
	for (size_t i = 0; i < len; i++)
		memcpy(v->layer + mix_offset(v->s, first + i, part), bytes + i * each * MIX_PART_BYTES,
		       each * MIX_PART_BYTES);
}

/*
 * alpha' = alpha + r g, beta' = beta - lambda_j x_j alpha + r K'
 *
 * Every ciphertext gets its own r.  A row with one r for all would verify, but the differences of
 * its alphas would equal those of its input and so reveal the permutation (protocol-mix.md 7.4).
 */
static enum status make_outputs(struct prover *v, size_t first, size_t len)
{
	const size_t width = v->s->width;
	struct secrets *own = v->own;
	const uint8_t *bytes[2 * ROWS_AT_ONCE];
	struct element *out[2 * ROWS_AT_ONCE];
	struct group_multiple multiples[ROWS_AT_ONCE];
	enum status st;

	for (size_t i = 0; i < 2 * width * len; i++) {
		bytes[i] = v->s->inputs + own->order[first + i / (2 * width)] * mix_ballot_bytes(v->s) +
		           i % (2 * width) * MIX_PART_BYTES;
		out[i] = &own->points[i];
	}
	if ((st = group_decode_many_var(v->g, out, bytes, 2 * width * len)) != ST_OK)
		return st;
	for (size_t i = 0; i < width * len; i++)
		multiples[i] = (struct group_multiple){ &own->strip, &own->points[2 * i] };
	group_mul_many(v->g, own->stripped, multiples, width * len);
	for (size_t i = 0; i < width * len; i++) {
		struct element *alpha = &own->points[2 * i], *beta = &own->points[2 * i + 1];

		mix_draw(&own->r, &own->early, "r", first * width + i);
		group_sub(v->g, beta, beta, &own->stripped[i]);
		group_table_mul(v->g, &own->part, &v->after, &own->r);
		group_add(v->g, beta, beta, &own->part);
		group_mul_base(v->g, &own->part, &own->r);
		group_add(v->g, alpha, alpha, &own->part);
	}
	put_points(v, first, len, MIX_ALPHA, 2 * width);
	return ST_OK;
}

/* Commits to the permutation: the input that becomes row i gets c = F_i + k g, with a nonce k. */
static void make_commitments(struct prover *v, size_t first, size_t len)
{
	struct secrets *own = v->own;
	uint8_t bytes[ROWS_AT_ONCE * MIX_PART_BYTES];

	for (size_t i = 0; i < len; i++) {
		mix_draw(&own->c, &own->early, "c", first + i);
		group_mul_base(v->g, &own->points[i], &own->c);
		group_add(v->g, &own->points[i], &own->points[i], &v->s->bases[first + i + 1]);
	}
	group_encode_many(v->g, bytes, own->points, len);
	for (size_t i = 0; i < len; i++)
		put(v, own->order[first + i], MIX_C, bytes + i * MIX_PART_BYTES);
}

/* --- the chain and the masks ------------------------------------------------------------------ */

/* Adds the terms of len rows to t3, t4 and t5: each w times F_i, and w z^k times the row's alpha'_k
 * and beta'_k, which are in v->points. */
static void add_masks(struct prover *v, size_t first, size_t len)
{
	const size_t width = v->s->width;
	struct group_multiple multiples[2 * ROWS_AT_ONCE];
	struct secrets *own = v->own;

	for (size_t i = 0; i < len; i++)
		multiples[i] = (struct group_multiple){ &own->w[i * width], &v->s->bases[first + i + 1] };
	group_add_multiples(v->g, &own->t[2], 1, multiples, len);
	for (size_t i = 0; i < 2 * width * len; i++)
		multiples[i] = (struct group_multiple){ &own->w[i / 2], &v->points[i] };
	group_add_multiples(v->g, &own->t[3], 2, multiples, 2 * width * len);
}

/* *out = of_g * g + of_h * h */
static void combine(struct prover *v, struct element *out, const struct scalar *of_g,
                    const struct scalar *of_h)
{
	group_mul_base(v->g, &v->own->part, of_g);
	group_table_mul(v->g, out, &v->h, of_h);
	group_add(v->g, out, out, &v->own->part);
}

/* Extends the commitment chain: c^ = r^ g + u' * (previous link), and t^ = w^ g + w * (previous
 * link). */
static void add_link(struct prover *v, size_t i, const struct scalar *w, struct element out[2])
{
	const struct group *g = v->g;
	struct secrets *own = v->own;

	mix_draw(&own->c, &own->early, "c", i);
	mix_draw(&own->chain, &own->late, "chain", i);
	mix_draw(&own->w_chain, &own->late, "w^", i);
	own->u = v->u[own->order[i]];
	group_scalar_add(g, &own->witness[0], &own->witness[0], &own->c);
	mul_add(g, &own->witness[2], &own->c, &own->u);
	for (size_t k = 0; k < v->s->width; k++) {
		mix_draw(&own->r, &own->early, "r", i * v->s->width + k);
		group_scalar_mul(g, &own->r, &own->r, &v->z[k]);
		mul_add(g, &own->witness[3], &own->r, &own->u);
	}
	mul_add(g, &own->w_chain, w, &own->chain_g);
	group_scalar_mul(g, &own->k, w, &own->chain_h);
	combine(v, &out[1], &own->w_chain, &own->k);
	mul_add(g, &own->chain, &own->u, &own->chain_g);
	own->chain_g = own->chain;
	group_scalar_mul(g, &own->chain_h, &own->u, &own->chain_h);
	combine(v, &out[0], &own->chain_g, &own->chain_h);
}

static enum status make_chain(struct prover *v, size_t first, size_t len)
{
	const size_t width = v->s->width;
	const uint8_t *bytes[2 * ROWS_AT_ONCE];
	struct element *outputs[2 * ROWS_AT_ONCE];
	struct secrets *own = v->own;
	enum status st;

	for (size_t i = 0; i < 2 * width * len; i++) {
		bytes[i] = mix_at(v->s, v->layer, first + i / (2 * width), MIX_ALPHA) +
		           i % (2 * width) * MIX_PART_BYTES;
		outputs[i] = &v->points[i];
	}
	if ((st = group_decode_many_var(v->g, outputs, bytes, 2 * width * len)) != ST_OK)
		return st;
	for (size_t i = 0; i < len; i++) {
		struct scalar *w = &own->w[i * width];

		mix_draw(w, &own->late, "w", first + i);
		for (size_t k = 1; k < width; k++)
			group_scalar_mul(v->g, &w[k], w, &v->z[k]);
		add_link(v, first + i, w, &own->points[2 * i]);
	}
	add_masks(v, first, len);
	put_points(v, first, len, MIX_CHAIN, 2);
	return ST_OK;
}

/* --- the head --------------------------------------------------------------------------------- */

/* *sum = the sum of u_i z^k alpha_ik */
static enum status add_alphas(struct prover *v, struct element *sum)
{
	const size_t width = v->s->width, all = v->s->len * width;
	const uint8_t *bytes[SUMMED_AT_ONCE];
	struct element *out[SUMMED_AT_ONCE], part;
	enum status st;

	group_identity(v->g, sum);
	for (size_t at = 0; at < all; at += SUMMED_AT_ONCE) {
		size_t len = all - at < SUMMED_AT_ONCE ? all - at : SUMMED_AT_ONCE;

		for (size_t i = 0; i < len; i++) {
			bytes[i] = v->s->inputs + (at + i) * MIX_CIPHERTEXT_BYTES;
			out[i] = &v->points[i];
			group_scalar_mul_var(v->g, &v->factors[i], &v->u[(at + i) / width],
			                     &v->z[(at + i) % width]);
		}
		if ((st = group_decode_many_var(v->g, out, bytes, len)) != ST_OK)
			return st;
		group_msm_var(v->g, &part, v->factors, v->points, len, (struct element *)(void *)(v + 1),
		              group_msm_work(v->g, SUMMED_AT_ONCE));
		group_add_var(v->g, sum, sum, &part);
	}
	return ST_OK;
}

/* Completes t1 .. t6 with the head's nonces.  t3 to t5 already have the rows' terms. */
static enum status make_head(struct prover *v)
{
	const struct group *g = v->g;
	struct secrets *own = v->own;
	struct element alphas;
	enum status st;

	if ((st = add_alphas(v, &alphas)) != ST_OK)
		return st;
	group_mul_base(g, &own->t[0], &own->mask[0]);
	group_mul_base(g, &own->t[1], &own->mask[1]);
	group_mul_base(g, &own->part, &own->mask[2]);
	group_add(g, &own->t[2], &own->t[2], &own->part);
	group_mul_base(g, &own->part, &own->mask[3]);
	group_sub(g, &own->t[3], &own->t[3], &own->part);
	group_table_mul(g, &own->part, &v->after, &own->mask[3]);
	group_sub(g, &own->t[4], &own->t[4], &own->part);
	group_scalar_mul(g, &own->k, &own->mask[4], &v->p.lambda);
	group_mul(g, &own->part, &alphas, &own->k);
	group_add(g, &own->t[4], &own->t[4], &own->part);
	group_mul_base(g, &own->t[5], &own->mask[4]);
	group_encode_many(g, v->layer + v->s->len * mix_row_bytes(v->s), own->t, MIX_ELEMENTS);
	return ST_OK;
}

/* --- responses -------------------------------------------------------------------------------- */

static void answer(struct prover *v, uint8_t *out, struct scalar *mask, const struct scalar *x,
                   const struct scalar *witness)
{
	mul_add(v->g, mask, x, witness);
	group_scalar_encode(v->g, out, mask);
}

static void make_answers(struct prover *v)
{
	uint8_t *head = v->layer + v->s->len * mix_row_bytes(v->s);
	struct secrets *own = v->own;
	struct scalar x;

	mix_challenge(v->s, &x, v->d, v->layer);
	for (size_t i = 0; i < MIX_ANSWERS; i++)
		answer(v, head + (MIX_ELEMENTS + i) * MIX_PART_BYTES, &own->mask[i], &x, &own->witness[i]);
	for (size_t i = 0; i < v->s->len; i++) {
		mix_draw(&own->chain, &own->late, "chain", i);
		mix_draw(&own->k, &own->late, "w", i);
		mix_draw(&own->w_chain, &own->late, "w^", i);
		answer(v, v->layer + mix_offset(v->s, i, MIX_S_CHAIN), &own->w_chain, &x, &own->chain);
		answer(v, v->layer + mix_offset(v->s, i, MIX_S_U), &own->k, &x, &v->u[own->order[i]]);
	}
}

/* --- the proof -------------------------------------------------------------------------------- */

static size_t rows_from(const struct prover *v, size_t first)
{
	const size_t most = ROWS_AT_ONCE / v->s->width;

	return v->s->len - first < most ? v->s->len - first : most;
}

/* Makes the outputs and commitments, computes the digest D, and initialises the values that depend
 * on D. */
static enum status begin(struct prover *v, const struct scalar *x)
{
	struct secrets *own = v->own;
	enum status st;

	group_table_init(v->g, &v->after, &v->p.after);
	group_table_init(v->g, &v->h, &v->s->bases[0]);
	group_scalar_mul(v->g, &own->strip, &v->p.lambda, x);
	mix_draw_from(&own->early, v->s, &v->p, x, NULL, 0);
	mix_order(v->g, own->order, &own->early, v->s->len);
	for (size_t i = 0; i < v->s->len; i += rows_from(v, i)) {
		if ((st = make_outputs(v, i, rows_from(v, i))) != ST_OK)
			return st;
		make_commitments(v, i, rows_from(v, i));
		report_steps(v->s, rows_from(v, i) * v->s->width);
	}
	mix_digest(v->d, v->s, &v->p, v->layer);
	mix_fold_factors(v->s, v->z, v->d);
	mix_draw_from(&own->late, v->s, &v->p, x, v->d, sizeof(v->d));
	for (size_t i = 0; i < v->s->len; i++)
		mix_weight(v->g, &v->u[i], v->d, i + 1);
	for (size_t i = 0; i < MIX_ANSWERS; i++) {
		mix_draw(&own->mask[i], &own->late, "mask", i);
		group_scalar_zero(v->g, &own->witness[i]);
	}
	for (size_t i = 0; i < MIX_ELEMENTS; i++)
		group_identity(v->g, &own->t[i]);
	group_scalar_zero(v->g, &own->chain_g);
	group_scalar_u64(v->g, &own->chain_h, 1);
	own->witness[4] = *x;
	return ST_OK;
}

static enum status make(struct prover *v, const struct scalar *x)
{
	enum status st;

	if ((st = mix_place_of(&v->p, v->s)) != ST_OK)
		return st;
	group_mul_base(v->g, &v->own->part, x);
	if (!group_is_equal(v->g, &v->own->part, v->p.part))
		return ST_KEY;
	if ((st = begin(v, x)) != ST_OK)
		return st;
	for (size_t i = 0; i < v->s->len; i += rows_from(v, i)) {
		if ((st = make_chain(v, i, rows_from(v, i))) != ST_OK)
			return st;
		report_steps(v->s, rows_from(v, i) * v->s->width);
	}
	v->own->witness[1] = v->own->chain_g;
	if ((st = make_head(v)) == ST_OK)
		make_answers(v);
	return st;
}

enum status mix_prove(uint8_t *layer, const struct mix_statement *s, const struct scalar *x,
                      void *secrets, void *room)
{
	struct prover *v = room;
	enum status st;

	v->s = s;
	v->g = s->g;
	v->own = secrets;
	v->layer = layer;
	st = make(v, x);
	mem_wipe(secrets, sizeof(struct secrets));
	return st;
}

enum status mix_find_numbers_var(uint8_t *layer, const struct mix_statement *s,
                                 const struct dlog *d)
{
	uint8_t *out = layer + s->len * mix_row_bytes(s) + MIX_HEAD_BYTES;
	struct element beta;
	uint64_t number;
	enum status st;

	assert(s->layer + 1 == mix_layers(s->members));
	assert(s->bound > 0);
	for (size_t i = 0; i < s->len * s->width; i++) {
		const uint8_t *row = mix_at(s, layer, i / s->width, MIX_BETA);

		if ((st = group_decode_var(s->g, &beta,
		                           row + i % s->width * MIX_CIPHERTEXT_BYTES)) != ST_OK ||
		    (st = dlog_solve_var(d, &number, &beta, s->bound - 1)) != ST_OK)
			return st;
		for (size_t k = 0; k < sizeof(uint32_t); k++)
			*out++ = (uint8_t)(number >> (24 - 8 * k));
		report_steps(s, 1);
	}
	return ST_OK;
}
