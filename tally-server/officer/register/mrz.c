/*
 * mrz.c: parses the machine-readable zone (MRZ) of an identity document, and compares its names and
 * date of birth with those in a voter register.
 */
#include "tally-server/officer/register/mrz.h"

#include "common/text/fold.h"
#include "common/text/search.h"
#include "common/text/unicode.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- lines ----------------------------------------------------------------------------------- */

enum { TD1 = 30, TD2 = 36, TD3 = 44 };       /* line lengths of the ICAO 9303 formats */
enum { NAME_AT = 5, BORN_AT = 13 };          /* field offsets in TD2 and TD3 */
enum { FRENCH_FAMILY = 25, FRENCH_GIVEN_AT = 13, FRENCH_GIVEN = 14, FRENCH_BORN_AT = 27 };

static const char DIGITS[] = "0123456789";

static unsigned int two_digits(const char *at)
{
	return (unsigned int)(10 * (at[0] - '0') + at[1] - '0');
}

static void read_birth_date(struct mrz *z, const char *at)
{
	z->has_birth_date = strspn(at, DIGITS) >= 6;
	if (!z->has_birth_date)
		return;
	z->year = two_digits(at);
	z->month = two_digits(at + 2);
	z->day = two_digits(at + 4);
}

static void read_family(struct mrz *z, const char *at, size_t len)
{
	size_t to = 0;

	for (size_t i = 0; i < len; i++)
		if (at[i] != '<')
			z->family[to++] = at[i];
	z->family[to] = '\0';
}

static void read_given(struct mrz *z, const char *at, size_t room)
{
	size_t len = strcspn(at, "<");

	z->is_given_cut = len >= room;
	(void)snprintf(z->given, sizeof(z->given), "%.*s", (int)(len < room ? len : room), at);
}

/* Parses a name field such as "ERIKSSON<<ANNA<MARIA<<<". */
static void read_names(struct mrz *z, const char *field)
{
	const char *given = strstr(field, "<<");

	read_family(z, field, given == NULL ? strlen(field) : (size_t)(given - field));
	if (given != NULL)
		read_given(z, given + 2, strlen(given + 2));
}

/* True for the first line of a French identity card issued until 2021. It has the family name and
 * the issuing office's number, where other documents have both names. */
static bool is_french_first_line(const char *line)
{
	return strlen(line) == TD2 && strncmp(line, "IDFRA", NAME_AT) == 0 &&
	       strcspn(line, DIGITS) >= NAME_AT + FRENCH_FAMILY &&
	       (strpbrk(line, DIGITS) != NULL || strstr(line, "<<") == NULL ||
	        strspn(strstr(line, "<<"), "<") == strlen(strstr(line, "<<")));
}

bool mrz_read(struct mrz *z, const char *line)
{
	const size_t len = strlen(line);
	const bool has_digits = strpbrk(line, DIGITS) != NULL;

	if ((len != TD1 && len != TD2 && len != TD3) || (z->lines == 0 && strchr(line, '<') == NULL) ||
	    strspn(line, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789<") != len)
		return false;
	z->lines++;
	if (z->is_french && len == TD2) {
		read_given(z, line + FRENCH_GIVEN_AT, FRENCH_GIVEN);
		read_birth_date(z, line + FRENCH_BORN_AT);
		z->is_complete = true;
	} else if (is_french_first_line(line)) {
		read_family(z, line + NAME_AT, FRENCH_FAMILY);
		z->is_french = true;
	} else if (!has_digits) {
		read_names(z, line + (len == TD1 ? 0 : NAME_AT));
		z->is_complete = len == TD1;
	} else if (len != TD1) {
		read_birth_date(z, line + BORN_AT);
		z->is_complete = true;
	} else if (strchr("ACI", line[0]) == NULL) {   /* not the line with the document's number */
		read_birth_date(z, line);
	}
	return true;
}

/* --- names ----------------------------------------------------------------------------------- */

/* Advances a set of match positions by one spelling. Bit n of the set means that the first n
 * letters of `wanted` have been matched. */
static uint64_t advance(uint64_t positions, const char *wanted, const char *spelling)
{
	const size_t len = strlen(spelling);
	uint64_t out = 0;

	for (size_t at = 0; positions >> at != 0; at++)
		if ((positions >> at & 1) != 0 && strncmp(wanted + at, spelling, len) == 0)
			out |= UINT64_C(1) << (at + len);
	return out;
}

/* Advances the match positions by one character of the register's name: the len bytes at `at`, with
 * code point `code`. ASCII characters other than letters are skipped. */
static uint64_t match_character(uint64_t positions, const char *wanted, const char *at, size_t len,
                                uint32_t code)
{
	const char *const *spelling = code < 0x80 ? NULL : search_spellings(fold_lower_case(code));
	char one[8] = { *at }, folded[FOLD_BYTES] = { *at };
	uint64_t out = 0;

	for (size_t i = 0; spelling != NULL && i < 3 && spelling[i] != NULL; i++)
		out |= advance(positions, wanted, spelling[i]);
	if (spelling != NULL)
		return out;
	if (code >= 0x80) {
		memcpy(one, at, len);
		fold(folded, one);
	}
	if (folded[0] >= 'a' && folded[0] <= 'z')
		folded[0] = (char)(folded[0] - 'a' + 'A');
	else if ((unsigned char)folded[0] < 0x80 && (folded[0] < 'A' || folded[0] > 'Z'))
		return positions;
	folded[1] = '\0';
	return advance(positions, wanted, folded);
}

/* Matches `wanted` against the text at `from`, and returns the end of the match, or NULL. Unless
 * ends is NULL, the match must be followed by one of its characters or by the end of the text. */
static const char *match_words(const char *from, const char *wanted, const char *ends)
{
	const uint64_t all = UINT64_C(1) << strlen(wanted);
	uint64_t positions = 1;
	uint32_t code;
	size_t step;

	for (const char *at = from; positions != 0; at += step) {
		if ((positions & all) != 0 && (ends == NULL || strchr(ends, *at) != NULL))
			return at;
		if (*at == '\0' || (step = unicode_next(&code, at, strlen(at))) == 0)
			break;
		positions = match_character(positions, wanted, at, step, code);
	}
	return NULL;
}

static bool begins_word(const char *name, const char *at)
{
	return strchr(" ,", *at) == NULL && (at == name || strchr(" ,.(/", at[-1]) != NULL);
}

/* True if the document has no given name, or if it appears in name outside from..to, the span of
 * the family name. A hyphen may follow it, because JEAN<PIERRE stands for Jean-Pierre. */
static bool has_given(const struct mrz *z, const char *name, const char *from, const char *to)
{
	for (const char *at = name; *at != '\0'; at++)
		if ((at < from || at >= to) && begins_word(name, at) &&
		    match_words(at, z->given, z->is_given_cut ? NULL : " ,-()/") != NULL)
			return true;
	return z->given[0] == '\0';
}

bool mrz_has_name(const struct mrz *z, const char *name)
{
	for (const char *at = name; *at != '\0' && z->family[0] != '\0'; at++) {
		const char *end = begins_word(name, at) ? match_words(at, z->family, " ,()/") : NULL;

		if (end != NULL && has_given(z, name, at, end))
			return true;
	}
	return false;
}

/* --- dates ----------------------------------------------------------------------------------- */

bool mrz_is_other_birth_date(const struct mrz *z, const char *text)
{
	unsigned long n[3] = { 0 };
	size_t count = 0;
	char *end;

	for (const char *at = text; count < 3 && (at = strpbrk(at, DIGITS)) != NULL; at = end)
		n[count++] = strtoul(at, &end, 10);
	if (!z->has_birth_date || count == 0)
		return false;
	if (count == 1)   /* a year alone; anything else is not understood */
		return n[0] >= 1900 && n[0] < 2100 && n[0] % 100 != z->year;
	if (count == 2)   /* "12 August 1974" */
		return n[1] >= 1900 && (n[1] % 100 != z->year || (n[0] != z->day && n[0] != z->month));
	if (n[0] > 31)
		return n[0] % 100 != z->year || n[1] != z->month || n[2] != z->day;
	if (n[2] % 100 != z->year)
		return true;
	return (n[0] != z->day || n[1] != z->month) &&
	       (strchr(text, '.') != NULL || n[0] != z->month || n[1] != z->day);
}
