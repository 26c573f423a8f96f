/*
 * attempt.c: makes and checks the cookie of a sign-in, and the values that are derived from it.
 *
 * The cookie __Host-kalpis-signin (Secure, HttpOnly, SameSite=Lax) is ELECTION.SECONDS.SECRET. On
 * localhost it has neither the prefix nor Secure. The nonce, the PKCE verifier (S256) and the state
 * are H(purpose, cookie) with three purposes, in base64url. The state is prefixed with "ELECTION.",
 * so that a page without the cookie can lead back.
 */
#include "tally-server/hosted/signin/attempt.h"

#include "common/text/hex.h"
#include "common/text/number.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "crypto/rng.h"

#include <cjose/base64.h>
#include <cjose/util.h>
#include <string.h>

enum { SECRET_BYTES = 32, SECRET_TEXT = 2 * SECRET_BYTES };

#define LOWER "abcdefghijklmnopqrstuvwxyz0123456789-"

bool attempt_read_name(char out[static ATTEMPT_NAME_BYTES], const char *text, char end)
{
	const size_t len = strspn(text, LOWER);
	const bool is_name = len > 0 && len < ATTEMPT_NAME_BYTES && text[len] == end;

	(void)snprintf(out, ATTEMPT_NAME_BYTES, "%.*s", is_name ? (int)len : 0, text);
	return is_name;
}

static bool encode(char out[static ATTEMPT_HASH_TEXT], uint8_t digest[static HASH256_BYTES])
{
	char *text;
	size_t len;
	const bool is_encoded = cjose_base64url_encode(digest, HASH256_BYTES, &text, &len, NULL);

	mem_wipe(digest, HASH256_BYTES);
	if (!is_encoded)
		return false;
	(void)snprintf(out, ATTEMPT_HASH_TEXT, "%.*s", (int)len, text);
	mem_wipe(text, len);
	cjose_get_dealloc()(text);
	return true;
}

static bool derive(char out[static ATTEMPT_HASH_TEXT], const char *purpose, const char *cookie)
{
	uint8_t digest[HASH256_BYTES];
	struct hash h;

	hash256_purpose(&h, purpose);
	hash_field_text(&h, cookie);
	hash256_final(&h, digest);
	return encode(out, digest);
}

static bool derive_all(struct attempt *a)
{
	char state[ATTEMPT_HASH_TEXT];
	uint8_t digest[HASH256_BYTES];

	if (!derive(state, "sign-in/state", a->cookie) ||
	    !derive(a->nonce, "sign-in/nonce", a->cookie) ||
	    !derive(a->verifier, "sign-in/verifier", a->cookie))
		return false;
	(void)snprintf(a->state, sizeof(a->state), "%s.%s", a->name, state);
	hash256(digest, a->verifier, strlen(a->verifier));
	return encode(a->challenge, digest);
}

bool attempt_begin(struct attempt *out, const char *name, uint64_t now_s)
{
	uint8_t secret[SECRET_BYTES];
	char text[SECRET_TEXT + 1];

	*out = (struct attempt){ .began_s = now_s };
	rng_bytes(secret, sizeof(secret));
	hex_encode(text, secret, sizeof(secret));
	(void)snprintf(out->name, sizeof(out->name), "%s", name);
	(void)snprintf(out->cookie, sizeof(out->cookie), "%s.%llu.%s", out->name,
	               (unsigned long long)now_s, text);
	mem_wipe(secret, sizeof(secret));
	mem_wipe(text, sizeof(text));
	return derive_all(out);
}

static bool read_cookie(struct attempt *out, const char *cookie)
{
	size_t len;

	if (strlen(cookie) >= sizeof(out->cookie) || !attempt_read_name(out->name, cookie, '.'))
		return false;
	memcpy(out->cookie, cookie, strlen(cookie) + 1);
	cookie += strlen(out->name) + 1;
	len = strcspn(cookie, ".");
	return number_decode(&out->began_s, cookie, len, UINT32_MAX * UINT64_C(16)) == ST_OK &&
	       strlen(cookie + len) == 1 + SECRET_TEXT;
}

enum outcome attempt_resume(struct attempt *out, const char *cookie, const char *state,
                            uint64_t now_s)
{
	char name[ATTEMPT_NAME_BYTES];

	*out = (struct attempt){ .began_s = 0 };
	if (!read_cookie(out, cookie))
		return OUTCOME_NO_COOKIE;
	if (!derive_all(out))
		return OUTCOME_FAILED;
	if (attempt_read_name(name, state, '.') && strcmp(name, out->name) != 0)
		return OUTCOME_OTHER_ELECTION;
	if (strlen(state) != strlen(out->state) || !mem_is_equal(state, out->state, strlen(state)))
		return OUTCOME_WRONG_STATE;
	return out->began_s <= now_s && now_s < out->began_s + ATTEMPT_S ? OUTCOME_OK :
	                                                                   OUTCOME_PAGE_EXPIRED;
}

void attempt_put_encoded(FILE *f, const char *text)
{
	for (const unsigned char *c = (const unsigned char *)text; *c != '\0'; c++)
		(void)fprintf(f, strchr(LOWER "ABCDEFGHIJKLMNOPQRSTUVWXYZ._", *c) != NULL ? "%c" : "%%%02X",
		              *c);
}

void attempt_put_parameter(FILE *f, const char *key, const char *value)
{
	(void)fputc('&', f);
	attempt_put_encoded(f, key);
	(void)fputc('=', f);
	attempt_put_encoded(f, value);
}
