/*
 * result_warnings.h: what must accompany a result wherever there is no room for all of it.
 */
#ifndef KALPIS_EXPLAIN_RESULT_WARNINGS_H
#define KALPIS_EXPLAIN_RESULT_WARNINGS_H

#include "common/explain/result_explain.h"

enum { RESULT_WARNINGS_TEXT = 2 * RESULT_TEXT };

/* Joins the sentences that come before the winners on the result page. Returns "" if none does. */
const char *result_warnings(char out[static RESULT_WARNINGS_TEXT], const struct result *r,
                            const char *tag);

#endif
