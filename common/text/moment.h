/*
 * moment.h: converts between minutes since 1970-01-01 UTC and text such as
 * "2026-11-03T08:00+01:00".
 *
 * Invariant: the results do not depend on the clock, the time zone database or the locale.
 */
#ifndef KALPIS_TEXT_MOMENT_H
#define KALPIS_TEXT_MOMENT_H

#include "crypto/status.h"

#include <stdint.h>

enum { MOMENT_TEXT = 24 };

/* Parses YYYY-MM-DD, then T or a space, then HH:MM, then Z, +HH:MM or -HH:MM.  The year must be
 * from 1970 to 5999.  Returns ST_FORMAT for anything else. */
MUST_USE enum status moment_read(uint32_t *minutes, const char *text);
/* Formats a time as "2026-11-03 07:00 UTC". */
void moment_print(char out[static MOMENT_TEXT], uint32_t minutes);

#endif
