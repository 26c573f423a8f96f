/*
 * fold.h: compares text ignoring case and accents, so that "Süd", "SÜD" and "Sud" match.
 *
 * Invariant: no consensus rule depends on this.  It is used only to interpret user input, and the
 * program reports what it matched.
 */
#ifndef KALPIS_TEXT_FOLD_H
#define KALPIS_TEXT_FOLD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { FOLD_BYTES = 256 };

/* Folds case and removes accents, truncating the result to fit.  Invalid UTF-8 is copied
 * unchanged. */
void fold(char out[static FOLD_BYTES], const char *text);
/* Converts one code point to lower case, keeping its accent. */
uint32_t fold_lower_case(uint32_t code);
/* Are the texts equal after folding?  Only the first FOLD_BYTES - 1 bytes of each are compared. */
bool fold_is_same(const char *one, const char *other);
/* Folds text and keeps only its letters and digits, with one space between words: "Reg. No."
 * becomes "reg no".  Text in parentheses or square brackets is dropped. */
void fold_words(char out[static FOLD_BYTES], const char *text);

#endif
