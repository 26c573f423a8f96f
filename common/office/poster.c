/*
 * poster.c: parses an election's fingerprint, given as 64 hexadecimal digits or as six words.
 *
 * The six words encode only the first 66 bits of the fingerprint, so they are compared with the
 * words of the given archive. That detects mistakes, and imitations of an existing election.
 * Somebody who creates two elections can give them the same words in 2^33 tries, so only the 64
 * digits protect against colluding officials.
 */
#include "common/office/poster.h"

#include "common/base/file.h"
#include "common/define/credential.h"
#include "common/office/office.h"
#include "common/text/wordlist.h"

#include <ctype.h>
#include <string.h>

bool poster_peek_id(FILE *file, uint8_t id[static 32])
{
	struct archive_reader in = { .offset = 0 };
	struct archive_record rec;
	struct tx tx;
	bool is_read;

	is_read = archive_read_begin(&in, file) == ST_OK && archive_read_next(&in, &rec) == ST_OK &&
	          archive_genesis(&tx, &rec) == ST_OK;
	if (is_read)
		hash256(id, tx.payload, tx.payload_len);
	archive_read_end(&in);
	return fseek(file, 0, SEEK_SET) == 0 && is_read;
}

bool poster_read_id(const char *path, uint8_t id[static 32])
{
	FILE *file = fopen(path, "rbe");
	const bool is_read = file != NULL && poster_peek_id(file, id);

	if (file != NULL)
		(void)fclose(file);
	return is_read;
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

/* Names the first word that is not in the list, if the text has six words of only letters. */
static void explain_words(struct fault *fault, const char *text)
{
	const char *unknown = NULL;
	size_t count = 0, unknown_len = 0;

	for (size_t len; *(text += strspn(text, " ,-")) != '\0'; text += len, count++) {
		for (len = 0; isalpha((unsigned char)text[len]);)
			len++;
		if (len == 0)
			return;
		if (unknown == NULL && wordlist_find(WORDLIST_ENGLISH, text, len) == WORDLIST_NONE) {
			unknown = text;
			unknown_len = len;
		}
	}
	if (count == WORDLIST_POSTER && unknown != NULL)
		fault_why(fault, "Check the spelling of \"%.*s\", which is not in the list of words.",
		          (int)unknown_len, unknown);
}

/* Adapts the error of office_fingerprint, which accepts no words and is meant for officials. */
static void explain(struct fault *fault, const char *typed)
{
	if (typed[strspn(typed, "0123456789abcdefABCDEF -:")] != '\0') {
		fault_why(fault, "A fingerprint is 64 letters and digits, or exactly six words.");
		explain_words(fault, typed);
	}
	if (strlen(typed) == CREDENTIAL_FINGERPRINT_TEXT - 1 && typed[4] == '-')
		fault_why(fault, "That looks like the fingerprint of a voting code. The election has "
		                 "its own: 64 letters and digits, or six words.");
	if (!file_is_there(typed))
		fault_next(fault, "Copy it from the election's announcement or poster, not from its "
		                  "result page.");
}

enum status poster_match(uint8_t out[static 32], const char *typed,
                         const uint8_t candidate[static 32], struct fault *fault)
{
	const char *own[WORDLIST_POSTER];
	unsigned int number[WORDLIST_POSTER];

	if (!read_words(number, typed)) {
		enum status st = office_fingerprint(out, typed, fault);

		if (st != ST_OK)
			explain(fault, typed);
		return st;
	}
	memcpy(out, candidate, 32);
	wordlist_poster(own, out);
	for (size_t i = 0; i < WORDLIST_POSTER; i++)
		if (own[i] != WORDLIST_ENGLISH[number[i]])
			memset(out, 0, 32);
	return ST_OK;
}

enum status poster_check_form(const char *typed, struct fault *fault)
{
	const uint8_t none[32] = { 0 };
	uint8_t unused[32];

	return poster_match(unused, typed, none, fault);
}

enum status poster_read(uint8_t out[static 32], const char *typed, const char *archive,
                        struct fault *fault)
{
	uint8_t id[32] = { 0 };

	if (poster_is_words(typed))
		(void)poster_read_id(archive, id);   /* the caller reports an unreadable archive */
	return poster_match(out, typed, id, fault);
}
