/*
 * elekto.h: reads voters.yaml, in which the voting tool Elekto lists GitHub usernames under the key
 * `eligible_voters`. Other keys are ignored. Only elekto.c uses libyaml.
 */
#ifndef KALPIS_HOST_ACCOUNTS_ELEKTO_H
#define KALPIS_HOST_ACCOUNTS_ELEKTO_H

#include "common/base/fault.h"

#include <stdbool.h>
#include <stdio.h>

/* Loads libyaml now, for a process whose sandbox would forbid that later. */
void elekto_prepare(void);
/* Whether this text has the key, followed by a colon. */
bool elekto_is_list(const char *text);
/*
 * Writes the list as CSV with one column and a heading in row 1. Each entry is in the row of its
 * line, or in the next free one. text is UTF-8. ST_FORMAT: the file is invalid or lists nobody; the
 * output must then be discarded.
 */
MUST_USE enum status elekto_to_csv(FILE *csv, const char *text, size_t len, struct fault *fault);

#endif
