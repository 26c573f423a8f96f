/*
 * fast_eight_read.h: decodes eight ristretto255 points in parallel (fast_eight.h), with the
 * algorithm of fast_read.c.
 */
#ifndef KALPIS_GROUP_FAST_EIGHT_READ_H
#define KALPIS_GROUP_FAST_EIGHT_READ_H

#include "crypto/group/fast/fast.h"
#include "crypto/group/fast/fast_eight.h"

/* --- exponentiation --------------------------------------------------------------------------- */

/* a = a^(2^times) * b */
static WORDS_CODE inline void eight_step(struct eight *a, int times, const struct eight *b)
{
	struct eight t = *a;

	for (int i = 0; i < times; i++)
		eight_sqr(&t, &t);
	eight_mul(a, &t, b);
}

/* a^((p - 5) / 8) */
static WORDS_CODE inline void eight_power(struct eight *a)
{
	struct eight run = *a, kept = *a;

	for (size_t i = 0; i < FAST_STEPS_LEN; i++) {
		eight_step(&run, FAST_STEPS[i].squares, FAST_STEPS[i].uses_kept ? &kept : a);
		if (FAST_STEPS[i].is_kept)
			kept = run;
	}
	*a = run;
}

/* --- decoding --------------------------------------------------------------------------------- */

/* The intermediate values of eight decodings. */
struct eight_reading {
	struct eight s, u, den, num, w;
};

/* Computes w = num * den^2, whose inverse square root is needed next. */
static WORDS_CODE inline void eight_read_begin(struct eight_reading *r)
{
	const struct fast_number factor = { { (uint64_t)4 * FAST_D } };
	struct eight t, constant;

	eight_splat(&constant, &FAST_ONE);
	eight_sqr(&r->u, &r->s);
	eight_add(&r->den, &constant, &r->u);
	eight_sqr(&t, &r->den);
	eight_splat(&constant, &factor);
	eight_mul(&r->num, &r->u, &constant);
	eight_add(&r->num, &r->num, &t);
	eight_mul(&r->w, &r->num, &t);
}

/* On entry *root is w^((p - 5) / 8).  On return it is 1 / sqrt(w) in the lanes where w is a square,
 * and the result has those lanes' bits set. */
static WORDS_CODE inline uint8_t eight_find_roots(struct eight *root, const struct eight_reading *r)
{
	struct eight constant, check, other;
	uint8_t is_root, is_other;

	eight_sqr(&check, root);
	eight_mul(&check, &check, &r->w);
	eight_splat(&constant, &FAST_ROOT);
	eight_mul(&other, &constant, root);
	eight_splat(&constant, &FAST_ONE);
	eight_add(&constant, &check, &constant);
	is_other = eight_are_zero(&constant);
	eight_splat(&constant, &FAST_ONE);
	eight_sub(&constant, &check, &constant);
	is_root = eight_are_zero(&constant);
	eight_pick(root, root, &other, is_other);
	return is_root | is_other;
}

static WORDS_CODE inline void eight_negate_if(struct eight *a, uint8_t mask)
{
	const struct fast_number zero = { { 0 } };
	struct eight minus;

	eight_splat(&minus, &zero);
	eight_sub(&minus, &minus, a);
	eight_pick(a, a, &minus, mask);
}

struct eight_affine {
	struct eight x, y, t;
};

/* Completes the decoding.  Bit k of the result is set if lane k is a valid point. */
static WORDS_CODE inline uint32_t eight_read_end(struct eight_affine *out,
                                                 const struct eight_reading *r, struct eight *root)
{
	struct eight inverse, x, y, sign, factor, constant;
	uint8_t good = eight_find_roots(root, r), odd;

	eight_mul(&factor, root, &r->den);         /* 1 / sqrt(num) */
	eight_mul(&inverse, root, &factor);
	eight_mul(&inverse, &inverse, &r->num);    /* 1 / den */
	eight_splat(&constant, &FAST_ONE);
	eight_sub(&y, &constant, &r->u);
	eight_add(&x, &r->s, &r->s);
	eight_mul(&sign, &x, &factor);
	eight_splat(&constant, &FAST_MAGIC);
	eight_mul(&sign, &sign, &constant);
	eight_splat(&constant, &FAST_ROOT);
	eight_mul(&x, &x, &constant);
	odd = eight_are_odd(&sign);
	eight_negate_if(&x, odd);
	eight_negate_if(&sign, odd);
	eight_mul(&out->x, &x, &inverse);
	eight_mul(&out->y, &y, &factor);
	eight_mul(&out->t, &out->x, &out->y);
	eight_mul(&y, &y, &inverse);
	eight_mul(&sign, &sign, &y);
	return good & ~(uint32_t)(eight_are_odd(&sign) | eight_are_zero(&y));
}

/* Loads the encodings as field elements, and returns a bit for each that fast_load accepts.  Unused
 * lanes repeat the first encoding. */
static WORDS_CODE inline uint32_t eight_read_numbers(struct eight *out,
                                                     const uint8_t *const bytes[], size_t len)
{
	struct fast_number s[EIGHT];
	uint32_t good = 0;

	for (size_t k = 0; k < EIGHT; k++)
		good |= (uint32_t)fast_load(&s[k], bytes[k < len ? k : 0]) << k;
	eight_load(out, s);
	return good & (((uint32_t)1 << len) - 1);
}

static WORDS_CODE uint32_t eight_read(struct fast_point *const out[], const uint8_t *const bytes[],
                                      size_t len)
{
	struct fast_number x[EIGHT], y[EIGHT], t[EIGHT];
	struct eight_reading reading;
	struct eight_affine points;
	struct eight root;
	uint32_t good = eight_read_numbers(&reading.s, bytes, len);

	eight_read_begin(&reading);
	root = reading.w;
	eight_power(&root);
	good &= eight_read_end(&points, &reading, &root);
	eight_store(x, &points.x);
	eight_store(y, &points.y);
	eight_store(t, &points.t);
	for (size_t k = 0; k < len; k++) {
		out[k]->x.n = x[k];
		out[k]->y.n = y[k];
		out[k]->z.n = FAST_ONE;
		out[k]->t.n = t[k];
	}
	return good;
}

#endif
