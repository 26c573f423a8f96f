/*
 * group_edwards.c: Ed25519 for public values, on the arithmetic of fast_edwards.h.
 *
 * Invariant: an element holds a fast_point of the curve.  Only a candidate, or what is computed
 * from one, can lie outside the subgroup; the formulas are complete, so they are exact there too.
 */
#include "crypto/group/group_edwards.h"

#include "crypto/group/fast/fast_edwards_multiples.h"
#include "crypto/group/group_impl.h"
#include "crypto/group/power_impl.h"

#include <assert.h>
#include <string.h>

enum { LANES = FAST_EDWARDS_LANES, POINT_BYTES = 32 };

_Static_assert(sizeof(struct element) == sizeof(struct fast_point), "an element holds a point");

static const uint64_t ORDER[4] = { 0x5812631a5cf5d3ed, 0x14def9dea2f79cd6, 0, (uint64_t)1 << 60 };

static struct group edwards;

static struct fast_point *point(struct element *e)
{
	return (struct fast_point *)(void *)e->opaque;
}

static const struct fast_point *cpoint(const struct element *e)
{
	return (const struct fast_point *)(const void *)e->opaque;
}

static bool is_identity(const struct fast_point *p)
{
	return fast_is_zero(&p->x.n) && fast_is_equal(&p->y.n, &p->z.n);
}

/* --- the group's operations ------------------------------------------------------------------- */

static void identity(const struct group *g, struct element *out)
{
	(void)g;
	fast_point_identity(point(out));
}

enum status edwards_candidate_read_var(struct element *out, const uint8_t bytes[static POINT_BYTES])
{
	if (fast_edwards_decode(point(out), bytes))
		return ST_OK;
	fast_point_identity(point(out));
	return ST_ELEMENT;
}

static bool decode(const struct group *g, struct element *out, const uint8_t *bytes)
{
	(void)g;
	return fast_edwards_decode(point(out), bytes) &&
	       (is_identity(point(out)) || fast_edwards_has_prime_order(point(out)));
}

/* Points that were read, and the results of edwards_sums_var, have z = 1 and need no inversion. */
static void encode(const struct group *g, uint8_t *bytes, const struct element *a)
{
	struct fast_point p = *cpoint(a);
	uint64_t words[4];

	(void)g;
	if (!fast_has_limbs(&p.z.n, &FAST_ONE)) {
		fast_edwards_write((uint8_t(*)[POINT_BYTES])bytes, &p, 1);
		return;
	}
	fast_reduce(&p.y.n);
	words[0] = p.y.n.limb[0] | p.y.n.limb[1] << 51;
	words[1] = p.y.n.limb[1] >> 13 | p.y.n.limb[2] << 38;
	words[2] = p.y.n.limb[2] >> 26 | p.y.n.limb[3] << 25;
	words[3] = p.y.n.limb[3] >> 39 | p.y.n.limb[4] << 12 | (uint64_t)fast_is_odd(&p.x.n) << 63;
	memcpy(bytes, words, POINT_BYTES); /* AVX2 implies little-endian */
}

static void add(const struct group *g, struct element *out, const struct element *a,
                const struct element *b)
{
	struct fast_point sum = *cpoint(a);

	(void)g;
	fast_edwards_add(&sum, cpoint(b));
	*point(out) = sum;
}

static void negate(struct fast_number *a)
{
	static const struct fast_number ZERO;

	fast_sub(a, &ZERO, a);
	fast_reduce(a);
}

static void neg(const struct group *g, struct element *out, const struct element *a)
{
	(void)g;
	*out = *a;
	negate(&point(out)->x.n);
	negate(&point(out)->t.n);
}

static void sub(const struct group *g, struct element *out, const struct element *a,
                const struct element *b)
{
	struct element minus;

	neg(g, &minus, b);
	add(g, out, a, &minus);
}

/* The formula does not depend on the curve's d. */
static void dbl(const struct group *g, struct element *out, const struct element *a)
{
	(void)g;
	fast_point_dbl(point(out), cpoint(a));
}

static bool is_equal(const struct group *g, const struct element *a, const struct element *b)
{
	struct element difference;

	sub(g, &difference, a, b);
	return is_identity(point(&difference));
}

static void mul_base_add(const struct group *g, struct element *out, const struct scalar *j,
                         const struct element *a, const struct scalar *k)
{
	struct element minus;

	neg(g, &minus, a);
	fast_edwards_mul_sub(point(out), power_words(j), power_words(k), point(&minus));
}

/* RFC 8032, 5.1: y = 4/5, and x is even. */
static void generator(const struct group *g, struct element *out)
{
	uint8_t bytes[POINT_BYTES];

	(void)g;
	memset(bytes, 0x66, sizeof(bytes));
	bytes[0] = 0x58;
	(void)fast_edwards_decode(point(out), bytes); /* it is a point */
}

static void mul_base(const struct group *g, struct element *out, const struct scalar *k)
{
	generator(g, out);
	group_power_var(g, out, out, k);
}

/* The scalars are the library's, whose functions cannot be named in a static initialiser. */
__attribute__((constructor)) static void define_group(void)
{
	edwards = *group_ed25519();
	edwards.identity = identity;
	edwards.generator = generator;
	edwards.decode = decode;
	edwards.encode = encode;
	edwards.add = edwards.add_var = add;
	edwards.sub = edwards.sub_var = sub;
	edwards.neg = neg;
	edwards.dbl_var = dbl;
	edwards.is_equal = is_equal;
	edwards.mul = edwards.mul_var = group_power_var;
	edwards.mul_base = mul_base;
	edwards.mul_base_add_var = mul_base_add;
	edwards.decode_many = NULL;
	edwards.encode_many = NULL;
	edwards.sum_by_bit = NULL;
	edwards.tags = NULL;
	edwards.sum_work = NULL;
	edwards.sum_var = NULL;
	edwards.term_bytes = NULL;
	edwards.put_terms = NULL;
	edwards.sum_terms = NULL;
	edwards.select = NULL;
	edwards.table_init = NULL;
	edwards.table_mul = NULL;
}

const struct group *edwards_for_public_values(const struct group *g)
{
	return g == group_ed25519() && fast_base() != NULL ? &edwards : g;
}

bool edwards_is_group(const struct group *g)
{
	return g == &edwards;
}

/* --- sums ------------------------------------------------------------------------------------- */

void edwards_table_init_var(struct element *storage, size_t storage_len, const struct element *base)
{
	uint8_t bytes[POINT_BYTES];
	bool is_made;

	assert(storage_len * sizeof(*storage) >= sizeof(struct fast_edwards));
	encode(&edwards, bytes, base);
	is_made = fast_edwards_make((struct fast_edwards *)(void *)storage, bytes);
	assert(is_made);
	(void)is_made;
}

static void add_table_multiples(struct power_sum *sums, size_t sums_len)
{
	const struct fast_edwards *tables[LANES];
	struct fast_edwards_round round;
	size_t lane = 0;

	for (size_t i = 0; i < sums_len * POWER_TABLES_MAX; i++) {
		struct power_sum *sum = &sums[i / POWER_TABLES_MAX];
		const struct power_table *table = sum->table[i % POWER_TABLES_MAX];

		if (table == NULL)
			continue;
		tables[lane] = (const struct fast_edwards *)(const void *)table->storage;
		round.k[lane] = power_words(&sum->by[i % POWER_TABLES_MAX]);
		round.to[lane] = point(&sum->out);
		if ((lane = (lane + 1) % LANES) == 0)
			fast_edwards_add_fixed(&round, tables);
	}
	if (lane == 0)
		return;
	for (; lane < LANES; lane++) {
		tables[lane] = tables[0];
		round.k[lane] = NULL;
	}
	fast_edwards_add_fixed(&round, tables);
}

/* Adds the multiples of `len` bases from `first` on, at most one for each lane, and checks those
 * that ask for it: a point is in the subgroup if the group order times it is the identity. */
static void add_base_multiples(struct power_base *bases, size_t first, size_t len,
                               struct power_sum *sums, size_t sums_len)
{
	struct fast_edwards_round rounds[1 + POWER_SUMS_MAX] = { 0 };
	struct fast_point points[LANES], by_order[LANES];
	size_t count = 0;

	for (size_t lane = 0; lane < LANES; lane++) {
		fast_point_identity(&points[lane]);
		fast_point_identity(&by_order[lane]);
	}
	for (size_t lane = 0; lane < len; lane++) {
		size_t r = 0;

		points[lane] = *cpoint(bases[first + lane].at);
		if (bases[first + lane].ask_member) {
			rounds[r].k[lane] = ORDER;
			rounds[r++].to[lane] = &by_order[lane];
		}
		for (size_t i = 0; i < sums_len; i++)
			if (sums[i].base[0] == first + lane || sums[i].base[1] == first + lane) {
				rounds[r].k[lane] = power_words(sums[i].k);
				rounds[r++].to[lane] = point(&sums[i].out);
			}
		count = r > count ? r : count;
	}
	for (size_t r = 0; r < count; r += FAST_EDWARDS_ROUNDS)
		fast_edwards_add_multiples(rounds + r,
		                           count - r < FAST_EDWARDS_ROUNDS ? count - r :
		                                                             FAST_EDWARDS_ROUNDS,
		                           points);
	for (size_t lane = 0; lane < len; lane++)
		bases[first + lane].is_member = is_identity(&by_order[lane]);
}

/* Sets each z to 1, with one inversion for all (Montgomery's trick).  No z is 0. */
static void normalise(struct power_sum *sums, size_t len)
{
	struct fast_number before[POWER_SUMS_MAX], all = FAST_ONE, inverse;

	for (size_t i = 0; i < len; i++) {
		before[i] = all;
		fast_mul(&all, &all, &point(&sums[i].out)->z.n);
	}
	fast_invert(&all);
	for (size_t i = len; i-- > 0;) {
		struct fast_point *p = point(&sums[i].out);

		fast_mul(&inverse, &all, &before[i]);
		fast_mul(&all, &all, &p->z.n);
		fast_mul(&p->x.n, &p->x.n, &inverse);
		fast_mul(&p->y.n, &p->y.n, &inverse);
		fast_mul(&p->t.n, &p->t.n, &inverse);
		p->z.n = FAST_ONE;
	}
}

void edwards_sums_var(struct power_base *bases, size_t bases_len, struct power_sum *sums,
                      size_t sums_len)
{
	for (size_t i = 0; i < sums_len; i++)
		fast_point_identity(point(&sums[i].out));
	add_table_multiples(sums, sums_len);
	for (size_t first = 0; first < bases_len; first += LANES)
		add_base_multiples(bases, first, bases_len - first < LANES ? bases_len - first : LANES,
		                   sums, sums_len);
	normalise(sums, sums_len);
}
