/*
 * power.c: one chain of doublings serves several multiples, and tables serve a base that stays.
 *
 * Invariant: elements may lie outside the subgroup, where only a door's add_var and dbl_var know
 * how to reckon.
 */
#include "crypto/group/power.h"

#include "crypto/group/fast/fast.h"
#include "crypto/group/group_edwards.h"
#include "crypto/group/group_modp.h"
#include "crypto/group/power_impl.h"

#include <assert.h>
#include <string.h>

enum {
	WINDOW_MAX = 6,
	BUCKETS_MAX = 1 << (WINDOW_MAX - 1),   /* odd digits of a window */
	LANES = 5,                             /* multiples that one chain serves */
	BITS_MAX = 2048
};

/* --- one chain, many multiples -------------------------------------------------------------- */

/* One multiple in the making: the odd digits of its scalar, and what was gathered for each. */
struct lane {
	struct element bucket[BUCKETS_MAX];
	uint64_t used;
	uint8_t digit[BITS_MAX];   /* at each bit: an odd digit that begins there, or 0 */
};

/* What there is room for while a chain runs. */
struct chain {
	struct lane lane[LANES];
	size_t lanes;
	size_t bits;     /* of the longest scalar */
	int window;
};

static void lane_begin(struct chain *c, const uint64_t *words, size_t bits)
{
	struct lane *lane = &c->lane[c->lanes++];

	assert(bits <= BITS_MAX);
	lane->used = 0;
	memset(lane->digit, 0, bits);
	for (size_t pos = 0; pos < bits;) {
		size_t start = pos;
		uint32_t digit = 0;

		if (power_bit(words, bits, pos) == 0) {
			pos++;
			continue;
		}
		for (int i = 0; i < c->window; i++)
			digit |= power_bit(words, bits, pos++) << i;
		lane->digit[start] = (uint8_t)digit;
		if (start + 1 > c->bits)
			c->bits = start + 1;
	}
}

static void lane_put(const struct group *g, struct lane *lane, uint8_t digit,
                     const struct element *a)
{
	struct element *bucket = &lane->bucket[digit / 2];
	uint64_t bit = (uint64_t)1 << digit / 2;

	if (lane->used & bit)
		g->add_var(g, bucket, bucket, a);
	else
		*bucket = *a;
	lane->used |= bit;
}

/* 1 bucket[0] + 3 bucket[1] + 5 bucket[2] + ...: twice a running sum of running sums, and one. */
static void lane_end(const struct group *g, struct element *out, const struct lane *lane,
                     int window)
{
	struct element running, sum;

	group_identity(g, &running);
	group_identity(g, &sum);
	for (size_t i = (size_t)1 << (window - 1); i-- > 0;) {
		if (lane->used >> i & 1)
			g->add_var(g, &running, &running, &lane->bucket[i]);
		if (i > 0 && lane->used >> i != 0)
			g->add_var(g, &sum, &sum, &running);
	}
	g->dbl_var(g, &sum, &sum);
	g->add_var(g, out, &sum, &running);
}

static void chain_run(const struct group *g, struct chain *c, const struct element *base)
{
	struct element power = *base;

	for (size_t pos = 0; pos < c->bits; pos++) {
		if (pos > 0)
			g->dbl_var(g, &power, &power);
		for (size_t i = 0; i < c->lanes; i++)
			if (c->lane[i].digit[pos] != 0)
				lane_put(g, &c->lane[i], c->lane[i].digit[pos], &power);
	}
}

/* The multiples of at most LANES scalars; of at most LANES - 1 when order is not NULL: *order is
 * then q * base. */
static void chain_multiples(const struct group *g, struct element *out, struct element *order,
                            const struct element *base, const struct scalar *k, size_t len)
{
	struct chain c;

	c.lanes = 0;
	c.bits = 0;
	c.window = g->scalar_bits > 512 ? WINDOW_MAX : WINDOW_MAX - 1;
	for (size_t i = 0; i < len; i++)
		lane_begin(&c, power_words(&k[i]), g->scalar_bits);
	if (order != NULL)
		lane_begin(&c, g->modp->q, g->scalar_bits);
	chain_run(g, &c, base);
	for (size_t i = 0; i < len; i++)
		lane_end(g, &out[i], &c.lane[i], c.window);
	if (order != NULL)
		lane_end(g, order, &c.lane[len], c.window);
}

void power_many_var(const struct group *g, struct element *out, const struct element *base,
                    const struct scalar *k, size_t len)
{
	for (size_t i = 0; i < len; i += LANES)
		chain_multiples(g, out + i, NULL, base, k + i,
		                len - i < LANES ? len - i : LANES);
}

bool power_many_member_var(const struct group *g, struct element *out, const struct element *base,
                           const struct scalar *k, size_t len)
{
	size_t first = len < LANES - 1 ? len : LANES - 1;
	struct element order;

	assert(!edwards_is_group(g)); /* its candidates are checked by power_sums_var */
	if (g->modp == NULL || g->modp->is_safe_prime) {
		power_many_var(g, out, base, k, len);
		return g->modp == NULL || modp_is_member_var(g, base);
	}
	chain_multiples(g, out, &order, base, k, first);
	if (len > first)
		power_many_var(g, out + first, base, k + first, len - first);
	return group_is_identity(g, &order);
}

/* --- tables --------------------------------------------------------------------------------- */

struct power_comb power_comb_of(const struct group *g)
{
	struct power_comb c;

	c.row_len = (g->scalar_bits + POWER_TEETH - 1) / POWER_TEETH;
	/* More blocks save doublings and cost room: 8 of 4 columns, or 22 of 12. */
	c.block_len = c.row_len > 64 ? 12 : 4;
	c.blocks = (c.row_len + c.block_len - 1) / c.block_len;
	return c;
}

size_t power_comb_index(const struct group *g, const struct power_comb *c, const struct scalar *k,
                        size_t b, size_t r)
{
	size_t column = b * c->block_len + r;
	size_t i = 0;

	if (column >= c->row_len)
		return 0;
	for (size_t j = 0; j < POWER_TEETH; j++)
		i |= (size_t)power_bit(power_words(k), g->scalar_bits, j * c->row_len + column) << j;
	return i;
}

/* Room for numbers of quad.h, which are longer, whoever computes. */
size_t power_table_len(const struct group *g)
{
	size_t entries = power_comb_of(g).blocks * POWER_BLOCK_LEN;

	if (g->modp == NULL || g->modp->p_limbs != MODP_LIMBS)
		return entries;
	return (entries * sizeof(struct quad_number) + sizeof(struct element) - 1) /
	       sizeof(struct element);
}

static void table_fill(const struct group *g, struct element *table, const struct element *base)
{
	struct power_comb c = power_comb_of(g);
	struct element power = *base;   /* 2^bit base */

	for (size_t bit = 0; bit < POWER_TEETH * c.row_len; bit++) {
		size_t low = (size_t)1 << bit / c.row_len;
		size_t column = bit % c.row_len;
		struct element *entry = table + column / c.block_len * POWER_BLOCK_LEN;

		if (bit > 0)
			g->dbl_var(g, &power, &power);
		if (column % c.block_len != 0)
			continue;
		entry[low - 1] = power;
		for (size_t i = 1; i < low; i++)
			g->add_var(g, &entry[low + i - 1], &entry[i - 1], &power);
	}
}

/* The backend that computes sums and tables on the curve, or NULL. */
static const struct fast_backend *curve_backend(const struct group *g)
{
	const struct fast_backend *backend = g->modp == NULL ? fast_chosen() : NULL;

	return backend != NULL && backend->comb_mul != NULL ? backend : NULL;
}

void power_table_init(const struct group *g, struct power_table *out, struct element *storage,
                      const struct element *base)
{
	const struct quad_prime *prime = quad_prime_of(g);

	if (edwards_is_group(g))
		edwards_table_init_var(storage, power_table_len(g), base);
	else if (prime != NULL)
		power_quad_table(prime, g, (struct quad_number *)(void *)storage, base);
	else if (curve_backend(g) != NULL)
		curve_backend(g)->comb_make(storage, (const struct fast_point *)(const void *)base);
	else
		table_fill(g, storage, base);
	out->storage = storage;
}

/* sum += the tables' part */
static void tables_add(const struct group *g, struct power_sum *s)
{
	struct power_comb c = power_comb_of(g);
	struct element sum;

	group_identity(g, &sum);
	for (size_t r = c.block_len; r-- > 0;) {
		if (r + 1 < c.block_len)
			g->dbl_var(g, &sum, &sum);
		for (size_t n = 0; n < POWER_TABLES_MAX * c.blocks; n++) {
			const struct power_table *t = s->table[n / c.blocks];
			size_t b = n % c.blocks;
			size_t i = t == NULL ? 0 :
			           power_comb_index(g, &c, &s->by[n / c.blocks], b, r);

			if (i > 0)
				g->add_var(g, &sum, &sum,
				           &t->storage[b * POWER_BLOCK_LEN + i - 1]);
		}
	}
	g->add_var(g, &s->out, &s->out, &sum);
}

/* --- sums ------------------------------------------------------------------------------------ */

static bool has_base(const struct power_sum *s, size_t number)
{
	return s->base[0] == number || s->base[1] == number;
}

/* The multiples of one base, of all sums that have some. */
static void base_multiples(const struct group *g, struct power_base *base, size_t number,
                           struct power_sum *sums, size_t sums_len)
{
	struct element out[POWER_SUMS_MAX];
	struct scalar k[POWER_SUMS_MAX];
	size_t len = 0;

	for (size_t i = 0; i < sums_len; i++)
		if (has_base(&sums[i], number))
			k[len++] = *sums[i].k;
	base->is_member = true;
	if (base->ask_member)
		base->is_member = power_many_member_var(g, out, base->at, k, len);
	else
		power_many_var(g, out, base->at, k, len);
	for (size_t i = sums_len; i-- > 0;)
		if (has_base(&sums[i], number))
			g->add_var(g, &sums[i].out, &sums[i].out, &out[--len]);
}

/* On the curve, every base is a member, and four separate multiples at once are faster than shared
 * doublings. */
static void curve_sums(const struct group *g, struct power_base *bases, size_t bases_len,
                       struct power_sum *sums, size_t sums_len)
{
	const struct fast_backend *backend = curve_backend(g);
	struct element a[POWER_SUMS_MAX], part;
	struct group_multiple multiples[POWER_SUMS_MAX];
	const struct scalar zero = { 0 };

	for (size_t b = 0; b < bases_len; b++)
		bases[b].is_member = true;
	for (size_t i = 0; i < sums_len; i++) {
		multiples[i] = (struct group_multiple){ &zero, &a[i] };
		group_identity(g, &a[i]);
		for (size_t b = 0; b < bases_len; b++)
			if (has_base(&sums[i], b)) {
				g->add_var(g, &a[i], &a[i], bases[b].at);
				multiples[i].k = sums[i].k;
			}
	}
	group_mul_many(g, a, multiples, sums_len);
	for (size_t i = 0; i < sums_len; i++) {
		sums[i].out = a[i];
		for (size_t t = 0; t < POWER_TABLES_MAX; t++)
			if (sums[i].table[t] != NULL) {
				backend->comb_mul((struct fast_point *)(void *)&part, sums[i].table[t]->storage,
				                  power_words(&sums[i].by[t]));
				g->add_var(g, &sums[i].out, &sums[i].out, &part);
			}
	}
}

void power_sums_var(const struct group *g, struct power_base *bases, size_t bases_len,
                    struct power_sum *sums, size_t sums_len)
{
	const struct quad_prime *prime = quad_prime_of(g);

	assert(bases_len <= POWER_BASES_MAX && sums_len <= POWER_SUMS_MAX);
	if (edwards_is_group(g)) {
		edwards_sums_var(bases, bases_len, sums, sums_len);
		return;
	}
	if (prime != NULL) {
		power_quad_sums(prime, g, bases, bases_len, sums, sums_len);
		return;
	}
	if (curve_backend(g) != NULL) {
		curve_sums(g, bases, bases_len, sums, sums_len);
		return;
	}
	for (size_t i = 0; i < sums_len; i++)
		group_identity(g, &sums[i].out);
	for (size_t b = 0; b < bases_len; b++)
		base_multiples(g, &bases[b], b, sums, sums_len);
	for (size_t i = 0; i < sums_len; i++)
		tables_add(g, &sums[i]);
}
