/*
 * date.h: formats a date in a given language: "3 June 2026", "3. Juni 2026", "1er juin 2026".
 */
#ifndef KALPIS_WORDS_DATE_H
#define KALPIS_WORDS_DATE_H

#include <stdint.h>

enum { WORDS_DATE = 64, WORDS_MOMENT = 256 };   /* buffer sizes */

/* Formats the UTC date of a time given in minutes since 1970-01-01.  Returns out. */
const char *words_date(char out[static WORDS_DATE], const char *language, uint32_t minutes);
/* Like words_date, but in this computer's time zone. */
const char *words_local_date(char out[static WORDS_DATE], const char *language, uint32_t minutes);
/* Formats a time for members: "Sunday 10 January 2027, 23:59 (São Paulo time, UTC−3)". The place
 * comes from the variable TZ; without it, only the offset is given.  Returns out. */
const char *words_moment_here(char out[static WORDS_MOMENT], const char *language,
                              uint32_t minutes);

#endif
