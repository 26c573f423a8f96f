/*
 * curve.c: point encoding and decoding for ristretto255 and edwards25519, and the exported group
 * operations that curve.h describes.
 */
#include "voter-client/observer/page/wasm/curve.h"

#include "voter-client/observer/page/wasm/sum.h"

static struct summand base;

/* --- ristretto255 ---------------------------------------------------------------------------- */

/* Whether the bytes encode an even number below p - 1. RFC 9496 rejects p - 1 because it is the
 * only value that gives y = 0. */
static bool is_encoding(const uint8_t bytes[static 32])
{
	int all = bytes[31] | 0x80;

	for (int i = 1; i < 31; i++)
		all &= bytes[i];
	return (bytes[0] & 1) == 0 && bytes[31] < 0x80 && (all != 0xff || bytes[0] < 0xec);
}

/* Sets r to either square root of 1/v. Returns the mask of lanes in which v is a nonzero square. */
static unsigned inverse_root(struct fe *r, const struct fe *v)
{
	struct fe v2 = fe_sq(v), v3 = fe_mul(&v2, v), v6 = fe_sq(&v3), v7 = fe_mul(&v6, v);
	struct fe power = fe_pow(&v7), root = fe_mul(&v3, &power), other = fe_mul(&root, &sqrt_m1);
	struct fe root2 = fe_sq(&root), check = fe_mul(v, &root2), minus = fe_neg(&check);
	unsigned is_flipped = fe_is_equal(&minus, &one);

	*r = fe_pick(is_flipped, &root, &other);
	return is_flipped | fe_is_equal(&check, &one);
}

/* Decodes one ristretto255 element per lane (RFC 9496 4.3.1). The sign of the inverse square root
 * does not matter, because x is made non-negative afterwards. */
static bool decode(struct summand *const out[static LANES],
                   const uint8_t *const bytes[static LANES])
{
	struct fe s = fe_from_bytes(bytes), s2 = fe_add(&s, &s), ss = fe_sq(&s);
	struct fe u1 = fe_sub(&one, &ss), u2 = fe_add(&one, &ss);
	struct fe u22 = fe_sq(&u2), u12 = fe_sq(&u1), du = fe_mul(&d, &u12), sum = fe_add(&du, &u22);
	struct fe v = fe_neg(&sum), vu = fe_mul(&v, &u22), root, den_x, den_y, x, y, t;

	for (int i = 0; i < LANES; i++)
		if (!is_encoding(bytes[i]))
			return false;
	if (inverse_root(&root, &vu) != ALL)
		return false;
	den_x = fe_mul(&root, &u2);
	den_y = fe_mul(&root, &den_x);
	den_y = fe_mul(&den_y, &v);
	x = fe_mul(&s2, &den_x);
	x = fe_abs(&x);
	y = fe_mul(&u1, &den_y);
	t = fe_mul(&x, &y);
	store_summands(out, &x, &y, &t);
	return fe_is_odd(&t) == 0;
}

/* Encodes a ristretto255 element (RFC 9496 4.3.2). */
static void encode(uint8_t bytes[static 32], const struct point *p)
{
	struct fe zy = fe_add(&p->z, &p->y), z_y = fe_sub(&p->z, &p->y), tight = fe_tight(&zy);
	struct fe u1 = fe_mul(&tight, &z_y);
	struct fe u2 = fe_mul(&p->x, &p->y), u22 = fe_sq(&u2), v = fe_mul(&u1, &u22);
	struct fe ix = fe_mul(&p->x, &sqrt_m1), iy = fe_mul(&p->y, &sqrt_m1), x = p->x, y = p->y;
	struct fe root, den1, den2, zinv, den, tz, s;

	(void)sqrt_ratio(&root, &one, &v);
	den1 = fe_mul(&root, &u1);
	den2 = fe_mul(&root, &u2);
	zinv = fe_mul(&den1, &den2);
	zinv = fe_mul(&zinv, &p->t);
	tz = fe_mul(&p->t, &zinv);
	den = den2;
	if (fe_is_odd(&tz) != 0) {
		x = iy;
		y = ix;
		den = fe_mul(&den1, &invsqrt_a_minus_d);
	}
	tz = fe_mul(&x, &zinv);
	if (fe_is_odd(&tz) != 0)
		y = fe_neg(&y);
	s = fe_sub(&p->z, &y);
	s = fe_mul(&den, &s);
	s = fe_abs(&s);
	fe_to_bytes(bytes, &s);
}

size_t curve_room(size_t count)
{
	return room_for(count);
}

bool curve_sum(uint8_t out[static 32], size_t count, const uint8_t *points, const uint8_t *scalars,
               void *room)
{
	struct work *w = begin(room, count);
	struct point sum;

	for (size_t i = 0; i < count; i += LANES) {
		const uint8_t *from[LANES];
		struct summand *to[LANES];

		for (size_t lane = 0; lane < LANES; lane++) {
			size_t at = i + lane < count ? i + lane : i;

			from[lane] = points + 32 * at;
			to[lane] = &w->summands[at];
		}
		if (!decode(to, from))
			return false;
	}
	for (size_t i = 0; i < count; i++)
		write_digits(w, i, scalars + 32 * i);
	sum = add_up(w);
	encode(out, &sum);
	return true;
}

void curve_part(uint8_t out[static 32], size_t count, const uint32_t *indices, const void *room)
{
	const struct work *w = room;
	struct stored_point sum = IDENTITY, *to[LANES];
	const struct summand *from[LANES];
	struct point p;

	for (size_t i = 0; i < count; i++) {
		for (int lane = 0; lane < LANES; lane++) {
			to[lane] = &sum;
			from[lane] = &w->summands[indices[i]];
		}
		add(to, from, 0);
	}
	p = broadcast(&sum);
	encode(out, &p);
}

/* The function MAP of RFC 9496 4.3.4, which maps 32 bytes to a point. */
static struct point map(const uint8_t bytes[static 32])
{
	struct fe t = fe_from_one(bytes), tt = fe_sq(&t), r = fe_mul(&sqrt_m1, &tt);
	struct fe r1 = fe_add(&r, &one), rpd = fe_add(&r, &d), rd = fe_mul(&r, &d);
	struct fe u = fe_mul(&r1, &one_minus_d_sq), c = fe_neg(&one);
	struct fe a = fe_sub(&c, &rd), v = fe_mul(&a, &rpd), s, n, w0, w1, w2, w3, ss;
	bool is_square = sqrt_ratio(&s, &u, &v) != 0;

	if (!is_square) {
		s = fe_mul(&s, &t);
		s = fe_abs(&s);
		s = fe_neg(&s);
		c = r;
	}
	r1 = fe_sub(&r, &one);
	n = fe_mul(&c, &r1);
	n = fe_mul(&n, &d_minus_one_sq);
	n = fe_sub(&n, &v);
	ss = fe_sq(&s);
	w0 = fe_mul(&s, &v);
	w0 = fe_add(&w0, &w0);
	w1 = fe_mul(&n, &sqrt_ad_minus_one);
	w2 = fe_sub(&one, &ss);
	w3 = fe_add(&one, &ss);
	return (struct point){ fe_mul(&w0, &w3), fe_mul(&w2, &w1), fe_mul(&w1, &w3), fe_mul(&w0, &w2) };
}

void curve_derive(uint8_t out[static 32], const uint8_t uniform[static 64])
{
	struct point p = map(uniform), q = map(uniform + 32);

	add_point(&p, &q);
	encode(out, &p);
}

/* --- edwards25519 ---------------------------------------------------------------------------- */

/* Decodes a point (RFC 8032 5.1.3) and stores its negation. Non-canonical encodings are
 * rejected. */
static bool decode_edwards(struct summand *out, const uint8_t bytes[static 32])
{
	struct fe y = fe_from_one(bytes), yy = fe_sq(&y), u = fe_sub(&yy, &one), v = fe_mul(&yy, &d);
	struct fe x, xy;
	struct summand *to[LANES];
	uint8_t canonical[32];
	bool is_odd = bytes[31] >> 7 != 0;

	fe_to_bytes(canonical, &y);
	canonical[31] |= (uint8_t)(is_odd << 7);
	v = fe_add(&v, &one);
	if (!is_same(canonical, bytes) || !sqrt_ratio(&x, &u, &v) || (is_odd && fe_is_zero(&x)))
		return false;
	if (!is_odd)
		x = fe_neg(&x);
	xy = fe_mul(&x, &y);
	for (int i = 0; i < LANES; i++)
		to[i] = out;
	store_summands(to, &x, &y, &xy);
	return true;
}

static bool is_identity(const struct point *p)
{
	return fe_is_zero(&p->x) && fe_is_equal(&p->y, &p->z);
}

/* out = b * base - a * point, or -a * point if b is NULL. False if the point does not decode. */
static bool multiple(struct point *out, const uint8_t *point, const uint8_t *a, const uint8_t *b,
                     void *room)
{
	struct work *w = begin(room, b == NULL ? 1 : 2);

	if (!decode_edwards(&w->summands[0], point))
		return false;
	write_digits(w, 0, a);
	if (b != NULL) {
		w->summands[1] = base;
		write_digits(w, 1, b);
	}
	*out = add_up(w);
	return true;
}

bool curve_is_key(const uint8_t key[static 32], const uint8_t order[static 32], void *room)
{
	static const uint8_t ONE[32] = { 1 };
	struct point p;

	return multiple(&p, key, order, NULL, room) && is_identity(&p) &&
	       multiple(&p, key, ONE, NULL, room) && !is_identity(&p);
}

bool curve_edwards(uint8_t out[static 32], const uint8_t s[static 32], const uint8_t k[static 32],
                   const uint8_t key[static 32], void *room)
{
	struct point p, eight;
	struct fe inverse, z8, z3, x, y;

	if (!multiple(&p, key, k, s, room))
		return false;
	eight = p;
	for (int i = 0; i < 3; i++)
		twice(&eight);
	if (is_identity(&eight))
		return false;
	/* 1/z = z^(p - 2) = (z^((p - 5) / 8))^8 * z^3 */
	inverse = fe_pow(&p.z);
	z8 = fe_sq_times(inverse, 3);
	z3 = fe_sq(&p.z);
	z3 = fe_mul(&z3, &p.z);
	inverse = fe_mul(&z8, &z3);
	x = fe_mul(&p.x, &inverse);
	y = fe_mul(&p.y, &inverse);
	fe_to_bytes(out, &y);
	out[31] |= (uint8_t)((fe_is_odd(&x) & 1) << 7);
	return true;
}

bool curve_begin(const uint8_t constants[static 256])
{
	static const struct number number_one = { { 1 } };
	struct fe *const all[] = { &half, &d, &sqrt_m1, &sqrt_ad_minus_one, &invsqrt_a_minus_d,
		                       &one_minus_d_sq, &d_minus_one_sq };
	uint8_t minus_base[32];

	one = fe_all(&number_one);
	for (size_t i = 0; i < 7; i++)
		*all[i] = fe_from_one(constants + 32 * i);
	d2 = fe_add(&d, &d);
	for (size_t i = 0; i < 32; i++)
		minus_base[i] = constants[224 + i];
	minus_base[31] |= 0x80;
	return fe_is_exact() && decode_edwards(&base, minus_base);
}
