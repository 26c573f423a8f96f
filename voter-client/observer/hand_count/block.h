/*
 * block.h: one question's rows in the tellers' spreadsheet. read.c finds the blocks and their
 * columns, and rows.c checks and adds up their rows.
 */
#ifndef KALPIS_OBSERVER_HAND_COUNT_BLOCK_H
#define KALPIS_OBSERVER_HAND_COUNT_BLOCK_H

#include "common/prompt/notices.h"
#include "common/table/table.h"
#include "voter-client/observer/hand_count/hand_count.h"

enum { BLOCK_NO_COLUMN = TABLE_COLUMNS_MAX };

struct block {
	struct hand_count *count;
	const struct table *table;
	uint16_t contest;
	size_t first, end;                /* the indices of the rows below the headings */
	unsigned int place[HAND_COLUMNS]; /* each column's index in the table, or BLOCK_NO_COLUMN */
	unsigned int mistakes;            /* in this and all earlier blocks */
	struct notices *of_row;           /* if set, each row's mistakes are listed there */
};

/* Prints what is wrong with a row, and counts it. The format is already translated. */
__attribute__((format(printf, 3, 4))) void block_mistake(struct block *b, size_t row,
                                                         const char *format, ...);
/* Adds the rows to the contest's totals. Fails only for lack of memory. */
MUST_USE enum status block_add_rows(struct block *b);

#endif
