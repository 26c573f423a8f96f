/*
 * mix_draw.c: derives the nonces and the permutation of a mix step (protocol-mix.md 5).
 *
 * Unlike the step's other secrets, the permutation is not handled in constant time.  It decides
 * which rows are read and written, so an attacker who observes this machine's memory accesses may
 * learn it.  Ballot secrecy needs only one honest mixer who is not observed.
 *
 * The prover derives every secret as H2S(`mix-secret`, x_j, P, E, fresh, label, u32 i). P is
 * H64(`mix-input`, the fields of D up to the last input beta). E is empty for the first group of
 * secrets: the permutation, the r_i and the k_i. For the second group, which consists of all later
 * secrets, E is D. fresh is 32 random bytes, drawn separately for each group. Two runs therefore
 * produce different steps, and no mask is ever used with two challenges. Deterministic masks could
 * repeat in a new turn, or after a hardware fault that changes the challenge. Hashing x_j and the
 * statement protects against a weak generator.
 */
#include "crypto/mem.h"
#include "crypto/mix/mix_impl.h"
#include "crypto/rng.h"

enum { FRESH_BYTES = 32 };

void mix_draw_from(struct mix_draw *from, const struct mix_statement *s, const struct mix_place *p,
                   const struct scalar *x, const void *d, size_t d_len)
{
	uint8_t input[HASH512_BYTES], fresh[FRESH_BYTES];
	struct hash h;

	hash512_purpose(&h, "mix-input");
	mix_hash_statement(&h, s, p);
	hash512_final(&h, input);
	transcript_init(&from->begun, s->g, "mix-secret");
	transcript_scalar(&from->begun, x);
	transcript_field(&from->begun, input, sizeof(input));
	transcript_field(&from->begun, d, d_len);
	/* Without fresh randomness, a hardware fault in one run could reuse the nonces with a
	 * different challenge, and the two responses would reveal the secret key share x
	 * (protocol-mix.md 5.2). */
	rng_bytes(fresh, sizeof(fresh));
	transcript_field(&from->begun, fresh, sizeof(fresh));
	mem_wipe(fresh, sizeof(fresh));
}

void mix_draw(struct scalar *out, const struct mix_draw *from, const char *what, size_t i)
{
	struct transcript t = from->begun;

	transcript_text(&t, what);
	transcript_u32(&t, (uint32_t)i);
	transcript_challenge(&t, out);
}

/* k modulo n.  The bias is below 2^-240. */
static size_t scalar_mod(const struct group *g, const struct scalar *k, size_t n)
{
	uint8_t bytes[MIX_PART_BYTES];
	size_t v = 0;

	group_scalar_encode(g, bytes, k);
	for (size_t i = sizeof(bytes); i-- > 0;)
		v = (v << 8 | bytes[i]) % n;
	mem_wipe(bytes, sizeof(bytes));
	return v;
}

/* The Fisher-Yates shuffle, in Durstenfeld's form (1964). */
void mix_order(const struct group *g, uint16_t *order, const struct mix_draw *from, size_t len)
{
	struct scalar k;

	for (size_t i = 0; i < len; i++)
		order[i] = (uint16_t)i;
	for (size_t i = len; i > 1; i--) {
		uint16_t last = order[i - 1];
		size_t at;

		mix_draw(&k, from, "place", i);
		at = scalar_mod(g, &k, i);
		order[i - 1] = order[at];
		order[at] = last;
	}
	mem_wipe(&k, sizeof(k));
}
