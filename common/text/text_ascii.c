/*
 * text_ascii.c: finds an ASCII substitute for a character, for terminals without Unicode.  Declared
 * in text.h.
 */
#include "common/text/text.h"

#include "common/text/unicode.h"

#include <uninorm.h>

/* Substitutes for characters that have no Unicode decomposition. */
static const struct { uint32_t code; char plain; } ALIKE[] = {
	{ 0xc6, 'A' }, { 0xd0, 'D' }, { 0xd7, 'x' }, { 0xd8, 'O' }, { 0xde, 'T' }, { 0xdf, 's' },
	{ 0xe6, 'a' }, { 0xf0, 'd' }, { 0xf8, 'o' }, { 0xfe, 't' }, { 0x110, 'D' }, { 0x111, 'd' },
	{ 0x126, 'H' }, { 0x127, 'h' }, { 0x131, 'i' }, { 0x141, 'L' }, { 0x142, 'l' }, { 0x152, 'O' },
	{ 0x153, 'o' }, { 0xa1, '!' }, { 0xab, '"' }, { 0xb7, '*' }, { 0xbb, '"' }, { 0xbf, '?' },
	{ 0x2010, '-' }, { 0x2011, '-' }, { 0x2013, '-' }, { 0x2014, '-' }, { 0x2018, '\'' },
	{ 0x2019, '\'' }, { 0x201c, '"' }, { 0x201d, '"' }, { 0x201e, '"' }, { 0x2022, '*' },
	{ 0x20ac, 'E' }, { 0x2212, '-' },
	/* Arrows, box-drawing and block characters. */
	{ 0x2190, '<' }, { 0x2191, '^' }, { 0x2192, '>' }, { 0x2193, 'v' }, { 0x25ba, '>' },
	{ 0x25c4, '<' }, { 0x2500, '-' }, { 0x2502, '|' }, { 0x250c, '+' }, { 0x2510, '+' },
	{ 0x2514, '+' }, { 0x2518, '+' }, { 0x251c, '+' }, { 0x2524, '+' }, { 0x2580, '=' },
	{ 0x2584, '=' }, { 0x2588, '#' }, { 0x2591, '.' },
};

static char alike(uint32_t code)
{
	if (code >= ' ' && code < 0x7f)
		return (char)code;
	for (size_t i = 0; i < sizeof(ALIKE) / sizeof(ALIKE[0]); i++)
		if (ALIKE[i].code == code)
			return ALIKE[i].plain;
	return '\0';
}

char text_ascii(const char *text, size_t len)
{
	ucs4_t parts[UC_DECOMPOSITION_MAX_LENGTH];
	uint32_t code = 0;
	int tag;

	if (unicode_next(&code, text, len) == 0)
		return '?';
	while (alike(code) == '\0') {
		if (uc_decomposition(code, &tag, parts) <= 0)
			return '?';
		code = parts[0];
	}
	return alike(code);
}
