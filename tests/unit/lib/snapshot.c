/*
 * snapshot.c: renders a screen as text, and compares it line by line with its snapshot.
 */
#include "tests/unit/lib/snapshot.h"

#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/full/draw_impl.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { SHEET_MAX = 65536 };

static struct grid grid;
static struct draw_place at;
static char sheet[SHEET_MAX];

static size_t sheet_attributes(size_t len)
{
	static const char *const name[GRID_ATTR_COUNT] = {
		"normal", "strong", "title", "warn", "focus", "edge", "hole", "chosen", "soft", "line",
		"strip", "strip, here", "sign", "code"
	};

	for (uint16_t r = 0; r < grid.rows; r++)
		for (uint16_t c = 0, n; c < grid.columns; c = (uint16_t)(c + n)) {
			uint8_t attr = grid_at(&grid, r, c)->attr;

			for (n = 1; c + n < grid.columns && grid_at(&grid, r, (uint16_t)(c + n))->attr == attr;)
				n++;
			if (attr != GRID_NORMAL)
				len += (size_t)snprintf(sheet + len, SHEET_MAX - len,
				                        "row %u, %u to %u: %s\n", r, c,
				                        c + n - 1u, name[attr]);
		}
	return len;
}

/* Appends the grid to the rendered text. */
static size_t sheet_grid(size_t len)
{
	char row[GRID_ROW_BYTES];

	len += (size_t)snprintf(sheet + len, SHEET_MAX - len, "%u columns, %u rows; cursor: ",
	                        grid.columns, grid.rows);
	len += (size_t)snprintf(sheet + len, SHEET_MAX - len, "row %u, column %u\n", at.row,
	                        at.column);
	for (uint16_t r = 0; r < grid.rows; r++) {
		(void)grid_row_text(&grid, r, row);
		len += (size_t)snprintf(sheet + len, SHEET_MAX - len, "|%s\n", row);
		assert_true(len < SHEET_MAX);
	}
	len = sheet_attributes(len);
	assert_true(len < SHEET_MAX);
	return len;
}

static bool overlap(const struct draw_target *a, const struct draw_target *b)
{
	return a->row < b->row + b->rows && b->row < a->row + a->rows &&
	       a->column < b->column + b->columns && b->column < a->column + a->columns;
}

/* Touch targets must not overlap, or a touch could activate a hidden one. */
static void assert_no_overlap(const struct screen *s)
{
	struct layout l;

	layout_make(&l, grid.columns, grid.rows);
	for (uint16_t i = 0; i < at.targets_len; i++) {
		bool is_status = s->asks_below && s->item[at.target[i].item].place == PLACE_ASK;

		if (s->status != NULL && !is_status && at.target[i].row <= l.status &&
		    at.target[i].row + at.target[i].rows > l.status)
			fail_msg("%ux%u: item %u lies under \"%s\"", grid.columns, grid.rows,
			         at.target[i].item, s->status);
		for (uint16_t k = 0; k < i; k++)
			if (overlap(&at.target[i], &at.target[k]))
				fail_msg("%ux%u: items %u and %u overlap", grid.columns, grid.rows,
				         at.target[i].item, at.target[k].item);
	}
}

const char *snapshot_render(const struct screen *s, uint16_t columns, uint16_t rows)
{
	size_t len = 0;
	uint16_t reading = 0;

	do {
		draw_screen(&grid, &at, s, columns, rows, reading);
		assert_no_overlap(s);
		len = sheet_grid(len);
	} while (at.is_reading && ++reading > 0);
	return sheet;
}

static void write_sheet(const char *path)
{
	FILE *f = fopen(path, "w");

	assert_non_null(f);
	assert_int_equal(fwrite(sheet, 1, strlen(sheet), f), strlen(sheet));
	assert_int_equal(fclose(f), 0);
	print_message("rewritten: %s\n", path);
}

static void compare_sheet(const char *path)
{
	static char approved[SHEET_MAX];
	FILE *f = fopen(path, "r");
	size_t len;

	if (f == NULL)
		fail_msg("%s is missing; make screens writes it", path);
	len = fread(approved, 1, SHEET_MAX - 1, f);
	approved[len] = '\0';
	assert_int_equal(fclose(f), 0);
	if (strcmp(approved, sheet) != 0)
		print_message("%s\ndiffers from the current screen:\n%s\n", path, sheet);
	assert_string_equal(approved, sheet);
}

void snapshot_compare(const char *name, uint16_t columns, uint16_t rows)
{
	char path[128];

	(void)snprintf(path, sizeof(path), "tests/screens/%s-%ux%u.txt", name, columns, rows);
	if (getenv("WRITE_SCREENS") != NULL)
		write_sheet(path);
	else
		compare_sheet(path);
}
