/*
 * value.h: converts the numbers, dates and times stored in spreadsheets to the text forms that
 * table.h defines.
 *
 * Invariant: works on decimal digits, without floating point.  A number is rounded to the 15
 * significant digits that spreadsheets show, so 12.099999999999999 becomes 12.1.
 */
#ifndef KALPIS_TABLE_VALUE_H
#define KALPIS_TABLE_VALUE_H

#include "common/table/table.h"

enum { VALUE_BYTES = 64, VALUE_ZEROS_MAX = 20 };

/* How a numeric cell is displayed. */
struct value_display {
	bool has_day;
	bool has_time;
	uint8_t zeros;      /* pad with leading zeros to this many digits; 0 for no padding */
	bool is_struck;     /* struck through */
	const char *code;   /* format code for format_show (borrowed); NULL if none applies */
};

/* Classifies a number format by its code, such as "dd/mm/yyyy" or "0000". */
struct value_display value_display(const char *code);
/* Classifies a built-in number format by its id. */
struct value_display value_display_known(uint32_t id);

/*
 * Converts a stored number, such as "1.25E+2", to a decimal, a date or a time, as `look` says.
 * is_1904 selects the 1904 date system.  Returns ST_FORMAT if text is not a number, and ST_RANGE if
 * a date is out of range.
 */
MUST_USE enum status value_number(char out[static VALUE_BYTES], enum cell_kind *kind,
                                  const char *text, struct value_display look, bool is_1904);
/* These convert an ISO 8601 date ("2027-05-03T08:00:00") or duration ("PT08H30M00S"), as
 * OpenDocument and some Excel files store them. */
MUST_USE enum status value_day(char out[static VALUE_BYTES], const char *text);
MUST_USE enum status value_time(char out[static VALUE_BYTES], const char *text);

#endif
