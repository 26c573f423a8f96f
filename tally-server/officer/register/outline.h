/*
 * outline.h: recognises member lists that are kept as text: with bullets or numbers, as YAML, or
 * with only a space between the name and the email address.
 */
#ifndef KALPIS_OFFICER_OUTLINE_H
#define KALPIS_OFFICER_OUTLINE_H

#include "crypto/status.h"

#include <stddef.h>

/* Rewrites such a text as CSV, in which each person stays on their first line. The caller frees
 * *csv. Returns ST_NOT_FOUND for any other text, or ST_NO_MEMORY. */
MUST_USE enum status outline_to_csv(char **csv, size_t *csv_len, const char *text, size_t len);

#endif
