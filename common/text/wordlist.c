/*
 * wordlist.c: looks up typed words in a word list, and encodes fingerprints as words.
 */
#include "common/text/wordlist.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

enum { PREFIX_LEN = 4, BITS = 11 };   /* letters that identify a word; bits per word */

/* The base letters of U+00C0 to U+00FF.  A space marks a character that no listed word contains. */
static const char BARE[] = "aaaaaa ceeeeiiii nooooo ouuuuy  aaaaaa ceeeeiiii nooooo ouuuuy y";

size_t wordlist_plain(char out[static WORDLIST_WORD_MAX + 1], const char *word, size_t len)
{
	size_t at = 0;

	for (size_t i = 0; i < len; i++) {
		unsigned char c = (unsigned char)word[i];
		unsigned char next = i + 1 < len ? (unsigned char)word[i + 1] : 0;

		if (c == 0xcc || (c == 0xcd && next < 0xb0)) {   /* skip a combining accent */
			i++;
			continue;
		}
		if (c == 0xc3 && next >= 0x80 && next < 0xc0) {
			c = (unsigned char)BARE[next - 0x80];
			i++;
		} else if (c >= 'A' && c <= 'Z') {
			c = (unsigned char)(c - 'A' + 'a');
		}
		if (c < 'a' || c > 'z' || at == WORDLIST_WORD_MAX)
			return 0;
		out[at++] = (char)c;
	}
	out[at] = '\0';
	return at;
}

unsigned int wordlist_find(const char *const list[static WORDLIST_WORDS], const char *typed,
                           size_t len)
{
	char plain[WORDLIST_WORD_MAX + 1] = "", word[WORDLIST_WORD_MAX + 1] = "";
	unsigned int from = 0, to = WORDLIST_WORDS;

	if ((len = wordlist_plain(plain, typed, len)) == 0)
		return WORDLIST_NONE;
	while (from < to) {
		unsigned int middle = from + (to - from) / 2;
		int order;

		(void)wordlist_plain(word, list[middle], strlen(list[middle]));
		order = strncmp(plain, word, PREFIX_LEN);
		if (order == 0)
			return strncmp(plain, word, len) == 0 && (len == PREFIX_LEN || word[len] == '\0') ?
			       middle : WORDLIST_NONE;
		if (order < 0)
			to = middle;
		else
			from = middle + 1;
	}
	return WORDLIST_NONE;
}

void wordlist_poster(const char *out[static WORDLIST_POSTER],
                     const uint8_t fingerprint[static 32])
{
	uint32_t bits = 0;
	unsigned int have = 0, at = 0;

	for (size_t i = 0; at < WORDLIST_POSTER; i++) {
		bits = (bits << 8) | fingerprint[i];
		have += 8;
		if (have >= BITS) {
			have -= BITS;
			out[at++] = WORDLIST_ENGLISH[(bits >> have) & (WORDLIST_WORDS - 1)];
		}
	}
}

void wordlist_text(char out[static WORDLIST_TEXT], const uint8_t fingerprint[static 32])
{
	const char *word[WORDLIST_POSTER];
	size_t at = 0;

	wordlist_poster(word, fingerprint);
	for (int i = 0; i < WORDLIST_POSTER; i++)
		at += (size_t)snprintf(out + at, WORDLIST_TEXT - at, "%s%s", i == 0 ? "" : "  ", word[i]);
	for (size_t i = 0; i < at; i++)
		out[i] = (char)toupper((unsigned char)out[i]);
}
