/*
 * mix.h: one step of the verifiable decryption mixnet (protocol-mix.md), called a "layer" here.  A
 * trustee shuffles a list of ciphertexts, re-encrypts them and removes its share of the key, with
 * one proof for all of that.  The t trustees who mix are the "members" of a "turn".  After the last
 * member's step no key is left, and the plaintext numbers can be read.
 *
 * The keys before and after a step, and its trustee, are computed from the public statement.  They
 * are never read from the step itself.
 *
 * Encoding of a step, for N ballots of w ciphertexts each:
 *   N rows       w times alpha' beta', then c c^ t^ s^ s', 32 bytes each
 *   a head       t1 .. t6 s1 .. s5, 32 bytes each
 *   N w numbers  u32, big-endian; only in the last step
 *
 * Invariant: the verifier accepts one encoding of each step.  The identity is valid in a row.
 */
#ifndef KALPIS_MIX_MIX_H
#define KALPIS_MIX_MIX_H

#include "crypto/group/dlog.h"
#include "crypto/group/group.h"

enum {
	MIX_LIST_MAX = 4096,           /* ballots in a list */
	MIX_WIDE_LIST_MAX = 1024,      /* the same if they have more than one ciphertext */
	MIX_WIDTH_MAX = 8,             /* ciphertexts of one ballot */
	MIX_HASH_BYTES = 32,
	MIX_CIPHERTEXT_BYTES = 64,     /* alpha beta */
	MIX_ROW_BYTES = 224,           /* with one ciphertext */
	MIX_HEAD_BYTES = 352,
	MIX_BYTES_MAX = MIX_LIST_MAX * (MIX_ROW_BYTES + 4) + MIX_HEAD_BYTES
};

_Static_assert(MIX_WIDE_LIST_MAX * (MIX_ROW_BYTES + (MIX_CIPHERTEXT_BYTES + 4) * MIX_WIDTH_MAX) <=
               MIX_BYTES_MAX, "a step with wide ballots also fits MIX_BYTES_MAX");

static inline size_t mix_list_max(unsigned int width)
{
	return width == 1 ? MIX_LIST_MAX : MIX_WIDE_LIST_MAX;
}

/* The public statement of a step.  Pointers are borrowed.  The group must be ristretto255. */
struct mix_statement {
	const struct group *g;
	const struct element *bases;   /* from mix_bases, for at least len ballots */
	const uint8_t *election_id;    /* MIX_HASH_BYTES */
	const uint8_t *end;            /* MIX_HASH_BYTES: id of the block that ended voting */
	const struct element *y;       /* the election public key */
	const struct element *keys;    /* trustee j's public key share Y_j is keys[j - 1] */
	uint32_t contest;
	uint32_t list;                 /* from 0 */
	uint8_t turn;                  /* from 0 */
	uint32_t members;              /* the mixers: bit j - 1 is trustee j */
	uint8_t layer;                 /* the step's position in the turn, from 0 */
	uint32_t bound;                /* S: every plaintext number is below it */
	uint8_t width;                 /* w: 1..MIX_WIDTH_MAX */
	const uint8_t *inputs;         /* w ciphertexts each: ballots, or mix_outputs */
	size_t len;                    /* N: 1..mix_list_max(w) */
	/* For a progress display; may be NULL.  mix_prove calls it twice for each ciphertext, and
	 * mix_find_numbers_var once. */
	void (*on_step)(void *ctx);
	void *step_ctx;
};

/* Writes the len + 1 independent generators F_0 .. F_len, which are the same for all elections.
 * ST_LIMIT: len is too large.  ST_INTERNAL: the group is not ristretto255. */
MUST_USE enum status mix_bases(struct element *bases, const struct group *g, size_t len);

/* mix_layers counts the steps of a turn.  mix_trustee gives a step's trustee, or 0 if there is no
 * such step. */
uint8_t mix_layers(uint32_t members);
uint8_t mix_trustee(uint32_t members, uint8_t layer);

/* The length of the encoded step. */
size_t mix_len(const struct mix_statement *s);

/* The workspace, aligned to 64 bytes, that one thread needs to prove or verify.  It can be
 * reused. */
size_t mix_room_bytes(const struct group *g);
/* The smaller workspace that verifying alone needs. */
size_t mix_verify_bytes(const struct group *g);

/*
 * Verifies a step.  ST_LIMIT: len, width, members or layer is out of range.  ST_FORMAT: the length
 * is not mix_len.  ST_ELEMENT, ST_SCALAR: an encoding is invalid, possibly of an input.  ST_KEY:
 * the members' public key shares do not combine to the election key y, or do so before the last
 * step.  ST_RANGE: a plaintext number is not below the bound.  ST_PROOF: the proof fails.
 */
MUST_USE enum status mix_verify_var(const struct mix_statement *s, const uint8_t *layer,
                                    size_t layer_len, void *room);

/* Extracts the output ciphertexts of a verified step, which are the next step's inputs. */
void mix_outputs(uint8_t *out, const struct mix_statement *s, const uint8_t *layer);
/* Reads plaintext number i % w of row i / w from a verified last step. */
uint32_t mix_number(const struct mix_statement *s, const uint8_t *layer, size_t i);

/*
 * mix_prove makes a step of mix_len bytes.  x is the trustee's secret key share.  All nonces are
 * derived from x, the statement and fresh random bytes, so every call gives a different step.
 * `secrets` is locked memory of mix_secret_bytes, which is wiped before the function returns.
 *
 * The last step of a turn still lacks its plaintext numbers: call mix_find_numbers_var.  Verify all
 * earlier steps first, and verify the new one before publishing it.  An invalid statement gives the
 * same errors as in mix_verify_var; ST_KEY also means that x is not this trustee's.  Constant time,
 * apart from the permutation (mix_draw.c).
 */
size_t mix_secret_bytes(void);
MUST_USE enum status mix_prove(uint8_t *layer, const struct mix_statement *s,
                               const struct scalar *x, void *secrets, void *room);

/* Fills in the plaintext numbers of a turn's last step, by solving discrete logarithms.  One table
 * d, sized by dlog_slots for the bound and the count of all numbers, serves all lists.  ST_RANGE: a
 * number is not below the bound. */
MUST_USE enum status mix_find_numbers_var(uint8_t *layer, const struct mix_statement *s,
                                          const struct dlog *d);

#endif
