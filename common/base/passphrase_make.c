/*
 * passphrase_make.c: generates passphrases, normalises typed ones, and checks their strength.  The
 * interface is in passphrase.h.
 *
 * Invariant: a secret that any release encrypted under a passphrase can still be decrypted with the
 * same passphrase file or the same keystrokes.
 */
#include "common/base/passphrase.h"

#include "common/base/secret.h"
#include "common/text/base32.h"
#include "common/text/hex.h"
#include "common/text/text.h"
#include "crypto/mem.h"
#include "crypto/rng.h"

#include <string.h>

enum { RANDOM_BYTES = 10, GROUP_LEN = 4 };   /* 80 random bits, in groups of 4 characters */
enum { GENERATED_LEN = 19, LENGTH_MIN = 16, DISTINCT_MIN = 8, UNPATTERNED_MIN = 12 };

static void format_generated(struct passphrase *out, const uint8_t bytes[static RANDOM_BYTES])
{
	char text[GENERATED_LEN + 1];

	base32_encode(text, GROUP_LEN, bytes, RANDOM_BYTES);
	memcpy(out->text, text, GENERATED_LEN);
	out->len = GENERATED_LEN;
	mem_wipe(text, sizeof(text));
}

void passphrase_make(struct passphrase *out)
{
	uint8_t bytes[RANDOM_BYTES];

	rng_bytes(bytes, sizeof(bytes));
	format_generated(out, bytes);
	mem_wipe(bytes, sizeof(bytes));
}

static const char KEY_PREFIX[] = "machine-key:";
enum { PREFIX_LEN = sizeof(KEY_PREFIX) - 1, KEY_BYTES = 32 };

void passphrase_make_key(struct passphrase *out)
{
	uint8_t key[KEY_BYTES];

	rng_bytes(key, sizeof(key));
	memcpy(out->text, KEY_PREFIX, PREFIX_LEN);
	hex_encode(out->text + PREFIX_LEN, key, sizeof(key));
	out->len = (size_t)PREFIX_LEN + 2 * sizeof(key);
	mem_wipe(key, sizeof(key));
}

bool passphrase_is_key(uint8_t out[static 32], const struct passphrase *p)
{
	return p->len == PREFIX_LEN + 2 * KEY_BYTES && memcmp(p->text, KEY_PREFIX, PREFIX_LEN) == 0 &&
	       hex_decode(out, KEY_BYTES, p->text + PREFIX_LEN, (size_t)2 * KEY_BYTES) == ST_OK;
}

/* --- normalisation --------------------------------------------------------------------------- */

/* Strips a leading byte order mark, and spaces and tabs at both ends. */
static void clean(struct passphrase *out, const struct passphrase *in)
{
	static const char MARK[3] = { '\xef', '\xbb', '\xbf' };
	size_t from = in->len >= sizeof(MARK) && memcmp(in->text, MARK, sizeof(MARK)) == 0 ? 3 : 0;
	size_t to = in->len;

	while (from < to && (in->text[from] == ' ' || in->text[from] == '\t'))
		from++;
	while (to > from && (in->text[to - 1] == ' ' || in->text[to - 1] == '\t'))
		to--;
	memcpy(out->text, in->text + from, to - from);
	out->len = to - from;
}

static bool is_same(const struct passphrase *a, const struct passphrase *b)
{
	return a->len == b->len && mem_is_equal(a->text, b->text, a->len);
}

/* Restores the canonical form of a generated passphrase that was typed in lower case or without
 * hyphens.  Returns false if `in` does not decode as one. */
static bool parse_generated(struct passphrase *out, const struct passphrase *in)
{
	uint8_t bytes[RANDOM_BYTES];
	bool is_made = base32_decode(bytes, sizeof(bytes), in->text, in->len) == ST_OK;

	if (is_made)
		format_generated(out, bytes);
	mem_wipe(bytes, sizeof(bytes));
	return is_made;
}

/* Does p look like a generated passphrase? A phrase of ordinary words may also decode as sixteen
 * base32 characters, so this also requires a digit, and either groups of four or no separators. */
bool passphrase_is_made(const struct passphrase *p)
{
	bool is_grouped = p->len == GENERATED_LEN, has_digit = false;
	uint8_t bytes[RANDOM_BYTES];
	bool is_made = base32_decode(bytes, sizeof(bytes), p->text, p->len) == ST_OK;

	for (size_t i = 0; i < p->len; i++) {
		has_digit = has_digit || (p->text[i] >= '0' && p->text[i] <= '9');
		if (i % (GROUP_LEN + 1) == GROUP_LEN)
			is_grouped = is_grouped && (p->text[i] == '-' || p->text[i] == ' ');
	}
	mem_wipe(bytes, sizeof(bytes));
	return is_made && has_digit && (is_grouped || p->len == GENERATED_LEN - 3);
}

bool passphrase_form(struct passphrase *out, const struct passphrase *given,
                     enum passphrase_form form)
{
	struct secret_line words;

	clean(out, given);
	if (form == PASSPHRASE_CLEAN)
		return out->len > 0;
	if (form == PASSPHRASE_AS_GIVEN) {
		if (is_same(out, given))
			return false;
		*out = *given;
		return true;
	}
	if (form == PASSPHRASE_WORDS)
		return secret_read(out, &words, given) && !is_same(out, given);
	return parse_generated(out, given) && !is_same(out, given);
}

/* --- strength -------------------------------------------------------------------------------- */

static size_t count_different(const struct passphrase *p)
{
	bool seen[256] = { false };
	size_t count = 0;

	for (size_t i = 0; i < p->len; i++) {
		unsigned char c = (unsigned char)p->text[i];

		count += !seen[c];
		seen[c] = true;
	}
	mem_wipe(seen, sizeof(seen));
	return count;
}

static char lower(char c)
{
	return c >= 'A' && c <= 'Z' ? (char)(c - 'A' + 'a') : c;
}

/* Returns 1 if `other` directly follows `one` in the alphabet, the digits or a keyboard row, -1 if
 * it directly precedes it, and otherwise 0. */
static int step(char one, char other)
{
	static const char ROWS[] = "abcdefghijklmnopqrstuvwxyz 01234567890 "
	                           "qwertyuiop asdfghjkl zxcvbnm";
	char a = lower(one), b = lower(other);
	int found = 0;

	for (size_t i = 0; i + 2 < sizeof(ROWS); i++) {
		if (ROWS[i] == a && ROWS[i + 1] == b)
			found = 1;
		if (ROWS[i] == b && ROWS[i + 1] == a)
			found = -1;
	}
	return a == ' ' || b == ' ' ? 0 : found;
}

/* Counts the characters that do not merely continue a run along the alphabet, the digits or a
 * keyboard row. "abcdef" counts as 2. */
static size_t count_unpatterned(const struct passphrase *p)
{
	size_t count = p->len < 2 ? p->len : 2;

	for (size_t i = 2; i < p->len; i++) {
		int before = step(p->text[i - 2], p->text[i - 1]);

		count += before == 0 || step(p->text[i - 1], p->text[i]) != before;
	}
	return count;
}

const char *passphrase_flaw(const struct passphrase *p)
{
	size_t characters = 0;

	if (!text_is_utf8(p->text, p->len))
		return WORDS("it is not UTF-8 text, so it cannot be typed on every machine");
	for (size_t i = 0; i < p->len; i++)
		characters += (p->text[i] & 0xc0) != 0x80;
	if (characters < LENGTH_MIN)
		return WORDS("it has fewer than 16 characters");
	if (count_different(p) < DISTINCT_MIN)
		return WORDS("it has fewer than 8 different characters");
	if (count_unpatterned(p) < UNPATTERNED_MIN)
		return WORDS("it follows the alphabet, the digits or the keyboard");
	return NULL;
}
