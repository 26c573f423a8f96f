/*
 * fast.h: our own arithmetic for ristretto255, on libdecaf's representation of points
 * (group_decaf.c).
 *
 * libdecaf stores a point as x, y, z, t with -x^2 + y^2 = z^2 + 121665 t^2 and xy = zt, each in
 * five limbs of 51 bits, so points pass freely between both implementations.  fast_trial.c tests
 * this at start-up, and falls back to libdecaf if it does not hold.
 *
 * A backend uses portable C, AVX2 or AVX-512 IFMA.  A "sum" is a multi-scalar
 * multiplication, by Pippenger's bucket method or, with few terms, by Straus's method.  A "term" is
 * one of its point-scalar pairs.  A "window" is a run of a scalar's bits that forms one digit.
 *
 * tests/bounds/ proves the limb bounds that these files state.
 *
 * These functions are constant-time: comb_make, comb_mul, secret_sums, fast_point_add_secret, those
 * of struct fast_secret, and fast_scalar_* except for fast_scalar_mul_var and fast_scalar_center.
 * Use the others on public data only.
 */
#ifndef KALPIS_GROUP_FAST_H
#define KALPIS_GROUP_FAST_H

#include "crypto/group/fast/fast_field.h"

#include <stddef.h>

enum {
	FAST_D = 121665,      /* the curve constant d */
	FAST_LANES = 8,       /* points decoded in one call */
	FAST_WINDOWS = 8,     /* windows processed in parallel */
	FAST_BITS_MAX = 14,   /* maximum window width */
	FAST_WORDS = 5,       /* 64-bit words of a term's scalar */
	FAST_SECRET_MAX = 32, /* terms in one call of secret_sums */
	FAST_COMB_BYTES = 30720,
	FAST_FEW_BYTES = 1440 /* workspace per term for `few` */
};

/* Padded to libdecaf's size, but without its alignment requirement. */
struct fast_padded {
	struct fast_number n;
	uint64_t unused[3];
};

/* The same layout as libdecaf's point. */
struct fast_point {
	struct fast_padded x, y, z, t;
};

/*
 * One term: an affine point in Niels form (y - x, y + x, 2dt), with limbs in the backend's
 * representation, and twice the scalar, in two's complement.
 */
struct fast_term {
	union {
		struct fast_number number[3];
		double limb[3][5];
	} point;
	uint64_t twice[FAST_WORDS];
};

/* The input and workspace of the bucket method. */
struct fast_windows {
	const struct fast_term *terms;
	size_t len;
	size_t bits;       /* window width: 2..FAST_BITS_MAX */
	void *buckets;     /* 2^(bits - 1) + 1 buckets for each lane */
};

/* A backend: portable, or using instructions that only some processors have. */
struct fast_backend {
	const char *name;
	size_t lanes;      /* windows processed in parallel: at most FAST_WINDOWS */
	size_t terms_min;  /* with fewer terms, group_msm.c is faster without this backend */
	/* Decodes len <= FAST_LANES points (RFC 9496, 4.3.1).  Bit i of the result is set if bytes[i]
	 * is valid, and *out[i] is then its point. */
	uint32_t (*read)(struct fast_point *const out[], const uint8_t *const bytes[], size_t len);
	/* Stores a term's point, given as y - x, y + x and 2dt. */
	void (*prepare)(struct fast_term *out, const struct fast_number niels[3]);
	/* For each i < lanes, sums[i] = the sum over all terms of the point times digit first + i of
	 * its scalar. */
	void (*windows)(struct fast_point sums[FAST_WINDOWS], const struct fast_windows *w,
	                size_t first);
	/* *out = the sum of at most few_max terms, by Straus's method, which is faster than the bucket
	 * method for so few.  few_max is 0 if the backend lacks this function.  work has (len + 3) *
	 * FAST_FEW_BYTES bytes. */
	void (*few)(struct fast_point *out, const struct fast_term *terms, size_t len, void *work);
	size_t few_max;
	/* Fixed-base multiplication in constant time.  comb_make builds a table of FAST_COMB_BYTES, and
	 * comb_mul multiplies by a scalar below the group order.  NULL: libdecaf is used instead. */
	void (*comb_make)(void *table, const struct fast_point *base);
	void (*comb_mul)(struct fast_point *out, const void *table, const uint64_t k[4]);
	/* sums[j] = the sum of k[i] * a[i] over the i with i % 4 = j, in constant time.  len is at most
	 * FAST_SECRET_MAX, and the scalars are below the group order.  NULL if comb_mul is. */
	void (*secret_sums)(struct fast_point sums[4], const uint64_t *const k[],
	                    const struct fast_point *const a[], size_t len);
};

extern const struct fast_backend fast_portable;
/* NULL if the processor or the compiler lacks the instructions. */
const struct fast_backend *fast_avx2(void);
const struct fast_backend *fast_ifma(void);

uint32_t fast_read_portable(struct fast_point *const out[], const uint8_t *const bytes[],
                            size_t len);
void fast_prepare_plain(struct fast_term *out, const struct fast_number niels[3]);
void fast_windows_plain(struct fast_point sums[FAST_WINDOWS], const struct fast_windows *w,
                        size_t first);
uint32_t fast_read_avx2(struct fast_point *const out[], const uint8_t *const bytes[], size_t len);

void fast_few_avx2(struct fast_point *out, const struct fast_term *terms, size_t len, void *work);
void fast_secret_sums_avx2(struct fast_point sums[4], const uint64_t *const k[],
                           const struct fast_point *const a[], size_t len);
void fast_comb_make_avx2(void *table, const struct fast_point *base);
void fast_comb_mul_avx2(struct fast_point *out, const void *table, const uint64_t k[4]);

/* Constant-time batch operations, which only some backends have. */
struct fast_secret {
	/* Encodes len points, in 32 bytes each. */
	void (*write_all)(uint8_t *bytes, const struct fast_point *a, size_t len);
	/* Computes four sums: of the a[i] whose bit is 1, of the other a[i], and the same two for b. */
	void (*sum_by_bit)(struct fast_point sums[4], const struct fast_point *a,
	             const struct fast_point *b, const uint8_t *bits, size_t len);
};
/* The backend's constant-time batch operations; NULL if it has none, so that libdecaf is used. */
const struct fast_secret *fast_secret_of(const struct fast_backend *backend);
void fast_sum_by_bit_avx2(struct fast_point sums[4], const struct fast_point *a,
                    const struct fast_point *b, const uint8_t *bits, size_t len);

/* The backend that crypto_init or group_arithmetic_choose selected; NULL: libdecaf does
 * everything. */
const struct fast_backend *fast_chosen(void);
const struct fast_secret *fast_secret(void);
/* The selected backend's comb_mul table for the generator; NULL if it has none. */
const void *fast_base(void);
/* Records the selected backend, its batch operations and its table for the generator; each may be
 * NULL.  Only fast_trial.c should call it. */
void fast_choose(const struct fast_backend *backend, const struct fast_secret *ops,
                 const void *table);
/* fast_init selects the fastest backend whose results agree with libdecaf's. fast_try_backend
 * selects the given one if its results agree. */
void fast_init(void);
bool fast_try_backend(const struct fast_backend *backend);

/*
 * An addition chain for a^((p - 5) / 8).  The exponent is 2^252 - 3: 250 one bits, then 01.  Each
 * step squares the running value `squares` times, and then multiplies it by a or, with uses_kept,
 * by the last value that was kept.
 */
struct fast_step {
	uint8_t squares;
	bool uses_kept;
	bool is_kept;          /* keep this step's result for later steps */
};

static const struct fast_step FAST_STEPS[] = {
	{ 1, false, true },                                                   /* exponent: 2 one bits */
	{ 2, true, false }, { 1, false, true },                               /* 5 one bits */
	{ 5, true, true },                                                    /* 10 one bits */
	{ 10, true, false }, { 10, true, false }, { 10, true, false }, { 10, true, true },
	{ 50, true, false }, { 50, true, false }, { 50, true, false }, { 50, true, false },
	{ 2, false, false }
};
enum { FAST_STEPS_LEN = sizeof(FAST_STEPS) / sizeof(FAST_STEPS[0]) };

/* In place: fast_power computes a^((p - 5) / 8), and fast_invert 1 / a. */
void fast_power(struct fast_number *a);
void fast_power_many(struct fast_number *a, size_t len);   /* for each of len numbers */
void fast_invert(struct fast_number *a);

void fast_point_identity(struct fast_point *out);
void fast_point_add(struct fast_point *out, const struct fast_point *a, const struct fast_point *b);
/* Addition in constant time. */
void fast_point_add_secret(struct fast_point *out, const struct fast_point *a,
                           const struct fast_point *b);
void fast_point_sub(struct fast_point *out, const struct fast_point *a, const struct fast_point *b);
void fast_point_dbl(struct fast_point *out, const struct fast_point *a);
/* Computes a 64-bit tag for each point.  Points that represent the same group element get the same
 * tag, and other points almost never do. */
void fast_point_tags(uint64_t *out, const struct fast_point *a, size_t len);

/* Booth recoding (1951): a signed digit in -2^(bits - 1) .. 2^(bits - 1).  It depends only on the
 * window's bits and the bit below them, so no carry is needed. */
static inline int32_t fast_digit(uint64_t bits_and_below, size_t bits)
{
	uint64_t v = bits_and_below & (((uint64_t)2 << bits) - 1);

	return (int32_t)((v + 1) >> 1) - (int32_t)(v >> bits << bits);
}

/* Extracts from a term's scalar the bits of `digits` digits, starting at digit `first`, with the
 * bit below them: at most 64 bits. */
static inline uint64_t fast_digits(const struct fast_term *t, size_t first, size_t bits,
                                   size_t digits)
{
	size_t at = first * bits;
	size_t word = at / 64, shift = at % 64;
	uint64_t v;

	if (word >= FAST_WORDS)
		return 0;
	v = t->twice[word] >> shift;
	if (shift > 0 && word + 1 < FAST_WORDS)
		v |= t->twice[word + 1] << (64 - shift);
	return v & (((uint64_t)2 << digits * bits) - 1);
}

/* Converts the points to the backend's form and stores them in the terms, whose scalars stay
 * untouched.  With are_public, it saves work on points that already have z = 1. */
void fast_put_points(const struct fast_backend *backend, struct fast_term *terms,
                     const struct fast_point *a, size_t len, bool are_public);
/* Arithmetic modulo the group order, for reduced a and b.  Constant-time, except for the _var
 * function, which is faster if a has at most 128 bits. */
void fast_scalar_mul(uint64_t out[4], const uint64_t a[4], const uint64_t b[4]);
void fast_scalar_mul_var(uint64_t out[4], const uint64_t a[4], const uint64_t b[4]);
void fast_scalar_add(uint64_t out[4], const uint64_t a[4], const uint64_t b[4]);
void fast_scalar_sub(uint64_t out[4], const uint64_t a[4], const uint64_t b[4]);
/* Both read little-endian bytes.  fast_scalar_load returns false unless the number is below the
 * group order; fast_scalar_wide reduces it. */
bool fast_scalar_load(uint64_t out[4], const uint8_t bytes[32]);
void fast_scalar_wide(uint64_t out[4], const uint8_t bytes[64]);
/* The signed representative of k, in two's complement: k minus the group order if k has more than
 * 251 bits, and k otherwise.  A random scalar then has 251 bits and a sign. */
void fast_scalar_center(uint64_t out[5], const uint64_t k[4]);

/* fast_sum in two steps: prepare the terms k[i] * a[i], then add them up. */
void fast_put_terms(const struct fast_backend *backend, struct fast_term *terms, const uint64_t *k,
                    size_t stride, const struct fast_point *a, size_t len);
bool fast_sum_terms(const struct fast_backend *backend, struct fast_point *out,
                    const struct fast_term *terms, size_t len, void *work, size_t work_bytes);
/*
 * *out = the sum of k[i] * a[i].  Scalar i is the four words that begin at k[i * stride].  work is
 * aligned to 64 bytes.  Returns false, and does nothing, if work is too small; fast_sum_bytes gives
 * a sufficient size.
 */
size_t fast_sum_bytes(const struct fast_backend *backend, size_t len);
bool fast_sum(const struct fast_backend *backend, struct fast_point *out, const uint64_t *k,
              size_t stride, const struct fast_point *a, size_t len, void *work, size_t work_bytes);

#endif
