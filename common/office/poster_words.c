/*
 * poster_words.c: compares the six words of a poster with an election's fingerprint.
 *
 * The six words encode only the first 66 bits of the fingerprint, so they are compared with the
 * words of the given archive. That detects mistakes, and imitations of an existing election.
 * Somebody who creates two elections can give them the same words in 2^33 tries, so only the 64
 * digits protect against colluding officials.
 */
#include "common/office/poster.h"

#include "common/define/manifest.h"
#include "common/ledger/archive.h"
#include "common/text/wordlist.h"
#include "crypto/hash.h"

#include <ctype.h>
#include <string.h>

static void read_first(uint8_t first[static 32], const struct tx *genesis)
{
	struct manifest *m;
	struct refusal why;

	if (manifest_load(&m, &why, genesis->payload, genesis->payload_len) != ST_OK)
		return;
	memcpy(first, m->previous.first, 32);
	manifest_free(m);
}

/* first: NULL, or for the fingerprint of the meeting's first vote */
static bool peek(FILE *file, uint8_t id[static 32], uint8_t *first)
{
	struct archive_reader in = { .offset = 0 };
	struct archive_record rec;
	struct tx tx;
	bool is_read;

	is_read = archive_read_begin(&in, file) == ST_OK && archive_read_next(&in, &rec) == ST_OK &&
	          archive_genesis(&tx, &rec) == ST_OK;
	if (is_read)
		hash256(id, tx.payload, tx.payload_len);
	if (is_read && first != NULL)
		read_first(first, &tx);
	archive_read_end(&in);
	return fseek(file, 0, SEEK_SET) == 0 && is_read;
}

bool poster_peek_id(FILE *file, uint8_t id[static 32])
{
	return peek(file, id, NULL);
}

/* Parse exactly six words from the word list. Returns false for anything else. */
static bool read_words(unsigned int number[static WORDLIST_POSTER], const char *text)
{
	size_t count = 0;

	for (;;) {
		size_t len = 0;

		while (*text != '\0' && !isalpha((unsigned char)*text) && !isdigit((unsigned char)*text))
			text++;
		if (*text == '\0')
			return count == WORDLIST_POSTER;
		while (isalpha((unsigned char)text[len]))
			len++;
		if (count == WORDLIST_POSTER || len == 0)
			return false;
		number[count] = wordlist_find(WORDLIST_ENGLISH, text, len);
		if (number[count++] == WORDLIST_NONE)
			return false;
		text += len;
	}
}

bool poster_is_words(const char *typed)
{
	unsigned int number[WORDLIST_POSTER];

	return read_words(number, typed);
}

bool poster_match_words(uint8_t out[static 32], const char *typed,
                        const uint8_t candidate[static 32])
{
	const char *own[WORDLIST_POSTER];
	unsigned int number[WORDLIST_POSTER];

	if (!read_words(number, typed))
		return false;
	memcpy(out, candidate, 32);
	wordlist_poster(own, out);
	for (size_t i = 0; i < WORDLIST_POSTER; i++)
		if (own[i] != WORDLIST_ENGLISH[number[i]])
			memset(out, 0, 32);
	return true;
}

bool poster_match_file(uint8_t out[static 32], const char *typed, FILE *file)
{
	uint8_t id[32] = { 0 }, first[32] = { 0 };

	(void)peek(file, id, first);
	if (!poster_match_words(out, typed, id))
		return false;
	return memcmp(out, id, sizeof(id)) == 0 || poster_match_words(out, typed, first);
}
