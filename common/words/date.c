/*
 * date.c: formats dates with a translated pattern and translated month names.
 */
#include "common/words/date.h"

#include "common/base/clock.h"
#include "common/text/moment.h"
#include "common/words/words.h"

#include <stdio.h>
#include <stdlib.h>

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

const char *words_date_here(char out[static WORDS_DATE], const char *language, uint32_t minutes)
{
	int64_t here = (int64_t)minutes + clock_ahead_here(minutes);

	return words_date(out, language, here < 0 ? 0 : (uint32_t)here);
}
