/*
 * result_blt.h: an STV contest's rankings in the BLT format, for other counting programs.
 */
#ifndef KALPIS_EXPLAIN_RESULT_BLT_H
#define KALPIS_EXPLAIN_RESULT_BLT_H

#include "common/audit/result.h"

/* The caller frees *out. Errors: ST_NOT_FOUND if the rankings are not published, and
 * ST_NO_MEMORY. */
MUST_USE enum status result_blt(uint8_t **out, size_t *len, const struct result_contest *c,
                                uint16_t language);

#endif
