/*
 * fold.c: folds text for comparison by removing case, accents and soft hyphens.
 */
#include "common/text/fold.h"

#include "common/text/unicode.h"

#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <unicase.h>
#include <uninorm.h>

/* Is this a combining accent or a soft hyphen? */
static bool is_unseen(uint32_t code)
{
	return (code >= 0x300 && code < 0x370) || code == 0xad;
}

/* Is this a typographic apostrophe?  Office programs turn "l'élection" into "l’élection". */
static bool is_apostrophe(uint32_t code)
{
	return code == 0x2019 || code == 0x2018 || code == 0x2bc;
}

static size_t drop_accents(char *out, const char *text, size_t len)
{
	size_t to = 0, step;
	uint32_t code;

	for (size_t at = 0; at < len; at += step) {
		step = unicode_next(&code, text + at, len - at);
		if (step > 0 && is_unseen(code))
			continue;
		step = step == 0 ? 1 : step;
		if (to + step >= FOLD_BYTES)
			break;
		if (step > 1 && is_apostrophe(code)) {
			out[to++] = '\'';
			continue;
		}
		memcpy(out + to, text + at, step);
		to += step;
	}
	return to;
}

/* The same result as the general method, which is far slower. False if the text is not ASCII. */
static bool fold_ascii(char *out, const char *text, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		if ((unsigned char)text[i] >= 0x80)
			return false;
		out[i] = (char)(text[i] >= 'A' && text[i] <= 'Z' ? text[i] - 'A' + 'a' : text[i]);
	}
	out[len] = '\0';
	return true;
}

void fold(char out[static FOLD_BYTES], const char *text)
{
	uint8_t room[4 * FOLD_BYTES];
	size_t len = strlen(text), room_len = sizeof(room);
	uint8_t *folded;

	if (len >= FOLD_BYTES)
		len = FOLD_BYTES - 1;
	if (fold_ascii(out, text, len))
		return;
	folded = u8_casefold((const uint8_t *)text, len, NULL, UNINORM_NFKD, room, &room_len);
	if (folded == room)
		len = drop_accents(out, (const char *)room, room_len);
	else   /* invalid UTF-8, or the result is too long for the buffer */
		memcpy(out, text, len);
	if (folded != room)
		free(folded);
	out[len] = '\0';
}

uint32_t fold_lower_case(uint32_t code)
{
	return uc_tolower(code);
}

bool fold_is_same(const char *one, const char *other)
{
	char first[FOLD_BYTES], second[FOLD_BYTES];

	fold(first, one);
	fold(second, other);
	return strcmp(first, second) == 0;
}

/* Is this byte of folded text part of a word?  Any non-ASCII byte counts as a letter. */
static bool is_letter(char c)
{
	return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || (unsigned char)c >= 0x80;
}

void fold_words(char out[static FOLD_BYTES], const char *text)
{
	char folded[FOLD_BYTES];
	unsigned int depth = 0;
	size_t to = 0;

	fold(folded, text);
	for (const char *at = folded; *at != '\0'; at++) {
		depth += *at == '(' || *at == '[';
		if (depth == 0 && is_letter(*at))
			out[to++] = *at;
		else if (to > 0 && out[to - 1] != ' ')
			out[to++] = ' ';
		depth -= depth > 0 && (*at == ')' || *at == ']');
	}
	while (to > 0 && out[to - 1] == ' ')
		to--;
	out[to] = '\0';
}
