/*
 * nomination_link.c: derives and checks the tokens. The keyed hash is truncated SHA-512 over framed
 * fields, so it cannot be extended.
 */
#include "tally-server/hosted/election/accounts/nomination_link.h"

#include "common/text/hex.h"
#include "crypto/hash.h"
#include "crypto/mem.h"

#include <string.h>

enum { MAC_BYTES = 16 };

bool nomination_link_load(struct nomination_secret *out, const struct dir *work)
{
	return dir_get(work, out->text, sizeof(out->text), STATE_NOMINATION_SECRET) &&
	       strlen(out->text) == sizeof(out->text) - 1;
}

enum status nomination_link_create(struct nomination_secret *out, const struct dir *work,
                                   struct fault *fault)
{
	const enum status st = dir_make(work, fault, STATE_NOMINATIONS, FILE_PRIVATE);

	format_random_hex(out->text, sizeof(out->text) / 2);
	return st != ST_OK ? st : dir_write(work, fault, STATE_NOMINATION_SECRET, out->text,
	                                    sizeof(out->text) - 1, FILE_PRIVATE);
}

static void finish(struct hash *h, char *out, size_t len)
{
	uint8_t digest[HASH512_BYTES];

	hash512_final(h, digest);
	hex_encode(out, digest, len);
	mem_wipe(digest, sizeof(digest));
}

void nomination_link_person(char out[static NOMINATION_PERSON_TEXT],
                            const struct nomination_secret *secret, const char *address,
                            const char *name)
{
	char lower[FORMAT_BYTES];
	struct hash h;

	(void)format_into(lower, "%s", address);
	for (char *c = lower; *c != '\0'; c++)
		if (*c >= 'A' && *c <= 'Z')
			*c += 'a' - 'A';
	hash512_purpose(&h, "nomination-person");
	hash_field(&h, secret->text, sizeof(secret->text));
	hash_field_text(&h, lower);
	hash_field_text(&h, name);
	finish(&h, out, NOMINATION_PERSON_TEXT / 2);
}

void nomination_link_sign(char out[static NOMINATION_TOKEN_TEXT],
                          const struct nomination_secret *secret, const char *person)
{
	const int len = snprintf(out, NOMINATION_TOKEN_TEXT, "%.*s-", NOMINATION_PERSON_TEXT - 1,
	                         person);
	struct hash h;

	hash512_purpose(&h, "nomination-link");
	hash_field(&h, secret->text, sizeof(secret->text));
	hash_field_text(&h, person);
	finish(&h, out + len, MAC_BYTES);
}

bool nomination_link_check(char person[static NOMINATION_PERSON_TEXT], const struct dir *work,
                           const char *text)
{
	const size_t len = NOMINATION_PERSON_TEXT + 2 * MAC_BYTES;
	char wanted[NOMINATION_TOKEN_TEXT];
	struct nomination_secret secret;
	bool is_valid = strlen(text) == len && nomination_link_load(&secret, work);

	(void)snprintf(person, NOMINATION_PERSON_TEXT, "%.*s", NOMINATION_PERSON_TEXT - 1, text);
	if (is_valid) {
		nomination_link_sign(wanted, &secret, person);
		is_valid = mem_is_equal(wanted, text, len);
	}
	mem_wipe(&secret, sizeof(secret));
	mem_wipe(wanted, sizeof(wanted));
	return is_valid;
}
