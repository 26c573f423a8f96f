/*
 * invitation.c: formats and parses invitations (invitation.h).
 */
#include "tally-server/join/invitation.h"

#include "common/text/base32.h"
#include "common/text/fold.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "common/member/roster.h"

#include <stdio.h>
#include <string.h>

enum {
	CHECK_AT = INVITATION_PIN_BYTES + INVITATION_SECRET_BYTES,
	CODE_BYTES = CHECK_AT + 3,
	GROUP = 5,
	CODE_TEXT = 56
};

static void digest_of(uint8_t out[static 32], const char *purpose, const uint8_t *bytes, size_t len)
{
	struct hash h;

	hash256_purpose(&h, purpose);
	hash_field(&h, bytes, len);
	hash256_final(&h, out);
}

void invitation_pin(uint8_t out[static INVITATION_PIN_BYTES], const uint8_t key[static 32])
{
	uint8_t digest[32];

	digest_of(digest, "join-organiser", key, 32);
	memcpy(out, digest, INVITATION_PIN_BYTES);
}

void invitation_digest(uint8_t out[static 32], const uint8_t secret[static INVITATION_SECRET_BYTES])
{
	digest_of(out, "join-secret", secret, INVITATION_SECRET_BYTES);
}

static void make_code(uint8_t code[static CODE_BYTES], const struct invitation *i)
{
	uint8_t digest[32];
	struct hash h;

	memcpy(code, i->pin, sizeof(i->pin));
	memcpy(code + sizeof(i->pin), i->secret, sizeof(i->secret));
	hash256_purpose(&h, "join-invitation");
	hash_field_text(&h, i->address.host);
	hash_field_u32(&h, i->address.base);
	hash_field(&h, code, CHECK_AT);
	hash256_final(&h, digest);
	memcpy(code + CHECK_AT, digest, CODE_BYTES - CHECK_AT);
}

void invitation_format(char out[static INVITATION_TEXT], const struct invitation *i)
{
	char address[ADDRESS_TEXT_MAX + 1], text[CODE_TEXT];
	uint8_t code[CODE_BYTES];

	make_code(code, i);
	address_format(address, &i->address);
	base32_encode(text, GROUP, code, sizeof(code));
	(void)snprintf(out, INVITATION_TEXT, "%s/%s", address, text);
}

enum status invitation_parse(struct invitation *out, const char *text)
{
	const char *from = text + strspn(text, " "), *slash = strchr(from, '/');
	uint8_t typed[CODE_BYTES], code[CODE_BYTES];
	struct invitation i = { .is_spare = slash != NULL && fold_is_same(slash, INVITATION_SPARE) };

	if (slash == NULL || address_parse(&i.address, from, (size_t)(slash - from)) != ST_OK ||
	    i.address.base > PORT_BASE_MAX)
		return ST_FORMAT;
	if (i.is_spare) {
		*out = i;
		return ST_OK;
	}
	if (base32_decode(typed, sizeof(typed), slash + 1, strlen(slash + 1)) != ST_OK)
		return ST_FORMAT;
	memcpy(i.pin, typed, sizeof(i.pin));
	memcpy(i.secret, typed + sizeof(i.pin), sizeof(i.secret));
	make_code(code, &i);
	if (!mem_is_equal(code, typed, sizeof(code)))
		return ST_HASH;
	*out = i;
	return ST_OK;
}
