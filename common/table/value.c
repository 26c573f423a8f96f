/*
 * value.c: converts spreadsheet values to text.  Numbers are rounded as spreadsheets round them.
 * Dates and times are stored as days, and fractions of a day, since the workbook's epoch.
 */
#include "common/table/value.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { DIGITS = 15, POINT_MAX = 30, MINUTES_OF_DAY = 1440 };

/* --- numbers --------------------------------------------------------------------------------- */

/* The value 0.d1d2d3... * 10^point.  The digits have no leading or trailing zeros. */
struct decimal {
	char digit[VALUE_BYTES];
	int len;
	int point;
	bool is_negative;
};

static bool is_digit(char c)
{
	return c >= '0' && c <= '9';
}

/* Parses an optional exponent such as "E+2", which must end the text. */
static enum status read_exponent(int *exponent, const char *text)
{
	char *end;
	long value;

	*exponent = 0;
	if (*text == '\0')
		return ST_OK;
	if ((*text != 'e' && *text != 'E') || text[1] == '\0' || text[1] == ' ')
		return ST_FORMAT;
	value = strtol(text + 1, &end, 10);
	*exponent = value < -1000 ? -1000 : value > 1000 ? 1000 : (int)value;
	return *end == '\0' ? ST_OK : ST_FORMAT;
}

/* Rounds to the 15 significant digits that spreadsheets show. */
static void round_off(struct decimal *d)
{
	bool is_up = d->len > DIGITS && d->digit[DIGITS] >= '5';

	d->len = d->len > DIGITS ? DIGITS : d->len;
	while (is_up && d->len > 0 && d->digit[d->len - 1] == '9')
		d->len--;
	if (is_up && d->len > 0) {
		d->digit[d->len - 1]++;
	} else if (is_up) {   /* all digits were 9 */
		d->digit[d->len++] = '1';
		d->point++;
	}
	while (d->len > 0 && d->digit[d->len - 1] == '0')
		d->len--;
}

static enum status read_decimal(struct decimal *d, const char *text)
{
	bool has_point = false, has_digit = false;
	int exponent;

	*d = (struct decimal){ .is_negative = *text == '-' };
	for (text += *text == '-' || *text == '+'; is_digit(*text) || (*text == '.' && !has_point);
	     text++) {
		if (*text == '.') {
			has_point = true;
			continue;
		}
		has_digit = true;
		if (d->len > 0 || *text != '0') {
			if (d->len < (int)sizeof(d->digit))
				d->digit[d->len++] = *text;
			d->point += has_point ? 0 : 1;
		} else {
			d->point -= has_point ? 1 : 0;
		}
	}
	if (!has_digit || read_exponent(&exponent, text) != ST_OK)
		return ST_FORMAT;
	d->point += exponent;
	round_off(d);
	return d->len > 0 && (d->point > POINT_MAX || d->point < -POINT_MAX) ? ST_FORMAT : ST_OK;
}

static char digit_at(const struct decimal *d, int at)
{
	return at >= 0 && at < d->len ? d->digit[at] : '0';
}

static void write_decimal(char out[static VALUE_BYTES], const struct decimal *d, unsigned int zeros)
{
	int whole = d->len > 0 && d->point > 0 ? d->point : 0;
	size_t at = 0;

	if (d->is_negative && d->len > 0)
		out[at++] = '-';
	for (int i = whole; i < (zeros > 0 ? (int)zeros : 1); i++)
		out[at++] = '0';
	for (int i = 0; i < whole; i++)
		out[at++] = digit_at(d, i);
	if (d->len > d->point && d->len > 0) {
		out[at++] = '.';
		for (int i = d->point < 0 ? d->point : whole; i < d->len; i++)
			out[at++] = digit_at(d, i);
	}
	out[at] = '\0';
}

/* --- dates and times ------------------------------------------------------------------------- */

/* Formats days since 1970-01-01 as YYYY-MM-DD. */
static void write_day(char out[static VALUE_BYTES], int64_t days)
{
	const time_t noon = (days * 24 + 12) * 3600;
	struct tm utc;

	(void)strftime(out, VALUE_BYTES, "%Y-%m-%d", gmtime_r(&noon, &utc));
}

/* Converts the fractional part, a fraction of a day, to the nearest minute. */
static int minutes_of(const struct decimal *d)
{
	int64_t part = 0;

	for (int i = 0; i < 12; i++)
		part = part * 10 + digit_at(d, (d->len > 0 ? d->point : 0) + i) - '0';
	return (int)((part * MINUTES_OF_DAY + 500000000000) / 1000000000000);
}

static enum status write_moment(char out[static VALUE_BYTES], enum cell_kind *kind,
                                const struct decimal *d, struct value_display look, bool is_1904)
{
	/* The epochs 1904-01-01 and 1899-12-30, in days since 1970. */
	int64_t days = is_1904 ? -24107 : -25569, whole = 0;
	int minutes = minutes_of(d);
	size_t at = 0;

	for (int i = 0; i < d->point && d->len > 0 && whole <= INT32_MAX; i++)
		whole = whole * 10 + digit_at(d, i) - '0';
	if (d->is_negative || whole > 2958465)   /* the last day of 9999 */
		return ST_RANGE;
	whole += minutes / MINUTES_OF_DAY;
	minutes %= MINUTES_OF_DAY;
	*kind = look.has_day && whole > 0 ? CELL_DAY : CELL_TIME;
	if (*kind == CELL_DAY) {
		write_day(out, days + whole);
		at = strlen(out);
	}
	if (*kind == CELL_TIME || minutes > 0)
		(void)snprintf(out + at, VALUE_BYTES - at, "%s%02d:%02d", at > 0 ? "T" : "", minutes / 60,
		               minutes % 60);
	return ST_OK;
}

enum status value_number(char out[static VALUE_BYTES], enum cell_kind *kind, const char *text,
                         struct value_display look, bool is_1904)
{
	struct decimal d;

	out[0] = '\0';
	if (read_decimal(&d, text) != ST_OK)
		return ST_FORMAT;
	if (look.has_day || look.has_time)
		return write_moment(out, kind, &d, look, is_1904);
	*kind = CELL_NUMBER;
	write_decimal(out, &d, look.zeros);
	return ST_OK;
}

/* Does text start with the pattern, in which 0 stands for any digit? */
static bool is_like(const char *text, const char *pattern)
{
	for (; *pattern != '\0'; pattern++, text++)
		if (*pattern == '0' ? !is_digit(*text) : *text != *pattern)
			return false;
	return true;
}

enum status value_day(char out[static VALUE_BYTES], const char *text)
{
	bool has_time = is_like(text, "0000-00-00T00:00");

	if (!is_like(text, "0000-00-00"))
		return ST_FORMAT;
	has_time = has_time && strncmp(text + 11, "00:00", 5) != 0;
	(void)snprintf(out, VALUE_BYTES, "%.*s", has_time ? 16 : 10, text);
	return ST_OK;
}

enum status value_time(char out[static VALUE_BYTES], const char *text)
{
	if (!is_like(text, "PT00H00M"))
		return ST_FORMAT;
	(void)snprintf(out, VALUE_BYTES, "%.2s:%.2s", text + 2, text + 5);
	return ST_OK;
}

/* --- classifying number formats -------------------------------------------------------------- */

/* Returns the length of the literal at `code` ("text", [Red], \x or _x), or 0 if there is none. */
static size_t literal(const char *code)
{
	char end = *code == '"' ? '"' : *code == '[' ? ']' : '\0';
	const char *close;

	if ((*code == '\\' || *code == '_' || *code == '*') && code[1] != '\0')
		return 2;
	if (end == '\0' || (*code == '[' && strchr("hHmMsS", code[1]) != NULL && code[1] != '\0'))
		return 0;   /* [h] is elapsed time, not a literal */
	close = strchr(code + 1, end);
	return close == NULL ? strlen(code) : (size_t)(close - code) + 1;
}

struct value_display value_display(const char *code)
{
	struct value_display look = { .has_day = false };
	size_t zeros = strspn(code, "0"), step;
	const char *whole = code;
	bool has_month = false;

	if (zeros > 1 && zeros <= VALUE_ZEROS_MAX && (code[zeros] == '\0' || code[zeros] == ';')) {
		look.zeros = (uint8_t)zeros;
		return look;
	}
	if (strcasecmp(code, "general") == 0)
		return look;
	for (; *code != '\0' && *code != ';'; code += step) {
		if ((step = literal(code)) > 0)
			continue;
		step = 1;
		look.has_day = look.has_day || strchr("yYdD", *code) != NULL;
		look.has_time = look.has_time || strchr("hHsS", *code) != NULL;
		has_month = has_month || *code == 'm' || *code == 'M';
	}
	look.has_day = look.has_day || (has_month && !look.has_time);
	look.code = look.has_day || look.has_time ? NULL : whole;
	return look;
}

struct value_display value_display_known(uint32_t id)
{
	static const char *const CODES[] = {
		[1] = "0", [2] = "0.00", [3] = "#,##0", [4] = "#,##0.00", [9] = "0%", [10] = "0.00%"
	};

	return (struct value_display){
		.code = id < sizeof(CODES) / sizeof(CODES[0]) ? CODES[id] : NULL,
		.has_day = (id >= 14 && id <= 17) || id == 22 || (id >= 27 && id <= 31) || id == 36 ||
		           (id >= 50 && id <= 58),
		.has_time = (id >= 18 && id <= 22) || (id >= 32 && id <= 35) || (id >= 45 && id <= 47),
	};
}
