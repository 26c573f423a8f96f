/*
 * prover.c: makes a ballot in the browser, and seals or opens it for the second-device check.
 * common/ballot needs only one style of the manifest, so that is all that is filled in here.
 */
#include "voter-client/web/prover/prover.h"

#include "common/ballot/ballot.h"
#include "common/base/alloc.h"
#include "common/base/reader.h"
#include "common/base/writer.h"
#include "common/text/base32.h"
#include "crypto/mem.h"
#include "crypto/rng.h"

#include <string.h>

enum {
	POINT_BYTES = 32,
	SCALAR_BYTES = 32,
	/* A check code is a voting code whose first CHECK_ZEROS characters are zero and not shown. */
	CHECK_ZEROS = CREDENTIAL_CODE_CHARS - PROVER_CHECK_CHARS
};

static struct manifest manifest;
static struct ballot_setup *setup;
static uint16_t style_index;
static size_t ciphertexts_len;

/* Secrets. */
static struct credential_code card_code;
static struct credential credential;
static uint8_t *opening;   /* all randomness, then all selections */
static uint8_t check_key[HASH256_BYTES];

enum status prover_card(uint8_t key[static 32], size_t *wrong_at,
                        const uint8_t election_id[static 32], const char *typed, size_t typed_len)
{
	enum status st = credential_code_parse(&card_code, wrong_at, typed, typed_len);

	manifest.suite = group_ristretto255();
	manifest.revote = REVOTE_NEVER;
	memcpy(manifest.election_id, election_id, sizeof(manifest.election_id));
	if (st == ST_OK)
		st = credential_derive(&credential, manifest.suite, election_id, &card_code);
	if (st == ST_OK)
		memcpy(key, credential.key_bytes, POINT_BYTES);
	return st;
}

enum status prover_style(uint16_t style, const struct ballotlayout_rule *rules, size_t rules_len,
                         const uint8_t y[static 32])
{
	struct manifest_style *styles = alloc_zero(style + 1u, sizeof(*styles));
	struct ballotlayout *layout = alloc_zero(1, sizeof(*layout));
	struct element key;
	enum status st;

	if (styles == NULL || layout == NULL)
		return ST_NO_MEMORY;
	if ((st = ballotlayout_compile(layout, NULL, style, rules, rules_len)) != ST_OK ||
	    (st = group_decode_var(manifest.suite, &key, y)) != ST_OK)
		return st;
	styles[style] = (struct manifest_style){
		.layout = layout, .bits_len = (uint16_t)layout->bits_len,
		.ciphertexts_len = (uint16_t)layout->ciphertexts_len
	};
	manifest.styles = styles;
	manifest.styles_len = (uint16_t)(style + 1);
	style_index = style;
	ciphertexts_len = layout->ciphertexts_len;
	opening = alloc_zero(ciphertexts_len, PROVER_OPENING_BYTES);
	/* For a single ballot, only the precomputed table for the public key y is worth building. */
	return opening == NULL ? ST_NO_MEMORY : ballot_setup_new(&setup, &manifest, &key, 1);
}

size_t prover_ballot_len(void)
{
	return ballot_wire_len(setup, style_index, false);
}

static void keep_opening(const struct ballot_locked *b)
{
	struct writer w;

	writer_init(&w, opening, ciphertexts_len * PROVER_OPENING_BYTES);
	writer_bytes(&w, b->openings, b->openings_len);
	for (size_t i = 0; i < b->selections_len; i++)
		writer_u32(&w, b->selections[i]);
}

enum status prover_ballot(uint8_t *wire, const uint32_t *selections, size_t len)
{
	/* The device commitment is never opened for a remote ballot, so random bytes will do. */
	uint8_t blinding[CREDENTIAL_BLINDING_BYTES], device[HASH256_BYTES], hedge[SCALAR_BYTES];
	const struct ballot_intent intent = {
		.style = style_index, .credential = &credential, .blinding = blinding, .device = device,
		.device_secret = hedge, .device_secret_len = sizeof(hedge)
	};
	struct ballot_locked *b;
	enum status st;

	rng_bytes(blinding, sizeof(blinding));
	rng_bytes(device, sizeof(device));
	group_scalar_encode(manifest.suite, hedge, &credential.secret);
	if ((st = ballot_lock(&b, setup, &intent, selections, len)) == ST_OK) {
		keep_opening(b);
		st = ballot_cast(b, setup, &intent);
	}
	if (st == ST_OK)
		memcpy(wire, b->wire, b->wire_len);
	ballot_locked_free(b);
	mem_wipe(hedge, sizeof(hedge));
	return st;
}

/* --- the second-device check ------------------------------------------------------------------ */

void prover_check_code(char out[static PROVER_CHECK_CHARS])
{
	struct credential_code code;

	credential_code_generate(&code);
	memset(code.digit, 0, CHECK_ZEROS);
	credential_code_complete(&code);
	for (size_t i = 0; i < PROVER_CHECK_CHARS; i++)
		out[i] = base32_symbol(code.digit[CHECK_ZEROS + i]);
	mem_wipe(&code, sizeof(code));
}

static void hash_code(struct hash *h, const struct credential_code *code, size_t first)
{
	char text[CREDENTIAL_CODE_CHARS];

	for (size_t i = first; i < CREDENTIAL_CODE_CHARS; i++)
		text[i] = base32_symbol(code->digit[i]);
	hash_field(h, text + first, CREDENTIAL_CODE_CHARS - first);
	mem_wipe(text, sizeof(text));
}

/* H(purpose, election_id, card code, check code, tracker) */
static void hash_codes(uint8_t out[static HASH256_BYTES], const char *purpose,
                       const struct credential_code *check_code, const uint8_t *tracker)
{
	struct hash h;

	hash256_purpose(&h, purpose);
	hash_field(&h, manifest.election_id, sizeof(manifest.election_id));
	hash_code(&h, &card_code, 0);
	hash_code(&h, check_code, CHECK_ZEROS);
	hash_field(&h, tracker, BALLOT_TRACKER_BYTES);
	hash256_final(&h, out);
}

enum status prover_check_key(uint8_t name[static 32], size_t *wrong_at,
                             const uint8_t tracker[static 32], const char *typed, size_t typed_len)
{
	char text[CREDENTIAL_CODE_TYPED_MAX];
	struct credential_code code;
	enum status st;

	*wrong_at = 0;
	if (typed_len > sizeof(text) - CHECK_ZEROS)
		return ST_FORMAT;
	memset(text, '0', CHECK_ZEROS);
	memcpy(text + CHECK_ZEROS, typed, typed_len);
	st = credential_code_parse(&code, wrong_at, text, CHECK_ZEROS + typed_len);
	if (st == ST_OK) {
		hash_codes(name, "check-name", &code, tracker);
		hash_codes(check_key, "check", &code, tracker);
	}
	*wrong_at = *wrong_at > CHECK_ZEROS ? *wrong_at - CHECK_ZEROS : 0;
	mem_wipe(text, sizeof(text));
	mem_wipe(&code, sizeof(code));
	return st;
}

/* Encrypts or decrypts an opening. It needs no authentication tag, because a modified opening does
 * not reproduce the ballot's ciphertexts. */
static void apply_pad(uint8_t *out, const uint8_t *in)
{
	uint8_t pad[HASH512_BYTES];
	struct hash h;

	for (size_t i = 0; i < ciphertexts_len * PROVER_OPENING_BYTES; i++) {
		if (i % sizeof(pad) == 0) {
			hash512_purpose(&h, "check-pad");
			hash_field(&h, check_key, sizeof(check_key));
			hash_field_u32(&h, (uint32_t)(i / sizeof(pad)));
			hash512_final(&h, pad);
		}
		out[i] = in[i] ^ pad[i % sizeof(pad)];
	}
	mem_wipe(pad, sizeof(pad));
}

void prover_seal(uint8_t *sealed)
{
	apply_pad(sealed, opening);
}

static bool is_encryption(const uint8_t *ciphertext, const uint8_t *randomness, uint32_t selection)
{
	const struct group *g = manifest.suite;
	uint8_t encoded[2 * POINT_BYTES];
	struct element pair[2], vote;
	struct scalar r, value;

	if (group_scalar_decode(g, &r, randomness) != ST_OK)
		return false;
	group_scalar_u64(g, &value, selection);
	group_mul_base(g, &pair[0], &r);
	group_table_mul(g, &pair[1], &setup->tables[0], &r);
	group_mul_base(g, &vote, &value);
	group_add(g, &pair[1], &pair[1], &vote);
	group_encode_many(g, encoded, pair, 2);
	mem_wipe(&r, sizeof(r));
	mem_wipe(&value, sizeof(value));
	mem_wipe(&vote, sizeof(vote));
	return mem_is_equal(encoded, ciphertext, sizeof(encoded));
}

bool prover_open(uint32_t *selections, const uint8_t *sealed, const uint8_t *ciphertexts)
{
	struct reader r;
	bool is_same = true;

	apply_pad(opening, sealed);
	reader_init(&r, opening + ciphertexts_len * SCALAR_BYTES, ciphertexts_len * sizeof(uint32_t));
	for (size_t i = 0; i < ciphertexts_len; i++) {
		is_same &= reader_u32(&r, &selections[i]) == ST_OK;
		is_same &= is_encryption(ciphertexts + i * 2 * POINT_BYTES, opening + i * SCALAR_BYTES,
		                         selections[i]);
	}
	mem_wipe(opening, ciphertexts_len * PROVER_OPENING_BYTES);
	return is_same;
}

enum status prover_sign(uint8_t signature[static 64], const uint8_t *body, size_t body_len)
{
	const struct signable message = {
		.purpose = "check", .group = manifest.suite, .election_id = manifest.election_id,
		.y = setup->y_bytes, .y_len = setup->y_len, .body = body, .body_len = body_len
	};

	return schnorr_sign(manifest.suite, signature, &credential.secret, &message);
}
