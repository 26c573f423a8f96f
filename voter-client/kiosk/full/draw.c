/*
 * draw.c: screens drawn: see draw.h.
 *
 * Invariant: on every grid of at least 40x12 nothing is drawn over anything else, and the way on,
 * the way back and the message are in their rows.
 */
#include "voter-client/kiosk/full/draw_impl.h"

#include "common/text/text.h"
#include "common/words/words.h"

#include <stdio.h>
#include <string.h>

/* --- where am I ------------------------------------------------------------------------------ */

enum { HELP_COLUMNS = 10 }; /* "F1 Help" and its focus marks */

static const struct screen_item *find(const struct screen *s, enum menu_place place, uint16_t *item)
{
	for (uint16_t i = 0; i < s->items_len; i++)
		if (s->item[i].place == place) {
			*item = i;
			return &s->item[i];
		}
	return NULL;
}

static void draw_help(struct drawing *d)
{
	uint16_t item = 0, width, column;
	const struct screen_item *help = find(d->s, PLACE_HELP, &item);
	char text[DRAW_LABEL_BYTES];
	bool has_focus;

	if (help == NULL)
		return;
	(void)snprintf(text, sizeof(text), "%s%s", d->s->switches == 0 ? "F1 " : "", help->brief);
	width = (uint16_t)text_width(text, strlen(text));
	column = (uint16_t)(d->g->columns - d->l.left - width - (d->l.gap == 0 ? 1 : 0));
	has_focus = draw_target(d, (struct draw_target){ .item = item, .row = d->l.strip, .rows = 1,
	                                                 .column = column, .columns = width });
	draw_text(d, d->l.strip, column, has_focus ? GRID_FOCUS : GRID_STRIP, text);
	if (!has_focus)
		return;
	draw_text(d, d->l.strip, (uint16_t)(column - 1), GRID_FOCUS, "►");
	draw_text(d, d->l.strip, (uint16_t)(column + width), GRID_FOCUS, "◄");
	d->at->row = d->l.strip;
	d->at->column = (uint16_t)(column - 1);
}

static void draw_progress(struct drawing *d)
{
	const uint16_t wide = (uint16_t)(d->l.right - d->l.left + 1);

	if (d->l.kind == LAYOUT_SMALL || d->s->steps == 0)
		return;
	for (uint16_t c = 0; c < wide * d->s->step / d->s->steps; c++)
		draw_text(d, d->l.mark, (uint16_t)(d->l.left + c), GRID_EDGE, "▀");
}

static void draw_strip(struct drawing *d)
{
	const char *here = d->s->progress != NULL ? d->s->progress : d->s->election;

	for (uint16_t r = 0; r <= 2 * d->l.strip; r++)
		grid_fill(d->g, r, 0, 1, d->g->columns, GRID_STRIP);
	if (d->s->at == AT_START && d->s->banner == NULL) /* its title is the election's */
		return;
	draw_cut(d, d->l.strip, d->l.text, (uint16_t)(d->l.width - HELP_COLUMNS), GRID_STRIP_HERE,
	         d->s->banner != NULL ? d->s->banner : here);
	draw_progress(d);
}

/* --- what is asked --------------------------------------------------------------------------- */

enum { TITLE_ROWS = 2, TITLE_ROWS_BIG = 3, NARROW_ROWS = 4 };

static uint16_t rows_to_ask(const struct drawing *d, const char *ask)
{
	uint16_t most = d->has_code ? NARROW_ROWS : TITLE_ROWS;
	uint16_t rows = ask == NULL ? 0 : flow_rows(ask, d->l.width);

	return rows < most ? rows : most;
}

static const char *text_to_ask(const struct drawing *d)
{
	uint16_t most = d->has_code ? NARROW_ROWS : TITLE_ROWS;
	uint16_t room = (uint16_t)(d->l.gap == 0 ? d->l.width : most * d->l.width);

	return d->s->ask == NULL ? NULL : draw_pick(d->s->ask, d->s->ask_brief, room);
}

/* What all answers leave to their question, if they have room on one page. */
static uint16_t free_rows(struct drawing *d)
{
	uint32_t others = (uint32_t)d->l.title + rows_to_ask(d, text_to_ask(d)) + d->l.gap +
	                  draw_list_rows(d);

	return d->s->lines_len > 0 || d->l.bottom + 1u < others ? 0 :
	                                                          (uint16_t)(d->l.bottom + 1 - others);
}

/* A question stays whole above its answers. */
static uint16_t title_rows(struct drawing *d)
{
	uint16_t usual = d->l.kind == LAYOUT_SMALL ? TITLE_ROWS : TITLE_ROWS_BIG;

	return free_rows(d) > usual ? free_rows(d) : usual;
}

static bool has_long_title(struct drawing *d)
{
	return flow_rows(d->s->title, d->l.width) > title_rows(d);
}

static void draw_ask(struct drawing *d, uint16_t most)
{
	struct flow_box box = { .row = d->l.title, .column = d->l.text, .columns = d->l.width,
	                        .rows = most };
	uint16_t title = flow_rows(d->s->title, d->l.width);
	const char *ask = text_to_ask(d);
	uint16_t ask_rows = rows_to_ask(d, ask);

	title = title < most ? title : most;
	if (draw_has_keypad(d->s) &&
	    d->l.title + title + ask_rows + draw_keypad_rows(d->s) > d->l.status)
		ask_rows = 0;             /* no letter lies under the message or the way back */
	d->ask_rows = (uint16_t)(title + ask_rows);
	grid_fill(d->g, d->l.title, d->l.text, d->ask_rows, d->l.width, GRID_NORMAL);
	(void)flow_put(d->g, &box, GRID_TITLE, d->s->title);
	box.row = (uint16_t)(box.row + title);
	box.rows = ask_rows;
	if (ask_rows > 0)
		(void)flow_put(d->g, &box, GRID_NORMAL, ask);
	d->top = (uint16_t)(d->l.title + d->ask_rows + d->l.gap);
	d->top = d->top > d->l.body ? d->top : d->l.body;
	if (d->l.kind == LAYOUT_SMALL)
		d->top = (uint16_t)(d->l.title + d->ask_rows);
	d->bottom = d->l.bottom;
}

/* From the question the first answer is one key away. */
static void point_down(struct drawing *d)
{
	const char *text = hints_first(d->s);
	uint16_t width = (uint16_t)text_width(text, strlen(text));
	uint16_t column = (uint16_t)(d->l.right - 3 - width);

	if (d->s->switches == 0 && d->l.gap != 0 &&
	    draw_is_free(d, d->l.title, (uint16_t)(column - 1)))
		draw_text(d, d->l.title, column, GRID_FOCUS, text);
}

/* Gives rows that are drawn already the focus, if the item has it. */
static bool focus_rows(struct drawing *d, uint16_t item, uint16_t row, uint16_t rows)
{
	const struct span span = { d->l.left, d->l.right };
	const uint16_t columns = (uint16_t)(span.to - span.from + 1);

	if (!draw_target(d, (struct draw_target){ .item = item,
	                                          .row = row,
	                                          .rows = rows,
	                                          .column = span.from,
	                                          .columns = columns }))
		return false;
	grid_tint(d->g, row, span.from, rows, columns, GRID_FOCUS);
	draw_focus(d, row, rows, span);
	return true;
}

/* A new contest: the focus rests on the question, on nobody's name. */
static void focus_question(struct drawing *d)
{
	uint16_t item = 0;

	if (find(d->s, PLACE_ASK, &item) == NULL)
		return;
	/* The voter's order: the focus rests on its summary, between the names and the buttons. */
	if (d->s->asks_below && focus_rows(d, item, d->l.status, 1))
		d->has_edges = false; /* they would cover the frames of the buttons */
	if (!d->s->asks_below && focus_rows(d, item, d->l.title, d->ask_rows))
		point_down(d);
}

/* --- the body -------------------------------------------------------------------------------- */

static void draw_time(struct drawing *d)
{
	char text[DRAW_LABEL_BYTES];
	uint16_t full;

	if (d->s->seconds == 0)
		return;
	(void)snprintf(text, sizeof(text),
	               words_count(d->s->language, "%u second left", "%u seconds left",
	                           d->s->seconds_left),
	               d->s->seconds_left);
	draw_text(d, d->top, d->l.text, GRID_STRONG, text);
	full = (uint16_t)((uint32_t)(d->l.width - 2) * d->s->seconds_left / d->s->seconds);
	for (uint16_t c = 0; c < d->l.width - 2; c++)
		draw_text(d, (uint16_t)(d->top + 1), (uint16_t)(d->l.text + c),
		          c < full ? GRID_SIGN : GRID_LINE, c < full ? "█" : "─");
	d->top = (uint16_t)(d->top + 3);
}

/* Rows that the text must leave for what can be pressed. */
static uint16_t tail_rows(struct drawing *d)
{
	uint16_t rows = draw_list_rows(d), area = (uint16_t)(d->bottom - d->top + 1);
	bool is_list = d->s->items_len > 0 && d->s->item[0].kind != MENU_COMMAND;

	if (rows > 0)
		rows = (uint16_t)(rows + d->l.gap);
	/* A long list has pages; it takes two thirds of the room, at least. */
	return is_list && rows > area * 2u / 3 ? (uint16_t)(area * 2u / 3) : rows;
}

/* Above a list of several pages, a contest's text would take rows from each. Only notices may. */
static bool crowds_list(struct drawing *d, uint16_t text_rows)
{
	if (d->s->at != AT_CONTEST || d->l.kind != LAYOUT_MIDDLE || text_rows < 2)
		return false;
	for (uint16_t i = 0; i < d->s->lines_len; i++)
		if (d->s->line[i].role == LINE_WARN)
			return false;
	return d->top + text_rows + d->l.gap + draw_list_dense_rows(d) > d->bottom + 1;
}

/* A text that does not fit above a list is read before it, and a name that does not fit the list,
 * too. */
static struct doc plan_texts(struct drawing *d)
{
	struct doc doc = { .tail = tail_rows(d), .tallest = UINT16_MAX,
	                   .has_title = has_long_title(d) };
	uint16_t used, all = draw_list_tallest(d);

	if (d->s->items_len == 0 || d->s->item[0].kind == MENU_COMMAND)
		return doc;
	doc.ends = draw_doc(d, DRAW_NOWHERE, &doc, &used) > 1 || crowds_list(d, used);
	doc.tallest = all;
	if (!doc.ends && d->s->lines_len > 0)
		doc.tallest = doc.tail > 2 + 2 * d->l.gap ? (uint16_t)(doc.tail - 1 - 2 * d->l.gap) : 1;
	doc.tallest = doc.tallest < all ? doc.tallest : all;
	return doc;
}

static void draw_texts(struct drawing *d, uint16_t reading)
{
	struct doc doc = plan_texts(d);
	uint16_t used = 0, pages = draw_doc(d, DRAW_NOWHERE, &doc, &used);

	d->at->reading_pages = (uint16_t)(pages - 1);
	d->at->reading = reading < pages - 1 ? reading : (uint16_t)(pages - 1);
	d->at->is_reading = reading < pages - 1;
	if (doc.has_title && !d->at->is_reading) {   /* it was read: as much as there is room for */
		if (free_rows(d) > 1)
			draw_ask(d, free_rows(d));
		return;
	}
	(void)draw_doc(d, d->at->reading, &doc, &used);
	if (used > 0)
		d->top = (uint16_t)(d->top + used + d->l.gap);
}

/* Below them, as much as there is room for. */
static void draw_letters(struct drawing *d)
{
	struct flow_box box = { .column = d->l.text, .columns = d->l.width };

	draw_keypad(d);
	if (d->top > d->bottom || d->s->lines_len == 0)
		return;
	box.row = d->top;
	box.rows = (uint16_t)(d->bottom - d->top + 1);
	(void)flow_put(d->g, &box, GRID_NORMAL, d->s->line[0].text);
}

static void draw_body(struct drawing *d, uint16_t reading)
{
	if (draw_has_keypad(d->s)) {
		draw_letters(d);
		return;
	}
	draw_time(d);
	draw_sign(d);
	draw_texts(d, reading);
	if (!d->at->is_reading)
		draw_list(d);
}

/* --- how do I stand, and what comes next ----------------------------------------------------- */

static void draw_status(struct drawing *d)
{
	const char *text = d->s->status;
	const uint16_t row = d->s->is_message && d->message_row != 0 ? d->message_row : d->l.status;
	uint16_t columns = (uint16_t)(d->l.right - d->l.text + 1);

	if (text == NULL)
		return;
	if (d->s->asks_below)     /* room for the mark of the focus */
		columns = (uint16_t)(columns - 1 - d->l.gap);
	draw_cut(d, row, d->l.text, columns,
	         d->s->is_message || text[0] == '!' ? GRID_WARN : GRID_STRONG,
	         draw_pick(text, d->s->status_brief, columns));
}

static void draw_way(struct drawing *d, enum menu_place place, struct span span)
{
	uint16_t item = 0, columns = (uint16_t)(span.to - span.from + (d->l.gap == 0 ? -1 : -5));
	const struct screen_item *it = find(d->s, place, &item);
	struct draw_target t = { .row = d->l.buttons, .rows = 1, .column = span.from,
	                         .columns = (uint16_t)(span.to - span.from + 1),
	                         .page = DRAW_NOWHERE };
	char label[DRAW_LABEL_BYTES];
	const char *text = label;

	if (it == NULL && !(place == PLACE_NEXT && d->at->is_reading))
		return;
	t.item = item;
	if (place == PLACE_NEXT && d->at->is_reading) {
		hints_read_on(label, d, (uint16_t)(d->at->reading + 2),
		              (uint16_t)(d->at->reading_pages + 1));
		t.reads_on = true;
	} else if (place == PLACE_NEXT && draw_goes_through(d)) {
		hints_page(label, d->s, &d->after, false);
		t.page = d->at->page_after;
	} else if (it->command == CMD_NEXT && d->names_after > 0 && !d->s->asks_below &&
	           !d->s->is_heard) {
		text = hints_skip(label, d, it, columns);
	} else {
		text = draw_pick(it->text, it->brief, columns);
	}
	draw_button(d, d->l.buttons, span, text, place == PLACE_NEXT ? GRID_STRONG : GRID_NORMAL,
	            draw_target(d, t));
}

/* At the right end of the keys' row.  Returns the first column that the keys must leave free. */
static uint16_t draw_page_count(struct drawing *d)
{
	char text[DRAW_LABEL_BYTES];
	uint16_t column = (uint16_t)(d->l.right + 1);

	if (d->pages <= 1)
		return column;
	/* Translators: "Page 2/6", as short as possible. */
	(void)snprintf(text, sizeof(text), words_in(d->s->language, "Page %u/%u"), d->page, d->pages);
	column = (uint16_t)(column - text_width(text, strlen(text)));
	draw_text(d, d->l.keys, column, GRID_STRONG, text);
	return (uint16_t)(column - 1);
}

static void draw_hints(struct drawing *d)
{
	struct hint hint[HINTS_MAX];
	size_t len = hints_keys(hint, d);
	uint16_t column = d->l.text, end = draw_page_count(d);

	for (size_t i = 0; i < len; i++) {
		uint16_t key = (uint16_t)text_width(hint[i].key, strlen(hint[i].key));
		uint16_t deed = (uint16_t)text_width(hint[i].deed, strlen(hint[i].deed));

		if (column + key + 1 + deed > end)
			return;
		draw_text(d, d->l.keys, column, GRID_STRONG, hint[i].key);
		draw_text(d, d->l.keys, (uint16_t)(column + key + 1), GRID_SOFT, hint[i].deed);
		column = (uint16_t)(column + key + deed + (d->l.kind == LAYOUT_SMALL ? 3 : 5));
	}
}

/* --- the edge of a wide screen --------------------------------------------------------------- */

enum { SIDE_AIR = 9, SIDE_ROWS = 3, SIDE_ROWS_MIN = 2 };

/* The ballot so far is only looked at: it never takes the focus. */
static void draw_side(struct drawing *d)
{
	uint16_t column = (uint16_t)(d->l.right + SIDE_AIR), row = (uint16_t)(d->l.title + 2);
	uint16_t room = (uint16_t)(d->g->columns - column - 1);
	uint16_t rows = (uint16_t)(d->l.status - row + 1);
	uint16_t each = d->s->so_far_len * SIDE_ROWS <= rows + 1 ? SIDE_ROWS : SIDE_ROWS_MIN;
	uint16_t most = (uint16_t)((rows + 1) / each), first;

	if (d->l.kind != LAYOUT_BIG || d->s->is_calm || d->s->so_far_len == 0)
		return;
	for (uint16_t r = d->l.title; r <= d->l.status; r++)
		draw_text(d, r, (uint16_t)(d->l.right + 4), GRID_LINE, "│");
	draw_cut(d, d->l.title, column, room, GRID_TITLE,
	         words_in(d->s->language, "Your ballot so far"));
	first = d->s->here < most ? 0 : (uint16_t)(d->s->here - most + 1);
	for (uint16_t i = first; i < d->s->so_far_len && i < first + most; i++) {
		bool is_here = i == d->s->here;

		if (is_here)
			draw_text(d, row, (uint16_t)(column - 2), GRID_STRONG, "•");
		draw_cut(d, row, column, room, is_here ? GRID_STRONG : GRID_NORMAL, d->s->so_far[i].text);
		draw_cut(d, (uint16_t)(row + 1), column, room, GRID_SOFT, d->s->so_far[i].value);
		row = (uint16_t)(row + each);
	}
}

/* --- the whole screen ------------------------------------------------------------------------ */

static void draw_too_small(struct grid *g, struct draw_place *out)
{
	const struct flow_box box = { .columns = g->columns, .rows = g->rows };

	out->is_too_small = true;
	if (g->columns > 0 && g->rows > 0)
		(void)flow_put(g, &box, GRID_NORMAL,
		               "This window is too small to vote in. It must have 40 columns and 12 rows.");
}

/* The keys follow the menu, whatever was drawn first. */
static void sort_targets(struct draw_place *at)
{
	for (uint16_t i = 1; i < at->targets_len; i++)
		for (uint16_t k = i; k > 0 && at->target[k - 1].item > at->target[k].item; k--) {
			const struct draw_target t = at->target[k];

			at->target[k] = at->target[k - 1];
			at->target[k - 1] = t;
			if (at->focus == k || at->focus == k - 1)
				at->focus = (uint16_t)(2 * k - 1 - at->focus);
		}
}

void draw_screen(struct grid *g, struct draw_place *out, const struct screen *s,
                 uint16_t columns, uint16_t rows, uint16_t reading)
{
	struct drawing d = { .g = g, .s = s, .at = out };

	grid_clear(g, columns, rows);
	*out = (struct draw_place){ .page_before = DRAW_NOWHERE, .page_after = DRAW_NOWHERE,
	                            .focus = DRAW_NOWHERE };
	if (g->columns < GRID_COLUMNS_MIN || g->rows < GRID_ROWS_MIN) {
		draw_too_small(g, out);
		return;
	}
	layout_make(&d.l, g->columns, g->rows);
	/* Where nothing can be done the cursor stands on the title, for those who have it read. */
	out->row = d.l.title;
	out->column = d.l.text;
	draw_strip(&d);
	draw_photo(&d);
	d.width = d.l.width;
	draw_ask(&d, has_long_title(&d) ? 1 : title_rows(&d));
	draw_body(&d, reading);
	draw_status(&d);
	draw_way(&d, PLACE_NEXT, d.l.next);
	draw_way(&d, PLACE_BACK, d.l.back);
	draw_help(&d);
	focus_question(&d);
	draw_edges(&d);
	draw_hints(&d);
	draw_side(&d);
	sort_targets(out);
}
