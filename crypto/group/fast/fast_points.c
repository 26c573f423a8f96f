/*
 * fast_points.c: adds and doubles points, and computes tags for comparing them (fast.h).
 *
 * The formulas are those of Hisil, Wong, Carter and Dawson (2008, 3.1 and 3.3).  They are complete,
 * because 121665 is not a square.
 */
#include "crypto/group/fast/fast.h"

enum { TAGS_AT_ONCE = 64 };   /* points that share one inversion */

/* x = ef, y = gh, z = fg, t = eh */
static inline void finish(struct fast_point *out, const struct fast_number *e,
                          const struct fast_number *f, const struct fast_number *g,
                          const struct fast_number *h)
{
	fast_mul(&out->x.n, e, f);
	fast_mul(&out->y.n, g, h);
	fast_mul(&out->z.n, f, g);
	fast_mul(&out->t.n, e, h);
}

static inline void add_or_sub(struct fast_point *out, const struct fast_point *a,
                              const struct fast_point *b, bool is_sub, bool is_public)
{
	struct fast_number p, q, r, s, c, d, e, f, g, h;

	fast_sub(&p, &a->y.n, &a->x.n);
	fast_add(&q, &a->y.n, &a->x.n);
	fast_sub(&r, &b->y.n, &b->x.n);
	fast_add(&s, &b->y.n, &b->x.n);
	fast_mul(&p, &p, is_sub ? &s : &r);
	fast_mul(&q, &q, is_sub ? &r : &s);
	fast_mul(&c, &a->t.n, &b->t.n);
	fast_mul_small(&c, &c, (uint64_t)2 * FAST_D);
	/* A freshly decoded point has z = 1, which saves a multiplication. */
	if (is_public && fast_has_limbs(&b->z.n, &FAST_ONE))
		d = a->z.n;
	else
		fast_mul(&d, &a->z.n, &b->z.n);
	fast_add(&d, &d, &d);
	fast_sub(&e, &q, &p);
	fast_sub(&f, &d, &c);
	fast_add(&g, &d, &c);
	fast_add(&h, &q, &p);
	finish(out, &e, is_sub ? &g : &f, is_sub ? &f : &g, &h);
}

void fast_point_identity(struct fast_point *out)
{
	*out = (struct fast_point){ .y.n = FAST_ONE, .z.n = FAST_ONE };
}

void fast_point_add(struct fast_point *out, const struct fast_point *a, const struct fast_point *b)
{
	add_or_sub(out, a, b, false, true);
}

void fast_point_add_secret(struct fast_point *out, const struct fast_point *a,
                           const struct fast_point *b)
{
	add_or_sub(out, a, b, false, false);
}

void fast_point_sub(struct fast_point *out, const struct fast_point *a, const struct fast_point *b)
{
	add_or_sub(out, a, b, true, true);
}

void fast_point_dbl(struct fast_point *out, const struct fast_point *a)
{
	struct fast_number p, q, c, e, f, g, h;

	fast_sqr(&p, &a->x.n);
	fast_sqr(&q, &a->y.n);
	fast_sqr(&c, &a->z.n);
	fast_add(&e, &a->x.n, &a->y.n);
	fast_sqr(&e, &e);
	fast_sub(&e, &e, &p);
	fast_sub(&e, &e, &q);          /* 2xy */
	fast_sub(&g, &q, &p);
	fast_add(&h, &q, &p);
	fast_add(&f, &c, &c);
	fast_add(&f, &f, &p);
	fast_sub(&f, &f, &q);          /* 2z^2 - g */
	finish(out, &e, &f, &g, &h);
}

/*
 * Two points represent the same element if their x/y are equal or reciprocal (RFC 9496, 4.3.3), so
 * x/y + y/x depends only on the element.  The tag is 64 bits of that value.  Only the identity has
 * x = 0 or y = 0, and its tag is 0.
 */
static void tags_of_some(uint64_t *out, const struct fast_point *a, size_t len)
{
	struct fast_number below[TAGS_AT_ONCE], before[TAGS_AT_ONCE], all = FAST_ONE, p, q;
	bool is_zero[TAGS_AT_ONCE];

	for (size_t i = 0; i < len; i++) {
		fast_mul(&below[i], &a[i].x.n, &a[i].y.n);
		is_zero[i] = fast_is_zero(&below[i]);
		if (is_zero[i])
			below[i] = FAST_ONE;
		before[i] = all;
		fast_mul(&all, &all, &below[i]);
	}
	fast_invert(&all);
	for (size_t i = len; i-- > 0;) {
		fast_sqr(&p, &a[i].x.n);
		fast_sqr(&q, &a[i].y.n);
		fast_add(&p, &p, &q);
		fast_mul(&q, &all, &before[i]);
		fast_mul(&p, &p, &q);
		fast_mul(&all, &all, &below[i]);
		fast_reduce(&p);
		out[i] = 0;
		if (!is_zero[i])
			out[i] = p.limb[0] ^ p.limb[1] << 13;
	}
}

void fast_point_tags(uint64_t *out, const struct fast_point *a, size_t len)
{
	for (size_t i = 0; i < len; i += TAGS_AT_ONCE)
		tags_of_some(out + i, a + i, len - i < TAGS_AT_ONCE ? len - i : TAGS_AT_ONCE);
}
