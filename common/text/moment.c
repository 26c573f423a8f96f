/*
 * moment.c: parses and formats timestamps with Gregorian calendar arithmetic.
 */
#include "common/text/moment.h"

#include <stdbool.h>
#include <stdio.h>

enum { DAY = 24 * 60, YEAR_MAX = 5999 };

static bool is_leap(unsigned int year)
{
	return (year % 4 == 0 && year % 100 != 0) || year % 400 == 0;
}

static unsigned int month_days(unsigned int year, unsigned int month)
{
	static const unsigned char days[] = { 31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31 };

	return month == 2 && is_leap(year) ? 29 : days[month - 1];
}

/* Returns the number of days from 1970-01-01 to 1 January of year. */
static uint32_t year_start(unsigned int year)
{
	unsigned int before = year - 1;

	return 365 * (year - 1970) + (before / 4 - 492) - (before / 100 - 19) + (before / 400 - 4);
}

/* Parses exactly len digits, followed by the character `after` unless that is '\0'.  Advances *p
 * past them. */
static bool read_digits(const char **p, unsigned int *out, unsigned int len, char after)
{
	*out = 0;
	for (unsigned int i = 0; i < len; i++, (*p)++) {
		if (**p < '0' || **p > '9')
			return false;
		*out = *out * 10 + (unsigned int)(**p - '0');
	}
	if (after == '\0')
		return true;
	return *(*p)++ == after;
}

/* Parses a UTC offset (Z, +HH:MM or -HH:MM) into minutes.  It must end the text. */
static bool read_zone(const char *p, int32_t *minutes)
{
	unsigned int hours, rest;
	char sign = *p++;

	*minutes = 0;
	if (sign == 'Z')
		return *p == '\0';
	if ((sign != '+' && sign != '-') || !read_digits(&p, &hours, 2, ':') ||
	    !read_digits(&p, &rest, 2, '\0') || *p != '\0' || hours > 14 || rest > 59)
		return false;
	*minutes = (int32_t)(hours * 60 + rest);
	if (sign == '-')
		*minutes = -*minutes;
	return true;
}

enum status moment_read(uint32_t *minutes, const char *text)
{
	unsigned int year, month, day, hour, minute;
	const char *p = text;
	int64_t total;
	int32_t zone;

	if (!read_digits(&p, &year, 4, '-') || !read_digits(&p, &month, 2, '-') ||
	    !read_digits(&p, &day, 2, '\0') || (*p != 'T' && *p != ' '))
		return ST_FORMAT;
	p++;
	if (!read_digits(&p, &hour, 2, ':') || !read_digits(&p, &minute, 2, '\0') ||
	    !read_zone(p, &zone))
		return ST_FORMAT;
	if (year < 1970 || year > YEAR_MAX || month < 1 || month > 12 || day < 1 ||
	    day > month_days(year, month) || hour > 23 || minute > 59)
		return ST_FORMAT;
	total = year_start(year) + day - 1;
	for (unsigned int m = 1; m < month; m++)
		total += month_days(year, m);
	total = total * DAY + (int64_t)hour * 60 + minute - zone;
	if (total < 0)
		return ST_FORMAT;
	*minutes = (uint32_t)total;
	return ST_OK;
}

void moment_print(char out[static MOMENT_TEXT], uint32_t minutes)
{
	uint32_t days = minutes / DAY, left = minutes % DAY;
	unsigned int year = 1970 + days / 366, month = 1;

	while (year_start(year + 1) <= days)
		year++;
	days -= year_start(year);
	while (days >= month_days(year, month))
		days -= month_days(year, month++);
	(void)snprintf(out, MOMENT_TEXT, "%04u-%02u-%02u %02u:%02u UTC", year % 10000, month,
	               (unsigned int)days % 100 + 1, (unsigned int)left / 60 % 100,
	               (unsigned int)left % 60);
}
