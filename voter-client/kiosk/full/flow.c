/*
 * flow.c: wraps a text to a width, and cuts it where the rows end.
 */
#include "voter-client/kiosk/full/flow.h"

#include "common/text/text.h"
#include "crypto/mem.h"

#include <assert.h>
#include <string.h>

enum { CUT_BYTES = 1024 };   /* of a row; beyond them are accents alone */

uint16_t flow_rows(const char *text, uint16_t columns)
{
	size_t len = strlen(text), take, skip;
	uint16_t rows = 0;

	do {
		text_wrap(text, len, columns, &take, &skip);
		text += take + skip;
		len -= take + skip;
		rows++;
	} while (len > 0 && rows < UINT16_MAX);
	return rows;
}

/* The last row of a text of which more remains.  Written from right to left it ends on the left: so
 * it is cut before it is put in order, and the dots with it. */
static void put_cut(struct grid *g, const struct flow_box *box, uint16_t row, enum grid_attr attr,
                    const char *text, size_t len)
{
	size_t dots = box->columns < 3 ? box->columns : 3, fits = 0, next;
	char line[CUT_BYTES];

	len = text_fit(text, len, sizeof(line) - dots);
	while (fits < len) {
		next = fits + text_next(text + fits, len - fits);
		if (text_width(text, next) > box->columns - dots)
			break;
		fits = next;
	}
	memcpy(line, text, fits);
	memcpy(line + fits, "...", dots);
	(void)grid_put(g, row, box->column, box->columns, attr, line, fits + dots);
	mem_wipe(line, sizeof(line));
}

uint16_t flow_put(struct grid *g, const struct flow_box *box, enum grid_attr attr,
                  const char *text)
{
	size_t len = strlen(text), take, skip;
	uint16_t rows = 0;

	assert(box->columns >= 1);
	do {
		uint16_t row = (uint16_t)(box->row + rows);

		text_wrap(text, len, box->columns, &take, &skip);
		if (rows + 1 == box->rows && take + skip < len) {
			put_cut(g, box, row, attr, text, take);
			return box->rows;
		}
		(void)grid_put(g, row, box->column, box->columns, attr, text, take);
		rows++;
		text += take + skip;
		len -= take + skip;
	} while (len > 0 && rows < box->rows);
	return rows;
}
