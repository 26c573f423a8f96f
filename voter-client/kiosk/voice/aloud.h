/*
 * aloud.h: prepares a screen text for speech synthesis.
 *
 * A synthesiser makes no pause before "(2 left)", reads "79GN" as seventy-nine, and "2/3" as two
 * three.
 */
#ifndef KALPIS_VOICE_ALOUD_H
#define KALPIS_VOICE_ALOUD_H

#include <stdbool.h>
#include <stddef.h>

/*
 * Converts the first len bytes of text.  Ballot numbers are spelt out, brackets become pauses, and
 * the abbreviations in the language's catalogue are expanded.  The result is truncated to fit out.
 */
void aloud(char *out, size_t out_size, const char *language, const char *text, size_t len);

/* Whether the byte can be part of a word: an ASCII letter or digit, or any non-ASCII byte. */
bool aloud_is_letter(char c);

#endif
