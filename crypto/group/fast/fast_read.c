/*
 * fast_read.c: decodes ristretto255 points (fast.h), on any 64-bit processor.
 */
#include "crypto/group/fast/fast.h"

/* The intermediate values of one decoding. */
struct reading {
	struct fast_number s, u, den, num, w;
};

/* Computes w = num * den^2, whose inverse square root is needed next. */
static void begin(struct reading *r)
{
	struct fast_number t;

	fast_sqr(&r->u, &r->s);
	fast_add(&r->den, &FAST_ONE, &r->u);
	fast_sqr(&t, &r->den);
	fast_mul_small(&r->num, &r->u, (uint64_t)4 * FAST_D);
	fast_add(&r->num, &r->num, &t);
	fast_mul(&r->w, &r->num, &t);
}

/*
 * On entry *root is w^((p - 5) / 8), so root^2 * w is a fourth root of unity.  If w is a square it
 * is 1 or -1, and in the second case root is multiplied by sqrt(-1).  Then *root = 1 / sqrt(w).
 * Otherwise the result is false.
 */
static bool find_root(struct fast_number *root, const struct reading *r)
{
	struct fast_number check, minus;

	fast_sqr(&check, root);
	fast_mul(&check, &check, &r->w);
	if (fast_is_equal(&check, &FAST_ONE))
		return true;
	fast_mul(root, root, &FAST_ROOT);
	fast_add(&minus, &check, &FAST_ONE);
	return fast_is_zero(&minus);
}

/* Computes x = 2s * sqrt(-1) / den and y = (1 - s^2) / sqrt(num), with the sign that the encoding
 * prescribes.  False if the encoding is invalid. */
static bool end(struct fast_point *out, const struct reading *r, struct fast_number *root)
{
	static const struct fast_number zero;
	struct fast_number inverse, x, y, sign, factor;

	if (!find_root(root, r))
		return false;
	fast_mul(&factor, root, &r->den);         /* 1 / sqrt(num) */
	fast_mul(&inverse, root, &factor);
	fast_mul(&inverse, &inverse, &r->num);     /* 1 / den */
	fast_sub(&y, &FAST_ONE, &r->u);
	fast_add(&x, &r->s, &r->s);
	fast_mul(&sign, &x, &factor);
	fast_mul(&sign, &sign, &FAST_MAGIC);
	fast_mul(&x, &x, &FAST_ROOT);
	if (fast_is_odd(&sign)) {
		fast_sub(&x, &zero, &x);
		fast_sub(&sign, &zero, &sign);
	}
	fast_mul(&out->x.n, &x, &inverse);
	fast_mul(&out->y.n, &y, &factor);
	out->z.n = FAST_ONE;
	fast_mul(&out->t.n, &out->x.n, &out->y.n);
	fast_mul(&y, &y, &inverse);
	fast_mul(&sign, &sign, &y);
	return !fast_is_odd(&sign) && !fast_is_zero(&y);
}

uint32_t fast_read_portable(struct fast_point *const out[], const uint8_t *const bytes[],
                            size_t len)
{
	struct fast_number roots[FAST_LANES];
	struct reading r[FAST_LANES];
	uint32_t numbers = 0, good = 0;

	for (size_t i = 0; i < len; i++) {
		numbers |= (uint32_t)fast_load(&r[i].s, bytes[i]) << i;
		begin(&r[i]);
		roots[i] = r[i].w;
	}
	fast_power_many(roots, len);
	for (size_t i = 0; i < len; i++)
		good |= (uint32_t)end(out[i], &r[i], &roots[i]) << i;
	return good & numbers;
}
