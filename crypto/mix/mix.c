/*
 * mix.c: the public values of a mix step ("layer"), and its hashes (protocol-mix.md 1 to 3).
 */
#include "crypto/mix/mix_impl.h"

#include "crypto/group/shamir.h"
#include "crypto/transcript.h"

#include <assert.h>
#include <string.h>

enum { BASES_AT_ONCE = 8 };

/* --- generators ------------------------------------------------------------------------------- */

static enum status derive_base(uint8_t *encoded, const struct group *g, size_t i)
{
	static const char DST[] = "kalpis/v1/mix-generator";
	uint8_t wide[HASH512_BYTES];
	struct element base;
	enum status st;
	struct hash h;

	expand_start(&h);
	hash_field_text(&h, group_name(g));
	hash_field_u32(&h, (uint32_t)i);
	expand_finish(&h, wide, sizeof(wide), DST, sizeof(DST) - 1);
	if ((st = group_derive(g, &base, wide)) == ST_OK)
		group_encode(g, encoded, &base);
	return st;
}

/* Each generator is encoded and decoded again, because freshly decoded points have z = 1, which
 * makes multi-scalar multiplication cheaper. */
enum status mix_bases(struct element *bases, const struct group *g, size_t len)
{
	uint8_t encoded[BASES_AT_ONCE][MIX_PART_BYTES];
	const uint8_t *bytes[BASES_AT_ONCE];
	struct element *out[BASES_AT_ONCE];
	enum status st;

	if (len > MIX_LIST_MAX)
		return ST_LIMIT;
	if (!group_is_ristretto(g))
		return ST_INTERNAL;
	for (size_t at = 0; at <= len; at += BASES_AT_ONCE) {
		size_t n = len + 1 - at < BASES_AT_ONCE ? len + 1 - at : BASES_AT_ONCE;

		for (size_t i = 0; i < n; i++) {
			if ((st = derive_base(encoded[i], g, at + i)) != ST_OK)
				return st;
			bytes[i] = encoded[i];
			out[i] = &bases[at + i];
		}
		if ((st = group_decode_many_var(g, out, bytes, n)) != ST_OK)
			return st;
	}
	return ST_OK;
}

/* --- the mixers and their keys ---------------------------------------------------------------- */

/* Lists the members' numbers in ascending order, and returns how many there are. */
static uint8_t members_of(uint8_t out[static SHAMIR_MAX], uint32_t members)
{
	uint8_t len = 0;

	for (uint8_t j = 1; j <= SHAMIR_MAX; j++)
		if ((members >> (j - 1) & 1) != 0)
			out[len++] = j;
	return len;
}

uint8_t mix_layers(uint32_t members)
{
	uint8_t who[SHAMIR_MAX];

	return members_of(who, members);
}

uint8_t mix_trustee(uint32_t members, uint8_t layer)
{
	uint8_t who[SHAMIR_MAX];

	return layer < members_of(who, members) ? who[layer] : 0;
}

/* Computes the step's trustee, and the public keys before and after the step.  It subtracts every
 * member's Lagrange-weighted public key share from the election key y, not only those of earlier
 * members, so that each step detects shares that do not add up to y. */
enum status mix_place_of(struct mix_place *p, const struct mix_statement *s)
{
	struct scalar lambda[SHAMIR_MAX];
	uint8_t who[SHAMIR_MAX];
	uint8_t len = members_of(who, s->members);
	struct element key = *s->y, part;
	enum status st;

	if (s->width == 0 || s->width > MIX_WIDTH_MAX || s->len == 0 ||
	    s->len > mix_list_max(s->width) || s->members >> SHAMIR_MAX != 0 || s->layer >= len)
		return ST_LIMIT;
	if ((st = shamir_lagrange(s->g, lambda, who, len)) != ST_OK)
		return st;
	for (uint8_t i = 0; i < len; i++) {
		if (i == s->layer)
			p->before = key;
		group_mul_var(s->g, &part, &s->keys[who[i] - 1], &lambda[i]);
		group_sub_var(s->g, &key, &key, &part);
		if (group_is_identity(s->g, &key) != (i + 1 == len))
			return ST_KEY;
		if (i == s->layer)
			p->after = key;
	}
	p->trustee = who[s->layer];
	p->part = &s->keys[p->trustee - 1];
	p->lambda = lambda[s->layer];
	p->is_last = s->layer + 1 == len;
	return ST_OK;
}

size_t mix_len(const struct mix_statement *s)
{
	size_t numbers = s->layer + 1 == mix_layers(s->members) ? s->len * s->width : 0;

	return s->len * mix_row_bytes(s) + MIX_HEAD_BYTES + numbers * sizeof(uint32_t);
}

void mix_outputs(uint8_t *out, const struct mix_statement *s, const uint8_t *layer)
{
	for (size_t i = 0; i < s->len; i++)
		memcpy(out + i * mix_ballot_bytes(s), mix_at(s, layer, i, MIX_ALPHA), mix_ballot_bytes(s));
}

uint32_t mix_number(const struct mix_statement *s, const uint8_t *layer, size_t i)
{
	const uint8_t *at = mix_head(s, layer) + MIX_HEAD_BYTES + i * sizeof(uint32_t);

	assert(i < s->len * s->width);
	return (uint32_t)at[0] << 24 | (uint32_t)at[1] << 16 | (uint32_t)at[2] << 8 | at[3];
}

/* --- hashes ----------------------------------------------------------------------------------- */

static void hash_element(struct hash *h, const struct group *g, const struct element *a)
{
	uint8_t bytes[MIX_PART_BYTES];

	group_encode(g, bytes, a);
	hash_field(h, bytes, sizeof(bytes));
}

void mix_hash_statement(struct hash *h, const struct mix_statement *s, const struct mix_place *p)
{
	hash_field_text(h, group_name(s->g));
	hash_field(h, s->election_id, MIX_HASH_BYTES);
	hash_field(h, s->end, MIX_HASH_BYTES);
	hash_element(h, s->g, s->y);
	hash_field_u32(h, s->contest);
	hash_field_u32(h, s->list);
	hash_field_u8(h, s->turn);
	hash_field_u32(h, s->members);
	hash_field_u8(h, s->layer);
	hash_field_u8(h, p->trustee);
	hash_element(h, s->g, &p->before);
	hash_element(h, s->g, &p->after);
	hash_field_u32(h, (uint32_t)s->len);
	for (size_t i = 0; i < 2 * s->len * s->width; i++)
		hash_field(h, s->inputs + i * MIX_PART_BYTES, MIX_PART_BYTES);
}

void mix_digest(uint8_t d[static HASH512_BYTES], const struct mix_statement *s,
                const struct mix_place *p, const uint8_t *layer)
{
	struct hash h;

	hash512_purpose(&h, "mix-1");
	mix_hash_statement(&h, s, p);
	for (size_t i = 0; i < s->len; i++)
		for (size_t at = 0; at < mix_ballot_bytes(s); at += MIX_PART_BYTES)
			hash_field(&h, mix_at(s, layer, i, MIX_ALPHA) + at, MIX_PART_BYTES);
	for (size_t i = 0; i < s->len; i++)
		hash_field(&h, mix_at(s, layer, i, MIX_C), MIX_PART_BYTES);
	hash512_final(&h, d);
}

void mix_weight(const struct group *g, struct scalar *u, const uint8_t d[static HASH512_BYTES],
                size_t i)
{
	struct transcript t;

	transcript_init(&t, g, "mix-u");
	transcript_field(&t, d, HASH512_BYTES);
	transcript_u32(&t, (uint32_t)i);
	transcript_challenge_var(&t, u);
}

void mix_challenge(const struct mix_statement *s, struct scalar *x,
                   const uint8_t d[static HASH512_BYTES], const uint8_t *layer)
{
	struct transcript t;

	transcript_init(&t, s->g, "mix-2");
	transcript_field(&t, d, HASH512_BYTES);
	for (size_t i = 0; i < s->len; i++)
		transcript_field(&t, mix_at(s, layer, i, MIX_CHAIN), MIX_PART_BYTES);
	for (size_t i = 0; i < MIX_ELEMENTS; i++)
		transcript_field(&t, mix_head(s, layer) + i * MIX_PART_BYTES, MIX_PART_BYTES);
	for (size_t i = 0; i < s->len; i++)
		transcript_field(&t, mix_at(s, layer, i, MIX_T), MIX_PART_BYTES);
	transcript_challenge_var(&t, x);
}

void mix_fold_factors(const struct mix_statement *s, struct scalar z[static MIX_WIDTH_MAX],
                      const uint8_t d[static HASH512_BYTES])
{
	struct transcript t;

	group_scalar_u64(s->g, &z[0], 1);
	transcript_init(&t, s->g, "mix-z");
	transcript_field(&t, d, HASH512_BYTES);
	transcript_challenge_var(&t, &z[1]);
	for (size_t k = 2; k < s->width; k++)
		group_scalar_mul_var(s->g, &z[k], &z[k - 1], &z[1]);
}
