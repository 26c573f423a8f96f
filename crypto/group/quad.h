/*
 * quad.h: four multiplications modulo a 2,048-bit prime in parallel, with AVX2 and FMA.
 *
 * A number has 41 signed limbs of 50 bits, each an integer held in a double.  As in fast_lanes.h,
 * one FMA gives the upper half of a product of limbs, and a second one the exact remainder.  These
 * are Montgomery multiplications, with R = 2^2050.
 *
 * For public data only.  Invariant: limbs are at most 2^49 + 2^12 in magnitude, and numbers at most
 * p + p / 2^32.  A product of two such numbers meets the same bounds.
 *
 * With AVX-512 IFMA, a number has 40 unsigned limbs of 52 bits instead, and R = 2^2080.
 */
#ifndef KALPIS_GROUP_QUAD_H
#define KALPIS_GROUP_QUAD_H

#include "crypto/group/group_modp.h"

enum {
	QUAD_LANES = 4,
	QUAD_LIMBS = 41,
	QUAD_BITS = 50,             /* per limb */
	QUAD_IFMA_LIMBS = 40,
	QUAD_IFMA_BITS = 52,
	QUAD_COLUMNS = 2 * QUAD_LIMBS,
	QUAD_ROOM = 44              /* QUAD_LIMBS, rounded up to a multiple of 4 */
};

struct quad_number {
	double limb[QUAD_ROOM];
};

/* The initial values of a product's columns, which cancel the offsets of quad_avx2.c. */
struct quad_constants {
	uint64_t product[QUAD_COLUMNS];
	uint64_t square[QUAD_COLUMNS];
};

/* One number, broadcast to every lane. */
struct quad_splat {
	_Alignas(32) double limb[QUAD_LIMBS][QUAD_LANES];
};

/* Precomputed values for a prime. */
struct quad_prime {
	const struct modp *modp;
	bool is_ifma;
	size_t limbs, bits;         /* of a number, and of a limb */
	struct quad_number modulus;
	struct quad_constants constants;
	struct quad_splat p;
	double p_inv;               /* -1/p mod 2^50 */
	/* (k p + 1) / 2^200, for the k that makes it an integer.  Adding q times this value at limb 4
	 * replaces four low limbs that hold q, without waiting for a multiplication by p_inv.
	 * above_one does the same for one limb. */
	struct quad_splat above_four;
	struct quad_splat above_one;
	struct quad_number one;     /* R mod p */
	struct quad_number into;    /* the factors of quad_read and quad_write */
	struct quad_number out_of;
};

/* The precomputed values for the group's prime.  NULL if this code does not support the prime or
 * the processor, if the self-test has failed, or if the selected arithmetic backend is the portable
 * code or the library. The values are computed and tested on first use, in any thread. */
const struct quad_prime *quad_prime_of(const struct group *g);

/*
 * A queue that collects multiplications until there are four.  The results are the same as if each
 * ran immediately, because using a pending result runs the queue first.  Operands must not move
 * until quad_end.
 */
struct quad {
	const struct quad_prime *prime;
	size_t len;
	struct quad_number *out[QUAD_LANES];
	const struct quad_number *a[QUAD_LANES];
	const struct quad_number *b[QUAD_LANES];
	struct quad_number unused;   /* takes the products of empty lanes */
};

void quad_begin(struct quad *q, const struct quad_prime *prime);
void quad_mul(struct quad *q, struct quad_number *out, const struct quad_number *a,
              const struct quad_number *b);
void quad_copy(struct quad *q, struct quad_number *out, const struct quad_number *a);
void quad_end(struct quad *q);   /* runs the multiplications that are still queued */

/* Converts a group element, or a number whose group membership has not been checked yet. */
void quad_read(struct quad *q, struct quad_number *out, const struct element *a);
/* Converts the len numbers a[i] back to elements.  This overwrites the a[i], and leaves the queue
 * empty. */
void quad_write(struct quad *q, struct element *const out[], struct quad_number *const a[],
                size_t len);

/* Implemented in quad_avx2.c, and usable only if quad_is_supported.  out[i] = a[i] * b[i] / R. */
bool quad_is_supported(void);
void quad_constants(struct quad_constants *c);
void quad_products(const struct quad_prime *prime, struct quad_number *const out[QUAD_LANES],
                   const struct quad_number *const a[QUAD_LANES],
                   const struct quad_number *const b[QUAD_LANES]);
void quad_squares(const struct quad_prime *prime, struct quad_number *const out[QUAD_LANES],
                  const struct quad_number *const a[QUAD_LANES]);

/* Runs a queue whose unused lanes have been filled.  Usable only with the `ifma` backend. */
void quad_ifma_products(const struct quad *q);

#endif
