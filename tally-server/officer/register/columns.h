/*
 * columns.h: which column of a register says what: judged by the words above it and by what it
 * holds, or named by the registrar.
 *
 * Numbers of voters are unique, districts are in the definition, weights are numbers.  Where a word
 * and the values disagree, the values are right.
 */
#ifndef KALPIS_OFFICER_COLUMNS_H
#define KALPIS_OFFICER_COLUMNS_H

#include "common/base/fault.h"
#include "common/table/table.h"
#include "tally-server/officer/register/districts.h"

enum column {
	COLUMN_DISTRICT,
	COLUMN_STYLE,
	COLUMN_WEIGHT,
	COLUMN_NUMBER,     /* by which the registrar knows who it is */
	COLUMN_NAME,       /* never printed on a card */
	COLUMN_EMAIL,
	COLUMN_COUNT
};

#define COLUMNS_NONE UINT32_MAX
enum { COLUMNS_PARTS = 4, COLUMNS_LOOK_ROWS = 40 };   /* so far down a heading may stand */

/* What the registrar said: what stands above the column, or its letter; "none"; NULL: nothing.  A
 * number may have several columns: "Prefix+Number". */
struct columns_wish {
	const char *named[COLUMN_COUNT];
	const char *heading;               /* the number of the heading's row, or "none" */
	bool is_chosen[COLUMN_COUNT];      /* by an answer, which overrides `named` */
	uint32_t chosen[COLUMN_COUNT];     /* from 0, or COLUMNS_NONE */
};

struct columns {
	uint32_t at[COLUMN_COUNT];    /* from 0; COLUMNS_NONE */
	uint32_t name[COLUMNS_PARTS]; /* "Surname", "First name" */
	unsigned int names;
	uint32_t part[COLUMNS_PARTS]; /* of a number; one of them is at[COLUMN_NUMBER] */
	unsigned int parts;           /* 0 or 1: it is one column */
	uint32_t rival;               /* of the district: it fits as well, and says another */
	size_t heading;               /* index of the row; SIZE_MAX: there is none */
	size_t first;                 /* of the row below it */
};

/* d: NULL: nobody asks for districts.  ST_NOT_FOUND: no row looks like a heading, and nothing is
 * wished.  ST_USAGE: a column or row that was named is not there. */
MUST_USE enum status columns_find(struct columns *out, const struct table *t,
                                  const struct columns_wish *wish, const struct districts *d,
                                  struct fault *fault);
/* Finds the addresses and names of a table that has no heading.  False: it has no addresses. */
bool columns_find_by_emails(struct columns *out, const struct table *t);
/* The number of cells in the widest row. */
unsigned int columns_width(const struct table *t);
/* The column that is called so in this row, or has this letter; COLUMNS_NONE. */
uint32_t columns_named(const struct table *t, size_t heading, const char *name);
/* What stands above a column; its letter where nothing does. */
void columns_title(char out[static TABLE_PLACE_BYTES], const struct table *t,
                   const struct columns *c, uint32_t column);
/* "district"; static. */
const char *columns_word(enum column c);

/* What the first few hundred rows from `first` on have in a column. */
struct columns_values {
	unsigned int rows, filled;
	unsigned int digits;      /* cells with a digit */
	unsigned int numbers;     /* cells that are a quantity */
	unsigned int distinct;
};
void columns_look(struct columns_values *out, const struct table *t, size_t first, uint32_t column);

#endif
