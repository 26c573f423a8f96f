/*
 * digits.c: formats numbers with a language's decimal mark and thousands separator.
 */
#include "common/words/digits.h"

#include "common/words/words.h"

#include <stdio.h>

const char *digits_text(char out[static DIGITS_TEXT], const char *language, uint64_t n,
                        unsigned int decimals)
{
	/* Translators: this number as you write it; only the mark in its middle is taken from it. */
	const char *half = words_in(language, "0.5");
	/* Languages with a decimal comma separate thousands with a narrow no-break space. */
	const char *thousand = half[1] == '.' ? "," : "\u202f";
	char digits[24];
	int len = snprintf(digits, sizeof(digits), "%0*llu", (int)decimals + 1, (unsigned long long)n);
	int whole = len - (int)decimals;
	size_t at = 0;

	for (int i = 0; i < len; i++) {
		if (i == whole)
			out[at++] = half[1];
		else if (i > 0 && i < whole && (whole - i) % 3 == 0)
			at += (size_t)snprintf(out + at, DIGITS_TEXT - at, "%s", thousand);
		out[at++] = digits[i];
	}
	out[at] = '\0';
	return out;
}
