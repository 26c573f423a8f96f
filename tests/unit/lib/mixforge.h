/*
 * mixforge.h: forges mix steps ("layers") of a small election, and checks each equation of
 * protocol-mix.md 4 separately.
 *
 * Invariant: the forger knows all keys and all randomness, and satisfies as many equations as it
 * can. If only one equation catches a forgery, a verifier without it would accept the forgery.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_MIXFORGE_H
#define KALPIS_TESTS_UNIT_LIB_MIXFORGE_H

#include "crypto/mix/mix_impl.h"

enum { MIXFORGE_TRUSTEES = 5, MIXFORGE_LAYERS = 3, MIXFORGE_MAX = 64 };

enum mixforge_lie {
	MIXFORGE_HONEST,           /* below, (n) is the equation that fails; v0, v1 are plaintexts */
	MIXFORGE_NO_PERMUTATION,   /* one place is committed to twice */
	MIXFORGE_DOUBLED,          /* one ballot twice, another lost */
	MIXFORGE_UNCOUNTED,        /* (1): v0 and v1 become v0 / 2 and 2 v1 */
	MIXFORGE_BLENDED,          /* (2): v0 - v1 and 2 v1 */
	MIXFORGE_UNTIED,           /* (3): another number and 0 */
	MIXFORGE_ALPHA,            /* (4): g is added to a ciphertext's first half */
	MIXFORGE_BETA,             /* (5): one number + 1 */
	MIXFORGE_SWAPPED,          /* (5): two ciphertexts swap their second halves */
	MIXFORGE_WRONG_KEY,        /* (6): another share of the key */
	MIXFORGE_UNCHAINED,        /* (7): as BLENDED, with the right end of the chain */
	MIXFORGE_LIES              /* the number of these values */
};

struct mixforge {
	struct mix_statement s;
	struct scalar x[MIXFORGE_TRUSTEES];      /* shares of the key */
	struct element keys[MIXFORGE_TRUSTEES];  /* the trustees' verification keys */
	struct element y;                        /* the election public key */
	struct element bases[MIXFORGE_MAX + 1];
	uint8_t election_id[MIX_HASH_BYTES];
	uint8_t end[MIX_HASH_BYTES];             /* id of the block that ended voting */
	uint8_t inputs[MIXFORGE_MAX * MIX_CIPHERTEXT_BYTES];
	struct scalar opening[MIXFORGE_MAX];     /* the inputs' randomness */
	struct scalar number[MIXFORGE_MAX];      /* the inputs' plaintexts */
	uint8_t layer[MIXFORGE_MAX * (MIX_ROW_BYTES + 4) + MIX_HEAD_BYTES];
};

/* Makes keys for trustees 1 to 5, of whom 1, 3 and 4 mix, and sets f->s to an empty first step. */
void mixforge_init(struct mixforge *f);
/* Sets the input of step `layer` to these numbers, encrypted under the key that remains then. */
void mixforge_inputs(struct mixforge *f, uint8_t layer, const uint32_t *numbers, size_t len);
/* Makes the step for f->s in f->layer. A forgery needs at least two inputs. */
void mixforge_make(struct mixforge *f, enum mixforge_lie lie);
/* Bit i: equation (i) of the document does not hold. */
unsigned int mixforge_fails(const struct mixforge *f);

#endif
