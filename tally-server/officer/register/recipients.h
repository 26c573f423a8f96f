/*
 * recipients.h: recognises addresses that were copied from a mail's To line, which has several
 * people on one line: Ann Lee <ann@example.org>; "Kim, Bo" <bo@example.org>, cy@example.org
 */
#ifndef KALPIS_OFFICER_RECIPIENTS_H
#define KALPIS_OFFICER_RECIPIENTS_H

#include "crypto/status.h"

#include <stddef.h>

/*
 * Rewrites such a text as CSV, with one recipient in each row. The caller frees *csv. Returns
 * ST_NOT_FOUND for any other text, including lines of two addresses each, which may belong to one
 * person; or ST_NO_MEMORY. *csv is then NULL.
 */
MUST_USE enum status recipients_to_csv(char **csv, size_t *csv_len, const char *text, size_t len);

#endif
