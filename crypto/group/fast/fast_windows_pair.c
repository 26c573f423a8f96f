/*
 * fast_windows_pair.c: the bucket method (fast.h) on two adjacent windows in parallel, with SSE2.
 * Each window has its own buckets, so the two lanes never update the same bucket.
 */
#include "crypto/group/fast/fast.h"

#if defined(__x86_64__)

#include "crypto/group/fast/fast_pair.h"

#include <string.h>

/* Buckets are prefetched this many terms ahead, because they do not fit in the fastest cache. */
enum { AHEAD = 4 };

struct bucket {
	struct fast_number x, y, z, t;
};

struct point {
	struct pair x, y, z, t;
};

/* y - x, y + x, t and z of two points */
struct factors {
	struct pair minus, plus, t, z;
};

_Static_assert(sizeof(struct bucket) <= sizeof(struct fast_point), "fits fast_sum's bucket size");

/* --- point addition, as in fast_points.c ------------------------------------------------------ */

/* Not inlined, because seven copies would not fit into the instruction cache. */
__attribute__((noinline))
static void multiply(struct pair *out, const struct pair *a, const struct pair *b)
{
	pair_mul(out, a, b);
}

/* Multiplies, and stores the two lanes in x and y. */
__attribute__((noinline))
static void multiply_apart(struct fast_number *x, struct fast_number *y, const struct pair *a,
                           const struct pair *b)
{
	struct pair c;

	pair_mul(&c, a, b);
	pair_store(x, y, &c);
}

/* The factors of a sum's coordinates: x = ef, y = gh, z = fg, t = eh. */
struct parts {
	struct pair e, f, g, h;
};

/* Computes e, f, g and h from a = (y - x)(y' - x'), b = (y + x)(y' + x'), c = 2dtt' and d = 2zz',
 * or from these four values halved. */
static PAIR_INLINE void take_parts(struct parts *out, const struct pair *a, const struct pair *b,
                                   const struct pair *c, const struct pair *d)
{
	pair_sub(&out->e, b, a);
	pair_add(&out->h, b, a);
	pair_sub(&out->f, d, c);
	pair_tighten(&out->f);
	pair_add(&out->g, d, c);
}

/* Loads two buckets.  The four results have the sizes 3, 2, 1 and 1 (fast_pair.h). */
static PAIR_INLINE void load_factors(struct factors *out, struct bucket *const from[PAIR])
{
	struct pair_whole x, y, a;

	pair_take(&x, &from[0]->x, &from[1]->x);
	pair_take(&y, &from[0]->y, &from[1]->y);
	pair_whole_sub(&a, &y, &x);
	pair_split(&out->minus, &a);
	pair_whole_add(&a, &y, &x);
	pair_split(&out->plus, &a);
	pair_take(&a, &from[0]->t, &from[1]->t);
	pair_split(&out->t, &a);
	pair_take(&a, &from[0]->z, &from[1]->z);
	pair_split(&out->z, &a);
}

/* A term's bucket in each window, and whether it is subtracted there. */
struct picks {
	struct bucket *bucket[PAIR];
	size_t is_negative[PAIR];
	bool is_any;
};

static void add_term(const struct picks *to, const struct fast_term *term)
{
	const struct fast_number *niels = term->point.number;
	const size_t *negative = to->is_negative;
	struct bucket *one = to->bucket[0], *other = to->bucket[1];
	struct pair_whole both;
	struct factors p;
	struct pair a, b, c;
	struct parts parts;

	load_factors(&p, to->bucket);
	pair_take(&both, &niels[negative[0]], &niels[negative[1]]);
	pair_split(&a, &both);
	multiply(&a, &p.minus, &a);
	pair_take(&both, &niels[1 - negative[0]], &niels[1 - negative[1]]);
	pair_split(&b, &both);
	multiply(&b, &p.plus, &b);
	pair_take(&both, &niels[2], &niels[2]);
	pair_whole_neg_if(&both, _mm_set_epi64x(-(long long)negative[1], -(long long)negative[0]));
	pair_split(&c, &both);
	multiply(&c, &p.t, &c);
	take_parts(&parts, &a, &b, &c, &p.z);
	multiply_apart(&one->x, &other->x, &parts.e, &parts.f);
	multiply_apart(&one->y, &other->y, &parts.g, &parts.h);
	multiply_apart(&one->z, &other->z, &parts.g, &parts.f);
	multiply_apart(&one->t, &other->t, &parts.e, &parts.h);
}

/* p += q */
static void add(struct point *p, const struct factors *q)
{
	struct pair a, b, c, d;
	struct parts parts;

	pair_sub(&a, &p->y, &p->x);
	pair_tighten(&a);
	multiply(&a, &q->minus, &a);
	pair_add(&b, &p->y, &p->x);
	multiply(&b, &b, &q->plus);
	pair_mul_small(&c, &p->t, (uint64_t)2 * FAST_D);
	multiply(&c, &c, &q->t);
	multiply(&d, &p->z, &q->z);
	pair_add(&d, &d, &d);
	pair_tighten(&d);
	take_parts(&parts, &a, &b, &c, &d);
	multiply(&p->x, &parts.e, &parts.f);
	multiply(&p->y, &parts.g, &parts.h);
	multiply(&p->z, &parts.g, &parts.f);
	multiply(&p->t, &parts.e, &parts.h);
}

/* --- one window in each lane ------------------------------------------------------------------ */

static PAIR_INLINE void pick(struct picks *out, const struct fast_windows *w, size_t first,
                             size_t i)
{
	const size_t room = ((size_t)1 << (w->bits - 1)) + 1;
	struct bucket *buckets = w->buckets;
	uint64_t digits = i < w->len ? fast_digits(&w->terms[i], first, w->bits, PAIR) : 0;

	out->is_any = digits != 0;
	if (!out->is_any)
		return;
	for (size_t k = 0; k < PAIR; k++) {
		int32_t d = fast_digit(digits >> k * w->bits, w->bits);

		out->is_negative[k] = d < 0;
		out->bucket[k] = &buckets[k * room + (size_t)(d < 0 ? -d : d)];
		__builtin_prefetch(&out->bucket[k]->x);
		__builtin_prefetch(&out->bucket[k]->z);
		__builtin_prefetch(&out->bucket[k]->t.limb[4]);
	}
}

/* Adds each term's point to the bucket that its digit selects, in both windows.  Bucket 0 of each
 * window, for the digit 0, is left out of the final sum. */
static void fill(const struct fast_windows *w, size_t first)
{
	const size_t room = ((size_t)1 << (w->bits - 1)) + 1;
	struct bucket *buckets = w->buckets;
	struct picks picks[AHEAD];

	memset(buckets, 0, PAIR * room * sizeof(*buckets));
	for (size_t b = 0; b < PAIR * room; b++)
		buckets[b].y.limb[0] = buckets[b].z.limb[0] = 1;
	for (size_t i = 0; i < AHEAD; i++)
		pick(&picks[i], w, first, i);
	for (size_t i = 0; i < w->len; i++) {
		if (picks[i % AHEAD].is_any)
			add_term(&picks[i % AHEAD], &w->terms[i]);
		pick(&picks[i % AHEAD], w, first, i + AHEAD);
	}
}

/* Computes 1 * buckets[1] + 2 * buckets[2] + ... for each window, with two running sums. */
static void add_up(struct point *sum, const struct fast_windows *w)
{
	const size_t count = (size_t)1 << (w->bits - 1);
	struct bucket *buckets = w->buckets;
	struct factors next;
	struct point running;

	memset(&running, 0, sizeof(running));
	running.y.limb[0] = running.z.limb[0] = pair_splat(1);
	*sum = running;
	for (size_t b = count; b > 0; b--) {
		struct bucket *const from[PAIR] = { &buckets[b], &buckets[count + 1 + b] };

		load_factors(&next, from);
		add(&running, &next);
		pair_sub(&next.minus, &running.y, &running.x);
		pair_add(&next.plus, &running.y, &running.x);
		next.z = running.z;
		next.t = running.t;
		add(sum, &next);
	}
}

static void windows(struct fast_point sums[FAST_WINDOWS], const struct fast_windows *w,
                    size_t first)
{
	struct point sum;

	fill(w, first);
	add_up(&sum, w);
	pair_store(&sums[0].x.n, &sums[1].x.n, &sum.x);
	pair_store(&sums[0].y.n, &sums[1].y.n, &sum.y);
	pair_store(&sums[0].z.n, &sums[1].z.n, &sum.z);
	pair_store(&sums[0].t.n, &sums[1].t.n, &sum.t);
}

static const struct fast_number HALF = { {
	FAST_MASK - 8, FAST_MASK, FAST_MASK, FAST_MASK, FAST_MASK >> 1 } };

/* Stores a term's y - x, y + x and 2dt, each halved, so that add_term need not double z. */
static void prepare(struct fast_term *out, const struct fast_number niels[3])
{
	fast_mul(&out->point.number[0], &niels[0], &HALF);
	fast_mul(&out->point.number[1], &niels[1], &HALF);
	fast_mul(&out->point.number[2], &niels[2], &HALF);
}

const struct fast_backend fast_portable = {
	.name = "portable",
	.lanes = PAIR,
	.terms_min = 100,
	.read = fast_read_portable,
	.prepare = prepare,
	.windows = windows,
};

#else

const struct fast_backend fast_portable = {
	.name = "portable",
	.lanes = 1,
	.terms_min = 100,
	.read = fast_read_portable,
	.prepare = fast_prepare_plain,
	.windows = fast_windows_plain,
};

#endif
