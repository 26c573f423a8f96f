/*
 * columns.h: identifies the columns of a voter register, from their headings and contents or from
 * the user's settings.
 *
 * Headings are checked against the values: voter numbers should be distinct, districts should exist
 * in the election, and weights should be numeric.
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
	COLUMN_NUMBER,     /* the voter's number in the register */
	COLUMN_NAME,       /* never printed on a card */
	COLUMN_EMAIL,
	COLUMN_COUNT
};

#define COLUMNS_NONE UINT32_MAX
enum { COLUMNS_PARTS = 4, COLUMNS_SAMPLE_ROWS = 40 }; /* the rows searched for a heading */

/* The user's choice of columns. Each entry of `named` is a heading, a column letter, "none", or
 * NULL to detect the column. The voter number may span several columns: "Prefix+Number". */
struct columns_config {
	const char *named[COLUMN_COUNT];
	const char *heading;               /* row number of the headings, "none", or NULL */
	bool is_chosen[COLUMN_COUNT];      /* chosen at a prompt; overrides `named` */
	uint32_t chosen[COLUMN_COUNT];     /* column index from 0, or COLUMNS_NONE */
	uint32_t more_name[COLUMNS_PARTS - 1];   /* further parts of the chosen name */
	unsigned int more_names;
	bool is_selective;                 /* avoid a group's number, and a second given name */
};

struct columns {
	uint32_t at[COLUMN_COUNT];    /* column index from 0, or COLUMNS_NONE */
	uint32_t name[COLUMNS_PARTS]; /* name columns, such as "Surname" and "First name" */
	unsigned int names;
	uint32_t part[COLUMNS_PARTS]; /* columns that together form the voter number */
	unsigned int parts;           /* 0 or 1 if the number is in a single column */
	uint32_t rival;               /* a conflicting district column, or COLUMNS_NONE */
	size_t heading;               /* index of the heading row, or SIZE_MAX */
	size_t first;                 /* index of the first row below the heading */
};

/* Finds the heading row and the columns of t. d may be NULL if districts do not matter. Returns
 * ST_NOT_FOUND if no row looks like a heading and the user named no column, and ST_USAGE if a named
 * column or row does not exist. */
MUST_USE enum status columns_find(struct columns *out, const struct table *t,
                                  const struct columns_config *config, const struct districts *d,
                                  struct fault *fault);
/* Finds the email and name columns of a table without a heading. Returns false if the table has no
 * email addresses. */
bool columns_find_by_emails(struct columns *out, const struct table *t);
bool columns_is_used(const struct columns *c, uint32_t column);
/* The number of cells in the widest row. */
unsigned int columns_width(const struct table *t);
/* Returns the column that has this name in the row `heading`, or else the column with this letter.
 * Returns COLUMNS_NONE if there is neither. */
uint32_t columns_named(const struct table *t, size_t heading, const char *name);
/* Writes the column's heading to out, or its letter if it has no heading. */
void columns_title(char out[static TABLE_PLACE_BYTES], const struct table *t,
                   const struct columns *c, uint32_t column);
/* Returns the English name of a kind of column, such as "district", as a static string. */
const char *columns_word(enum column c);

/* Statistics on a column, sampled from the first few hundred rows from `first` on. */
struct columns_values {
	unsigned int rows, filled;
	unsigned int digits;      /* cells with a digit */
	unsigned int numbers;     /* numeric cells */
	unsigned int distinct;
};
void columns_sample(struct columns_values *out, const struct table *t, size_t first,
                    uint32_t column);

#endif
