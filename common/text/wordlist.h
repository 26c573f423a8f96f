/*
 * wordlist.h: word lists that encode numbers as words, which people can write down and read aloud.
 *
 * Invariant: each list has 2,048 words.  Ignoring accents, it is sorted, and no two words share
 * their first four letters.
 */
#ifndef KALPIS_TEXT_WORDLIST_H
#define KALPIS_TEXT_WORDLIST_H

#include <stddef.h>
#include <stdint.h>

enum {
	WORDLIST_WORDS = 2048,      /* 11 bits per word */
	WORDLIST_WORD_MAX = 8,      /* most letters in a word */
	WORDLIST_NONE = WORDLIST_WORDS,
	WORDLIST_POSTER = 6         /* words shown for a fingerprint */
};

extern const char *const WORDLIST_ENGLISH[WORDLIST_WORDS];
extern const char *const WORDLIST_FRENCH[WORDLIST_WORDS];
extern const char *const WORDLIST_GERMAN[WORDLIST_WORDS];
extern const char *const WORDLIST_SPANISH[WORDLIST_WORDS];

/* Converts a word to lower case without accents: "ETE" and "été" both become "ete".  Returns its
 * length, or 0 if it has a non-letter or is too long. */
size_t wordlist_plain(char out[static WORDLIST_WORD_MAX + 1], const char *word, size_t len);

/* Returns the index of a typed word, or WORDLIST_NONE.  Accepts the whole word or its first four
 * letters, and ignores case and accents. */
unsigned int wordlist_find(const char *const list[static WORDLIST_WORDS], const char *typed,
                           size_t len);

/* Encodes the first 66 bits of a fingerprint as the six English words shown on posters. */
void wordlist_poster(const char *out[static WORDLIST_POSTER],
                     const uint8_t fingerprint[static 32]);
/* wordlist_text formats those words as posters print them: "COPPER  LANTERN  RIVER ...". */
enum { WORDLIST_TEXT = 80 };
void wordlist_text(char out[static WORDLIST_TEXT], const uint8_t fingerprint[static 32]);

#endif
