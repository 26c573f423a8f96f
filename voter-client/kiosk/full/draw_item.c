/*
 * draw_item.c: one thing that can be chosen: see draw_impl.h.
 *
 * Invariant: the focus is shown three times: by the cursor, by > and < and by its block; what is
 * chosen is shown by "[x]", never by a colour alone.
 */
#include "voter-client/kiosk/full/draw_impl.h"

#include "common/text/text.h"

#include <stdio.h>
#include <string.h>

enum {
	MARK_COLUMNS = 4,         /* "[x] " */
	PLUS_COLUMNS = 5,         /* "[ + ]" */
	MINUS_COLUMNS = 5,
	DOTS_MAX = 10,            /* points that are drawn one by one */
	EACH_WIDE = 99            /* numbers above it take more room */
};

/* --- rows and columns ------------------------------------------------------------------------ */

static bool is_marked_kind(const struct screen_item *item)
{
	return item->kind == MENU_OPTION || item->kind == MENU_BLANK || item->kind == MENU_LANGUAGE;
}

static uint16_t number_columns(const struct screen_item *item)
{
	return item->points_max > EACH_WIDE ? 11 : 5;
}

/* What was given stands below the name, in dots and in words. */
static bool has_standing(const struct drawing *d, const struct screen_item *item)
{
	return item->has_points && item->rank == 0 && d->l.kind != LAYOUT_SMALL;
}

uint16_t draw_item_column(const struct drawing *d, const struct screen_item *item)
{
	if (item->has_points)
		return (uint16_t)(d->l.text + PLUS_COLUMNS + number_columns(item) + MINUS_COLUMNS + 2);
	if (is_marked_kind(item))
		return (uint16_t)(d->l.text + MARK_COLUMNS);
	return (uint16_t)(d->l.text + (item->is_flagged ? 2 : 0));
}

/* What a button does is shown at every size: a voter decides by it.  A ranking is run together only
 * if its lines would not fit on one page. */
static const char *detail_of(const struct drawing *d, const struct screen_item *item)
{
	const uint16_t columns = (uint16_t)(d->l.right - draw_item_column(d, item) - 1);

	if (item->detail_lines != NULL &&
	    flow_rows(item->text, columns) + flow_rows(item->detail_lines, columns) <=
	    draw_list_tallest(d))
		return item->detail_lines;
	return d->l.kind == LAYOUT_SMALL && item->detail_brief != NULL ? item->detail_brief :
	                                                                 item->detail;
}

/* In a dense list, a detail that does not fit its column follows the name directly. */
static size_t detail_start(const struct drawing *d, const struct screen_item *item, uint16_t beside)
{
	const size_t after = draw_item_column(d, item) + text_width(item->text, strlen(item->text)) + 2;
	const size_t width = text_width(item->detail, strlen(item->detail));

	return d->is_dense && (after > beside || beside + width > d->l.right - 2u) ? after : beside;
}

/* Whether both stand in one row: beside each other in columns, or on a small screen behind. */
static bool is_one_row(const struct drawing *d, const struct screen_item *item, uint16_t beside)
{
	const char *detail = detail_of(d, item);
	uint16_t column = draw_item_column(d, item);
	size_t text = text_width(item->text, strlen(item->text)), width;

	if (detail == NULL || strchr(detail, '\n') != NULL)
		return false;
	width = text_width(detail, strlen(detail));
	if (d->l.kind == LAYOUT_SMALL)
		return column + text + 2 + width <= d->l.right - 1u;
	beside = (uint16_t)detail_start(d, item, beside);
	return column + text + 2 <= beside && beside + width <= d->l.right - 2u;
}

uint16_t draw_item_rows(const struct drawing *d, const struct screen_item *item, bool is_tall,
                        uint16_t beside)
{
	uint16_t columns = (uint16_t)(d->l.right - draw_item_column(d, item) - 1);
	uint16_t rows = flow_rows(item->text, columns);
	const char *detail = detail_of(d, item);

	if (detail != NULL && (is_tall || !is_one_row(d, item, beside)))
		rows = (uint16_t)(rows + flow_rows(detail, columns));
	if (has_standing(d, item))
		rows++;
	return rows < 2 && is_tall ? 2 : rows;
}

/* --- marks ----------------------------------------------------------------------------------- */

static void sign(struct drawing *d, uint16_t row, uint16_t column, enum grid_attr attr, char what,
                 bool has_focus)
{
	char text[8] = { '[', ' ', what, ' ', ']', '\0' };

	draw_text(d, row, column, attr, text);
	if (!has_focus)
		return;
	draw_text(d, row, column, GRID_HOLE, "► ");
	draw_text(d, row, (uint16_t)(column + 3), GRID_HOLE, " ◄");
	text[0] = what;
	text[1] = '\0';
	draw_text(d, row, (uint16_t)(column + 2), GRID_HOLE, text);
	d->at->row = row;
	d->at->column = (uint16_t)(column + 2);
}

/* "[ + ]  5  [ - ]": both can be pressed, and the minus is there while it has something to take. */
static void points(struct drawing *d, uint16_t row, uint16_t item, enum grid_attr attr,
                   bool has_focus)
{
	const struct screen_item *it = &d->s->item[item];
	uint16_t minus = (uint16_t)(d->l.text + PLUS_COLUMNS + number_columns(it));
	bool on_minus = has_focus && d->s->on_minus;
	char number[16];

	(void)snprintf(number, sizeof(number), "%*u", number_columns(it) - 2, it->points);
	sign(d, row, d->l.text, attr, '+', has_focus && !on_minus);
	draw_text(d, row, (uint16_t)(d->l.text + PLUS_COLUMNS), attr, number);
	if (it->points > 0 || on_minus)
		sign(d, row, minus, attr, '-', on_minus);
}

static void dots(struct drawing *d, uint16_t row, uint16_t column, enum grid_attr attr,
                 const struct screen_item *item)
{
	for (uint32_t i = 0; item->points_max <= DOTS_MAX && i < item->points; i++) {
		draw_text(d, row, column, attr, "•");
		column = (uint16_t)(column + 2);
	}
	if (item->points_max <= DOTS_MAX && item->points > 0)
		column++;
	draw_text(d, row, column, attr, item->standing);
}

/* --- the whole item -------------------------------------------------------------------------- */

static enum grid_attr attr_of(const struct screen_item *item, bool has_focus)
{
	if (has_focus)
		return GRID_FOCUS;
	if (item->is_flagged)
		return GRID_WARN;
	return item->is_marked && item->kind != MENU_LANGUAGE && !item->has_points ? GRID_CHOSEN :
	       GRID_NORMAL;
}

static void texts(struct drawing *d, const struct item_box *box, const struct screen_item *item,
                  enum grid_attr attr)
{
	uint16_t column = draw_item_column(d, item);
	struct flow_box where = { .row = box->row, .column = column, .rows = box->rows,
	                          .columns = (uint16_t)(d->l.right - column - 1) };
	const char *detail = detail_of(d, item);
	uint16_t used = flow_put(d->g, &where, attr, item->text), width;

	if (detail == NULL)
		return;
	if (!box->is_tall && is_one_row(d, item, box->beside)) {
		width = (uint16_t)text_width(item->text, strlen(item->text));
		draw_text(d, box->row, d->l.kind == LAYOUT_SMALL ? (uint16_t)(column + width) :
		          (uint16_t)detail_start(d, item, box->beside),
		          attr, d->l.kind == LAYOUT_SMALL ? ": " : detail);
		if (d->l.kind == LAYOUT_SMALL)
			draw_text(d, box->row, (uint16_t)(column + width + 2), attr, detail);
		return;
	}
	if (used >= box->rows)
		return;
	where.row = (uint16_t)(where.row + used);
	where.rows = (uint16_t)(where.rows - used);
	(void)flow_put(d->g, &where, attr, detail);
}

static void mark(struct drawing *d, const struct item_box *box, uint16_t item, enum grid_attr attr,
                 bool has_focus)
{
	const struct screen_item *it = &d->s->item[item];
	char place[16] = "[x]";

	if (it->rank > 0)
		(void)snprintf(place, sizeof(place), it->rank < 10 ? "[%u]" : "%u", it->rank);
	if (it->has_points) {
		points(d, box->row, item, attr, has_focus);
		if (has_standing(d, it))
			dots(d, (uint16_t)(box->row + box->rows - 1), draw_item_column(d, it), attr, it);
	} else if (is_marked_kind(it)) {
		draw_text(d, box->row, d->l.text, attr, it->is_marked ? place : "[ ]");
	} else if (it->is_flagged) {
		draw_text(d, box->row, d->l.text, attr, "!");
	}
}

/* What Enter does here, said beside the thing itself, where there is room. */
static void deed(struct drawing *d, const struct item_box *box, const struct screen_item *item)
{
	char label[DRAW_LABEL_BYTES];
	const char *text = hints_deed(label, d->s, item);
	size_t width = text == NULL ? 0 : text_width(text, strlen(text));
	uint16_t column = (uint16_t)(d->l.right - 3 - width);

	if (text == NULL || d->l.kind == LAYOUT_SMALL)
		return;
	for (uint16_t c = (uint16_t)(column - 2); c < d->l.right - 3; c++) {
		const struct grid_cell *cell = grid_at(d->g, box->row, c);

		if (cell->len != 1 || cell->text[0] != ' ')
			return;
	}
	draw_text(d, box->row, column, GRID_FOCUS, text);
}

/* Each is a target; a minus is one of its own. */
static bool remember(struct drawing *d, const struct item_box *box, uint16_t item)
{
	const struct screen_item *it = &d->s->item[item];
	uint16_t minus = (uint16_t)(d->l.text + PLUS_COLUMNS + number_columns(it));
	struct draw_target t = { .item = item, .row = box->row, .rows = box->rows,
	                         .column = d->l.left,
	                         .columns = (uint16_t)(d->l.right - d->l.left + 1) };
	bool has_focus;

	if (!it->has_points)
		return draw_target(d, t);
	t.columns = (uint16_t)(minus - t.column);
	has_focus = draw_target(d, t);
	if (it->points == 0 && !(item == d->s->focus && d->s->on_minus))
		return has_focus;
	t.column = minus;
	t.columns = MINUS_COLUMNS;
	t.on_minus = true;
	return draw_target(d, t) || has_focus;
}

void draw_item(struct drawing *d, const struct item_box *box, uint16_t item)
{
	const struct screen_item *it = &d->s->item[item];
	const struct span span = { d->l.left, d->l.right };
	bool has_focus = remember(d, box, item);
	enum grid_attr attr = attr_of(it, has_focus);

	if (has_focus)
		draw_block(d, box->row, box->rows, span);
	else if (attr == GRID_CHOSEN)
		grid_fill(d->g, box->row, span.from, box->rows, (uint16_t)(span.to - span.from + 1), attr);
	else if (!is_marked_kind(it) && d->l.gap != 0 && !d->is_dense)
		draw_frame(d, box->row, box->rows, span);
	else if (!is_marked_kind(it)) {
		draw_text(d, box->row, span.from, GRID_NORMAL, "[");
		draw_text(d, box->row, span.to, GRID_NORMAL, "]");
	}
	if (d->is_dense)
		d->has_edges = false;   /* they would cover the neighbours */
	texts(d, box, it, attr);
	mark(d, box, item, attr, has_focus);
	if (has_focus)
		deed(d, box, it);
}
