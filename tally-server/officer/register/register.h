/*
 * register.h: the register of voters as a town hall, club or company has it: a workbook, or a text
 * with a heading.
 *
 * Invariant: every row gets one fate (fates.h).
 */
#ifndef KALPIS_OFFICER_REGISTER_H
#define KALPIS_OFFICER_REGISTER_H

#include "common/table/table.h"
#include "tally-server/officer/register/voters.h"

/*
 * Adds the voters to out, which owns what they point to, and what was noticed to out->found.
 * ST_NOT_FOUND: it is a text without a heading, which is a list of lines.  Mistakes are no failure
 * here.  ST_STYLE: nobody knows which column is which; ST_FORMAT, ST_USAGE, ST_LIMIT,
 * ST_NO_MEMORY.  ST_AGAIN: out has questions.
 */
MUST_USE enum status register_read(struct voters *out, const struct manifest *m, const char *path,
                                   const struct voters_wish *wish, const void *bytes, size_t len,
                                   struct fault *fault);

#endif
