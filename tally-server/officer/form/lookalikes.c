/*
 * lookalikes.c: compares the shapes of names, in the manner of Unicode's skeletons (UTS 39), for
 * the Latin, Greek and Cyrillic scripts.
 */
#include "tally-server/officer/form/lookalikes.h"

#include "common/text/fold.h"
#include "common/text/unicode.h"

#include <ctype.h>
#include <string.h>

/* A Latin letter, and the letters that are drawn like it in upper or lower case. */
static const char *const SHAPES[] = { "aаα", "bвβь", "cсϲ",     "dԁ",  "eеε", "hнηһ",
	                                  "jј",  "kкκ",  "liıіιӏ1", "mмμ", "nν",  "oоο0",
	                                  "pрρ", "sѕ",   "tтτ",     "xхχ", "yуυ", "zζ" };

/* Returns the letter that stands for the character's shape, or 0 if it stands for itself. */
static char shape_of(const char *character)
{
	for (size_t i = 0; i < sizeof(SHAPES) / sizeof(SHAPES[0]); i++)
		if (strstr(SHAPES[i], character) != NULL)
			return SHAPES[i][0];
	return '\0';
}

/* Spaces, punctuation and invisible marks. */
static bool is_slight(uint32_t code)
{
	return (code < 0x80 && strchr(" \t.,'`\"-_", (int)code) != NULL) || code == 0xb7 ||
	       (code >= 0x2000 && code <= 0x206f) || (code >= 0xfe00 && code <= 0xfe0f);
}

static void skeleton(char out[static FOLD_BYTES], const char *name)
{
	char folded[FOLD_BYTES], character[5];
	size_t len = 0, step;
	uint32_t code;

	fold(folded, name);
	for (const char *at = folded; (step = unicode_next(&code, at, strlen(at))) > 0; at += step) {
		memcpy(character, at, step);
		character[step] = '\0';
		/* "Plan 1.5" and "Plan 15" differ. */
		if (is_slight(code) && !(at > folded && at[-1] >= '0' && at[-1] <= '9' && at[step] != '\0'))
			continue;
		if (code == 'n' && len > 0 && out[len - 1] == 'r')
			out[len - 1] = 'm';
		else if (shape_of(character) != '\0')
			out[len++] = shape_of(character);
		else
			for (size_t i = 0; i < step; i++)
				out[len++] = at[i];
	}
	out[len] = '\0';
}

/* "Plan I" and "Plan L" are only alike in lower case. */
static bool ends_in_letter(const char *name)
{
	const size_t len = strlen(name);

	return len > 0 && isalpha((unsigned char)name[len - 1]) && (len == 1 || name[len - 2] == ' ');
}

bool lookalikes_match(const char *one, const char *other)
{
	char first[FOLD_BYTES], second[FOLD_BYTES];

	if (ends_in_letter(one) && ends_in_letter(other) &&
	    tolower(one[strlen(one) - 1]) != tolower(other[strlen(other) - 1]))
		return false;
	skeleton(first, one);
	skeleton(second, other);
	return strlen(one) < FOLD_BYTES && first[0] != '\0' && strcmp(first, second) == 0;
}
