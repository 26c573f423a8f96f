/*
 * search.c: transliterates and folds names for searching.
 */
#include "common/text/search.h"

#include "common/text/unicode.h"

#include <string.h>
#include <strings.h>

/* Transliterations of letters for which removing the accent is not the only rule. The usual
 * spelling comes first. */
static const struct {
	uint32_t letter;
	const char *spelling[3];
} SPELLINGS[] = {
	{ U'ä', { "A", "AE" } }, { U'å', { "A", "AA" } }, { U'ö', { "O", "OE" } },
	{ U'ü', { "U", "UE", "UXX" } }, { U'ñ', { "N", "NXX" } }, { U'ø', { "O", "OE" } },
	{ U'æ', { "AE" } }, { U'œ', { "OE" } }, { U'ß', { "SS" } }, { U'þ', { "TH" } },
	{ U'ð', { "D" } }, { U'đ', { "D", "DJ" } }, { U'ħ', { "H" } }, { U'ı', { "I" } },
	{ U'ł', { "L" } }, { U'ŋ', { "N" } }, { U'ŧ', { "T" } }, { U'ĳ', { "IJ" } },
	{ U'а', { "A" } }, { U'б', { "B" } }, { U'в', { "V" } }, { U'г', { "G", "H" } },
	{ U'ґ', { "G" } }, { U'д', { "D" } }, { U'е', { "E" } }, { U'ё', { "E", "IO" } },
	{ U'є', { "IE", "YE" } }, { U'ж', { "ZH", "Z" } }, { U'з', { "Z" } }, { U'и', { "I", "Y" } },
	{ U'і', { "I" } }, { U'ї', { "I", "YI" } }, { U'й', { "I", "Y" } }, { U'ј', { "J" } },
	{ U'к', { "K" } }, { U'л', { "L" } }, { U'љ', { "LJ" } }, { U'м', { "M" } },
	{ U'н', { "N" } }, { U'њ', { "NJ" } }, { U'о', { "O" } }, { U'п', { "P" } },
	{ U'р', { "R" } }, { U'с', { "S" } }, { U'т', { "T" } }, { U'у', { "U" } },
	{ U'ф', { "F" } }, { U'х', { "KH", "H" } }, { U'ц', { "TS", "C" } }, { U'ч', { "CH", "C" } },
	{ U'ш', { "SH", "S" } }, { U'щ', { "SHCH", "SHT" } }, { U'ъ', { "IE", "A" } },
	{ U'ы', { "Y" } }, { U'ь', { "" } }, { U'э', { "E" } }, { U'ю', { "IU", "YU" } },
	{ U'я', { "IA", "YA" } },
};

const char *const *search_spellings(uint32_t letter)
{
	for (size_t i = 0; i < sizeof(SPELLINGS) / sizeof(SPELLINGS[0]); i++)
		if (SPELLINGS[i].letter == letter)
			return SPELLINGS[i].spelling;
	return NULL;
}

/* Returns what replaces this character, or NULL if it stays. */
static inline const char *replacement(uint32_t code, enum search_form form)
{
	const char *const *spelling = code < 0x80 ? NULL : search_spellings(fold_lower_case(code));

	if (code == '\'' || code == '`' || code == U'´' || code == U'ʻ')
		return form == SEARCH_SHORT ? "" : "'";
	if ((code >= 0x5b0 && code <= 0x5bd) || (code >= 0x64b && code <= 0x65f))
		return "";
	return spelling == NULL ? NULL : spelling[form == SEARCH_LONG && spelling[1] != NULL];
}

/* Applies the replacements, and lowers ASCII letters. Returns true if the result is ASCII. */
static bool respell(char out[static FOLD_BYTES], const char *text, enum search_form form)
{
	size_t to = 0, left = strlen(text);
	bool is_ascii = true;

	while (left > 0) {
		uint32_t code = (unsigned char)text[0];
		const size_t valid = code < 0x80 ? 1 : unicode_next(&code, text, left);
		const size_t step = valid > 0 ? valid : 1;
		const char *other = valid > 0 ? replacement(code, form) : NULL;
		const char *from = other != NULL ? other : text;
		const size_t len = other != NULL ? strlen(other) : step;

		if (to + len >= FOLD_BYTES)
			break;
		for (size_t i = 0; i < len; i++)
			out[to++] = (char)(from[i] >= 'A' && from[i] <= 'Z' ? from[i] - 'A' + 'a' : from[i]);
		is_ascii = is_ascii && (unsigned char)from[0] < 0x80;
		text += step;
		left -= step;
	}
	out[to] = '\0';
	return is_ascii;
}

static void search_key(char out[static FOLD_BYTES], const char *text, enum search_form form)
{
	char folded[FOLD_BYTES];

	if (respell(out, text, form))
		return;   /* fold is slow, and would change nothing */
	fold(folded, out);
	(void)respell(out, folded, form);   /* folding turns ǿ into ø, and ’ into ' */
}

void search_words(char out[static FOLD_BYTES], const char *text, enum search_form form)
{
	char key[FOLD_BYTES];

	search_key(key, text, form);
	fold_words(out, key);
}

static bool matches(const char *text, const char *typed, bool is_whole)
{
	char key[FOLD_BYTES], wanted[FOLD_BYTES];

	for (enum search_form form = 0; text[0] != '\0' && form < SEARCH_FORMS; form++) {
		search_key(key, text, form);
		search_key(wanted, typed, form);
		if (wanted[0] != '\0' &&
		    (is_whole ? strcmp(key, wanted) == 0 : strstr(key, wanted) != NULL))
			return true;
		if (strcasecmp(key, text) == 0 && strcasecmp(wanted, typed) == 0)
			break;   /* nothing was respelled, so the other form is the same */
	}
	return false;
}

bool search_contains(const char *text, const char *typed)
{
	return matches(text, typed, false);
}

bool search_is_same(const char *text, const char *typed)
{
	return matches(text, typed, true);
}
