/*
 * mix_impl.h: internals shared by the prover and the verifier of a mix step.  Only crypto/mix/ and
 * its tests include it.
 *
 * Invariant: the hashes cover the step's encoded bytes, in the order of protocol-mix.md 3.
 */
#ifndef KALPIS_MIX_MIX_IMPL_H
#define KALPIS_MIX_MIX_IMPL_H

#include "crypto/hash.h"
#include "crypto/mix/mix.h"
#include "crypto/transcript.h"

/* The size of an encoded point or scalar; the head's points t1..t6 and its responses s1..s5. */
enum { MIX_PART_BYTES = 32, MIX_ELEMENTS = 6, MIX_ANSWERS = 5 };

/* The fields of a row, in their order.  An encoded mix step has one row for each ballot. */
enum mix_part { MIX_ALPHA, MIX_BETA, MIX_C, MIX_CHAIN, MIX_T, MIX_S_CHAIN, MIX_S_U };

/* The step's place in its turn: its trustee and keys, derived from the statement. */
struct mix_place {
	uint8_t trustee;
	bool is_last;
	struct scalar lambda;     /* the trustee's Lagrange coefficient */
	struct element before;    /* K: the public key before this step */
	struct element after;     /* K': the key after it; the identity only in the last step */
	const struct element *part;   /* Y_j: the trustee's public key share */
};

MUST_USE enum status mix_place_of(struct mix_place *p, const struct mix_statement *s);

/* Bytes of one ballot in a list of inputs or at the start of a row. */
static inline size_t mix_ballot_bytes(const struct mix_statement *s)
{
	return (size_t)s->width * MIX_CIPHERTEXT_BYTES;
}

static inline size_t mix_row_bytes(const struct mix_statement *s)
{
	return MIX_ROW_BYTES - MIX_CIPHERTEXT_BYTES + mix_ballot_bytes(s);
}

/* The byte offset of a row's field in the encoded step.  MIX_ALPHA and MIX_BETA locate the row's
 * first output ciphertext; its other outputs follow that one. */
static inline size_t mix_offset(const struct mix_statement *s, size_t row, enum mix_part part)
{
	return row * mix_row_bytes(s) + (size_t)part * MIX_PART_BYTES +
	       (part > MIX_BETA ? mix_ballot_bytes(s) - MIX_CIPHERTEXT_BYTES : 0);
}

static inline const uint8_t *mix_at(const struct mix_statement *s, const uint8_t *layer, size_t row,
                                    enum mix_part part)
{
	return layer + mix_offset(s, row, part);
}

static inline const uint8_t *mix_head(const struct mix_statement *s, const uint8_t *layer)
{
	return layer + s->len * mix_row_bytes(s);
}

/* Hashes the statement: the fields of the digest D, up to the last input. */
void mix_hash_statement(struct hash *h, const struct mix_statement *s, const struct mix_place *p);
/* The digest D, the weights u_i (i counts from 1), and the challenge x. */
void mix_digest(uint8_t d[static HASH512_BYTES], const struct mix_statement *s,
                const struct mix_place *p, const uint8_t *layer);
void mix_weight(const struct group *g, struct scalar *u, const uint8_t d[static HASH512_BYTES],
                size_t i);
void mix_challenge(const struct mix_statement *s, struct scalar *x,
                   const uint8_t d[static HASH512_BYTES], const uint8_t *layer);
/* z^0 .. z^(w-1): the factors that fold a ballot's ciphertexts into one (protocol-mix.md 7.3). */
void mix_fold_factors(const struct mix_statement *s, struct scalar z[static MIX_WIDTH_MAX],
                      const uint8_t d[static HASH512_BYTES]);

/* The hash state from which a step's nonces are derived.  Those needed before the digest D is known
 * use d_len = 0; later ones also hash D. */
struct mix_draw {
	struct transcript begun;
};

void mix_draw_from(struct mix_draw *from, const struct mix_statement *s, const struct mix_place *p,
                   const struct scalar *x, const void *d, size_t d_len);
/* Derives nonce i of the kind that `what` names. */
void mix_draw(struct scalar *out, const struct mix_draw *from, const char *what, size_t i);
/* order[i] is the input that becomes row i. */
void mix_order(const struct group *g, uint16_t *order, const struct mix_draw *from, size_t len);

#endif
