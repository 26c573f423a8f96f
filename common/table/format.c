/*
 * format.c: applies a spreadsheet number format.  It selects the section for positive, negative or
 * zero values, and fills that section's placeholders with digits.
 */
#include "common/table/format.h"

#include <stddef.h>
#include <string.h>
#include <strings.h>

enum { DIGITS = 96 };

/* One parsed section of a format code: a sequence of placeholders and literal characters. */
struct form {
	char symbol[FORMAT_CODE_BYTES];
	bool is_literal[FORMAT_CODE_BYTES];
	size_t len;
	size_t point;             /* index of the decimal point; len if there is none */
	unsigned int decimals;
	unsigned int places;      /* total number of digit placeholders */
	unsigned int percents;
	bool is_grouped;
};

struct digits {
	char whole[DIGITS];       /* the integer part, without leading zeros */
	size_t whole_len;
	char part[DIGITS];        /* the fractional part */
	size_t part_len;
};

/* --- parsing the format code ----------------------------------------------------------------- */

static void add(struct form *f, char symbol, bool is_literal)
{
	if (f->len == FORMAT_CODE_BYTES)
		return;
	f->symbol[f->len] = symbol;
	f->is_literal[f->len++] = is_literal;
}

/* Consumes a literal at `code`: quoted text, a bracketed item, or a character after \, _ or *.
 * Returns its length in the code, or 0 if there is no literal here. */
static size_t take_literal(struct form *f, const char *code)
{
	size_t len;

	if (*code == '"') {
		len = strcspn(code + 1, "\"");
		for (size_t i = 1; i <= len; i++)
			add(f, code[i], true);
		return len + 1 + (code[len + 1] != '\0');
	}
	if (*code == '[') {   /* a colour, or a currency such as [$€-407] */
		len = strcspn(code, "]");
		for (size_t i = 2; code[1] == '$' && i < len && code[i] != '-'; i++)
			add(f, code[i], true);
		return len + (code[len] != '\0');
	}
	if ((*code != '\\' && *code != '_' && *code != '*') || code[1] == '\0')
		return 0;
	for (len = 2; ((unsigned char)code[len] & 0xc0) == 0x80; )
		len++;
	for (size_t i = 1; *code == '\\' && i < len; i++)
		add(f, code[i], true);
	if (*code == '_')
		add(f, ' ', true);
	return len;
}

/* Parses one section.  Returns false if it has a condition or is not a plain number format. */
static bool read_section(struct form *f, const char *code)
{
	size_t step;

	*f = (struct form){ .len = 0 };
	for (; *code != '\0' && *code != ';'; code += step) {
		if (*code == '[' && code[1] != '\0' && strchr("<>=hHmMsS", code[1]) != NULL)
			return false;
		if ((step = take_literal(f, code)) > 0)
			continue;
		step = 1;
		if (((*code | 32) >= 'a' && (*code | 32) <= 'z') || *code == '@' || *code == '?')
			return false;
		add(f, *code, strchr("0#.,%", *code) == NULL);
	}
	f->point = f->len;
	for (size_t i = f->len; i > 0; i--)
		if (f->symbol[i - 1] == '.' && !f->is_literal[i - 1])
			f->point = i - 1;
	for (size_t i = 0; i < f->len; i++) {
		bool is_place = !f->is_literal[i] && strchr("0#", f->symbol[i]) != NULL;

		f->places += is_place;
		f->decimals += is_place && i > f->point;
		f->percents += !f->is_literal[i] && f->symbol[i] == '%';
		f->is_grouped = f->is_grouped || (!f->is_literal[i] && f->symbol[i] == ',');
	}
	return f->places > 0 && f->decimals < DIGITS / 2 && f->percents < 4;
}

/* Returns the start of the next section, or NULL if there is none. */
static const char *next_section(const char *code)
{
	struct form ignored = { .len = 0 };
	size_t step;

	for (; *code != '\0'; code += step) {
		if (*code == ';')
			return code + 1;
		step = take_literal(&ignored, code);
		step += step == 0;
	}
	return NULL;
}

/* --- the number ------------------------------------------------------------------------------ */

static void read_digits(struct digits *d, const char *plain, unsigned int shift)
{
	size_t whole = strcspn(plain, "."), len = strlen(plain), at;

	*d = (struct digits){ .whole_len = 0 };
	for (size_t i = 0; i < len; i++)
		if (i < whole)
			d->whole[d->whole_len++] = plain[i];
		else if (i > whole)
			d->part[d->part_len++] = plain[i];
	for (; shift > 0; shift--) {
		d->whole[d->whole_len++] = d->part_len > 0 ? d->part[0] : '0';
		if (d->part_len > 0)
			memmove(d->part, d->part + 1, --d->part_len);
	}
	for (at = 0; at < d->whole_len && d->whole[at] == '0'; )
		at++;
	d->whole_len -= at;
	if (at > 0)
		memmove(d->whole, d->whole + at, d->whole_len);
}

static void round_off(struct digits *d, unsigned int decimals)
{
	bool is_up = d->part_len > decimals && d->part[decimals] >= '5';

	while (d->part_len < decimals)
		d->part[d->part_len++] = '0';
	d->part_len = decimals;
	for (size_t i = d->part_len; is_up && i > 0; i--) {
		is_up = d->part[i - 1] == '9';
		d->part[i - 1] = is_up ? '0' : (char)(d->part[i - 1] + 1);
	}
	for (size_t i = d->whole_len; is_up && i > 0; i--) {
		is_up = d->whole[i - 1] == '9';
		d->whole[i - 1] = is_up ? '0' : (char)(d->whole[i - 1] + 1);
	}
	if (!is_up)
		return;
	memmove(d->whole + 1, d->whole, d->whole_len++);
	d->whole[0] = '1';
}

/* --- output ---------------------------------------------------------------------------------- */

struct shown {
	char text[FORMAT_SHOWN_BYTES];
	size_t at;                /* start of the text; the integer part is written backwards */
	size_t end;
};

static void prepend(struct shown *s, char symbol)
{
	if (s->at > 0)
		s->text[--s->at] = symbol;
}

/* Writes the integer part from right to left.  The leftmost placeholder takes all remaining
 * digits. */
static void show_whole(struct shown *s, const struct form *f, const struct digits *d)
{
	size_t left = d->whole_len;
	unsigned int places = f->places - f->decimals, shown = 0;

	while (places == 0 && left > 0)   /* a format such as ".00" still shows the integer part */
		prepend(s, d->whole[--left]);
	for (size_t i = f->point; i > 0; i--) {
		char symbol = f->symbol[i - 1];

		if (f->is_literal[i - 1] || symbol == '%')
			prepend(s, symbol);
		if (f->is_literal[i - 1] || strchr("0#", symbol) == NULL)
			continue;
		places--;
		do {
			if (left == 0 && symbol == '#')
				break;
			if (f->is_grouped && shown > 0 && shown % 3 == 0)
				prepend(s, ',');
			prepend(s, left > 0 ? d->whole[--left] : '0');
			shown++;
		} while (places == 0 && left > 0);
	}
}

static void show_fraction(struct shown *s, const struct form *f, const struct digits *d)
{
	size_t kept = d->part_len, next = 0;
	unsigned int needed = 0, place = 0;

	for (size_t i = f->point; i < f->len; i++) {
		place += !f->is_literal[i] && strchr("0#", f->symbol[i]) != NULL;
		needed = !f->is_literal[i] && f->symbol[i] == '0' ? place : needed;
	}
	while (kept > needed && d->part[kept - 1] == '0')
		kept--;
	for (size_t i = f->point; i < f->len && s->end < sizeof(s->text) - 1; i++) {
		char symbol = f->symbol[i];

		if (f->is_literal[i] || symbol == '%' || symbol == '.')
			s->text[s->end++] = symbol;
		else if (strchr("0#", symbol) != NULL && next < kept)
			s->text[s->end++] = d->part[next++];
	}
}

bool format_show(char out[static FORMAT_SHOWN_BYTES], const char *plain, const char *code)
{
	struct shown s = { .at = FORMAT_SHOWN_BYTES / 2, .end = FORMAT_SHOWN_BYTES / 2 };
	bool is_negative = *plain == '-';
	const char *other = is_negative || strcmp(plain, "0") == 0 ? next_section(code) : NULL;
	struct digits d;
	struct form f;

	if (!is_negative && other != NULL)
		other = next_section(other);
	plain += is_negative;
	if (strlen(plain) > DIGITS / 2 || strcasecmp(code, "general") == 0 ||
	    !read_section(&f, other != NULL ? other : code))
		return false;
	read_digits(&d, plain, 2 * f.percents);
	round_off(&d, f.decimals);
	show_whole(&s, &f, &d);
	if (is_negative && other == NULL)
		prepend(&s, '-');
	show_fraction(&s, &f, &d);
	memcpy(out, s.text + s.at, s.end - s.at);
	out[s.end - s.at] = '\0';
	return true;
}
