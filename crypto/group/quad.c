/*
 * quad.c: converts numbers to the floating-point limbs of quad.h, and queues their multiplications.
 *
 * Invariant: quad_prime_of returns a prime's constants only if a self-test on this processor gave
 * the same products as group_modp_var.c.
 */
#include "crypto/group/quad.h"

#include "crypto/group/fast/fast.h"

#include <assert.h>
#include <gmp.h>
#include <pthread.h>
#include <string.h>

enum {
	WORDS = MODP_LIMBS + 1,
	TRIALS = 32
};

#define MASK (((uint64_t)1 << QUAD_BITS) - 1)

/* --- limbs ----------------------------------------------------------------------------------- */

/* Converts to limbs, which are centred on 0 for AVX2.  The last limb keeps the remainder. */
static void limbs_of(const struct quad_prime *prime, double *out, const mp_limb_t a[MODP_LIMBS])
{
	const int64_t half = (int64_t)1 << (prime->bits - 1);
	int64_t carry = 0;

	for (size_t i = 0; i < prime->limbs; i++) {
		size_t word = i * prime->bits / 64, shift = i * prime->bits % 64;
		uint64_t v = a[word] >> shift;

		if (shift > 64 - prime->bits && word + 1 < MODP_LIMBS)
			v |= a[word + 1] << (64 - shift);
		carry += (int64_t)(v & (((uint64_t)1 << prime->bits) - 1));
		if (!prime->is_ifma && i + 1 < prime->limbs && carry >= half) {
			out[i] = (double)(carry - 2 * half);
			carry = 1;
		} else {
			out[i] = (double)carry;
			carry = 0;
		}
	}
}

/* Converts back, and reduces into 0..p-1.  The input may be negative or above p. */
static void number_of(const struct quad_prime *prime, mp_limb_t out[MODP_LIMBS], const double *a)
{
	const struct modp *m = prime->modp;
	mp_limb_t x[WORDS] = {0};
	int64_t carry = 0;
	size_t i;

	for (i = 0; i < prime->limbs; i++) {
		size_t word = i * prime->bits / 64, shift = i * prime->bits % 64;
		uint64_t low;

		carry += (int64_t)a[i];
		low = (uint64_t)carry & (((uint64_t)1 << prime->bits) - 1);
		carry = (carry - (int64_t)low) / ((int64_t)1 << prime->bits);
		x[word] |= low << shift;
		if (shift > 64 - prime->bits)
			x[word + 1] |= low >> (64 - shift);
	}
	/* carry is -1 or 0: the sign, which is extended over the rest of the last word. */
	x[WORDS - 1] |= (uint64_t)carry << (i * prime->bits % 64);
	while (x[WORDS - 1] >> 63 != 0)
		x[WORDS - 1] += mpn_add_n(x, x, m->p, MODP_LIMBS);
	while (x[WORDS - 1] != 0 || mpn_cmp(x, m->p, MODP_LIMBS) >= 0)
		x[WORDS - 1] -= mpn_sub_n(x, x, m->p, MODP_LIMBS);
	memcpy(out, x, MODP_LIMBS * sizeof(*out));
}

static const mp_limb_t *words_of(const struct element *e)
{
	return (const mp_limb_t *)(const void *)e->opaque;
}

/* --- the queue ------------------------------------------------------------------------------- */

void quad_begin(struct quad *q, const struct quad_prime *prime)
{
	q->prime = prime;
	q->len = 0;
}

void quad_end(struct quad *q)
{
	static const struct quad_number zero;
	bool are_squares = true;

	if (q->len == 0)
		return;
	for (size_t i = q->len; i < QUAD_LANES; i++) {
		q->out[i] = &q->unused;
		q->a[i] = q->b[i] = &zero;
	}
	for (size_t i = 0; i < q->len; i++)
		are_squares = are_squares && q->a[i] == q->b[i];
	if (q->prime->is_ifma)
		quad_ifma_products(q);
	else if (are_squares)
		quad_squares(q->prime, q->out, q->a);
	else
		quad_products(q->prime, q->out, q->a, q->b);
	q->len = 0;
}

static void wait_for(struct quad *q, const struct quad_number *a)
{
	for (size_t i = 0; i < q->len; i++)
		if (q->out[i] == a) {
			quad_end(q);
			return;
		}
}

void quad_mul(struct quad *q, struct quad_number *out, const struct quad_number *a,
              const struct quad_number *b)
{
	wait_for(q, a);
	wait_for(q, b);
	wait_for(q, out);
	q->out[q->len] = out;
	q->a[q->len] = a;
	q->b[q->len] = b;
	if (++q->len == QUAD_LANES)
		quad_end(q);
}

/* Runs the queued multiplications if they read or write `out`, so that it may be overwritten. */
static void settle(struct quad *q, const struct quad_number *out)
{
	wait_for(q, out);
	for (size_t i = 0; i < q->len; i++)
		if (q->a[i] == out || q->b[i] == out) {
			quad_end(q);
			return;
		}
}

void quad_copy(struct quad *q, struct quad_number *out, const struct quad_number *a)
{
	wait_for(q, a);
	settle(q, out);
	*out = *a;
}

void quad_read(struct quad *q, struct quad_number *out, const struct element *a)
{
	settle(q, out);
	memset(out, 0, sizeof(*out));
	limbs_of(q->prime, out->limb, words_of(a));
	quad_mul(q, out, out, &q->prime->into);
}

void quad_write(struct quad *q, struct element *const out[], struct quad_number *const a[],
                size_t len)
{
	for (size_t i = 0; i < len; i++)
		quad_mul(q, a[i], a[i], &q->prime->out_of);
	quad_end(q);
	for (size_t i = 0; i < len; i++)
		number_of(q->prime, (mp_limb_t *)(void *)out[i]->opaque, a[i]->limb);
}

/* --- primes ---------------------------------------------------------------------------------- */

static void splat_of(const struct quad_prime *prime, struct quad_splat *out, const mp_limb_t *a)
{
	double limb[QUAD_LIMBS] = {0};

	limbs_of(prime, limb, a);
	for (size_t i = 0; i < QUAD_LIMBS; i++)
		for (size_t k = 0; k < QUAD_LANES; k++)
			out->limb[i][k] = limb[i];
}

/* Computes (k p + 1) / 2^(50 cleared), with k chosen limb by limb so that the division is exact. */
static void make_quotient(const struct quad_prime *prime, struct quad_splat *out, int cleared)
{
	const struct modp *m = prime->modp;
	mp_limb_t x[WORDS] = {1};

	for (int i = 0; i < cleared; i++) {
		x[WORDS - 1] += mpn_addmul_1(x, m->p, MODP_LIMBS, (x[0] * m->p_inv) & MASK);
		(void)mpn_rshift(x, x, WORDS, QUAD_BITS);
	}
	assert(x[WORDS - 1] == 0);
	splat_of(prime, out, x);
}

static void make_avx2_constants(struct quad_prime *prime)
{
	const int64_t half = (int64_t)1 << (QUAD_BITS - 1);
	int64_t p_inv = (int64_t)(prime->modp->p_inv & MASK);

	quad_constants(&prime->constants);
	splat_of(prime, &prime->p, prime->modp->p);
	prime->p_inv = (double)(p_inv >= half ? p_inv - 2 * half : p_inv);
	make_quotient(prime, &prime->above_four, QUAD_LANES);
	make_quotient(prime, &prime->above_one, 1);
}

/* Precomputes the constants for a prime.  group_modp.h uses the Montgomery radix 2^2048.  Here the
 * radix has `extra` more bits, so converting a number to this form multiplies it by 2^extra. */
static void make_prime(struct quad_prime *prime, const struct modp *m, bool is_ifma)
{
	mp_limb_t x[MODP_LIMBS];
	size_t extra;

	memset(prime, 0, sizeof(*prime));
	prime->modp = m;
	prime->is_ifma = is_ifma;
	prime->limbs = is_ifma ? QUAD_IFMA_LIMBS : QUAD_LIMBS;
	prime->bits = is_ifma ? QUAD_IFMA_BITS : QUAD_BITS;
	if (!is_ifma)
		make_avx2_constants(prime);
	limbs_of(prime, prime->modulus.limb, m->p);
	memcpy(x, m->one, sizeof(x));
	limbs_of(prime, prime->out_of.limb, x);
	extra = prime->limbs * prime->bits - 8 * sizeof(x);
	for (size_t i = 1; i <= 2 * extra; i++) {
		mp_limb_t carry = mpn_lshift(x, x, MODP_LIMBS, 1);

		if (carry != 0 || mpn_cmp(x, m->p, MODP_LIMBS) >= 0)
			(void)mpn_sub_n(x, x, m->p, MODP_LIMBS);
		if (i == extra)
			limbs_of(prime, prime->one.limb, x);
	}
	limbs_of(prime, prime->into.limb, x);
}

/* Does a chain of multiplications give the same result as modp_add_var? */
static bool agrees(const struct quad_prime *prime, const struct group *g)
{
	struct element have, want, factor, *const to = &have;
	struct quad_number x, y, *const from = &x;
	struct quad q;

	quad_begin(&q, prime);
	g->generator(g, &want);
	modp_dbl_var(g, &factor, &want);
	quad_read(&q, &x, &want);
	quad_read(&q, &y, &factor);
	for (int i = 0; i < TRIALS; i++) {
		modp_dbl_var(g, &want, &want);
		modp_add_var(g, &want, &want, &factor);
		quad_mul(&q, &x, &x, &x);
		quad_mul(&q, &x, &x, &y);
	}
	quad_write(&q, &to, &from, 1);
	return g->is_equal(g, &have, &want);
}

enum { KERNELS = 2, PRIMES = 2 };

static struct quad_prime primes[KERNELS][PRIMES];   /* AVX2, then IFMA */
static bool is_usable[KERNELS];

static void make_and_test_primes(void)
{
	const struct group *const groups[PRIMES] = {group_belenios2048(), group_rfc3526_2048()};

	is_usable[0] = quad_is_supported();
	is_usable[1] = fast_ifma() != NULL;
	for (size_t k = 0; k < KERNELS; k++)
		for (size_t i = 0; is_usable[k] && i < PRIMES; i++) {
			make_prime(&primes[k][i], groups[i]->modp, k == 1);
			is_usable[k] = agrees(&primes[k][i], groups[i]);
		}
}

const struct quad_prime *quad_prime_of(const struct group *g)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;
	const struct fast_backend *backend = fast_chosen();
	const size_t kernel = backend == fast_ifma();

	if (g->modp == NULL || backend == NULL || backend == &fast_portable ||
	    pthread_once(&once, make_and_test_primes) != 0 || !is_usable[kernel])
		return NULL;
	for (size_t i = 0; i < PRIMES; i++)
		if (g->modp == primes[kernel][i].modp)
			return &primes[kernel][i];
	return NULL;
}
