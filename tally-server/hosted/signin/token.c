/*
 * token.c: selects the key for a token, checks the token's claims, and makes client assertions.
 */
#include "tally-server/hosted/signin/token.h"

#include "common/text/hex.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "tally-server/hosted/election/accounts/identifier.h"

#include <cjose/cjose.h>
#include <openssl/core_names.h>
#include <openssl/pem.h>
#include <stdlib.h>
#include <string.h>

enum { SKEW_S = 60, AGE_MAX_S = 20 * 60, RETURN_S = 4 * 60, ASSERTION_S = 60 };
enum { SUBJECT_BYTES = 300 };
enum { RSA_BITS_MIN = 2048, RSA_BYTES_MAX = 1024, RSA_PARTS = 8, KEYS_MAX = 100, ID_BYTES = 16 };

static bool has(const json_t *object, const char *key, const char *value)
{
	return strcmp(json_text(object, key), value) == 0;
}

static bool has_if_present(const json_t *object, const char *key, const char *value)
{
	return json_object_get(object, key) == NULL || has(object, key, value);
}

/* --- the signature ---------------------------------------------------------------------------- */

static bool is_signed_by(cjose_jws_t *jws, json_t *key, const char *algorithm)
{
	const char *id = json_text(cjose_jws_get_protected(jws), "kid");
	const bool is_rsa = strcmp(algorithm, "RS256") == 0;
	cjose_jwk_t *jwk;
	cjose_err error;
	bool is_signed;

	if (!has(key, "kty", is_rsa ? "RSA" : "EC") || (!is_rsa && !has(key, "crv", "P-256")) ||
	    !has_if_present(key, "use", "sig") || !has_if_present(key, "alg", algorithm) ||
	    (id[0] != '\0' && !has(key, "kid", id)) ||
	    (jwk = cjose_jwk_import_json(key, &error)) == NULL)
		return false;
	is_signed = (!is_rsa || cjose_jwk_get_keysize(jwk, &error) >= RSA_BITS_MIN) &&
	            cjose_jws_verify(jws, jwk, &error);
	(void)cjose_jwk_release(jwk);
	return is_signed;
}

static enum outcome verify(json_t **claims, cjose_jws_t *jws, const json_t *keys,
                           const char *algorithm)
{
	const json_t *header = cjose_jws_get_protected(jws);
	uint8_t *payload;
	cjose_err error;
	size_t i = 0, len;

	if (!has(header, "alg", algorithm))
		return OUTCOME_WRONG_ALGORITHM;
	if (json_object_get(header, "crit") != NULL)
		return OUTCOME_MALFORMED;
	while (i < KEYS_MAX && !is_signed_by(jws, json_array_get(keys, i), algorithm))
		i++;
	if (i == KEYS_MAX)
		return OUTCOME_WRONG_SIGNATURE;
	if (cjose_jws_get_plaintext(jws, &payload, &len, &error))
		*claims = json_loadb((const char *)payload, len, JSON_REJECT_DUPLICATES, NULL);
	if (json_is_object(*claims))
		return OUTCOME_OK;
	json_decref(*claims);
	*claims = NULL;
	return OUTCOME_MALFORMED;
}

/* libcjose aborts on misplaced padding, which a compact JWS never has. */
enum outcome token_verify(json_t **claims, const char *token, const json_t *keys,
                          const json_t *provider)
{
	cjose_err error;
	cjose_jws_t *jws = strchr(token, '=') != NULL ? NULL :
	                   cjose_jws_import(token, strlen(token), &error);
	enum outcome outcome = OUTCOME_MALFORMED;

	*claims = NULL;
	if (jws != NULL)
		outcome = verify(claims, jws, json_object_get(keys, "keys"),
		                 json_text(provider, "algorithm"));
	cjose_jws_release(jws);
	return outcome;
}

/* --- the claims ------------------------------------------------------------------------------- */

/* Google's documentation allows its issuer without the scheme. A token may have further audiences,
 * as ZITADEL's do, only if `azp` says that it was issued to this client. */
enum outcome token_check_parties(const json_t *claims, const json_t *provider)
{
	const char *issuer = json_text(provider, "issuer");
	const char *client = json_text(provider, "client-id");
	const json_t *audience = json_object_get(claims, "aud");
	bool is_named = has(claims, "aud", client);

	if (!has(claims, "iss", issuer) && !(strcmp(issuer, "https://accounts.google.com") == 0 &&
	                                     has(claims, "iss", "accounts.google.com")))
		return OUTCOME_WRONG_ISSUER;
	for (size_t i = 0; i < json_array_size(audience); i++) {
		const char *name = json_string_value(json_array_get(audience, i));

		is_named = is_named || (name != NULL && strcmp(name, client) == 0);
	}
	if (json_array_size(audience) > 1 && !has(claims, "azp", client))
		return OUTCOME_WRONG_AUDIENCE;
	return is_named && has_if_present(claims, "azp", client) ? OUTCOME_OK : OUTCOME_WRONG_AUDIENCE;
}

/* Some providers date their tokens back by a few minutes, which AGE_MAX_S allows for. */
static enum outcome check_times(const json_t *claims, double now)
{
	const json_t *expiry = json_object_get(claims, "exp"), *issue = json_object_get(claims, "iat");
	const json_t *start = json_object_get(claims, "nbf");

	if (!json_is_number(expiry) || !json_is_number(issue) ||
	    (start != NULL && !json_is_number(start)))
		return OUTCOME_MALFORMED;
	if (json_number_value(expiry) + SKEW_S <= now || json_number_value(issue) + AGE_MAX_S <= now)
		return OUTCOME_TOKEN_EXPIRED;
	return json_number_value(issue) > now + SKEW_S || json_number_value(start) > now + SKEW_S ?
	       OUTCOME_TOKEN_EARLY : OUTCOME_OK;
}

static bool is_accepted(const json_t *value, const char *accepted)
{
	if (json_is_boolean(value))
		return identifier_is_among(accepted, json_is_true(value) ? "true" : "false");
	return json_is_string(value) && identifier_is_among(accepted, json_string_value(value));
}

/* An array, such as `groups` or `amr`, needs one accepted element. */
static bool has_accepted(const json_t *claim, const char *accepted)
{
	for (size_t i = 0; i < json_array_size(claim); i++)
		if (is_accepted(json_array_get(claim, i), accepted))
			return true;
	return is_accepted(claim, accepted);
}

/* The visitor chooses when an attempt begins, so the time since the login is limited too. */
static bool is_old_login(const json_t *claims, double max_age, uint64_t began_s, uint64_t now_s)
{
	const double limit = json_number_value(json_object_get(claims, "auth_time")) + max_age;

	return limit + SKEW_S < (double)began_s || limit + RETURN_S < (double)now_s;
}

enum outcome token_check_claims(const json_t *claims, const json_t *provider, const char *nonce,
                                uint64_t began_s, uint64_t now_s)
{
	const char *subject = json_text(claims, "sub"), *key;
	const char *levels = json_text(provider, "acr");
	const char *max_age = json_text(json_object_get(provider, "query"), "max_age");
	json_t *required = json_object_get(provider, "required"), *values;
	enum outcome outcome;

	if ((outcome = token_check_parties(claims, provider)) != OUTCOME_OK ||
	    (outcome = check_times(claims, (double)now_s)) != OUTCOME_OK)
		return outcome;
	if (nonce[0] == '\0' || !has(claims, "nonce", nonce))
		return OUTCOME_WRONG_NONCE;
	if (subject[0] == '\0' || strlen(subject) > SUBJECT_BYTES)
		return OUTCOME_MALFORMED;
	if (max_age[0] != '\0' && is_old_login(claims, strtod(max_age, NULL), began_s, now_s))
		return OUTCOME_OLD_LOGIN;
	if (levels[0] != '\0' && !is_accepted(json_object_get(claims, "acr"), levels))
		return OUTCOME_LOW_ASSURANCE;
	json_object_foreach(required, key, values)
		if (!has_accepted(json_object_get(claims, key), json_text(required, key)))
			return OUTCOME_WRONG_CLAIM;
	return OUTCOME_OK;
}

/* --- the client's assertion ------------------------------------------------------------------- */

/* libcjose reads no PEM, so OpenSSL extracts the numbers. The empty passphrase keeps it from asking
 * for one. */
static cjose_jwk_t *read_key(const char *pem)
{
	static const char *const PARTS[RSA_PARTS] = {
		OSSL_PKEY_PARAM_RSA_E, OSSL_PKEY_PARAM_RSA_N, OSSL_PKEY_PARAM_RSA_D,
		OSSL_PKEY_PARAM_RSA_FACTOR1, OSSL_PKEY_PARAM_RSA_FACTOR2, OSSL_PKEY_PARAM_RSA_EXPONENT1,
		OSSL_PKEY_PARAM_RSA_EXPONENT2, OSSL_PKEY_PARAM_RSA_COEFFICIENT1
	};
	uint8_t part[RSA_PARTS][RSA_BYTES_MAX];
	size_t len[RSA_PARTS], count = 0;
	char passphrase[] = "";
	BIO *text = BIO_new_mem_buf(pem, -1);
	EVP_PKEY *key = text == NULL ? NULL : PEM_read_bio_PrivateKey(text, NULL, NULL, passphrase);
	BIGNUM *number = NULL;
	cjose_jwk_t *jwk = NULL;
	cjose_err error;

	for (; key != NULL && count < RSA_PARTS &&
	       EVP_PKEY_get_bn_param(key, PARTS[count], &number) == 1 &&
	       BN_num_bytes(number) <= RSA_BYTES_MAX; count++)
		len[count] = (size_t)BN_bn2bin(number, part[count]);
	if (count == RSA_PARTS && EVP_PKEY_get_bits(key) >= RSA_BITS_MIN)
		jwk = cjose_jwk_create_RSA_spec(&(cjose_jwk_rsa_keyspec){
			part[0], len[0], part[1], len[1], part[2], len[2], part[3], len[3], part[4], len[4],
			part[5], len[5], part[6], len[6], part[7], len[7] }, &error);
	mem_wipe(part, sizeof(part));
	BN_clear_free(number);
	EVP_PKEY_free(key);
	(void)BIO_free(text);
	return jwk;
}

/* The assertion is dated back, in case the provider's clock is slow. */
json_t *token_assert_client(const json_t *provider, uint64_t now_s)
{
	const char *client = json_text(provider, "client-id"), *compact;
	cjose_jwk_t *key = read_key(json_text(provider, "key"));
	json_t *header = json_pack("{ss ss*}", "alg", "RS256", "kid", has(provider, "key-id", "") ?
	                           NULL : json_text(provider, "key-id"));
	json_t *claims, *assertion = NULL;
	char id[2 * ID_BYTES + 1], *payload;
	uint8_t random[ID_BYTES];
	cjose_jws_t *jws = NULL;
	cjose_err error;

	rng_bytes(random, sizeof(random));
	hex_encode(id, random, sizeof(random));
	claims = json_pack("{ss ss ss ss sI sI}", "iss", client, "sub", client, "aud",
	                   json_text(provider, "token_endpoint"), "jti", id, "iat",
	                   (json_int_t)now_s - SKEW_S / 2, "exp", (json_int_t)now_s + ASSERTION_S);
	payload = json_dumps(claims, JSON_COMPACT);
	if (key != NULL && header != NULL && payload != NULL &&
	    (jws = cjose_jws_sign(key, header, (uint8_t *)payload, strlen(payload), &error)) != NULL &&
	    cjose_jws_export(jws, &compact, &error))
		assertion = json_string(compact);
	cjose_jws_release(jws);
	(void)cjose_jwk_release(key);
	free(payload);
	json_decref(claims);
	json_decref(header);
	return assertion;
}
