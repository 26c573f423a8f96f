/*
 * test_bounds.cc: proves the limb bounds of crypto/group/ by running its code in interval
 * arithmetic (bounds.hh). X_any() returns an arbitrary X within its documented bounds. "Size n"
 * means limbs up to n times those of a product. tests/binaries/test_bounds compiles this file.
 */
#include "tests/bounds/immintrin.hh"

#include <assert.h>
#include <initializer_list>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/mem.h"

/* Handles are not secret, so nothing needs wiping. */
void mem_wipe(void *, size_t)
{
}

#define uint64_t bounded
#define int64_t bounded
#define double bounded_double
#define __attribute__(what)
#define __asm__(...)
#define _Static_assert(...)

#include "crypto/group/fast/fast.h"
#include "crypto/group/fast/fast_edwards.h"
#include "crypto/group/fast/fast_edwards_rows.h"
#include "crypto/group/fast/fast_gather.h"
#include "crypto/group/fast/fast_pair.h"
#include "crypto/group/fast/fast_select.h"

/* Macros and namespaces keep the static names of these source files from colliding. */
#include "crypto/group/fast/fast_points.c"
#include "crypto/group/fast/fast_power.c"
#define add_or_sub edwards_add_or_sub
#define fill edwards_fill
#define step edwards_step
#include "crypto/group/fast/fast_edwards.c"
#include "crypto/group/fast/fast_power_avx2.c"
#undef add_or_sub
#undef fill
#undef step
namespace read_lanes {
#include "crypto/group/fast/fast_read_avx2.c"
}
namespace write_lanes {
#include "crypto/group/fast/fast_write_avx2.c"
}
namespace secret {
#include "crypto/group/fast/fast_secret_avx2.c"
}
namespace subsets {
#include "crypto/group/fast/fast_subsets_avx2.c"
}
namespace windows_pair {
#include "crypto/group/fast/fast_windows_pair.c"
}

#define FAST_WORDS_ARE_PLAIN
#include "crypto/group/fast/fast_eight.h"
#include "crypto/group/fast/fast_eight_points.h"
#define _Alignas(bytes)
#include "crypto/group/quad.h"
namespace quads {
#include "crypto/group/quad_avx2.c"
}

static unsigned int passed, failed;
static const char *only;

static void prove(const char *sentence, void (*steps)())
{
	unsigned int before = bounds_errors;

	if (strstr(sentence, only) == NULL)
		return;
	bounds_step = sentence;
	steps();
	if (bounds_errors == before)
		passed++;
	else
		failed++;
	printf("[%s] %s\n", bounds_errors == before ? "       OK " : "  FAILED  ", sentence);
}

static void expect(bool holds, const char *why)
{
	if (!holds)
		bounds_fail(why);
}

/* Requires limbs below 2^bits + 2^more, or below 2^bits if `more` is -1. */
static void limbs_below(const struct fast_number &a, int bits, int more)
{
	for (bounded limb : a.limb)
		expect(bounds_of(limb.handle).hi < bounds_power(bits) + (more < 0 ? 0 : bounds_power(more)),
		       "a limb is too large");
}

/* --- fast_lanes.h ---------------------------------------------------------------------------- */

static const exact SIZE_1 = bounds_power(50) + bounds_power(12);

static struct lanes lanes_any(int size)
{
	struct lanes a;

	for (__m256d &limb : a.limb)
		limb = _mm256_set1_pd(bounded_double::of(bounds_any({ -size * SIZE_1, size * SIZE_1 }, true,
		                                                    0)));
	return a;
}

static void is_size_1(const struct lanes &a)
{
	for (const __m256d &limb : a.limb)
		for (int handle : limb.at) {
			range r = bounds_of_real(handle);

			expect(r.lo >= -SIZE_1 && r.hi <= SIZE_1, "a limb is larger than size 1");
		}
}

static void lanes_products()
{
	struct lanes a = lanes_any(1), b = lanes_any(3), c;

	lanes_mul(&c, &a, &b);
	is_size_1(c);
	lanes_mul(&c, &b, &a);
	is_size_1(c);
	lanes_sqr(&c, &a);
	is_size_1(c);
	lanes_mul_small(&c, &a, (long)1 << 50);
	is_size_1(c);
}

/* Sums of products are compared with 0, and products are stored. */
static void lanes_forms()
{
	struct lanes a = lanes_any(4), b = lanes_any(4), c = lanes_any(1);
	struct fast_number out[LANES];

	lanes_tighten(&a);
	is_size_1(a);
	(void)lanes_are_zero(&b);
	(void)lanes_are_odd(&c);
	lanes_store(out, &c);
	limbs_below(out[0], 51, 8);
	lanes_load(&a, out);
	is_size_1(a);
	lanes_splat(&a, &EDWARDS_D);
	is_size_1(a);
}

static struct four_points points_any()
{
	return { lanes_any(1), lanes_any(1), lanes_any(1), lanes_any(1) };
}

static void are_size_1(const struct four_points &p)
{
	is_size_1(p.x);
	is_size_1(p.y);
	is_size_1(p.z);
	is_size_1(p.t);
}

static void lanes_points()
{
	struct four_points p = points_any(), q = points_any(), row;
	const struct four_niels niels = { q.x, q.y, q.t };

	four_add(&p, &q);
	are_size_1(p);
	p = points_any();
	four_add_niels(&p, &niels);
	are_size_1(p);
	p = points_any();
	four_double(&p, 2);
	are_size_1(p);
	edwards_row(&row, &p);
	are_size_1(row);
	p = points_any();
	four_add_row(&p, &row);
	are_size_1(p);
}

/* --- fast_field.h ---------------------------------------------------------------------------- */

static struct fast_number number_any(exact below)
{
	struct fast_number a;

	for (bounded &limb : a.limb)
		limb = bounded::of(bounds_any({ 0, below - 1 }, false, 0));
	return a;
}

static void field_products()
{
	struct fast_number a = number_any(bounds_power(54) + 1), c;
	struct fast_number b = number_any(bounds_power(54) + 1);

	fast_mul(&c, &a, &b);
	limbs_below(c, 51, 18);
	fast_sqr(&c, &a);
	limbs_below(c, 51, 18);
	fast_mul_small(&c, &a, (1 << 20) - 1);
	limbs_below(c, 51, 18);
	a = number_any(bounds_power(54));
	fast_reduce(&a);
	limbs_below(a, 51, -1);
	/* Two subtractions of limbs up to 2^52 - 38, the lowest limb of 2p, leave a valid factor. */
	a = number_any(bounds_power(51) + bounds_power(18));
	b = number_any(bounds_power(52) - 37);
	fast_sub(&c, &a, &b);
	fast_sub(&c, &c, &b);
	limbs_below(c, 54, -1);
}

static struct fast_number product_any()
{
	return number_any(bounds_power(51) + bounds_power(18));
}

static struct fast_point point_any()
{
	struct fast_point p;

	p.x.n = product_any();
	p.y.n = product_any();
	p.z.n = product_any();
	p.t.n = product_any();
	return p;
}

static void is_point(const struct fast_point &p)
{
	limbs_below(p.x.n, 51, 18);
	limbs_below(p.y.n, 51, 18);
	limbs_below(p.z.n, 51, 18);
	limbs_below(p.t.n, 51, 18);
}

static void field_points()
{
	static const bounded s[4] = { 5, 0, 0, 1 }, h[4] = { 3, 0, 7, 0 };
	struct fast_point p = point_any(), q = point_any(), sum;
	struct fast_number n = product_any();
	uint8_t bytes[1][32];
	bounded tag;

	fast_point_add(&sum, &p, &q);
	is_point(sum);
	fast_point_sub(&sum, &p, &q);
	is_point(sum);
	fast_point_dbl(&sum, &p);
	is_point(sum);
	fast_invert(&n);
	limbs_below(n, 51, 18);
	(void)find_x(&n, &p.y.n);
	limbs_below(n, 51, 18);
	fast_edwards_mul_sub(&sum, s, h, &p);
	is_point(sum);
	(void)fast_edwards_is_small(&sum);
	fast_point_tags(&tag, &p, 1);
}

/* --- points in lanes, read and written ------------------------------------------------------- */

static void lanes_read()
{
	struct read_lanes::reading r;
	struct read_lanes::affine out;
	struct lanes root = lanes_any(1);

	r.s = lanes_any(1);
	read_lanes::begin(&r);
	(void)read_lanes::end(&out, &r, &root);
	is_size_1(out.x);
	is_size_1(out.y);
	is_size_1(out.t);
}

static void lanes_written()
{
	struct write_lanes::points p = { lanes_any(1), lanes_any(1), lanes_any(1), lanes_any(1) };
	struct lanes s;
	__m256i v[5];

	write_lanes::encode(&s, &p);
	is_size_1(s);
	lanes_reduce(v, &s);
}

/* Starts from points with any limbs that libdecaf may leave. A mask covers every digit at once. */
static void lanes_secret_sums()
{
	static struct secret::terms terms;
	static struct secret::scratch w;

	for (struct fast_point &p : w.points)
		for (struct fast_padded *n : { &p.x, &p.y, &p.z, &p.t })
			n->n = number_any(bounds_power(55));
	four_import(&w.p, w.points);
	are_size_1(w.p);
	secret::make_table(&terms, &w);
	w.p = points_any();
	secret::add_digit(&w, &terms, 0);
	are_size_1(w.row);
	are_size_1(w.p);
	four_export(w.points, &w.p);
	is_point(w.points[0]);
}

static void lanes_subsets()
{
	struct subsets::reading r = { lanes_any(1), lanes_any(1), lanes_any(1), lanes_any(1) };
	struct lanes x, power = lanes_any(1);

	(void)subsets::find_x(&x, &r, &power);
	is_size_1(x);
}

/* --- fast_pair.h ----------------------------------------------------------------------------- */

static struct pair pair_any(int size)
{
	struct pair a;

	for (int k = 0; k < PAIR_LIMBS; k++) {
		const exact one = bounds_power(k % 2 == 0 ? 26 : 25) + bounds_power(14);

		a.limb[k] = _mm_set1_epi64x(bounded::of(bounds_any({ 0, size * one - 1 }, false, 0)));
	}
	return a;
}

static void is_pair(const struct pair &a, int size)
{
	for (int i = 0; i < PAIR_LIMBS; i++)
		for (int handle : a.limb[i].at)
			expect(bounds_of(handle).hi <
			       size * (bounds_power(i % 2 == 0 ? 26 : 25) + bounds_power(14)),
			       "a limb of a pair is too large");
}

static void pair_products()
{
	struct pair a = pair_any(10), b = pair_any(2), c;
	struct fast_number x, y;

	pair_mul(&c, &a, &b);
	is_pair(c, 1);
	pair_store(&x, &y, &c);
	limbs_below(x, 51, 41);
	limbs_below(y, 51, 41);
	pair_sqr(&c, &b);
	is_pair(c, 1);
	pair_mul_small(&c, &a, (1 << 20) - 1);
	is_pair(c, 1);
}

static void pair_points()
{
	struct windows_pair::point p = { pair_any(1), pair_any(1), pair_any(1), pair_any(1) };
	struct windows_pair::factors q = { pair_any(3), pair_any(2), pair_any(1), pair_any(1) };

	windows_pair::add(&p, &q);
	is_pair(p.x, 1);
	is_pair(p.y, 1);
	is_pair(p.z, 1);
	is_pair(p.t, 1);
}

/* --- fast_eight.h ---------------------------------------------------------------------------- */

static struct eight eight_any()
{
	const struct fast_number n = product_any();
	struct eight a;

	eight_splat(&a, &n);
	return a;
}

static void is_eight(const struct eight &a)
{
	for (const struct words &limb : a.limb)
		expect(bounds_of(limb.all[0].handle).hi < bounds_power(51) + bounds_power(18),
		       "a limb of eight is too large");
}

static void eight_products()
{
	struct eight a = eight_any(), b = eight_any(), c;
	struct columns x, y;

	eight_mul(&c, &a, &b);
	is_eight(c);
	eight_sqr(&c, &a);
	is_eight(c);
	/* Products may be added and subtracted before the carries are propagated. */
	eight_times(&x, &a, &b);
	eight_times(&y, &b, &a);
	eight_sum(&x, &x, &x);
	eight_difference(&x, &x, &y);
	eight_carry(&c, &x);
	is_eight(c);
	eight_reduce(&c);
}

static void eight_sums()
{
	const struct eight_points any = { eight_any(), eight_any(), eight_any(), eight_any() };
	const struct eight_niels niels = { any.minus, any.plus, any.t };
	struct eight_points p[4] = { any, any, any, any };

	eight_add_points(&p[0], &any);
	eight_double(&p[1]);
	eight_add_niels(&p[2], &niels, 0);
	eight_add_niels(&p[3], &niels, 255);
	for (const struct eight_points &sum : p) {
		is_eight(sum.minus);
		is_eight(sum.plus);
		is_eight(sum.z);
		is_eight(sum.t);
	}
}

/* --- quad_avx2.c ----------------------------------------------------------------------------- */

/* A signed 50-bit limb of a 2,048-bit number. The last has only 48 bits and a carry. */
static bounded_double quad_limb(size_t i)
{
	const exact most = i + 1 < QUAD_LIMBS ? bounds_power(49) + bounds_power(12) :
	                                        bounds_power(48) + 1;

	return i < QUAD_LIMBS ? bounded_double::of(bounds_any({ -most, most }, true, 0)) :
	                        bounded_double(0);
}

static void quad_any(struct quad_splat *out)
{
	for (size_t i = 0; i < QUAD_LIMBS; i++) {
		out->limb[i][0] = quad_limb(i);
		for (size_t k = 1; k < QUAD_LANES; k++)
			out->limb[i][k] = out->limb[i][0];
	}
}

static void quad_products()
{
	static struct quad_prime p;
	static struct quad_number a, b, c;
	struct quad_number *const out[QUAD_LANES] = { &c, &c, &c, &c };
	const struct quad_number *const x[QUAD_LANES] = { &a, &a, &a, &a };
	const struct quad_number *const y[QUAD_LANES] = { &b, &b, &b, &b };

	quad_any(&p.p);
	quad_any(&p.above_four);
	quad_any(&p.above_one);
	p.p_inv = bounded_double::of(bounds_any({ -bounds_power(49), bounds_power(49) }, true, 0));
	for (size_t i = 0; i < QUAD_ROOM; i++) {
		a.limb[i] = quad_limb(i);
		b.limb[i] = quad_limb(i);
	}
	quads::quad_constants(&p.constants);
	for (int is_square = 0; is_square < 2; is_square++) {
		if (is_square)
			quads::quad_squares(&p, out, x);
		else
			quads::quad_products(&p, out, x, y);
		for (size_t i = 0; i < QUAD_LIMBS; i++) {
			range r = bounds_of_real(c.limb[i].handle);

			expect(r.lo >= -bounds_power(49) - bounds_power(12) &&
			       r.hi <= bounds_power(49) + bounds_power(12), "a limb of 50 bits is too large");
		}
	}
}

/* Runs the proofs whose names contain the argument, or all of them. */
int main(int argc, char **argv)
{
	only = argc > 1 ? argv[1] : "";
	prove("products_of_lanes_have_size_1", lanes_products);
	prove("lanes_are_compared_and_stored_without_overflow", lanes_forms);
	prove("sums_of_points_in_lanes_have_size_1", lanes_points);
	prove("factors_may_have_limbs_up_to_2_to_the_54", field_products);
	prove("point_operations_keep_the_limb_bounds", field_points);
	prove("encodings_are_read_in_lanes", lanes_read);
	prove("encodings_are_written_in_lanes", lanes_written);
	prove("sums_of_secret_multiples_have_size_1", lanes_secret_sums);
	prove("points_of_signatures_are_read_in_lanes", lanes_subsets);
	prove("products_of_pairs_have_size_1", pair_products);
	prove("sums_of_points_in_pairs_have_size_1", pair_points);
	prove("products_in_eight_lanes_keep_the_limb_bounds", eight_products);
	prove("point_sums_in_eight_lanes_keep_the_limb_bounds", eight_sums);
	prove("products_of_2048_bits_keep_the_limb_bounds", quad_products);
	printf("%u passed, %u failed\n", passed, failed);
	return failed > 0;
}
