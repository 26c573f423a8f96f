/*
 * fast_windows.c: one window of the bucket method (fast.h), in portable C.  x86-64 uses
 * fast_windows_pair.c instead.
 */
#include "crypto/group/fast/fast.h"

#include <string.h>

void fast_prepare_plain(struct fast_term *out, const struct fast_number niels[3])
{
	memcpy(out->point.number, niels, sizeof(out->point.number));
}

/* p += the term, or p -= it: 7 multiplications, since the term's z is 1. */
static inline void add_term(struct fast_point *p, const struct fast_term *t, bool is_negative)
{
	const struct fast_number *minus = &t->point.number[is_negative];
	const struct fast_number *plus = &t->point.number[!is_negative];
	struct fast_number a, b, c, d, e, f, g, h;

	fast_sub(&a, &p->y.n, &p->x.n);
	fast_add(&b, &p->y.n, &p->x.n);
	fast_mul(&a, &a, minus);
	fast_mul(&b, &b, plus);
	fast_mul(&c, &p->t.n, &t->point.number[2]);
	fast_add(&d, &p->z.n, &p->z.n);
	fast_sub(&e, &b, &a);
	fast_add(&h, &b, &a);
	if (is_negative) {
		fast_add(&f, &d, &c);
		fast_sub(&g, &d, &c);
	} else {
		fast_sub(&f, &d, &c);
		fast_add(&g, &d, &c);
	}
	fast_mul(&p->x.n, &e, &f);
	fast_mul(&p->y.n, &g, &h);
	fast_mul(&p->z.n, &f, &g);
	fast_mul(&p->t.n, &e, &h);
}

/* Computes 1 * buckets[0] + 2 * buckets[1] + ..., with two running sums. */
static void add_up(struct fast_point *sum, const struct fast_point *buckets, size_t count)
{
	struct fast_point running;

	fast_point_identity(&running);
	fast_point_identity(sum);
	for (size_t b = count; b-- > 0;) {
		fast_point_add(&running, &running, &buckets[b]);
		fast_point_add(sum, sum, &running);
	}
}

void fast_windows_plain(struct fast_point sums[FAST_WINDOWS], const struct fast_windows *w,
                        size_t first)
{
	size_t count = (size_t)1 << (w->bits - 1);
	struct fast_point *buckets = w->buckets;

	for (size_t b = 0; b < count; b++)
		fast_point_identity(&buckets[b]);
	for (size_t i = 0; i < w->len; i++) {
		const struct fast_term *t = &w->terms[i];
		int32_t d = fast_digit(fast_digits(t, first, w->bits, 1), w->bits);

		if (d != 0)
			add_term(&buckets[(d < 0 ? -d : d) - 1], t, d < 0);
	}
	add_up(&sums[0], buckets, count);
}
