/*
 * digits.h: formats a number in a given language: "12,345.6" or "12 345,6".
 */
#ifndef KALPIS_WORDS_DIGITS_H
#define KALPIS_WORDS_DIGITS_H

#include <stdint.h>

enum { DIGITS_TEXT = 64 };

/* Formats n / 10^decimals, so 125 with one decimal is 12.5.  decimals is at most 18.  Returns
 * out. */
const char *digits_text(char out[static DIGITS_TEXT], const char *language, uint64_t n,
                        unsigned int decimals);

#endif
