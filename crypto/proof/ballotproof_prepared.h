/*
 * ballotproof_prepared.h: the precomputed state of the ballot prover (protocol-ballotproof.md §7).
 * ballotproof_prepare.c fills it and ballotproof_prove.c consumes it.  Only they and tests include
 * this header.
 *
 * Invariant: the struct is at the start of the caller's locked memory, followed by the arrays that
 * it points to.  is_ready is set only after the points have been checked against the secrets.  It
 * is cleared before anything is used, so a preparation serves one ballot only.
 */
#ifndef KALPIS_PROOF_BALLOTPROOF_PREPARED_H
#define KALPIS_PROOF_BALLOTPROOF_PREPARED_H

#include "crypto/proof/ballotproof_impl.h"

/* The points that follow those of the ciphertexts and bits.  prepare_bits relies on the order of
 * the first three. */
enum ballotproof_prepared_point {
	PREPARED_BLIND_B,  /* r_B·h */
	PREPARED_BLIND_C,  /* r_C·h */
	PREPARED_A,
	PREPARED_D,
	PREPARED_T1,
	PREPARED_S_Y,      /* s·y */
	PREPARED_POINTS
};

/* The encodings kept per ciphertext: alpha = r_i·g, and beta for the plaintexts 0 and 1. */
enum { PREPARED_ALPHA, PREPARED_ZERO, PREPARED_ONE, PREPARED_ENCODINGS };

struct ballotproof_prepared {
	struct element y;                  /* the election public key that was used */
	uint8_t layout[HASH512_BYTES];     /* digest of the ballot layout that was used */
	size_t len;                        /* size of the struct and its arrays, in scalars */
	bool is_ready;
	bool is_wrong;                     /* a fault check has failed */
	size_t done;                       /* ciphertexts, then bits, prepared so far */
	uint8_t seed[HASH512_BYTES];       /* all nonces are derived from it */
	struct scalar r_b;                 /* r_b to r_d blind the commitments B, A, C and D */
	struct scalar r_a;
	struct scalar r_c;
	struct scalar r_d;
	struct scalar s;                   /* the nonce of T_1 = s·g */
	struct scalar *a;                  /* N masks, one per bit */
	struct scalar *r;                  /* M nonces, one per ciphertext */
	struct element *r_g;               /* M: r_i·g */
	struct element *r_y;               /* M: r_i·y */
	struct element *a_g;               /* N: a_k·G_k */
	struct element *rest;              /* PREPARED_POINTS */
	uint8_t *encoded;                  /* PREPARED_ENCODINGS per ciphertext, then those of rest */
	struct element sums[2];            /* D, and the expected checksum of all points */
	struct element all_b;              /* r_B·h + Σ G_k: B, if all bits were 1 */
	struct element all_c;              /* r_C·h + Σ a_k·G_k: C, if all bits were 0 */

	/* Filled in when the ballot is made. */
	struct scalar rho;                            /* rho and x are the Fiat-Shamir challenges */
	struct scalar x;
	uint8_t again[3 * GROUP_ELEMENT_BYTES_MAX];   /* B, C and T_2, computed a second way */
	uint8_t bits[BALLOTLAYOUT_BITS_MAX];
	uint8_t packed[(BALLOTLAYOUT_BITS_MAX + 7) / 8];   /* `bits`, eight to a byte, for hashing */
};

/*
 * Derives all nonces from fresh randomness, the device's secret and the data already hashed into h,
 * which must be unique to this ballot.  p is zeroed memory of ballotproof_secrets_len scalars.  h
 * is wiped.
 */
void ballotproof_prepared_draw(struct ballotproof_prepared *p,
                               const struct ballotproof_setup *setup, struct hash *h,
                               const uint8_t *device, size_t device_len);

/* out = k * bases[index].  The index, which selects the method, is public. */
void ballotproof_prepared_mul(const struct ballotproof_setup *setup, struct element *out,
                              size_t index, const struct scalar *k);
/* *sum += factor * k.  The factor is public, and usually 1. */
void ballotproof_prepared_weigh(const struct group *g, struct scalar *sum, const struct scalar *k,
                                uint64_t factor);
/* One of the encodings of ciphertext i. */
uint8_t *ballotproof_prepared_encoding(const struct ballotproof_prepared *p, const struct group *g,
                                       size_t i, size_t which);

/* Makes the ballot for p->bits.  This consumes the preparation, but does not wipe it.  ST_AGAIN:
 * the challenge rho or x is 0. */
MUST_USE enum status ballotproof_prepared_prove(struct ballotproof_prepared *p,
                                                uint8_t *ciphertexts, uint8_t *proof,
                                                uint8_t *openings,
                                                const struct ballotproof_setup *setup,
                                                const uint8_t ctx[static BALLOTPROOF_CTX_BYTES],
                                                const uint64_t *values);
/* Fault check: is every byte of the ballot just made from p correct?  Constant time. */
MUST_USE bool ballotproof_prepared_agrees(const struct ballotproof_prepared *p,
                                          const struct ballotproof_setup *setup,
                                          const uint8_t ctx[static BALLOTPROOF_CTX_BYTES],
                                          const uint8_t *ciphertexts, const uint8_t *proof);

#endif
