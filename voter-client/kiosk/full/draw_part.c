/*
 * draw_part.c: drawing primitives: highlights, frames, buttons and large symbols (draw_impl.h).
 *
 * Invariant: only the focused item is a filled block, and it is also marked with arrows on both
 * sides.  A frame or brackets mark a button.
 */
#include "voter-client/kiosk/full/draw_impl.h"

#include "common/text/text.h"

#include <string.h>

void draw_text(struct drawing *d, uint16_t row, uint16_t column, enum grid_attr attr,
               const char *text)
{
	(void)grid_put(d->g, row, column, GRID_COLUMNS_MAX, attr, text, strlen(text));
}

void draw_cut(struct drawing *d, uint16_t row, uint16_t column, uint16_t columns,
              enum grid_attr attr, const char *text)
{
	const struct flow_box box = { .row = row, .column = column, .columns = columns, .rows = 1 };

	if (columns > 0)
		(void)flow_put(d->g, &box, attr, text);
}

const char *draw_pick(const char *text, const char *brief, uint16_t columns)
{
	return brief != NULL && text_width(text, strlen(text)) > columns ? brief : text;
}

bool draw_target(struct drawing *d, struct draw_target t)
{
	enum session_command command = d->s->items_len == 0 ? CMD_NONE : d->s->item[t.item].command;
	/* on_minus: on the option's minus button */
	bool has_focus = t.item == d->s->focus && t.on_minus == d->s->on_minus;

	/* While a text is being paged through, the button that continues it takes the focus of any
	 * hidden item. */
	if (t.reads_on)
		has_focus = d->s->items_len == 0 || (d->s->item[d->s->focus].place != PLACE_BACK &&
		                                     d->s->item[d->s->focus].place != PLACE_HELP);
	else if (d->at->is_reading && command != CMD_HELP && d->s->item[t.item].place != PLACE_BACK)
		has_focus = false;
	/* Once speech is turned off, this button replaces More, which may have had the focus. */
	else if (command == CMD_LOCK && draw_goes_through(d))   /* review pages remain */
		has_focus = has_focus || d->s->item[d->s->focus].command == CMD_MORE;
	if (command != CMD_BEFORE && command != CMD_MORE && command != CMD_LOCK)
		t.page = DRAW_NOWHERE;
	if (d->at->targets_len == DRAW_TARGETS_MAX)
		return false;
	if (has_focus)
		d->at->focus = d->at->targets_len;
	d->at->target[d->at->targets_len++] = t;
	return has_focus;
}

/* --- lines ----------------------------------------------------------------------------------- */

static void repeat(struct drawing *d, uint16_t row, struct span span, enum grid_attr attr,
                   const char *text)
{
	for (uint16_t c = span.from; c <= span.to; c++)
		draw_text(d, row, c, attr, text);
}

void draw_edges(struct drawing *d)
{
	if (!d->has_edges)
		return;
	repeat(d, d->edge_top, d->edge, GRID_EDGE, "▄");
	repeat(d, d->edge_bottom, d->edge, GRID_EDGE, "▀");
}

void draw_block(struct drawing *d, uint16_t row, uint16_t rows, struct span span)
{
	grid_fill(d->g, row, span.from, rows, (uint16_t)(span.to - span.from + 1), GRID_FOCUS);
	draw_focus(d, row, rows, span);
}

bool draw_is_free(const struct drawing *d, uint16_t row, uint16_t column)
{
	for (uint16_t c = (uint16_t)(column - 1); c < d->l.right - 2; c++) {
		const struct grid_cell *cell = grid_at(d->g, row, c);

		if (cell->len != 1 || cell->text[0] != ' ')
			return false;
	}
	return true;
}

void draw_focus(struct drawing *d, uint16_t row, uint16_t rows, struct span span)
{
	uint16_t inset = d->l.gap;

	draw_text(d, row, (uint16_t)(span.from + inset), GRID_FOCUS, "►");
	draw_text(d, row, (uint16_t)(span.to - inset), GRID_FOCUS, "◄");
	d->at->row = row;
	d->at->column = (uint16_t)(span.from + inset);
	if (inset == 0)
		return;
	d->has_edges = true;
	d->edge_top = (uint16_t)(row - 1);
	d->edge_bottom = (uint16_t)(row + rows);
	d->edge = span;
}

static void draw_rule(struct drawing *d, uint16_t row, struct span span, const char *from,
                      const char *to)
{
	repeat(d, row, span, GRID_LINE, "─");
	draw_text(d, row, span.from, GRID_LINE, from);
	draw_text(d, row, span.to, GRID_LINE, to);
}

void draw_frame(struct drawing *d, uint16_t row, uint16_t rows, struct span span)
{
	const struct grid_cell *above = grid_at(d->g, (uint16_t)(row - 1), span.from);
	bool is_shared = above->len == strlen("└") && memcmp(above->text, "└", above->len) == 0;

	draw_rule(d, (uint16_t)(row - 1), span, is_shared ? "├" : "┌", is_shared ? "┤" : "┐");
	for (uint16_t r = row; r < row + rows; r++) {
		draw_text(d, r, span.from, GRID_LINE, "│");
		draw_text(d, r, span.to, GRID_LINE, "│");
	}
	draw_rule(d, (uint16_t)(row + rows), span, "└", "┘");
}

void draw_button(struct drawing *d, uint16_t row, struct span span, const char *text,
                 enum grid_attr attr, bool has_focus)
{
	uint16_t inset = d->l.gap == 0 ? 1 : 3;
	uint16_t columns = (uint16_t)(span.to - span.from + 1 - 2 * inset + (d->l.gap == 0 ? 0 : 1));

	if (has_focus) {
		draw_block(d, row, 1, span);
	} else if (d->l.gap != 0) {
		draw_frame(d, row, 1, span);
	} else {
		draw_text(d, row, span.from, GRID_NORMAL, "[");
		draw_text(d, row, span.to, GRID_NORMAL, "]");
	}
	draw_cut(d, row, (uint16_t)(span.from + inset), columns, has_focus ? GRID_FOCUS : attr, text);
}

/* --- large symbols, visible from a distance --------------------------------------------------- */

enum { SIGN_ROWS = 8, SIGN_COLUMNS = 20, SIGN_MARGIN = 4 };

static const char *const VOTED[SIGN_ROWS] = {
	"                ▄▄▄▄",
	"████████████▀ ▄█████",
	"██          ▄█████▀ ",
	"██ ▄▄▄    ▄█████▀   ",
	"██ ████▄▄█████▀     ",
	"██  ▀███████▀▄█     ",
	"██    ▀███▀  ██     ",
	"███████████████     ",
};
static const char *const NOT_VOTED[SIGN_ROWS] = {
	"                    ",
	"███████████████     ",
	"██           ██     ",
	"██           ██     ",
	"██           ██     ",
	"██           ██     ",
	"██           ██     ",
	"███████████████     ",
};
static const char *const ATTENTION[SIGN_ROWS] = {
	"        ████        ",
	"        ████        ",
	"        ████        ",
	"        ████        ",
	"        ████        ",
	"        ▀▀▀▀        ",
	"        ████        ",
	"        ████        ",
};

void draw_sign(struct drawing *d)
{
	const char *const *sign = d->s->sign == SIGN_VOTED ? VOTED :
	                          d->s->sign == SIGN_NOT_VOTED ? NOT_VOTED : ATTENTION;

	if (d->s->sign == SIGN_NONE || d->has_code || d->l.kind == LAYOUT_SMALL ||
	    d->top + SIGN_ROWS > d->bottom)
		return;
	for (uint16_t r = 0; r < SIGN_ROWS; r++)
		draw_text(d, (uint16_t)(d->top + r), (uint16_t)(d->l.right - SIGN_COLUMNS), GRID_SIGN,
		          sign[r]);
	d->width = (uint16_t)(d->width - SIGN_COLUMNS - SIGN_MARGIN);
}
