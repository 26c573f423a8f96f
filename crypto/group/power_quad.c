/*
 * power_quad.c: the multi-exponentiations of power.h, with four multiplications in parallel
 * (quad.h).  Several results are computed in lockstep, to keep the four lanes busy.
 *
 * Invariant: the number in a struct part is read only if is_set is set.  Otherwise the part is an
 * empty product, which is 1.
 */
#include "crypto/group/power_impl.h"

#include <assert.h>
#include <string.h>

enum {
	WINDOW_MAX = 5,
	KEPT = 8,                    /* successive squares of a base that are kept */
	JOBS_MAX = 2 * POWER_SUMS_MAX + POWER_BASES_MAX,
	BUCKETS = 2 * POWER_SUMS_MAX << (WINDOW_MAX - 1)
};

/* A running product. */
struct part {
	struct quad_number *n;
	bool is_set;
};

static void mul_by(struct quad *q, struct part *p, const struct quad_number *a)
{
	if (p->is_set)
		quad_mul(q, p->n, p->n, a);
	else
		quad_copy(q, p->n, a);
	p->is_set = true;
}

/* --- tables --------------------------------------------------------------------------------- */

void power_quad_table(const struct quad_prime *prime, const struct group *g,
                      struct quad_number *table, const struct element *base)
{
	struct power_comb c = power_comb_of(g);
	struct quad_number power;   /* 2^bit base */
	struct quad q;

	quad_begin(&q, prime);
	quad_read(&q, &power, base);
	for (size_t bit = 0; bit < POWER_TEETH * c.row_len; bit++) {
		size_t low = (size_t)1 << bit / c.row_len;
		size_t column = bit % c.row_len;
		struct quad_number *entry = table + column / c.block_len * POWER_BLOCK_LEN;

		if (bit > 0)
			quad_mul(&q, &power, &power, &power);
		if (column % c.block_len != 0)
			continue;
		quad_copy(&q, &entry[low - 1], &power);
		for (size_t i = 1; i < low; i++)
			quad_mul(&q, &entry[low + i - 1], &entry[i - 1], &power);
	}
	quad_end(&q);
}

/* --- one chain of squarings per base --------------------------------------------------------- */

/* One exponentiation of a base.  Each square of the base is multiplied into the bucket of the odd
 * digit that starts at its bit. */
struct job {
	const uint64_t *words;
	size_t base;
	struct quad_number *bucket;
	uint32_t used;              /* bit i: bucket i, for the digit 2i + 1, is in use */
	size_t next;                /* the first bit after the last digit */
	struct part running, sum;
};

struct scratch {
	struct quad_number power[KEPT][POWER_BASES_MAX];
	struct quad_number bucket[BUCKETS];
	struct quad_number running[JOBS_MAX], sum[JOBS_MAX];
	struct job job[JOBS_MAX];
	size_t jobs;
	size_t window;
};

static void job_add(struct scratch *r, const uint64_t *words, size_t base)
{
	size_t buckets = (size_t)1 << (r->window - 1);

	assert(r->jobs < JOBS_MAX && (r->jobs + 1) * buckets <= BUCKETS);
	r->job[r->jobs] = (struct job){
		.words = words, .base = base, .bucket = &r->bucket[r->jobs * buckets],
		.running.n = &r->running[r->jobs], .sum.n = &r->sum[r->jobs],
	};
	r->jobs++;
}

/* If an odd digit starts at bit pos, multiplies base^(2^pos) into that digit's bucket. */
static void gather(struct quad *q, struct scratch *r, struct job *j, size_t bits, size_t pos)
{
	uint32_t digit = 0;
	struct part p;

	if (pos < j->next || power_bit(j->words, bits, pos) == 0)
		return;
	for (size_t i = 1; i < r->window; i++)
		digit |= power_bit(j->words, bits, pos + i) << (i - 1);
	p = (struct part){&j->bucket[digit], (j->used >> digit & 1) != 0};
	mul_by(q, &p, &r->power[pos % KEPT][j->base]);
	j->used |= (uint32_t)1 << digit;
	j->next = pos + r->window;
}

static void chains_run(struct quad *q, struct scratch *r, size_t bases_len, size_t bits)
{
	for (size_t pos = 0; pos < bits; pos += KEPT) {
		for (size_t i = pos == 0 ? 1 : 0; i < KEPT; i++) {
			struct quad_number *before = r->power[(i + KEPT - 1) % KEPT];

			for (size_t b = 0; b < bases_len; b++)
				quad_mul(q, &r->power[i][b], &before[b], &before[b]);
		}
		for (size_t i = 0; i < KEPT; i++)
			for (size_t j = 0; j < r->jobs; j++)
				gather(q, r, &r->job[j], bits, pos + i);
	}
}

/* Computes bucket[0] * bucket[1]^3 * bucket[2]^5 * ..., with two running products. */
static void buckets_add(struct quad *q, struct scratch *r)
{
	for (size_t i = (size_t)1 << (r->window - 1); i-- > 0;) {
		for (struct job *j = r->job; j < r->job + r->jobs; j++)
			if (j->used >> i & 1)
				mul_by(q, &j->running, &j->bucket[i]);
		for (struct job *j = r->job; i > 0 && j < r->job + r->jobs; j++)
			if (j->running.is_set)
				mul_by(q, &j->sum, j->running.n);
	}
	for (struct job *j = r->job; j < r->job + r->jobs; j++)
		if (j->sum.is_set)
			quad_mul(q, j->sum.n, j->sum.n, j->sum.n);
	for (struct job *j = r->job; j < r->job + r->jobs; j++)
		if (j->running.is_set)
			mul_by(q, &j->sum, j->running.n);
}

/* --- results --------------------------------------------------------------------------------- */

/* Multiplies each result by the entry of its table t for column r of block b. */
static void column_add(struct quad *q, const struct group *g, struct part *parts,
                       const struct power_sum *sums, size_t len, size_t t, size_t b, size_t r)
{
	const struct power_comb c = power_comb_of(g);

	for (size_t i = 0; i < len; i++) {
		const struct quad_number *table;
		size_t entry;

		if (sums[i].table[t] == NULL)
			continue;
		entry = power_comb_index(g, &c, &sums[i].by[t], b, r);
		table = (const struct quad_number *)(const void *)sums[i].table[t]->storage;
		if (entry > 0)
			mul_by(q, &parts[i], &table[b * POWER_BLOCK_LEN + entry - 1]);
	}
}

static void tables_add(struct quad *q, const struct group *g, struct part *parts,
                       const struct power_sum *sums, size_t len)
{
	const struct power_comb c = power_comb_of(g);

	for (size_t r = c.block_len; r-- > 0;) {
		for (size_t i = 0; i < len; i++)
			if (parts[i].is_set)
				quad_mul(q, parts[i].n, parts[i].n, parts[i].n);
		for (size_t t = 0; t < POWER_TABLES_MAX; t++)
			for (size_t b = 0; b < c.blocks; b++)
				column_add(q, g, parts, sums, len, t, b, r);
	}
}

/* Converts the products to group elements.  An empty product becomes 1. */
static void write_all(struct quad *q, struct element *const out[], struct part *parts, size_t len)
{
	struct quad_number *from[JOBS_MAX];

	for (size_t i = 0; i < len; i++) {
		if (!parts[i].is_set)
			mul_by(q, &parts[i], &q->prime->one);
		from[i] = parts[i].n;
	}
	quad_write(q, out, from, len);
}

static bool needs_order_test(const struct group *g, const struct power_base *b)
{
	return b->ask_member && !g->modp->is_safe_prime;
}

static void jobs_make(const struct group *g, struct scratch *r, const struct power_base *bases,
                      size_t bases_len, const struct power_sum *sums, size_t sums_len)
{
	r->jobs = 0;
	r->window = g->scalar_bits > 512 ? WINDOW_MAX : WINDOW_MAX - 1;
	for (size_t i = 0; i < 2 * sums_len; i++)
		if (sums[i / 2].base[i % 2] != POWER_NO_BASE)
			job_add(r, power_words(sums[i / 2].k), sums[i / 2].base[i % 2]);
	for (size_t b = 0; b < bases_len; b++)
		if (needs_order_test(g, &bases[b]))
			job_add(r, g->modp->q, b);
}

/* Sets is_member for each base.  `jobs` holds base^q, where q is the subgroup's order, for each
 * base for which needs_order_test is true.  That power is 1 exactly for members of the subgroup. */
static void set_membership(struct quad *q, const struct group *g, struct power_base *bases,
                           size_t bases_len, struct job *jobs)
{
	struct element order[POWER_BASES_MAX], *out[POWER_BASES_MAX];
	struct part parts[POWER_BASES_MAX];
	size_t len = 0;

	for (size_t b = 0; b < bases_len; b++)
		if (needs_order_test(g, &bases[b])) {
			parts[len] = jobs[len].sum;
			out[len] = &order[len];
			len++;
		}
	write_all(q, out, parts, len);
	for (size_t b = bases_len; b-- > 0;) {
		if (needs_order_test(g, &bases[b]))
			bases[b].is_member = group_is_identity(g, &order[--len]);
		else
			bases[b].is_member = !bases[b].ask_member ||
			                     modp_is_member_var(g, bases[b].at);
	}
}

void power_quad_sums(const struct quad_prime *prime, const struct group *g,
                     struct power_base *bases, size_t bases_len, struct power_sum *sums,
                     size_t sums_len)
{
	struct quad_number fixed[POWER_SUMS_MAX];
	struct part parts[POWER_SUMS_MAX];
	struct element *out[POWER_SUMS_MAX];
	struct scratch r;
	struct job *job = r.job;
	struct quad q;

	quad_begin(&q, prime);
	for (size_t b = 0; b < bases_len; b++)
		quad_read(&q, &r.power[0][b], bases[b].at);
	jobs_make(g, &r, bases, bases_len, sums, sums_len);
	chains_run(&q, &r, bases_len, g->scalar_bits);
	buckets_add(&q, &r);
	for (size_t i = 0; i < sums_len; i++) {
		parts[i] = (struct part){&fixed[i], false};
		out[i] = &sums[i].out;
	}
	tables_add(&q, g, parts, sums, sums_len);
	for (size_t i = 0; i < 2 * sums_len; i++) {
		if (sums[i / 2].base[i % 2] == POWER_NO_BASE)
			continue;
		if (job->sum.is_set)
			mul_by(&q, &parts[i / 2], job->sum.n);
		job++;
	}
	write_all(&q, out, parts, sums_len);
	set_membership(&q, g, bases, bases_len, job);
}
