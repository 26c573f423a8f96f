/*
 * table.h: exports the result as a table (`voter-observer results`).
 *
 * There is a row for each contest, group of districts, option and counting method. The totals of
 * contests with several groups follow, and then the rows for STV rounds, Schulze or Borda places,
 * party lists and budgets. table_write produces the cells, and a struct sheet writes them in some
 * file format.
 *
 * Invariant: a count that was never decrypted is an empty cell, not 0.
 */
#ifndef KALPIS_OBSERVER_TABLE_H
#define KALPIS_OBSERVER_TABLE_H

#include "common/audit/chronicle.h"
#include "common/audit/result.h"

/* A writer for one file format. It receives cells from left to right, and rows from top to
 * bottom. */
struct sheet {
	void (*text)(struct sheet *s, const char *text);       /* "": an empty cell */
	/* value / 10^decimals; decimals <= 6. */
	void (*number)(struct sheet *s, uint64_t value, unsigned int decimals);
	void (*end_row)(struct sheet *s);
};

/* Write the heading and all rows. r must have a result, and language indexes the manifest's
 * languages. Error: ST_NO_MEMORY. */
MUST_USE enum status table_write(struct sheet *s, const struct result *r, uint16_t language);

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
