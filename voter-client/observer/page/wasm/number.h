/*
 * number.h: the field of integers modulo p = 2^255 - 19, and its encodings.
 *
 * The basic arithmetic comes from field_fused.h or field_whole.h; everything else is shared. Each
 * operation works on LANES elements in parallel. A set of lanes is a bit mask.
 */
#ifndef KALPIS_PAGE_NUMBER_H
#define KALPIS_PAGE_NUMBER_H

#ifdef __wasm_relaxed_simd__
#include "voter-client/observer/page/wasm/field_fused.h"
#else
#include "voter-client/observer/page/wasm/field_whole.h"
#endif

enum { ALL = (1 << LANES) - 1 };   /* the mask of all lanes */

/* Constants that curve_begin() initialises. Most are named as in RFC 9496 4.1; d2 is 2 * d. */
extern struct fe one, half, d, d2, sqrt_m1, sqrt_ad_minus_one, invsqrt_a_minus_d;
extern struct fe one_minus_d_sq, d_minus_one_sq;

struct fe fe_mul(const struct fe *a, const struct fe *b);
struct fe fe_sq(const struct fe *a);
/* a^(2^times) */
struct fe fe_sq_times(struct fe a, int times);
struct fe fe_neg(const struct fe *a);
/* Returns whichever of a and -a is non-negative (even) in the sense of RFC 9496. */
struct fe fe_abs(const struct fe *a);
/* a^((p - 5) / 8) */
struct fe fe_pow(const struct fe *a);
unsigned fe_is_equal(const struct fe *a, const struct fe *b);   /* the mask of equal lanes */

/* Copies one element into all lanes. */
struct fe fe_all(const struct number *a);
/* These decode the low 255 bits, little-endian: one input per lane, or one input for all lanes. */
struct fe fe_from_bytes(const uint8_t *const bytes[static LANES]);
struct fe fe_from_one(const uint8_t bytes[static 32]);
/* Writes the canonical encoding of the first lane. */
void fe_to_bytes(uint8_t bytes[static 32], const struct fe *a);

/* SQRT_RATIO_M1 of RFC 9496 4.2. Returns the mask of lanes in which u/v is a square. */
unsigned sqrt_ratio(struct fe *r, const struct fe *u, const struct fe *v);

uint64_t load_little(const uint8_t *bytes, size_t len);   /* little-endian; len <= 8 */
bool is_same(const uint8_t *a, const uint8_t *b);   /* compares 32 bytes, in variable time */

#endif
