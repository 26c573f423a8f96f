/*
 * date.c: formats dates with a translated pattern and translated month names.
 */
#include "common/words/date.h"

#include "common/base/clock.h"
#include "common/text/fold.h"
#include "common/text/moment.h"
#include "common/words/words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

const char *words_date(char out[static WORDS_DATE], const char *language, uint32_t minutes)
{
	static const char *const MONTHS[] = {
		WORDS("January"), WORDS("February"), WORDS("March"), WORDS("April"),
		/* Translators: the month. */
		WORDS("May"), WORDS("June"), WORDS("July"), WORDS("August"), WORDS("September"),
		WORDS("October"), WORDS("November"), WORDS("December"),
	};
	char moment[MOMENT_TEXT];
	unsigned long year, month, day;

	moment_print(moment, minutes);
	year = strtoul(moment, NULL, 10);
	month = strtoul(moment + 5, NULL, 10);
	day = strtoul(moment + 8, NULL, 10);
	/* Translators: day, month, year.  The first is for the first day of a month. */
	(void)snprintf(out, WORDS_DATE, words_count(language, "%lu %s %lu", "%lu %s %lu", day), day,
	               words_in(language, MONTHS[month - 1]), year);
	return out;
}

const char *words_local_date(char out[static WORDS_DATE], const char *language, uint32_t minutes)
{
	int64_t local = (int64_t)minutes + clock_ahead_here(minutes);

	return words_date(out, language, local < 0 ? 0 : (uint32_t)local);
}

/* Returns the city of a zone such as "America/Sao_Paulo", or NULL if it names none. */
static const char *city_of(char buffer[static WORDS_DATE], const char *language, const char *zone)
{
	/* Cities that have accents, or other names in other languages. */
	static const char *const CITIES[] = {
		WORDS("São Paulo"), WORDS("Bogotá"), WORDS("Asunción"), WORDS("Mexico City"),
		WORDS("New York"), WORDS("London"), WORDS("Lisbon"), WORDS("Brussels"), WORDS("Paris"),
		WORDS("Berlin"), WORDS("Vienna"), WORDS("Zurich"), WORDS("Rome"), WORDS("Warsaw"),
		WORDS("Prague"), WORDS("Athens"), WORDS("Copenhagen"), WORDS("Luxembourg"), NULL
	};

	if (strchr(zone, '/') == NULL || strpbrk(zone, ",:") != NULL || zone[0] == '/' ||
	    strncmp(zone, "Etc/", 4) == 0)
		return NULL;
	(void)snprintf(buffer, WORDS_DATE, "%s", strrchr(zone, '/') + 1);
	for (char *at = buffer; (at = strchr(at, '_')) != NULL;)
		*at = ' ';
	for (const char *const *city = CITIES; *city != NULL; city++)
		if (fold_is_same(*city, buffer))
			return words_in(language, *city);
	return buffer;
}

/* Names the time zone, which is `ahead` minutes ahead of UTC. */
static void name_zone(char out[static 2 * WORDS_DATE], const char *language, int ahead)
{
	enum { BYTES = 2 * WORDS_DATE, ANYWHERE_ON_EARTH = -12 * 60 };
	char offset[32] = "UTC", buffer[WORDS_DATE];
	const char *zone = getenv("TZ"), *sign = ahead < 0 ? "−" : "+";
	const char *city = zone == NULL ? NULL : city_of(buffer, language, zone);

	if (ahead % 60 != 0)
		(void)snprintf(offset, sizeof(offset), "UTC%s%d:%02d", sign, abs(ahead) / 60,
		               abs(ahead) % 60);
	else if (ahead != 0)
		(void)snprintf(offset, sizeof(offset), "UTC%s%d", sign, abs(ahead) / 60);
	if (city != NULL && ahead == 0)
		/* Translators: a time zone, by its city: "London time". */
		(void)snprintf(out, BYTES, words_in(language, "%s time"), city);
	else if (city != NULL)
		/* Translators: a time zone, by its city and its offset: "Berlin time, UTC+1". */
		(void)snprintf(out, BYTES, words_in(language, "%s time, %s"), city, offset);
	else if (ahead == ANYWHERE_ON_EARTH)
		(void)snprintf(out, BYTES, words_in(language, "anywhere on Earth, %s"), offset);
	else
		(void)snprintf(out, BYTES, "%s", offset);
}

const char *words_moment_here(char out[static WORDS_MOMENT], const char *language, uint32_t minutes)
{
	static const char *const DAYS[] = {   /* from 1 January 1970 */
		WORDS("Thursday"), WORDS("Friday"), WORDS("Saturday"), WORDS("Sunday"), WORDS("Monday"),
		WORDS("Tuesday"), WORDS("Wednesday"),
	};
	const int ahead = clock_ahead_here(minutes);
	const uint32_t local = (int64_t)minutes + ahead < 0 ? 0 : (uint32_t)((int64_t)minutes + ahead);
	char date[WORDS_DATE], zone[2 * WORDS_DATE];

	name_zone(zone, language, ahead);
	/* Translators: weekday, date, hour, minute, time zone. */
	(void)snprintf(out, WORDS_MOMENT, words_in(language, "%s %s, %02u:%02u (%s)"),
	               words_in(language, DAYS[local / (24 * 60) % 7]),
	               words_date(date, language, local), local / 60 % 24, local % 60, zone);
	return out;
}
