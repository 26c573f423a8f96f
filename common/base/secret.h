/*
 * secret.h: the passphrase of five random words that unlocks an official's key.
 *
 * The words come from a word list in the owner's language, and are recognised whatever the
 * computer's language is.  They carry 55 bits of entropy.  Each guess costs a quarter of a gigabyte
 * of memory and most of a second, and requires the key file.
 *
 * Invariant: for every accepted way of typing the words, secret_read yields exactly the passphrase
 * that secret_make_in generated.
 */
#ifndef KALPIS_BASE_SECRET_H
#define KALPIS_BASE_SECRET_H

#include "common/base/passphrase.h"

enum { SECRET_WORDS = 5, SECRET_ECHO_WORDS_MAX = 16 };

/* Generates five words, in lower case, without accents and separated by single spaces.  `language`
 * is a tag such as "fr-CH".  Uses English if that language has no word list. */
void secret_make_in(struct passphrase *out, const char *language);
/* secret_show formats a passphrase for display, with its accents ("été").  The output is secret. */
enum { SECRET_SHOWN = 128 };
void secret_show(char out[static SECRET_SHOWN], const struct passphrase *p);
/* Does `typed` match the passphrase's word at index `place` (from 0)? */
bool secret_is_word(const struct passphrase *p, unsigned int place, const char *typed);

/* The result of parsing a typed line. */
struct secret_line {
	unsigned int words;        /* how many were typed */
	unsigned int unknown;      /* position, from 1, of the first word not in the list; 0 if none */
};
/* Converts a typed line to the canonical passphrase.  Returns true if it is five known words. */
bool secret_read(struct passphrase *out, struct secret_line *line, const struct passphrase *typed);
/* Replaces word number `unknown` (from 1) of *typed with `word`.  If `word` holds five words, it
 * replaces the whole line.  Returns false if the replacement is not possible. */
bool secret_correct(struct passphrase *typed, unsigned int unknown, const struct passphrase *word);

/* A passphrase_echo callback. Shows the position of each recognised word, and "?" for each unknown
 * word that is already followed by a separator. */
void secret_echo(char out[static PASSPHRASE_ECHO], const struct passphrase *typed);

#endif
