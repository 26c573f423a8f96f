/*
 * schnorr.c: a nonce, a challenge by the group's own rule, and a response (protocol.md §5, RFC 9591
 * §6.2 for ristretto255).
 *
 * Invariant: signing and verifying compute the challenge in one place, from encodings; the
 * verifier takes nothing from the signature but R and z.
 */
#include "crypto/proof/schnorr.h"

#include "crypto/mem.h"
#include "crypto/proof/nonce.h"
#include "crypto/proof/sigma.h"
#include "crypto/rng.h"

#include <assert.h>
#include <string.h>

/* What is signed: a framed message, or bare bytes where framed is NULL. */
struct content {
	const struct signable *framed;
	const void *bytes;
	size_t len;
};

static void content_hash(struct hash *h, const struct content *m)
{
	if (m->framed != NULL)
		signable_hash(h, m->framed);
	else
		hash_update(h, m->bytes, m->len);
}

static struct content framed(const struct group *g, const struct signable *m)
{
	assert(m->group == g);
	(void)g;
	return (struct content){ .framed = m };
}

size_t schnorr_len(const struct group *g)
{
	return group_element_len(g) + group_scalar_len(g);
}

void schnorr_keygen(const struct group *g, struct scalar *secret, struct element *pk)
{
	rng_scalar(g, secret);
	group_mul_base(g, pk, secret);
}

/* --- the challenge -------------------------------------------------------------------------- */

/* RFC 9591 §6.2: H2(m) = SHA-512(contextString || "chal" || m), little-endian, mod q. */
static void challenge_rfc9591(const struct group *g, struct scalar *out, const uint8_t *r,
                              const uint8_t *pk, const struct content *m)
{
	static const char TAG[] = "FROST-RISTRETTO255-SHA512-v1chal";
	uint8_t wide[HASH512_BYTES];
	struct hash h;

	assert(group_wide_len(g) == sizeof(wide));
	hash512_init(&h);
	hash_update(&h, TAG, sizeof(TAG) - 1);
	hash_update(&h, r, group_element_len(g));
	hash_update(&h, pk, group_element_len(g));
	content_hash(&h, m);
	hash512_final(&h, wide);
	group_scalar_wide_var(g, out, wide);
}

/* c = H2S("schnorr", R, PK, M); the frames of M follow as they are. */
static void challenge_modp(const struct group *g, struct scalar *out, const uint8_t *r,
                           const uint8_t *pk, const struct content *m)
{
	struct transcript t;

	transcript_init(&t, g, "schnorr");
	transcript_field(&t, r, group_element_len(g));
	transcript_field(&t, pk, group_element_len(g));
	content_hash(&t.hash, m);
	transcript_challenge(&t, out);
}

static void challenge_of(const struct group *g, struct scalar *out, const uint8_t *r,
                         const uint8_t *pk, const struct content *m)
{
	if (group_is_ristretto(g))
		challenge_rfc9591(g, out, r, pk, m);
	else
		challenge_modp(g, out, r, pk, m);
}

/* --- signing -------------------------------------------------------------------------------- */

static void add_content(struct transcript *t, const void *statement)
{
	content_hash(&t->hash, statement);
}

/* A message cannot be taken for a name. */
static void add_name(struct transcript *t, const void *statement)
{
	const struct content *name = statement;

	transcript_text(t, "ahead");
	transcript_field(t, name->bytes, name->len);
}

static void commit(const struct group *g, struct schnorr_ahead *out, const struct scalar *secret,
                   void (*add)(struct transcript *t, const void *statement),
                   const struct content *statement)
{
	uint8_t entropy[NONCE_ENTROPY_BYTES], encoded[2 * GROUP_ELEMENT_BYTES_MAX];
	size_t len = group_element_len(g);
	struct element points[2];

	nonce_entropy(entropy);
	nonce_scalar(g, &out->nonce, entropy, secret, add, statement);
	group_mul_base(g, &points[0], &out->nonce);
	group_mul_base(g, &points[1], secret);
	group_encode_many(g, encoded, points, 2);
	memcpy(out->r, encoded, len);
	memcpy(out->pk, encoded + len, len);
	out->is_ready = true;
	mem_wipe(entropy, sizeof(entropy));
}

/* The nonce is taken away before it is used. */
static void respond(const struct group *g, uint8_t *sig, struct schnorr_ahead *ahead,
                    const struct scalar *secret, const struct content *m)
{
	struct schnorr_ahead once = *ahead;
	struct scalar c, z;

	mem_wipe(ahead, sizeof(*ahead));
	memcpy(sig, once.r, group_element_len(g));
	challenge_of(g, &c, sig, once.pk, m);
	sigma_respond(g, &z, SIGMA_PLUS, &once.nonce, &c, secret);
	group_scalar_encode(g, sig + group_element_len(g), &z);
	mem_wipe(&once, sizeof(once));
}

enum status schnorr_sign(const struct group *g, uint8_t *sig, const struct scalar *secret,
                         const struct signable *m)
{
	struct content content = framed(g, m);
	struct schnorr_ahead once;

	if (group_scalar_is_zero(g, secret)) {
		memset(sig, 0, schnorr_len(g));
		return ST_KEY;
	}
	commit(g, &once, secret, add_content, &content);
	respond(g, sig, &once, secret, &content);
	return ST_OK;
}

void schnorr_begin(const struct group *g, struct schnorr_ahead *out, const struct scalar *secret,
                   const void *name, size_t name_len)
{
	const struct content statement = { .bytes = name, .len = name_len };

	commit(g, out, secret, add_name, &statement);
}

enum status schnorr_finish(const struct group *g, uint8_t *sig, struct schnorr_ahead *ahead,
                           const struct scalar *secret, const struct signable *m)
{
	struct content content = framed(g, m);

	memset(sig, 0, schnorr_len(g));
	if (!ahead->is_ready)
		return ST_PHASE;
	if (group_scalar_is_zero(g, secret)) {
		mem_wipe(ahead, sizeof(*ahead));
		return ST_KEY;
	}
	respond(g, sig, ahead, secret, &content);
	return ST_OK;
}

/* --- verifying ------------------------------------------------------------------------------ */

static enum status claim_content(const struct group *g, struct schnorr_claim *out,
                                 const struct element *pk, const struct content *m,
                                 const uint8_t *sig, size_t sig_len)
{
	uint8_t key[GROUP_ELEMENT_BYTES_MAX];
	enum status st;

	if (group_is_identity(g, pk))
		return ST_KEY;
	if (sig_len != schnorr_len(g))
		return ST_FORMAT;
	if ((st = group_decode_var(g, &out->r, sig)) != ST_OK ||
	    (st = group_scalar_decode_var(g, &out->z, sig + group_element_len(g))) != ST_OK)
		return st;
	if (group_is_identity(g, &out->r))
		return ST_IDENTITY;
	group_encode(g, key, pk);
	challenge_of(g, &out->c, sig, key, m);
	return ST_OK;
}

static enum status verify_content(const struct group *g, const struct element *pk,
                                  const struct content *m, const uint8_t *sig, size_t sig_len)
{
	struct schnorr_claim claim;
	struct element r;
	enum status st;

	if ((st = claim_content(g, &claim, pk, m, sig, sig_len)) != ST_OK)
		return st;
	sigma_commitment_var(g, &r, SIGMA_PLUS, NULL, pk, &claim.c, &claim.z);
	return group_is_equal(g, &r, &claim.r) ? ST_OK : ST_SIGNATURE;
}

enum status schnorr_claim(const struct group *g, struct schnorr_claim *out,
                          const struct element *pk, const struct signable *m,
                          const uint8_t *sig, size_t sig_len)
{
	struct content content = framed(g, m);

	return claim_content(g, out, pk, &content, sig, sig_len);
}

enum status schnorr_claim_read(const struct group *g, struct schnorr_claim *out, const uint8_t *pk,
                               const struct signable *m, const uint8_t *sig)
{
	struct content content = framed(g, m);
	enum status st = group_scalar_decode_var(g, &out->z, sig + group_element_len(g));

	if (st == ST_OK)
		challenge_of(g, &out->c, sig, pk, &content);
	return st;
}

/* protocol.md 5.3 */
enum status schnorr_verify(const struct group *g, const struct element *pk,
                           const struct signable *m, const uint8_t *sig, size_t sig_len)
{
	struct content content = framed(g, m);

	return verify_content(g, pk, &content, sig, sig_len);
}

enum status schnorr_verify_bytes(const struct group *g, const struct element *pk,
                                 const void *p, size_t len, const uint8_t *sig, size_t sig_len)
{
	struct content content = { .bytes = p, .len = len };

	return verify_content(g, pk, &content, sig, sig_len);
}
