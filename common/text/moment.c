/*
 * moment.c: parses and formats timestamps with the C library's calendar.
 */
#include "common/text/moment.h"

#include <stdbool.h>
#include <stdio.h>
#include <time.h>

enum { YEAR_MAX = 5999 };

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
	struct tm utc;
	int64_t total;
	int32_t zone;

	if (!read_digits(&p, &year, 4, '-') || !read_digits(&p, &month, 2, '-') ||
	    !read_digits(&p, &day, 2, '\0') || (*p != 'T' && *p != ' '))
		return ST_FORMAT;
	p++;
	if (!read_digits(&p, &hour, 2, ':') || !read_digits(&p, &minute, 2, '\0') ||
	    !read_zone(p, &zone))
		return ST_FORMAT;
	if (year < 1970 || year > YEAR_MAX || hour > 23 || minute > 59)
		return ST_FORMAT;
	utc = (struct tm){ .tm_year = (int)year - 1900,
		               .tm_mon = (int)month - 1,
		               .tm_mday = (int)day,
		               .tm_hour = (int)hour,
		               .tm_min = (int)minute };
	total = timegm(&utc) / 60 - zone;
	if (total < 0 || utc.tm_mon != (int)month - 1) /* timegm turns 31 April into 1 May */
		return ST_FORMAT;
	*minutes = (uint32_t)total;
	return ST_OK;
}

/* The middle of the minute is the same minute in time zones that count leap seconds. */
void moment_print(char out[static MOMENT_TEXT], uint32_t minutes)
{
	const time_t seconds = (time_t)minutes * 60 + 30;
	struct tm utc;

	(void)strftime(out, MOMENT_TEXT, "%Y-%m-%d %H:%M UTC", gmtime_r(&seconds, &utc));
}
