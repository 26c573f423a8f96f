/*
 * form_time.c: parses dates, times and UTC offsets as people type them into an election form.
 */
#include "tally-server/officer/form/form.h"

#include "common/base/clock.h"
#include "common/text/fold.h"
#include "common/text/moment.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { DAY_MINUTES = 1440 };

struct day {
	long year, month, day;
};

/* --- days ------------------------------------------------------------------------------------- */

/* Returns the month (1 to 12) for a lower-case name such as "may", "mai" or "mayo", or 0 if there
 * is none. The first three letters decide, except for "juillet" and the weekdays "mardi" and
 * "martes". */
static long month_of(const char *word, size_t len)
{
	static const char *const MONTHS[12] = {
		"|jan|ene|gen|", "|feb|fev|", "|mar|maa|", "|apr|avr|abr|", "|may|mai|mei|maj|mag|",
		"|jun|jui|giu|", "|jul|lug|", "|aug|aou|ago|", "|sep|set|", "|oct|okt|out|ott|", "|nov|",
		"|dec|dez|dic|"
	};
	char wanted[6];

	if (strncmp(word, "juil", 4) == 0)
		return 7;
	if (len < 3 || strncmp(word, "mard", 4) == 0 || strncmp(word, "marte", 5) == 0)
		return 0;
	(void)snprintf(wanted, sizeof(wanted), "|%.3s|", word);
	for (long i = 0; i < 12; i++)
		if (strstr(MONTHS[i], wanted) != NULL)
			return i + 1;
	return 0;
}

/* Parses a date such as "Tuesday 4 May 2027", "May 4th, 2027" or "mardi 4 mai 2027". If several
 * words look like months, the last one is used. */
static bool read_words(struct day *d, const char *text)
{
	char folded[FOLD_BYTES];
	size_t len;

	fold_words(folded, text);
	for (const char *at = folded; *at != '\0'; at += len + (at[len] == ' ')) {
		long number = strtol(at, NULL, 10), month;

		len = strcspn(at, " ");
		if ((month = month_of(at, len)) != 0)
			d->month = month;
		else if (number > 31)
			d->year = number;
		else if (number > 0)
			d->day = number;
	}
	return d->year != 0 && d->month != 0 && d->day != 0;
}

/*
 * Parses a numeric date such as "2027-05-03", "3.5.2027" or "13/5/27". With slashes the month may
 * come first, so an ambiguous date such as "3/5/27" is rejected.
 */
static bool read_numeric(struct day *d, const char *text)
{
	char *end, mark;
	long first = strtol(text, &end, 10), second, third;

	mark = *end;
	if (mark == '\0' || strchr("-./", mark) == NULL)
		return false;
	second = strtol(end + 1, &end, 10);
	if (*end != mark)
		return false;
	third = strtol(end + 1, &end, 10);
	if (*end != '\0')
		return false;
	if (first > 31)
		*d = (struct day){ .year = first, .month = second, .day = third };
	else
		*d = (struct day){ .year = third < 100 ? 2000 + third : third, .month = second,
		                   .day = first };
	if (mark != '/' || first > 31 || first > 12 || first == second)
		return true;
	d->month = first;
	d->day = second;
	return second > 12;
}

static enum status read_day(char out[static 12], const char *text)
{
	struct day d = { 0 };

	if (!read_numeric(&d, text)) {
		d = (struct day){ 0 };
		if (!read_words(&d, text))
			return ST_FORMAT;
	}
	if (d.year < 1 || d.month < 1 || d.day < 1 || d.year > 9999 || d.month > 12 || d.day > 31)
		return ST_FORMAT;
	return snprintf(out, 12, "%04ld-%02ld-%02ld", d.year, d.month, d.day) == 10 ? ST_OK : ST_FORMAT;
}

/* --- times ------------------------------------------------------------------------------------ */

static bool is_digit(char c)
{
	return c >= '0' && c <= '9';
}

/* Parses a time such as "8:00", "8.30", "18", "18h30", "8 Uhr", "7:30 p.m." or "24:00" into minutes
 * after midnight. Seconds are accepted only as ":00". */
static enum status read_time(int *minutes, const char *text)
{
	char *end, rest[FOLD_BYTES];
	long hour = strtol(text, &end, 10), minute = 0;
	bool is_pm, is_am, is_spaced = strncasecmp(end, " h ", 3) == 0;   /* "18 h 30" */

	if (end == text)
		return ST_FORMAT;
	end += is_spaced && is_digit(end[3]) ? 2 : 0;
	if (*end != '\0' && strchr(is_spaced ? " " : ":.,h", *end) != NULL && is_digit(end[1])) {
		bool is_short = !is_digit(end[2]) && (*end == '.' || *end == ',');

		minute = strtol(end + 1, &end, 10);
		/* A spreadsheet shortens 8.30 to 8.3. Reject 8.5, which could mean 8:30 or 8:50. */
		if (is_short && minute == 5)
			return ST_FORMAT;
		minute *= is_short ? 10 : 1;
	}
	if (strncmp(end, ":00", 3) == 0)
		end += 3;
	fold_words(rest, end);
	is_pm = strcmp(rest, "pm") == 0 || strcmp(rest, "p m") == 0;
	is_am = strcmp(rest, "am") == 0 || strcmp(rest, "a m") == 0;
	if (!is_pm && !is_am && strstr("|| h| uhr| heures| horas| hours| o clock|", rest) == NULL)
		return ST_FORMAT;
	if ((is_pm || is_am) && (hour < 1 || hour > 12))
		return ST_FORMAT;
	if (is_pm || is_am)
		hour = hour % 12 + (is_pm ? 12 : 0);
	if (hour < 0 || hour > 24 || minute < 0 || minute > (hour == 24 ? 0 : 59))
		return ST_FORMAT;
	*minutes = (int)(60 * hour + minute);
	return ST_OK;
}

bool form_is_midnight(const char *time)
{
	int minutes;

	return read_time(&minutes, time) == ST_OK && minutes % DAY_MINUTES == 0;
}

/* Parses a UTC offset such as "2", "-5", "5.5", "+05:30" or "UTC+2" into minutes. */
static enum status read_offset(int *minutes, const char *text)
{
	bool is_behind;
	char *end;
	long hours, part = 0;

	text += strncmp(text, "UTC", 3) == 0 || strncmp(text, "GMT", 3) == 0 ? 3 : 0;
	is_behind = *text == '-';
	text += *text == '-' || *text == '+';
	hours = strtol(text, &end, 10);
	if (end == text || *text == '-' || hours > 14)
		return ST_FORMAT;
	if (*end == ':') {
		part = strtol(end + 1, &end, 10);
	} else if (strcmp(end, ".5") == 0 || strcmp(end, ",5") == 0) {
		part = 30;
		end += 2;
	}
	if (*end != '\0' || part < 0 || part > 59)
		return ST_FORMAT;
	*minutes = (int)(is_behind ? -(60 * hours + part) : 60 * hours + part);
	return ST_OK;
}

/* Advances a date in the form YYYY-MM-DD by one day. */
static enum status next_day(char date[static 12])
{
	char text[FORM_MOMENT], after[MOMENT_TEXT];
	uint32_t moment;
	enum status st;

	(void)snprintf(text, sizeof(text), "%sT00:00Z", date);
	if ((st = moment_read(&moment, text)) != ST_OK)
		return st;
	moment_print(after, moment + DAY_MINUTES);
	(void)snprintf(date, 12, "%.10s", after);
	return ST_OK;
}

enum status form_moment(char out[static FORM_MOMENT], const char *day, const char *time,
                        const char *ahead)
{
	int minutes, offset = 0;
	char date[12];
	uint32_t moment;

	if (read_day(date, day) != ST_OK || read_time(&minutes, time) != ST_OK ||
	    (ahead[0] != '\0' && read_offset(&offset, ahead) != ST_OK))
		return ST_FORMAT;
	if (minutes == DAY_MINUTES && next_day(date) != ST_OK)
		return ST_FORMAT;
	minutes %= DAY_MINUTES;
	(void)snprintf(out, FORM_MOMENT, "%sT%02d:%02dZ", date, minutes / 60, minutes % 60);
	if (moment_read(&moment, out) != ST_OK)
		return ST_FORMAT;
	if (ahead[0] == '\0') {   /* the second lookup allows for a nearby clock change */
		offset = clock_ahead_here(moment);
		offset = clock_ahead_here(moment - (uint64_t)offset);
	}
	(void)snprintf(out, FORM_MOMENT, "%sT%02d:%02d%c%02d:%02d", date, minutes / 60, minutes % 60,
	               offset < 0 ? '-' : '+', abs(offset) / 60, abs(offset) % 60);
	return moment_read(&moment, out);
}
