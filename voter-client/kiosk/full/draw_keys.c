/*
 * draw_keys.c: draws the code entry field and the on-screen keyboard (draw_impl.h).
 *
 * Invariant: every position of the code is shown, even while it is empty, and the cursor is where
 * the next character goes.
 */
#include "voter-client/kiosk/full/draw_impl.h"

#include "common/text/text.h"
#include "common/words/words.h"
#include "crypto/mem.h"

#include <stdio.h>
#include <string.h>

enum { CELLS = 12 };   /* per row; a letter takes one cell, and Delete takes two */

static uint16_t letter_rows(const struct screen *s)
{
	uint16_t n = 0;

	for (uint16_t i = 0; i < s->items_len; i++) {
		n = (uint16_t)(n + (s->item[i].kind == MENU_KEY));
		n = (uint16_t)(n + (s->item[i].command == CMD_ERASE ? 2 : 0));
	}
	return (uint16_t)((n + CELLS - 1) / CELLS);
}

/* The distance in rows from the field to the keyboard, which is less on a small screen. */
static uint16_t keyboard_offset(const struct drawing *d)
{
	if (d->l.gap != 0)   /* the layout has blank rows between items */
		return 4;
	return d->top + 2 + letter_rows(d->s) > d->l.status ? 1 : 2;
}

bool draw_has_keypad(const struct screen *s)
{
	return s->field != NULL || (s->items_len > 0 && s->item[0].kind == MENU_KEY);
}

uint16_t draw_keypad_rows(const struct screen *s)
{
	return (uint16_t)(letter_rows(s) + (s->field != NULL));
}

/* --- the code -------------------------------------------------------------------------------- */

/* The column of a character: "K 7 M 2  9 Q X R", or on a small screen "K7M2-9QXR". */
static uint16_t column_of(const struct drawing *d, uint16_t place)
{
	uint16_t groups = place / d->s->field_group;

	if (d->l.kind == LAYOUT_SMALL)
		return (uint16_t)(d->l.text + place + groups);
	return (uint16_t)(d->l.text + 2 * place + 2 * groups);
}

static void draw_place(struct drawing *d, uint16_t row, uint16_t place, enum grid_attr attr)
{
	char text[2] = { '_', '\0' };

	if (place < strlen(d->s->field))
		text[0] = d->s->field[place];
	draw_text(d, row, column_of(d, place), attr, text);
	if (d->l.kind == LAYOUT_SMALL && (place + 1) % d->s->field_group == 0 &&
	    place + 1 < d->s->field_len)
		draw_text(d, row, (uint16_t)(column_of(d, place) + 1), attr, "-");
	mem_wipe(text, sizeof(text));
}

/* The number of positions to draw, which includes surplus characters as far as they fit. */
static uint16_t places(const struct drawing *d)
{
	uint16_t typed = (uint16_t)strlen(d->s->field), all = d->s->field_len;

	all = typed > all ? typed : all;
	while (column_of(d, all) >= d->l.right)
		all--;
	return all;
}

static void mark_typo(struct drawing *d, uint16_t row, bool has_focus)
{
	uint16_t at = (uint16_t)(d->s->wrong_at - 1), column = column_of(d, at);
	char text[DRAW_LABEL_BYTES];

	if (d->l.kind == LAYOUT_SMALL) {
		draw_place(d, row, at, GRID_HOLE);   /* stands out from the focus highlight */
		return;
	}
	draw_text(d, row, (uint16_t)(column - 1), GRID_HOLE, " ");
	draw_place(d, row, at, GRID_HOLE);
	draw_text(d, row, (uint16_t)(column + 1), GRID_HOLE, " ");
	(void)snprintf(text, sizeof(text), words_in(d->s->language, "^ letter %u"), d->s->wrong_at);
	draw_text(d, (uint16_t)(row + 1), column, has_focus ? GRID_FOCUS : GRID_WARN, text);
}

static void draw_code(struct drawing *d, uint16_t row)
{
	const struct span span = { d->l.left, d->l.right };
	uint16_t rows = d->l.gap == 0 ? 1 : 2, caret = d->s->caret;
	bool has_focus = draw_target(d, (struct draw_target){
		.item = 0, .row = row, .rows = rows, .column = span.from,
		.columns = (uint16_t)(span.to - span.from + 1) });

	if (has_focus)
		draw_block(d, row, rows, span);
	for (uint16_t i = 0; i < places(d); i++)
		draw_place(d, row, i, has_focus ? GRID_FOCUS : GRID_STRONG);
	if (d->s->wrong_at != 0 && d->s->wrong_at <= places(d))
		mark_typo(d, row, has_focus);
	if (has_focus)
		d->at->column = column_of(d, caret < places(d) ? caret : places(d));
}

/* --- the on-screen keyboard ------------------------------------------------------------------- */

/* The keyboard's grid: keys per row, columns per key, and the distance between rows. */

static void draw_letter(struct drawing *d, uint16_t item, uint16_t row, uint16_t column,
                        bool is_dense)
{
	const struct screen_item *it = &d->s->item[item];
	bool is_wide = d->l.kind != LAYOUT_SMALL && it->kind == MENU_KEY;
	char text[DRAW_LABEL_BYTES];
	struct draw_target t = { .item = item, .row = row, .column = column, .rows = 1 };
	bool has_focus;
	struct span span;

	(void)snprintf(text, sizeof(text), is_wide ? "[ %s ]" : "[%s]", it->text);
	if (d->l.kind == LAYOUT_SMALL && it->kind != MENU_KEY)
		(void)snprintf(text, sizeof(text), "[%s]", "<--");
	t.columns = (uint16_t)text_width(text, strlen(text));
	has_focus = draw_target(d, t);
	draw_text(d, row, column, has_focus ? GRID_FOCUS : GRID_NORMAL, text);
	if (!has_focus)
		return;
	span = (struct span){ column, (uint16_t)(column + t.columns - 1) };
	draw_text(d, row, span.from, GRID_FOCUS, "►");
	draw_text(d, row, span.to, GRID_FOCUS, "◄");
	d->at->row = row;
	d->at->column = span.from;
	if (is_dense)
		return;
	d->has_edges = true;
	d->edge_top = (uint16_t)(row - 1);
	d->edge_bottom = (uint16_t)(row + 1);
	d->edge = span;
}

/* Returns the first row below the keyboard. */
static uint16_t draw_letters(struct drawing *d, uint16_t top)
{
	const bool is_small = d->l.kind == LAYOUT_SMALL;
	const uint16_t columns = is_small ? 3 : 6;
	const uint16_t step = is_small || top + 2 * letter_rows(d->s) - 2 > d->bottom ? 1 : 2;
	uint16_t at = 0;

	for (uint16_t i = 0; i < d->s->items_len; i++) {
		const struct screen_item *it = &d->s->item[i];
		uint16_t cell = it->kind == MENU_KEY ? 1 : 2;

		if (it->kind != MENU_KEY && it->command != CMD_ERASE)
			continue;
		if (at % CELLS + cell > CELLS)
			at = (uint16_t)((at / CELLS + 1) * CELLS);
		draw_letter(d, i, (uint16_t)(top + at / CELLS * step),
		            (uint16_t)(d->l.text + at % CELLS * columns), step == 1);
		at = (uint16_t)(at + cell);
	}
	return (uint16_t)(top + (at + CELLS - 1) / CELLS * step);
}

void draw_keypad(struct drawing *d)
{
	if (d->s->field == NULL) {
		d->top = draw_letters(d, d->top);
		return;
	}
	draw_code(d, d->top);
	if (keyboard_offset(d) > 1)
		d->message_row = (uint16_t)(d->top + keyboard_offset(d) - 1);
	d->top = draw_letters(d, (uint16_t)(d->top + keyboard_offset(d)));
}
