/*
 * trustee_list.h: sets of trustees as people type and read them.
 */
#ifndef KALPIS_OFFICE_TRUSTEE_LIST_H
#define KALPIS_OFFICE_TRUSTEE_LIST_H

#include "common/base/fault.h"
#include "common/rules/params.h"

enum { TRUSTEE_LIST_TEXT = LIMIT_TRUSTEES * (LIMIT_TEXT_BYTES + 2) };

/* Writes the names of the trustees in `set`, separated by semicolons, since a name may contain a
 * comma.  Returns out. */
const char *trustee_list_format(char out[static TRUSTEE_LIST_TEXT], const struct manifest *m,
                                trustee_set set);

/*
 * Parses a list such as "1 3 4", "1,3,4" or "Ruth, Jun, Lea". A name may be shortened as long as it
 * matches only one trustee. If an item does not identify one trustee, returns ST_USAGE and quotes
 * the item in the error.
 */
MUST_USE enum status trustee_list_read(trustee_set *out, const struct manifest *m, const char *text,
                                       struct fault *fault);

#endif
