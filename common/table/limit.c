/*
 * limit.c: the error message for each limit on spreadsheet files.
 */
#include "common/table/limit.h"

#include <stdio.h>

uint64_t table_limit_growth(size_t file_len)
{
	const uint64_t bytes = (uint64_t)file_len * TABLE_GROWTH_MAX;

	return bytes > TABLE_GROWTH_FLOOR ? bytes : TABLE_GROWTH_FLOOR;
}

enum status table_limit_exceeded(struct table_usage *u, enum table_limit limit)
{
	if (u != NULL)
		u->exceeded = limit;
	return ST_LIMIT;
}

enum status table_limit_refuse(struct fault *fault, const char *path, enum table_limit limit)
{
	static const struct {
		const char *text;
		unsigned int value;
	} LIMITS[] = {
		[TABLE_LIMIT_CELL_TEXT] = { FAULT_TEXT("%u bytes of text in one cell"), TABLE_CELL_BYTES },
		[TABLE_LIMIT_ROWS] = { FAULT_TEXT("%u rows in one sheet"), TABLE_ROWS_MAX },
		[TABLE_LIMIT_COLUMNS] = { FAULT_TEXT("%u columns"), TABLE_COLUMNS_MAX },
		[TABLE_LIMIT_CELLS] = { FAULT_TEXT("%u cells"), TABLE_CELLS_MAX },
		[TABLE_LIMIT_TEXT] = { FAULT_TEXT("%u MB of text"), TABLE_TEXT_BYTES >> 20 },
		[TABLE_LIMIT_MERGES] = { FAULT_TEXT("%u merged areas"), TABLE_MERGES_MAX },
		[TABLE_LIMIT_SHEETS] = { FAULT_TEXT("%u sheets"), TABLE_SHEETS_MAX },
		[TABLE_LIMIT_STYLES] = { FAULT_TEXT("%u fonts or cell styles"), TABLE_STYLES_MAX },
		[TABLE_LIMIT_FORMATS] = { FAULT_TEXT("%u number formats"), TABLE_FORMATS_MAX },
		[TABLE_LIMIT_DEPTH] = { FAULT_TEXT("%u levels of nested XML elements"), TABLE_DEPTH_MAX },
		[TABLE_LIMIT_MARKUP] = { FAULT_TEXT("%u MB of memory for XML tags and names"),
		                         TABLE_MARKUP_BYTES >> 20 },
		[TABLE_LIMIT_GROWTH] = { FAULT_TEXT("%u times the file's size when unpacked"),
		                         TABLE_GROWTH_MAX },
		[TABLE_LIMIT_UNPACKED] = { FAULT_TEXT("%u MB when unpacked"), TABLE_UNPACKED_BYTES >> 20 },
	};
	char what[FAULT_TEXT_BYTES];

	(void)snprintf(what, sizeof(what), fault_word(LIMITS[limit].text), LIMITS[limit].value);
	(void)fault_set(fault, ST_LIMIT, "%s is too large: the limit is %s", path, what);
	fault_why(fault, "Larger files could use up all memory or take very long to read.");
	fault_next(fault, "Copy only the rows and columns that are needed into a new file, and use "
	           "that.");
	return ST_LIMIT;
}
