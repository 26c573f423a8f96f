/*
 * ballotproof_prepare.c: precomputes the parts of a ballot that do not depend on the voter's
 * choices (ballotproof.h; protocol-ballotproof.md §7).
 *
 * A kiosk prepares each beta_i for both 0 and 1, and the signature's nonce, while the voter reads.
 * Seed and nonce depend on a unique name: the kiosk's number, the sequence number and hash chain of
 * its next record, the time, and a counter. A precomputation is marked as spent before its one use,
 * and always erased afterwards.
 *
 * Repeating both the random bytes and the name would reveal both selections. Mixing in the
 * selection later would invalidate everything precomputed.
 *
 * Invariant: timing and memory accesses depend on no secret.  As a defence against hardware faults,
 * a preparation is ready only after its points have passed a checksum and each encoding was
 * computed twice.
 */
#include "crypto/proof/ballotproof_prepared.h"

#include "crypto/mem.h"
#include "crypto/rng.h"
#include "crypto/transcript.h"

#include <assert.h>
#include <string.h>

enum {
	ENTROPY_BYTES = 64,
	DEVICE_BYTES_MAX = 64,
	AT_ONCE = 8,       /* ciphertexts or bits per call of ballotproof_prepare_step */
	ENCODED_MAX = AT_ONCE * PREPARED_ENCODINGS
};
enum { SUM_D, SUM_CHECK, SUMS };   /* places in p->sums */

/* The struct and the group elements are stored in an array of scalars. */
_Static_assert(_Alignof(struct ballotproof_prepared) <= _Alignof(struct scalar), "fits alignment");
_Static_assert(sizeof(struct element) == sizeof(struct scalar), "an element fills one scalar slot");

/* --- memory layout ------------------------------------------------------------------------ */

static size_t scalars_of(size_t bytes)
{
	return (bytes + sizeof(struct scalar) - 1) / sizeof(struct scalar);
}

static size_t points_len(const struct ballotlayout *l)
{
	return 2 * l->ciphertexts_len + l->bits_len + PREPARED_POINTS;
}

size_t ballotproof_secrets_len(const struct group *g, const struct ballotlayout *l)
{
	size_t encodings = PREPARED_ENCODINGS * l->ciphertexts_len + PREPARED_T1 + 1;

	return scalars_of(sizeof(struct ballotproof_prepared)) + l->bits_len + l->ciphertexts_len +
	       points_len(l) + scalars_of(encodings * group_element_len(g));
}

static void lay_out(struct ballotproof_prepared *p, const struct ballotlayout *l)
{
	p->a = (struct scalar *)(void *)p + scalars_of(sizeof(*p));
	p->r = p->a + l->bits_len;
	p->r_g = (struct element *)(void *)(p->r + l->ciphertexts_len);
	p->r_y = p->r_g + l->ciphertexts_len;
	p->a_g = p->r_y + l->ciphertexts_len;
	p->rest = p->a_g + l->bits_len;
	p->encoded = (uint8_t *)(void *)(p->rest + PREPARED_POINTS);
}

uint8_t *ballotproof_prepared_encoding(const struct ballotproof_prepared *p, const struct group *g,
                                       size_t i, size_t which)
{
	return p->encoded + (PREPARED_ENCODINGS * i + which) * group_element_len(g);
}

/* --- secrets ------------------------------------------------------------------------------ */

static void draw(const struct ballotproof_prepared *p, const struct group *g, struct scalar *out,
                 const char *purpose, uint32_t index)
{
	struct transcript t;

	transcript_init(&t, g, purpose);
	transcript_field(&t, p->seed, sizeof(p->seed));
	transcript_u32(&t, index);
	transcript_challenge(&t, out);
}

void ballotproof_prepared_weigh(const struct group *g, struct scalar *sum, const struct scalar *k,
                                uint64_t factor)
{
	struct scalar term;

	if (factor == 1) {
		group_scalar_add(g, sum, sum, k);
		return;
	}
	group_scalar_u64(g, &term, factor);
	group_scalar_mul(g, &term, &term, k);
	group_scalar_add(g, sum, sum, &term);
	mem_wipe(&term, sizeof(term));
}

/* Each constraint needs Σ_k u_k·a_k = 0.  This solves for the one mask whose factor u_k is 1. */
static void solve_masks(struct ballotproof_prepared *p, const struct ballotproof_setup *setup,
                        const struct ballotlayout_constraint *con)
{
	const struct ballotlayout *l = setup->layout;
	const struct group *g = setup->g;
	struct scalar sum, less;

	assert(l->bits[con->solve].factor == 1);
	group_scalar_zero(g, &sum);
	group_scalar_zero(g, &less);
	/* A comparison of two ranks adds the bits at con->more, and subtracts those at con->less. */
	for (size_t k = 0; k < con->place_bits; k++) {
		ballotproof_prepared_weigh(g, &sum, &p->a[con->more + k], l->bits[con->more + k].factor);
		ballotproof_prepared_weigh(g, &less, &p->a[con->less + k], l->bits[con->less + k].factor);
	}
	group_scalar_sub(g, &sum, &sum, &less);
	for (size_t k = con->first_bit; k < (size_t)con->first_bit + con->bits; k++)
		if (k != con->solve)
			ballotproof_prepared_weigh(g, &sum, &p->a[k], l->bits[k].factor);
	group_scalar_neg(g, &p->a[con->solve], &sum);
	mem_wipe(&sum, sizeof(sum));
	mem_wipe(&less, sizeof(less));
}

void ballotproof_prepared_draw(struct ballotproof_prepared *p,
                               const struct ballotproof_setup *setup, struct hash *h,
                               const uint8_t *device, size_t device_len)
{
	const struct ballotlayout *l = setup->layout;
	const struct group *g = setup->g;
	uint8_t entropy[ENTROPY_BYTES];

	assert(setup->bases_len >= ballotproof_batch_row(l));
	assert(device_len <= DEVICE_BYTES_MAX);
	rng_bytes(entropy, sizeof(entropy));
	hash_field(h, entropy, sizeof(entropy));
	hash_field(h, device, device_len);
	hash512_final(h, p->seed);
	mem_wipe(h, sizeof(*h));
	mem_wipe(entropy, sizeof(entropy));
	p->y = setup->bases[BALLOTPROOF_BASE_Y];
	memcpy(p->layout, l->digest, sizeof(p->layout));
	p->len = ballotproof_secrets_len(g, l);
	p->is_ready = false;
	p->is_wrong = false;
	p->done = 0;
	group_identity(g, &p->sums[SUM_D]);
	group_identity(g, &p->sums[SUM_CHECK]);
	lay_out(p, l);
	for (uint32_t i = 0; i < l->ciphertexts_len; i++)
		draw(p, g, &p->r[i], "ballot-secret-r", i);
	for (uint32_t k = 0; k < l->bits_len; k++)
		draw(p, g, &p->a[k], "ballot-secret-mask", k);
	for (size_t i = 0; i < l->constraints_len; i++)
		solve_masks(p, setup, &l->constraints[i]);
	draw(p, g, &p->r_b, "ballot-secret-blind-b", 0);
	draw(p, g, &p->r_a, "ballot-secret-blind-a", 0);
	draw(p, g, &p->r_c, "ballot-secret-blind-c", 0);
	draw(p, g, &p->r_d, "ballot-secret-blind-d", 0);
	draw(p, g, &p->s, "ballot-secret-s", 0);
	mem_wipe(p->seed, sizeof(p->seed));
}

/* --- points ------------------------------------------------------------------------------- */

static bool has_table(const struct ballotproof_setup *s, const struct element *base)
{
	return (size_t)(base - s->bases) < BALLOTPROOF_BASE_Y + s->tables_len;
}

void ballotproof_prepared_mul(const struct ballotproof_setup *s, struct element *out, size_t index,
                              const struct scalar *k)
{
	if (index == BALLOTPROOF_BASE_G)
		group_mul_base(s->g, out, k);
	else if (has_table(s, &s->bases[index]))
		group_table_mul(s->g, out, &s->tables[index - BALLOTPROOF_BASE_Y], k);
	else
		group_mul(s->g, out, &s->bases[index], k);
}

/* out[i] = m[i], for multiples of s->bases.  Tables are used until a base lacks one. */
static void mul_bases(const struct ballotproof_setup *s, struct element *out,
                      const struct group_multiple *m, size_t len)
{
	size_t i = 0;

	for (; i < len && has_table(s, m[i].a); i++)
		ballotproof_prepared_mul(s, &out[i], (size_t)(m[i].a - s->bases), m[i].k);
	group_mul_many(s->g, out + i, m + i, len - i);
}

/* Likewise, sums[i % SUMS] += m[i].  Each SUMS consecutive multiples have the same base. */
static void add_bases(const struct ballotproof_setup *s, struct element sums[SUMS],
                      const struct group_multiple *m, size_t len)
{
	struct element product;
	size_t i = 0;

	for (; i < len && has_table(s, m[i].a); i++) {
		mul_bases(s, &product, &m[i], 1);
		group_add(s->g, &sums[i % SUMS], &sums[i % SUMS], &product);
	}
	group_add_multiples(s->g, sums, SUMS, m + i, len - i);
	mem_wipe(&product, sizeof(product));
}

/* Encodes the points twice, the second time from different projective coordinates, and compares.
 * The points keep their values, but not their coordinates. */
static bool encode_twice(const struct group *g, uint8_t *out, struct element *points, size_t len)
{
	uint8_t again[ENCODED_MAX * GROUP_ELEMENT_BYTES_MAX];
	size_t bytes = len * group_element_len(g);
	struct element zero;
	bool is_same;

	assert(len <= ENCODED_MAX);
	group_encode_many(g, out, points, len);
	group_identity(g, &zero);
	for (size_t i = 0; i < len; i++)
		group_add(g, &points[i], &points[i], &zero);
	group_encode_many(g, again, points, len);
	is_same = mem_is_equal(out, again, bytes);
	mem_wipe(again, bytes);
	return is_same;
}

/* Computes r_i·g and r_i·y, and encodes r_i·g, r_i·y and r_i·y + g. */
static bool prepare_ciphertexts(struct ballotproof_prepared *p,
                                const struct ballotproof_setup *setup, size_t first, size_t len)
{
	struct element points[ENCODED_MAX];
	struct element *to = points;
	bool is_good;

	for (size_t i = first; i < first + len; i++, to += PREPARED_ENCODINGS) {
		ballotproof_prepared_mul(setup, &p->r_g[i], BALLOTPROOF_BASE_G, &p->r[i]);
		ballotproof_prepared_mul(setup, &p->r_y[i], BALLOTPROOF_BASE_Y, &p->r[i]);
		to[PREPARED_ALPHA] = p->r_g[i];
		to[PREPARED_ZERO] = p->r_y[i];
		group_add(setup->g, &to[PREPARED_ONE], &p->r_y[i], &setup->bases[BALLOTPROOF_BASE_G]);
	}
	is_good = encode_twice(setup->g, ballotproof_prepared_encoding(p, setup->g, first, 0),
	                       points, PREPARED_ENCODINGS * len);
	mem_wipe(points, sizeof(points));
	return is_good;
}

/* --- fault check -------------------------------------------------------------------------- */

/* check += k * bases[index]; k is wiped. */
static void add_base(struct ballotproof_prepared *p, const struct ballotproof_setup *setup,
                     size_t index, struct scalar *k)
{
	struct element e;

	ballotproof_prepared_mul(setup, &e, index, k);
	group_add(setup->g, &p->sums[SUM_CHECK], &p->sums[SUM_CHECK], &e);
	mem_wipe(&e, sizeof(e));
	mem_wipe(k, sizeof(*k));
}

/* The weight in the checksum of one of the points in p->rest, which come last. */
static size_t weight_of(enum ballotproof_prepared_point which)
{
	return PREPARED_POINTS - (size_t)which;
}

/*
 * The checksum is the sum of (n - i) * P_i over all n points.  This recomputes the part on the
 * bases g and y from the secret scalars.  Distinct weights detect both a corrupted point and two
 * swapped points.
 */
static void check_bases(struct ballotproof_prepared *p, const struct ballotproof_setup *setup)
{
	size_t m = setup->layout->ciphertexts_len, all = points_len(setup->layout);
	const struct group *g = setup->g;
	struct scalar k;

	group_scalar_zero(g, &k);
	for (size_t i = 0; i < m; i++)
		ballotproof_prepared_weigh(g, &k, &p->r[i], all - i);
	ballotproof_prepared_weigh(g, &k, &p->s, weight_of(PREPARED_T1));
	add_base(p, setup, BALLOTPROOF_BASE_G, &k);
	group_scalar_zero(g, &k);
	for (size_t i = 0; i < m; i++)
		ballotproof_prepared_weigh(g, &k, &p->r[i], all - m - i);
	ballotproof_prepared_weigh(g, &k, &p->s, weight_of(PREPARED_S_Y));
	add_base(p, setup, BALLOTPROOF_BASE_Y, &k);
}

static bool points_agree(const struct ballotproof_prepared *p,
                         const struct ballotproof_setup *setup)
{
	const struct group *g = setup->g;
	struct element part, sum;
	bool is_same;

	group_identity(g, &part);
	group_identity(g, &sum);
	for (size_t i = 0; i < points_len(setup->layout); i++) {
		group_add(g, &part, &part, &p->r_g[i]);   /* all points are contiguous, from r_g on */
		group_add(g, &sum, &sum, &part);
	}
	is_same = group_is_equal(g, &sum, &p->sums[SUM_CHECK]);
	mem_wipe(&part, sizeof(part));
	mem_wipe(&sum, sizeof(sum));
	return is_same;
}

/* --- step by step ------------------------------------------------------------------------- */

/* The multiples of up to AT_ONCE bases G_k, and of h.  Without tables, they cost much less together
 * than one by one. */
struct step {
	struct group_multiple points[AT_ONCE + PREPARED_A + 1];
	struct group_multiple terms[(AT_ONCE + 1) * SUMS];
	struct scalar k[AT_ONCE + 1][SUMS];   /* the scalars of the terms */
	size_t points_len, bases_len;
};

/* Adds a base, whose factor in D is already in s->k. */
static void step_add_base(struct step *s, const struct group *g, const struct element *base)
{
	struct scalar *k = s->k[s->bases_len];

	group_scalar_zero(g, &k[SUM_CHECK]);
	ballotproof_prepared_weigh(g, &k[SUM_CHECK], &k[SUM_D], weight_of(PREPARED_D));
	for (size_t i = 0; i < SUMS; i++)
		s->terms[s->bases_len * SUMS + i] = (struct group_multiple){ &k[i], base };
	s->bases_len++;
}

/* Adds the point k times the latest base, which has this weight in the checksum. */
static void step_add_point(struct step *s, const struct group *g, const struct scalar *k,
                           size_t weight)
{
	const size_t latest = s->bases_len - 1;

	s->points[s->points_len++] = (struct group_multiple){ k, s->terms[latest * SUMS].a };
	ballotproof_prepared_weigh(g, &s->k[latest][SUM_CHECK], k, weight);
}

/* For len bits, computes a_k·G_k and their terms of D and of the checksum.  The multiples of h are
 * computed with the last bit, whose point they follow in memory. */
static void prepare_bits(struct ballotproof_prepared *p, const struct ballotproof_setup *setup,
                         size_t first, size_t len)
{
	const size_t bits = setup->layout->bits_len;
	const struct group *g = setup->g;
	struct step s = { .points_len = 0 };

	for (size_t i = 0, k = first; i < len; i++, k++) {
		group_scalar_mul(g, &s.k[i][SUM_D], &p->a[k], &p->a[k]);
		group_scalar_neg(g, &s.k[i][SUM_D], &s.k[i][SUM_D]);
		step_add_base(&s, g, &setup->bases[BALLOTPROOF_BASE_G1 + k]);
		step_add_point(&s, g, &p->a[k], weight_of(PREPARED_A) + bits - k + PREPARED_POINTS);
	}
	if (first + len == bits) {
		s.k[len][SUM_D] = p->r_d;
		step_add_base(&s, g, &setup->bases[BALLOTPROOF_BASE_H]);
		step_add_point(&s, g, &p->r_b, weight_of(PREPARED_BLIND_B));
		step_add_point(&s, g, &p->r_c, weight_of(PREPARED_BLIND_C));
		step_add_point(&s, g, &p->r_a, weight_of(PREPARED_A));
	}
	mul_bases(setup, &p->a_g[first], s.points, s.points_len);
	add_bases(setup, p->sums, s.terms, s.bases_len * SUMS);
	mem_wipe(&s, sizeof(s));
}

/* A = r_A·h + Σ a_k·G_k     D = r_D·h − Σ a_k²·G_k     T_1 = s·g */
static bool prepare_rest(struct ballotproof_prepared *p, const struct ballotproof_setup *setup)
{
	const struct group *g = setup->g;
	struct element *e = p->rest, all_g, all_a_g;
	uint8_t *encoded;
	bool is_good;

	group_identity(g, &all_g);
	group_identity(g, &all_a_g);
	for (size_t k = 0; k < setup->layout->bits_len; k++) {
		group_add(g, &all_g, &all_g, &setup->bases[BALLOTPROOF_BASE_G1 + k]);
		group_add(g, &all_a_g, &all_a_g, &p->a_g[k]);
	}
	group_add(g, &e[PREPARED_A], &e[PREPARED_A], &all_a_g);
	e[PREPARED_D] = p->sums[SUM_D];
	ballotproof_prepared_mul(setup, &e[PREPARED_T1], BALLOTPROOF_BASE_G, &p->s);
	ballotproof_prepared_mul(setup, &e[PREPARED_S_Y], BALLOTPROOF_BASE_Y, &p->s);
	group_add(g, &p->all_b, &e[PREPARED_BLIND_B], &all_g);
	group_add(g, &p->all_c, &e[PREPARED_BLIND_C], &all_a_g);
	mem_wipe(&all_a_g, sizeof(all_a_g));
	check_bases(p, setup);
	encoded = ballotproof_prepared_encoding(p, g, setup->layout->ciphertexts_len, PREPARED_A);
	is_good = encode_twice(g, encoded, &e[PREPARED_A], PREPARED_T1 - PREPARED_A + 1);
	return is_good & points_agree(p, setup);
}

enum status ballotproof_prepare_step(struct scalar *secrets, const struct ballotproof_setup *setup)
{
	struct ballotproof_prepared *p = (struct ballotproof_prepared *)(void *)secrets;
	size_t m = setup->layout->ciphertexts_len, all = m + setup->layout->bits_len;
	size_t end = p->done < m ? m : all;
	size_t len = end - p->done < AT_ONCE ? end - p->done : AT_ONCE;

	assert(p->len == ballotproof_secrets_len(setup->g, setup->layout));
	if (p->is_ready)
		return ST_OK;
	if (p->done < m) {
		p->is_wrong |= !prepare_ciphertexts(p, setup, p->done, len);
	} else if (p->done < all) {
		prepare_bits(p, setup, p->done - m, len);
	} else {
		p->is_wrong |= !prepare_rest(p, setup);
		if (p->is_wrong) {
			mem_wipe(secrets, p->len * sizeof(*secrets));
			return ST_INTERNAL;
		}
		p->is_ready = true;
		return ST_OK;
	}
	p->done += len;
	return ST_AGAIN;
}

void ballotproof_prepare(struct scalar *secrets, const struct ballotproof_setup *setup,
                         const void *name, size_t name_len, const uint8_t *device,
                         size_t device_len)
{
	struct hash h;

	memset(secrets, 0, ballotproof_secrets_len(setup->g, setup->layout) * sizeof(*secrets));
	hash512_purpose(&h, "ballot-seed-ahead");
	hash_field(&h, name, name_len);
	ballotproof_prepared_draw((struct ballotproof_prepared *)(void *)secrets, setup, &h, device,
	                          device_len);
}
