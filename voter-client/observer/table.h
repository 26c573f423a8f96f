/*
 * table.h: exports the result as a table (`voter-observer results`).
 *
 * There is a row for each contest, group of districts, option and counting method. The totals of
 * contests with several groups follow, and then the rows for STV rounds, Schulze or Borda places,
 * party lists and budgets. The result must be there, and `language` indexes the manifest's
 * languages.
 *
 * Invariant: a count that was never decrypted is an empty cell, not 0.
 */
#ifndef KALPIS_OBSERVER_TABLE_H
#define KALPIS_OBSERVER_TABLE_H

#include "common/audit/chronicle.h"
#include "common/audit/result.h"

/* The table as a CSV file. The caller frees *out. Error: ST_NO_MEMORY. */
MUST_USE enum status table_csv(uint8_t **out, size_t *len, const struct result *r,
                               uint16_t language);
/* The same as a workbook (.xlsx). */
MUST_USE enum status table_xlsx(uint8_t **out, size_t *len, const struct result *r,
                                uint16_t language);
/* The result as a JSON election report (NIST SP 1500-100), with names in every language. */
MUST_USE enum status table_nist(uint8_t **out, size_t *len, const struct result *r,
                                const struct chronicle *day);

#endif
