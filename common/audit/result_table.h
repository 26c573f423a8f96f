/*
 * result_table.h: the table of a ranked count, as every output renders it. A row is an option's
 * index or a ROW_ constant. A column is a round, from 0, or the option to compare with.
 */
#ifndef KALPIS_AUDIT_RESULT_TABLE_H
#define KALPIS_AUDIT_RESULT_TABLE_H

#include "common/count/count.h"

enum { ROW_EXHAUSTED = RANKING_OPTIONS_MAX, ROW_SET_ASIDE, ROW_QUOTA, RESULT_ROWS };

struct result_table {
	uint16_t row[RESULT_ROWS], rows;   /* in the order of display, winners first */
	uint16_t options;                  /* how many of the first rows are options */
	uint64_t summaries;                /* the set of ROW_ constants in use */
	uint16_t by_place[RANKING_OPTIONS_MAX];   /* the options of a count with rounds, in its order */
	/* Of several rounds that only update keep factors, people are shown the last. */
	uint16_t column[3 * RANKING_OPTIONS_MAX], columns;
	bool has_transfers;                /* the rounds show more than the first choices */
	unsigned int decimals;             /* 0 if all figures are whole votes */
};

struct result_cell {
	bool is_shown;               /* false for an option that is out, and for a row not in use */
	uint64_t figure;             /* with the table's decimals */
	bool wins, is_eliminated;    /* in this round or pair */
	bool is_over_limit;          /* in the first round of a recount that leaves the option out */
};

struct result_contest;
/* Fills c->table from c->count. */
void result_table_make(struct result_contest *c);
/* Accepts any row below RESULT_ROWS. A round that was not counted has an empty cell. */
struct result_cell result_cell(const struct result_contest *c, uint16_t row, unsigned int column);

/* Returns the static id of a ROW_ constant, such as "(exhausted)", or the id of an option. */
const char *result_row_id(const struct result_contest *c, uint16_t row);

#endif
