/*
 * name_columns.h: chooses the columns that together give each voter's name once.
 */
#ifndef KALPIS_OFFICER_NAME_COLUMNS_H
#define KALPIS_OFFICER_NAME_COLUMNS_H

#include "tally-server/officer/register/columns.h"

/* Sets c->name and c->names from the headings: one column of full names, or else the parts, with
 * the given name first. */
void name_columns_choose(struct columns *c, const struct table *t, bool wants_one_given);
/* True if every word of `part` occurs in `name`, ignoring case and accents. */
bool name_columns_has_words(const char *name, const char *part);

#endif
