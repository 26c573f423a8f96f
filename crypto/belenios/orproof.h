/*
 * orproof.h: disjunctive proofs about ElGamal ciphertexts: one of several encrypts a given number
 * (Belenios 2.0 specification §4.12, §4.13; Cramer, Damgard and Schoenmakers, CRYPTO '94).
 *
 * Case j says: its ciphertext encrypts m_j.  A proof is a challenge and a response for each case.
 * The commitments A_j = response*g + challenge*alpha, B_j = response*y + challenge*(beta - m_j*g)
 * are recomputed and hashed, and the challenges must add up to that hash.
 *
 * Invariant: a struct orproof_key's tables are of its y.  A prover does the same work whichever
 * case is true.
 */
#ifndef KALPIS_BELENIOS_ORPROOF_H
#define KALPIS_BELENIOS_ORPROOF_H

#include "crypto/belenios/belenios.h"
#include "crypto/group/elgamal.h"
#include "crypto/group/power.h"

enum { ORPROOF_CASES_MAX = 1024 };

/*
 * The election key with tables that speed up what is done with g and y alone.  Immutable after
 * orproof_key_init: threads may share it.
 */
struct orproof_key {
	const struct group *g;
	struct element y;
	struct power_table g_table;   /* in the caller's storage: public exponents */
	struct power_table y_table;
};

/* Elements of storage for the tables: a few MiB for both groups. */
size_t orproof_key_room(const struct group *g);
/* storage has orproof_key_room(g) elements and must outlive the key.  ST_IDENTITY: y is. */
MUST_USE enum status orproof_key_init(struct orproof_key *k, struct element *storage,
                                      const struct group *g, const struct element *y);

struct orproof_case {
	const struct ciphertext *ct;   /* borrowed */
	uint32_t m;
	/* For verifiers; NULL is always right.  ct is the sum of these two: multiples of theirs cost
	 * less than a third one's where other proofs are about them. */
	const struct ciphertext *two;
};

/*
 * Verifies many proofs, which are worked out together: cases about one ciphertext (one pointer)
 * share work, and so do all others where quad.h has a way.  Each proof is judged by itself.  Public
 * data.
 */
enum { ORPROOF_TOGETHER = POWER_SUMS_MAX / 2 };   /* cases */

/* A proof of which not all commitments have been hashed. */
struct orproof_open {
	struct hash h;
	struct scalar sum;    /* of its challenges */
	size_t number;
};

struct orproof_batch {
	const struct orproof_key *key;
	enum status st;       /* of the first proof that failed */
	size_t wrong;         /* its number */
	size_t proofs;        /* added so far */
	struct orproof_open open[ORPROOF_TOGETHER];
	size_t open_len;
	struct {
		size_t open;
		bool is_first, is_last;
		bool has_b;       /* not in a signature */
	} cases[ORPROOF_TOGETHER];
	size_t cases_len;
	struct power_base bases[POWER_BASES_MAX];
	size_t bases_len;
	struct power_sum sums[POWER_SUMS_MAX];   /* A and B of each case */
};

void orproof_batch_begin(struct orproof_batch *b, const struct orproof_key *k);
/*
 * Is one of the cases true?  prefix has been given the text of the challenge up to the bar before
 * A_0; it is not changed.  Proofs and ciphertexts are borrowed until the end.  ST_LIMIT: count
 * outside 1..ORPROOF_CASES_MAX; ST_PROOF: false.  ask_members: the ciphertexts may be candidates
 * (decimal.h): ST_ELEMENT unless all are in the group, whether or not the proof holds.
 */
void orproof_batch_add(struct orproof_batch *b, const struct hash *prefix,
                       const struct orproof_case *cases, size_t count,
                       const struct belenios_proof *proofs, bool ask_members);
/* Schnorr's proof for image = x * g, a member: A = response*g + challenge*image alone is hashed,
 * and that hash is the challenge. */
void orproof_batch_add_schnorr(struct orproof_batch *b, const struct hash *prefix,
                               const struct element *image, const struct belenios_proof *proof);
/* What the first of them that is refused gives by itself; *wrong is then its number, from 0. */
MUST_USE enum status orproof_batch_end(struct orproof_batch *b, size_t *wrong);

/*
 * Prove that case which is true; r is the randomness of its ciphertext.  which >= count, or a case
 * that is not true, gives proofs that do not verify.  Constant time in which and r.  ST_LIMIT.
 */
MUST_USE enum status orproof_prove(const struct orproof_key *k, struct belenios_proof *proofs,
                                   const struct hash *prefix, const struct orproof_case *cases,
                                   size_t count, size_t which, const struct scalar *r);

#endif
