/*
 * number.c: the field operations that are not inlined, such as powers, encodings and square roots.
 */
#include "voter-client/observer/page/wasm/number.h"

enum { TOP_BITS = 255 - BITS * (LIMBS - 1) };

struct fe one, half, d, d2, sqrt_m1, sqrt_ad_minus_one, invsqrt_a_minus_d;
struct fe one_minus_d_sq, d_minus_one_sq;

struct fe fe_mul(const struct fe *a, const struct fe *b)
{
	return product(a, b);
}

struct fe fe_sq(const struct fe *a)
{
	return square(a);
}

/* Squares repeatedly. This is the hottest loop, so `a` is passed by value to stay in locals. */
struct fe fe_sq_times(struct fe a, int times)
{
	while (times-- > 0)
		a = square(&a);
	return a;
}

struct fe fe_neg(const struct fe *a)
{
	static const struct fe zero;

	return fe_sub(&zero, a);
}

struct fe fe_all(const struct number *a)
{
	const struct number *from[LANES];

	for (int i = 0; i < LANES; i++)
		from[i] = a;
	return fe_gather(from);
}

/* a^((p - 5) / 8) = a^(2^252 - 3) */
struct fe fe_pow(const struct fe *a)
{
	static const int steps[] = { 5, 10, 20, 10, 50, 100, 50 };
	struct fe x = fe_sq(a), y = fe_sq_times(x, 2), a11, powers[7], r;

	y = fe_mul(&y, a);                      /* a^9 */
	a11 = fe_mul(&y, &x);                   /* a^11 */
	x = fe_sq(&a11);
	r = fe_mul(&x, &y);                     /* a^(2^5 - 1) */
	for (int i = 0; i < 7; i++) {           /* a^(2^n - 1): n = 10, 20, 40, 50, 100, 200, 250 */
		const struct fe *with = i == 3 ? &powers[1] : i == 6 ? &powers[4] : &r;

		powers[i] = r;
		x = fe_sq_times(r, steps[i]);
		r = fe_mul(&x, with);
	}
	x = fe_sq_times(r, 2);
	return fe_mul(&x, a);
}

uint64_t load_little(const uint8_t *bytes, size_t len)
{
	uint64_t x = 0;

	for (size_t i = len; i-- > 0;)
		x = x << 8 | bytes[i];
	return x;
}

struct fe fe_from_bytes(const uint8_t *const bytes[static LANES])
{
	struct number numbers[LANES];
	const struct number *from[LANES];
	struct fe r;

	for (size_t lane = 0; lane < LANES; lane++) {
		for (size_t i = 0; i < LIMBS; i++) {
			size_t bit = BITS * i, at = bit / 8, len = 32 - at < 8 ? 32 - at : 8;
			uint64_t bits = load_little(bytes[lane] + at, len) >> (bit % 8);

			bits &= ((uint64_t)1 << (i == LIMBS - 1 ? TOP_BITS : BITS)) - 1;
			numbers[lane].v[i] = (limb)bits;
		}
		from[lane] = &numbers[lane];
	}
	r = fe_gather(from);
	return fe_tight(&r);
}

struct fe fe_from_one(const uint8_t bytes[static 32])
{
	const uint8_t *all_bytes[LANES];

	for (int i = 0; i < LANES; i++)
		all_bytes[i] = bytes;
	return fe_from_bytes(all_bytes);
}

void fe_to_bytes(uint8_t bytes[static 32], const struct fe *a)
{
	int64_t t[LIMBS];
	uint64_t bits = 0;
	int have = 0;
	size_t at = 0;

	fe_reduce(t, a, 0);
	for (int i = 0; i < LIMBS; i++) {
		bits |= (uint64_t)t[i] << have;
		for (have += BITS; have >= 8 && at < 32; have -= 8, bits >>= 8)
			bytes[at++] = (uint8_t)bits;
	}
	if (at < 32)
		bytes[at] = (uint8_t)bits;
}

bool is_same(const uint8_t *a, const uint8_t *b)
{
	for (int i = 0; i < 32; i++)
		if (a[i] != b[i])
			return false;
	return true;
}

unsigned fe_is_equal(const struct fe *a, const struct fe *b)
{
	struct fe difference = fe_sub(a, b);

	return fe_is_zero(&difference);
}

struct fe fe_abs(const struct fe *a)
{
	struct fe minus = fe_neg(a);

	return fe_pick(fe_is_odd(a), a, &minus);
}

unsigned sqrt_ratio(struct fe *r, const struct fe *u, const struct fe *v)
{
	struct fe v2 = fe_sq(v), v3 = fe_mul(&v2, v), v6 = fe_sq(&v3), v7 = fe_mul(&v6, v);
	struct fe uv7 = fe_mul(u, &v7), uv3 = fe_mul(u, &v3), power = fe_pow(&uv7);
	struct fe root = fe_mul(&uv3, &power), root2 = fe_sq(&root), check = fe_mul(v, &root2);
	struct fe minus_u = fe_neg(u), minus_ui = fe_mul(&minus_u, &sqrt_m1);
	struct fe other = fe_mul(&root, &sqrt_m1);
	unsigned is_correct = fe_is_equal(&check, u), is_flipped = fe_is_equal(&check, &minus_u);

	root = fe_pick(is_flipped | fe_is_equal(&check, &minus_ui), &root, &other);
	*r = fe_abs(&root);
	return is_correct | is_flipped;
}
