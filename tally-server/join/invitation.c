/*
 * invitation.c: formats and parses invitations (invitation.h).
 */
#include "tally-server/join/invitation.h"

#include "common/text/base32.h"
#include "common/text/bounded.h"
#include "common/transport/network/roster.h"
#include "crypto/hash.h"
#include "crypto/mem.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

enum {
	CHECK_AT = INVITATION_PIN_BYTES + INVITATION_SECRET_BYTES,
	CODE_BYTES = CHECK_AT + 3,
	GROUP = 5,
	CODE_SYMBOLS = 8 * CODE_BYTES / 5,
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

/* Copies the characters of an address that come just before `end`, without any that are not
 * ASCII. */
static const char *address_before(char out[static ADDRESS_TEXT_MAX + 1], const char *text,
                                  const char *end)
{
	char *first = out + ADDRESS_TEXT_MAX;

	*first = '\0';
	while (end-- > text && first > out) {
		const unsigned char c = (unsigned char)*end;

		if (c <= 0x7f && !isalnum(c) && strchr(".:-[]", c) == NULL)
			break;
		if (c <= 0x7f)
			*--first = (char)c;
	}
	return first;
}

static bool read_address(struct invitation *i, const char *text)
{
	return address_parse(&i->address, text, strlen(text)) == ST_OK &&
	       i->address.base <= PORT_BASE_MAX;
}

/* The checksum covers the address, so it also tells where the address begins. */
static enum status parse_at(struct invitation *i, const char *text, const char *slash)
{
	char room[ADDRESS_TEXT_MAX + 1], symbols[CODE_SYMBOLS];
	const char *address = address_before(room, text, slash);
	uint8_t typed[CODE_BYTES], code[CODE_BYTES];
	size_t count = 0;
	enum status st = ST_FORMAT;

	*i = (struct invitation){
		.is_spare = strncasecmp(slash, INVITATION_SPARE, strlen(INVITATION_SPARE)) == 0 &&
		            !isalnum((unsigned char)slash[strlen(INVITATION_SPARE)]) &&
		            slash[strlen(INVITATION_SPARE)] != '-',
	};
	if (i->is_spare)
		return read_address(i, address) ? ST_OK : ST_FORMAT;
	for (const char *c = slash; *c != '\0' && count < CODE_SYMBOLS; c++)
		if (base32_value(*c) != BASE32_NONE)
			symbols[count++] = *c;
	if (base32_decode(typed, sizeof(typed), symbols, count) != ST_OK)
		return ST_FORMAT;
	memcpy(i->pin, typed, sizeof(i->pin));
	memcpy(i->secret, typed + sizeof(i->pin), sizeof(i->secret));
	for (; *address != '\0' && st != ST_OK; address++)
		if (read_address(i, address)) {
			make_code(code, i);
			st = mem_is_equal(code, typed, sizeof(code)) ? ST_OK : ST_HASH;
		}
	return st;
}

enum status invitation_parse(struct invitation *out, const char *text)
{
	struct invitation i;
	enum status st = ST_FORMAT;

	for (const char *slash = strchr(text, '/'); slash != NULL; slash = strchr(slash + 1, '/')) {
		const enum status found = parse_at(&i, text, slash);

		if (found == ST_OK) {
			*out = i;
			return ST_OK;
		}
		st = found == ST_HASH ? ST_HASH : st;
	}
	return st;
}

bool invitation_parse_host(struct address *out, const char *text)
{
	char with_port[ADDRESS_TEXT_MAX + 1];
	struct invitation i;

	if (!(read_address(&i, text) ||
	      (bounded_printf(with_port, sizeof(with_port), "%s:%u", text, PORT_FIRST) &&
	       read_address(&i, with_port))))
		return false;
	*out = i.address;
	return true;
}

bool invitation_parse_address(struct address *out, const char *text)
{
	return strpbrk(text, ".[:") != NULL && invitation_parse_host(out, text);
}
