/*
 * remarks.h: recognises rows of a register that are totals or comments, not voters.
 *
 * A login or number that merely starts with such a word, like "sum1", does not count.
 */
#ifndef KALPIS_OFFICER_REMARKS_H
#define KALPIS_OFFICER_REMARKS_H

#include "common/table/table.h"

#include <stdbool.h>

enum { REMARKS_BYTES = 96 };

/* True for a label such as "Total" or "Summe: 12", but not for "suma.garcia@example.org". */
bool remarks_is_total(const char *text);
/* True for a comment such as "# moved in May" or "```", but not for a flat such as "#101". */
bool remarks_is_comment(const char *text);
/* Joins a row's non-empty cells with commas, for a message. Long text is truncated. */
void remarks_text(char out[static REMARKS_BYTES], const struct table *t, size_t row);

#endif
