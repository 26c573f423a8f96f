/*
 * ballotproof_prove.c: the prover; see ballotproof.h (protocol-ballotproof.md §7).
 *
 * For each attempt the prover draws 64 fresh random bytes e, and derives every random scalar as
 * H2S(tag, seed, u32 index). The tags are `ballot-secret-r` (with index i - 1),
 * `ballot-secret-mask` (with index k - 1) and, with index 0, `ballot-secret-blind-b`, `-blind-a`,
 * `-blind-c`, `-blind-d` and `ballot-secret-s`. The seed is one of:
 *
 *     H64(`ballot-seed`, ctx, u32 attempt, bits, e, device secret)
 *     H64(`ballot-seed-ahead`, name, e, device secret)
 *
 * The first form is for a known selection, with bit k in byte (k - 1) div 8, at position (k - 1)
 * mod 8 from the least significant bit. The second is for precomputation. Even if e repeats, the
 * scalars repeat only if the other inputs do too. The seed, masks, blinding scalars and s are
 * erased before the prover returns.
 *
 * The checks against hardware faults:
 *
 * - A linear combination of all precomputed points is compared with the value that their scalars
 *   predict.
 * - Each element is encoded twice, from different coordinates.
 * - B and C are computed once by adding the bases of the one-bits, and once by subtracting those of
 *   the zero-bits from the sum of all bases.
 * - T_2 is computed twice.
 * - t_1, rho, x and the responses are recomputed from the encoded bytes.
 *
 * Invariant: time and memory access do not depend on the values, on r or on any mask: digits by
 * masked compare and subtract, sums by masked select, every multiple by a constant-time function.
 * Nothing of an attempt outlives the call but its openings, when it succeeds.  What is given out
 * was reckoned in two ways.
 */
#include "crypto/ct.h"
#include "crypto/group/select_sum.h"
#include "crypto/mem.h"
#include "crypto/proof/ballotproof_prepared.h"

#include <string.h>

enum { ATTEMPTS_MAX = 256 };   /* a second attempt comes with probability 2^-251 */

/* Places among the elements of a proof. */
enum { PLACE_B, PLACE_A, PLACE_C, PLACE_D, PLACE_T1, PLACE_T2 };
/* And among those of them that wait for the selection. */
enum { AGAIN_B, AGAIN_C, AGAIN_T2 };

/* --- bits --------------------------------------------------------------------------------- */

/*
 * Write v in the weights of bits[first, first + len), greatest first; all ones when nothing is
 * left, else 0.  The weights are those of digits(): taking the remainder whenever v has it leaves
 * at most the sum of the powers of two, so greed finds a representation when there is one.
 */
static uint64_t digits_of(uint8_t *bits, const struct ballotlayout *l, size_t first, size_t len,
                          uint64_t v)
{
	uint64_t legal = ct_mask((v >> 63) ^ 1);

	for (size_t i = len; i-- > 0;) {
		const struct ballotlayout_bit *bit = &l->bits[first + i];
		uint64_t w = bit->ciphertext == BALLOTLAYOUT_NONE ? bit->factor : bit->weight;
		uint64_t take = ct_mask(((v - w) >> 63) ^ 1);   /* v >= w: both are below 2^63 */

		v -= w & take;
		bits[first + i] = (uint8_t)(take & 1);
	}
	return legal & ~ct_mask(v);
}

/* Its bits, where they are 1, weigh so much. */
static uint64_t weigh_bits(const uint8_t *bits, const struct ballotlayout *l, size_t first,
                           size_t len)
{
	uint64_t sum = 0;

	for (size_t k = first; k < first + len; k++)
		sum += ct_mask(bits[k]) & l->bits[k].factor;
	return sum;
}

/* Whoever stands before most others has the greatest place; places that voters cannot give are
 * left out at the lower end. */
static uint64_t write_places(uint8_t *bits, const struct ballotlayout *l,
                             const struct ballotlayout_group *p, const uint64_t *values)
{
	const size_t others = p->rule.options - 1u;
	const size_t len = (p->first_slack - p->first_place) / (size_t)p->rule.options;
	const uint64_t *before = values + p->first_ciphertext;
	uint64_t legal = ~(uint64_t)0;

	for (size_t i = 0; i < p->rule.options; i++) {
		uint64_t place = 0;

		for (size_t j = 0; j < others; j++)
			place += *before++;
		place -= others - p->rule.each_max;
		place &= ct_mask((place >> 63) ^ 1);
		legal &= digits_of(bits, l, p->first_place + i * len, len, place);
	}
	return legal;
}

bool ballotproof_bits(uint8_t *bits, const struct ballotlayout *l, const uint64_t *values)
{
	uint64_t legal = ~(uint64_t)0;

	for (size_t i = 0; i < l->ciphertexts_len; i++)
		legal &= digits_of(bits, l, l->ciphertexts[i].first_bit, l->ciphertexts[i].bits,
		                   values[i]);
	for (size_t i = 0; i < l->groups_len; i++)
		if (l->groups[i].first_place != BALLOTLAYOUT_NONE)
			legal &= write_places(bits, l, &l->groups[i], values);
	for (size_t i = 0; i < l->constraints_len; i++) {
		const struct ballotlayout_constraint *con = &l->constraints[i];
		size_t own = con->first_slack - (size_t)con->first_bit;

		/* Below 0 it wraps above 2^63, which digits_of refuses. */
		legal &= digits_of(bits, l, con->first_slack, con->bits - own, con->sum -
		                   weigh_bits(bits, l, con->first_bit, own) -
		                   weigh_bits(bits, l, con->more, con->place_bits) +
		                   weigh_bits(bits, l, con->less, con->place_bits));
	}
	return legal != 0;
}

/* --- ciphertexts -------------------------------------------------------------------------- */

/* Numbers of 0 and 1 alone: then each has been encoded with both. */
static bool has_single_bits(const struct ballotlayout *l)
{
	for (size_t i = 0; i < l->ciphertexts_len; i++)
		if (l->ciphertexts[i].bits != 1)
			return false;
	return true;
}

/* β_i = r_i·y + m_i·g, and in the other place r_i·y + (r_i + m_i)·g − r_i·g, which is the same */
static void encode_sums(struct ballotproof_prepared *p, const struct ballotproof_setup *setup,
                        const uint64_t *values)
{
	const struct group *g = setup->g;
	struct element two[2];
	struct scalar m;

	for (size_t i = 0; i < setup->layout->ciphertexts_len; i++) {
		group_scalar_u64(g, &m, values[i]);
		ballotproof_prepared_mul(setup, &two[0], BALLOTPROOF_BASE_G, &m);
		group_scalar_add(g, &m, &m, &p->r[i]);
		ballotproof_prepared_mul(setup, &two[1], BALLOTPROOF_BASE_G, &m);
		group_sub(g, &two[1], &two[1], &p->r_g[i]);
		group_add(g, &two[0], &two[0], &p->r_y[i]);
		group_add(g, &two[1], &two[1], &p->r_y[i]);
		group_encode_many(g, ballotproof_prepared_encoding(p, g, i, PREPARED_ZERO), two, 2);
	}
	mem_wipe(two, sizeof(two));
	mem_wipe(&m, sizeof(m));
}

/* α_i and β_i, which is one of two encodings: both are read. */
static void put_ciphertext(const struct ballotproof_prepared *p, const struct group *g,
                           uint8_t *out, size_t i, uint64_t pick_one)
{
	const uint8_t *zero = ballotproof_prepared_encoding(p, g, i, PREPARED_ZERO);
	const uint8_t *one = ballotproof_prepared_encoding(p, g, i, PREPARED_ONE);
	size_t len = group_element_len(g);
	uint64_t mask = ct_mask(pick_one);

	memcpy(out, ballotproof_prepared_encoding(p, g, i, PREPARED_ALPHA), len);
	for (size_t k = 0; k < len; k++)
		out[len + k] = (uint8_t)ct_pick(zero[k], one[k], mask);
}

static void put_ciphertexts(const struct ballotproof_prepared *p,
                            const struct ballotproof_setup *setup, uint8_t *out)
{
	const struct ballotlayout *l = setup->layout;
	bool is_single = has_single_bits(l);

	for (size_t i = 0; i < l->ciphertexts_len; i++)
		put_ciphertext(p, setup->g, out + 2 * i * group_element_len(setup->g), i,
		               is_single ? p->bits[l->ciphertexts[i].first_bit] : 0);
}

/* --- commitments -------------------------------------------------------------------------- */

static void put(const struct group *g, uint8_t *proof, size_t place, const uint8_t *encoding)
{
	memcpy(proof + place * group_element_len(g), encoding, group_element_len(g));
}

/*
 * B = r_B·h + Σ b_k·G_k                   C = r_C·h + Σ a_k·(1 − 2·b_k)·G_k
 *
 * What is 1 is added to r_B·h, and what is 0 taken from the sum with all of them; for C the other
 * way round.  A and D are there already.
 */
static void put_commitments(struct ballotproof_prepared *p, const struct ballotproof_setup *setup,
                            uint8_t *proof)
{
	enum { ONES, ZEROS, A_ONES, A_ZEROS, SUMS };
	size_t len = group_element_len(setup->g), m = setup->layout->ciphertexts_len;
	uint8_t encoded[SUMS * GROUP_ELEMENT_BYTES_MAX];
	const struct group *g = setup->g;
	struct element part[SUMS], sums[4];

	select_sum(g, part, &setup->bases[BALLOTPROOF_BASE_G1], p->a_g, p->bits,
	            setup->layout->bits_len);
	group_add(g, &sums[0], &p->rest[PREPARED_BLIND_B], &part[ONES]);
	group_sub(g, &sums[1], &p->rest[PREPARED_BLIND_C], &part[A_ONES]);
	group_add(g, &sums[1], &sums[1], &part[A_ZEROS]);
	group_sub(g, &sums[2], &p->all_b, &part[ZEROS]);
	group_sub(g, &sums[3], &p->all_c, &part[A_ONES]);
	group_sub(g, &sums[3], &sums[3], &part[A_ONES]);
	group_encode_many(g, encoded, sums, 4);
	put(g, proof, PLACE_B, encoded);
	put(g, proof, PLACE_A, ballotproof_prepared_encoding(p, g, m, PREPARED_A));
	put(g, proof, PLACE_C, encoded + len);
	put(g, proof, PLACE_D, ballotproof_prepared_encoding(p, g, m, PREPARED_D));
	put(g, p->again, AGAIN_B, encoded + 2 * len);
	put(g, p->again, AGAIN_C, encoded + 3 * len);
	mem_wipe(part, sizeof(part));
	mem_wipe(sums, sizeof(sums));
}

/* Σ_i ρ^i·Σ_k w_ik·a_k, by Horner's rule from i = M down */
static void weigh_masks(const struct ballotproof_prepared *p, const struct ballotproof_setup *setup,
                        struct scalar *out)
{
	const struct ballotlayout *l = setup->layout;
	const struct group *g = setup->g;

	group_scalar_zero(g, out);
	for (size_t i = l->ciphertexts_len; i-- > 0;) {
		const struct ballotlayout_ciphertext *ct = &l->ciphertexts[i];

		for (size_t k = ct->first_bit; k < (size_t)ct->first_bit + ct->bits; k++)
			ballotproof_prepared_weigh(g, out, &p->a[k], l->bits[k].weight);
		group_scalar_mul(g, out, out, &p->rho);
	}
}

/* T_2 = s·y + (Σ_i ρ^i·Σ_k w_ik·a_k)·g, and once more with s·g added before and taken away after */
static void put_t(struct ballotproof_prepared *p, const struct ballotproof_setup *setup,
                  uint8_t *proof)
{
	size_t len = group_element_len(setup->g), m = setup->layout->ciphertexts_len;
	const struct group *g = setup->g;
	uint8_t encoded[2 * GROUP_ELEMENT_BYTES_MAX];
	struct element two[2];
	struct scalar k;

	weigh_masks(p, setup, &k);
	ballotproof_prepared_mul(setup, &two[0], BALLOTPROOF_BASE_G, &k);
	group_add(g, &two[0], &two[0], &p->rest[PREPARED_S_Y]);
	group_scalar_add(g, &k, &k, &p->s);
	ballotproof_prepared_mul(setup, &two[1], BALLOTPROOF_BASE_G, &k);
	group_sub(g, &two[1], &two[1], &p->rest[PREPARED_T1]);
	group_add(g, &two[1], &two[1], &p->rest[PREPARED_S_Y]);
	group_encode_many(g, encoded, two, 2);
	put(g, proof, PLACE_T1, ballotproof_prepared_encoding(p, g, m, PREPARED_T1));
	put(g, proof, PLACE_T2, encoded);
	put(g, p->again, AGAIN_T2, encoded + len);
	mem_wipe(two, sizeof(two));
	mem_wipe(&k, sizeof(k));
}

/* --- responses ---------------------------------------------------------------------------- */

/* Σ_i ρ^i·r_i */
static void weigh_randomness(const struct ballotproof_prepared *p,
                             const struct ballotproof_setup *setup, struct scalar *out)
{
	const struct group *g = setup->g;

	group_scalar_zero(g, out);
	for (size_t i = setup->layout->ciphertexts_len; i-- > 0;) {
		group_scalar_add(g, out, out, &p->r[i]);
		group_scalar_mul(g, out, out, &p->rho);
	}
}

/* x·secret + mask */
static void put_response(const struct ballotproof_prepared *p, const struct group *g, uint8_t *out,
                         const struct scalar *secret, const struct scalar *mask)
{
	struct scalar k;

	group_scalar_mul(g, &k, &p->x, secret);
	group_scalar_add(g, &k, &k, mask);
	group_scalar_encode(g, out, &k);
	mem_wipe(&k, sizeof(k));
}

/* f_k = x·b_k + a_k     z_A = x·r_B + r_A     z_C = x·r_C + r_D     z = x·Σ_i ρ^i·r_i + s */
static void put_responses(const struct ballotproof_prepared *p,
                          const struct ballotproof_setup *setup, uint8_t *out)
{
	const struct group *g = setup->g;
	size_t len = group_scalar_len(g);
	struct scalar k;

	for (size_t i = 0; i < setup->layout->bits_len; i++, out += len) {
		group_scalar_add(g, &k, &p->a[i], &p->x);
		group_scalar_select(g, &k, &p->a[i], &k, p->bits[i]);
		group_scalar_encode(g, out, &k);
	}
	put_response(p, g, out, &p->r_b, &p->r_a);
	put_response(p, g, out + len, &p->r_c, &p->r_d);
	weigh_randomness(p, setup, &k);
	put_response(p, g, out + 2 * len, &k, &p->s);
	mem_wipe(&k, sizeof(k));
}

/* --- is it right? ------------------------------------------------------------------------- */

/* Are these bytes x·secret + mask?  Reckoned as x·(secret + 1) + (mask − x). */
static bool is_response(const struct ballotproof_prepared *p, const struct group *g,
                        const uint8_t *bytes, const struct scalar *secret,
                        const struct scalar *mask)
{
	uint8_t encoded[GROUP_SCALAR_BYTES_MAX];
	struct scalar k, rest;
	bool is_same;

	group_scalar_u64(g, &k, 1);
	group_scalar_add(g, &k, &k, secret);
	group_scalar_mul(g, &k, &k, &p->x);
	group_scalar_sub(g, &rest, mask, &p->x);
	group_scalar_add(g, &k, &k, &rest);
	group_scalar_encode(g, encoded, &k);
	is_same = mem_is_equal(encoded, bytes, group_scalar_len(g));
	mem_wipe(&k, sizeof(k));
	mem_wipe(&rest, sizeof(rest));
	return is_same;
}

/* f_k is a_k, and x or 0. */
static bool is_bit_response(const struct ballotproof_prepared *p, const struct group *g,
                            const uint8_t *bytes, size_t k)
{
	uint8_t encoded[GROUP_SCALAR_BYTES_MAX];
	struct scalar f;
	bool is_same;

	group_scalar_zero(g, &f);
	group_scalar_select(g, &f, &f, &p->x, p->bits[k]);
	group_scalar_add(g, &f, &f, &p->a[k]);
	group_scalar_encode(g, encoded, &f);
	is_same = mem_is_equal(encoded, bytes, group_scalar_len(g));
	mem_wipe(&f, sizeof(f));
	return is_same;
}

static bool responses_agree(const struct ballotproof_prepared *p,
                            const struct ballotproof_setup *setup, const uint8_t *bytes)
{
	const struct group *g = setup->g;
	size_t len = group_scalar_len(g);
	struct scalar k, power, term;
	bool is_same = true;

	for (size_t i = 0; i < setup->layout->bits_len; i++, bytes += len)
		is_same &= is_bit_response(p, g, bytes, i);
	is_same &= is_response(p, g, bytes, &p->r_b, &p->r_a);
	is_same &= is_response(p, g, bytes + len, &p->r_c, &p->r_d);
	group_scalar_zero(g, &k);
	power = p->rho;
	for (size_t i = 0; i < setup->layout->ciphertexts_len; i++) {
		group_scalar_mul(g, &term, &power, &p->r[i]);
		group_scalar_add(g, &k, &k, &term);
		group_scalar_mul(g, &power, &power, &p->rho);
	}
	is_same &= is_response(p, g, bytes + 2 * len, &k, &p->s);
	mem_wipe(&k, sizeof(k));
	mem_wipe(&term, sizeof(term));
	return is_same;
}

/* The elements: those that were prepared, and the others as they came out the other way. */
static bool elements_agree(const struct ballotproof_prepared *p,
                           const struct ballotproof_setup *setup, const uint8_t *ciphertexts,
                           const uint8_t *proof)
{
	size_t len = group_element_len(setup->g), m = setup->layout->ciphertexts_len;
	const uint8_t *const want[BALLOTPROOF_POINTS] = {
		[PLACE_B] = p->again + AGAIN_B * len,
		[PLACE_A] = ballotproof_prepared_encoding(p, setup->g, m, PREPARED_A),
		[PLACE_C] = p->again + AGAIN_C * len,
		[PLACE_D] = ballotproof_prepared_encoding(p, setup->g, m, PREPARED_D),
		[PLACE_T1] = ballotproof_prepared_encoding(p, setup->g, m, PREPARED_T1),
		[PLACE_T2] = p->again + AGAIN_T2 * len,
	};
	bool is_single = has_single_bits(setup->layout), is_same = true;
	uint8_t pair[2 * GROUP_ELEMENT_BYTES_MAX];

	for (size_t i = 0; i < m; i++) {
		uint64_t one = is_single ? p->bits[setup->layout->ciphertexts[i].first_bit] : 1;

		put_ciphertext(p, setup->g, pair, i, one);
		is_same &= mem_is_equal(pair, ciphertexts + 2 * i * len, 2 * len);
	}
	for (size_t i = 0; i < BALLOTPROOF_POINTS; i++)
		is_same &= mem_is_equal(want[i], proof + i * len, len);
	return is_same;
}

bool ballotproof_prepared_agrees(const struct ballotproof_prepared *p,
                                 const struct ballotproof_setup *setup,
                                 const uint8_t ctx[static BALLOTPROOF_CTX_BYTES],
                                 const uint8_t *ciphertexts, const uint8_t *proof)
{
	const uint8_t *t = proof + PLACE_T1 * group_element_len(setup->g);
	const struct group *g = setup->g;
	uint8_t t1[HASH512_BYTES];
	struct scalar rho, x;
	bool is_same;

	ballotproof_t1(t1, setup, ctx, ciphertexts, proof);
	ballotproof_rho(g, &rho, t1);
	ballotproof_x(g, &x, t1, t);
	is_same = group_scalar_is_equal(g, &rho, &p->rho);
	is_same &= group_scalar_is_equal(g, &x, &p->x);
	is_same &= elements_agree(p, setup, ciphertexts, proof);
	is_same &= responses_agree(p, setup, proof + BALLOTPROOF_POINTS * group_element_len(g));
	return is_same;
}

/* --- all of it ---------------------------------------------------------------------------- */

enum status ballotproof_prepared_prove(struct ballotproof_prepared *p, uint8_t *ciphertexts,
                                       uint8_t *proof, uint8_t *openings,
                                       const struct ballotproof_setup *setup,
                                       const uint8_t ctx[static BALLOTPROOF_CTX_BYTES],
                                       const uint64_t *values)
{
	const struct group *g = setup->g;
	size_t len = group_element_len(g);
	uint8_t t1[HASH512_BYTES];

	if (!has_single_bits(setup->layout))
		encode_sums(p, setup, values);
	put_ciphertexts(p, setup, ciphertexts);
	put_commitments(p, setup, proof);
	ballotproof_t1(t1, setup, ctx, ciphertexts, proof);
	ballotproof_rho(g, &p->rho, t1);
	put_t(p, setup, proof);
	ballotproof_x(g, &p->x, t1, proof + PLACE_T1 * len);
	if (group_scalar_is_zero(g, &p->rho) || group_scalar_is_zero(g, &p->x))
		return ST_AGAIN;
	put_responses(p, setup, proof + BALLOTPROOF_POINTS * len);
	if (!ballotproof_prepared_agrees(p, setup, ctx, ciphertexts, proof))
		return ST_INTERNAL;
	for (size_t i = 0; i < setup->layout->ciphertexts_len; i++)
		group_scalar_encode(g, openings + i * group_scalar_len(g), &p->r[i]);
	return ST_OK;
}

enum status ballotproof_prove_prepared(uint8_t *ciphertexts, uint8_t *proof, uint8_t *openings,
                                       struct scalar *secrets,
                                       const struct ballotproof_setup *setup,
                                       const uint8_t ctx[static BALLOTPROOF_CTX_BYTES],
                                       const uint64_t *values)
{
	struct ballotproof_prepared *p = (struct ballotproof_prepared *)(void *)secrets;
	enum status st;

	if (!p->is_ready)
		return ST_PHASE;
	p->is_ready = false;   /* whatever happens from here on */
	if (!mem_is_equal(p->layout, setup->layout->digest, sizeof(p->layout)))
		st = ST_STYLE;
	else if (!group_is_equal(setup->g, &p->y, &setup->bases[BALLOTPROOF_BASE_Y]))
		st = ST_KEY;
	else if (!ballotproof_bits(p->bits, setup->layout, values))
		st = ST_RANGE;
	else
		st = ballotproof_prepared_prove(p, ciphertexts, proof, openings, setup, ctx, values);
	mem_wipe(secrets, p->len * sizeof(*secrets));
	return st;
}

/* What is known of this ballot tells its secrets from those of others, too. */
static void begin(struct ballotproof_prepared *p, const struct ballotproof_setup *setup,
                  const uint8_t *ctx, uint32_t attempt, const uint8_t *device, size_t device_len)
{
	size_t len = setup->layout->bits_len;
	struct hash h;

	memset(p->packed, 0, sizeof(p->packed));
	for (size_t k = 0; k < len; k++)
		p->packed[k / 8] |= (uint8_t)(p->bits[k] << (k % 8));
	hash512_purpose(&h, "ballot-seed");
	hash_field(&h, ctx, BALLOTPROOF_CTX_BYTES);
	hash_field_u32(&h, attempt);
	hash_field(&h, p->packed, (len + 7) / 8);
	ballotproof_prepared_draw(p, setup, &h, device, device_len);
}

enum status ballotproof_prove(uint8_t *ciphertexts, uint8_t *proof, uint8_t *openings,
                              struct scalar *secrets, const struct ballotproof_setup *setup,
                              const uint8_t ctx[static BALLOTPROOF_CTX_BYTES],
                              const uint64_t *values, const uint8_t *device, size_t device_len)
{
	size_t len = ballotproof_secrets_len(setup->g, setup->layout);
	struct ballotproof_prepared *p = (struct ballotproof_prepared *)(void *)secrets;
	enum status st = ST_AGAIN;

	memset(secrets, 0, len * sizeof(*secrets));
	if (!ballotproof_bits(p->bits, setup->layout, values))
		st = ST_RANGE;
	for (uint32_t i = 0; st == ST_AGAIN && i < ATTEMPTS_MAX; i++) {
		begin(p, setup, ctx, i, device, device_len);
		while ((st = ballotproof_prepare_step(secrets, setup)) == ST_AGAIN)
			continue;
		if (st == ST_OK)
			st = ballotproof_prepared_prove(p, ciphertexts, proof, openings, setup, ctx,
			                                values);
	}
	mem_wipe(secrets, len * sizeof(*secrets));
	return st == ST_AGAIN ? ST_INTERNAL : st;
}
