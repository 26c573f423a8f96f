/*
 * draw_list.c: draws the selectable items of a screen's body, on several pages if necessary
 * (draw_impl.h).
 *
 * Invariant: an item's page depends only on the texts and the screen size.  The buttons Previous,
 * More and Find are below the list, each at a fixed position.
 */
#include "voter-client/kiosk/full/draw_impl.h"

#include "common/text/text.h"

#include <string.h>

enum { DETAIL_COLUMN_MAX = 28, DETAIL_GAP = 4, PAGE_BUTTONS = 3, SHORT_LIST_NAMES = 6 };

/* The body's items come first in a screen.  Returns their number. */
static uint16_t body_len(const struct screen *s)
{
	uint16_t n = 0;

	while (n < s->items_len && s->item[n].place == PLACE_BODY)
		n++;
	return n;
}

/* In a contest, the names are the first of them. */
static uint16_t names_len(const struct screen *s)
{
	uint16_t n = 0;

	while (n < s->items_len && s->item[n].kind == MENU_OPTION)
		n++;
	return n;
}

/* The column in which the items' details are aligned. */
static uint16_t detail_column(const struct drawing *d)
{
	uint16_t most = 0, column = d->l.text;

	for (uint16_t i = 0; i < body_len(d->s); i++) {
		const struct screen_item *item = &d->s->item[i];
		size_t width = text_width(item->text, strlen(item->text));

		column = draw_item_column(d, item) > column ? draw_item_column(d, item) : column;
		if (width < DETAIL_COLUMN_MAX && width > most && item->detail != NULL)
			most = (uint16_t)width;
	}
	return (uint16_t)(column + most + DETAIL_GAP);
}

static uint32_t rows_of_all(const struct drawing *d, bool is_tall)
{
	uint16_t len = body_len(d->s), at = detail_column(d);
	uint32_t rows = 0;

	for (uint16_t i = 0; i < len; i++)
		rows += draw_item_rows(d, &d->s->item[i], is_tall, at) + (uint32_t)d->l.gap;
	return rows > d->l.gap ? rows - d->l.gap : rows;
}

static uint16_t free_rows(const struct drawing *d)
{
	return d->bottom >= d->top ? (uint16_t)(d->bottom - d->top + 1) : 0;
}

uint16_t draw_list_rows(struct drawing *d)
{
	uint32_t rows = rows_of_all(d, false);

	return rows < UINT16_MAX ? (uint16_t)rows : UINT16_MAX;
}

/* Blank rows make items easier to touch, so they are given up only in a contest with more than
 * names, or to keep a short list on one page.  Such a list has no frame at the end, and can use the
 * row below the body too. */
uint16_t draw_list_dense_rows(const struct drawing *d)
{
	const struct screen *s = d->s;
	const uint16_t len = body_len(s), at = detail_column(d);
	struct drawing dense = *d;
	uint32_t rows = 0;

	if (d->l.kind != LAYOUT_MIDDLE || s->at != AT_CONTEST || s->over != OVER_NONE || len == 0 ||
	    (s->lines_len == 0 && s->item[len - 1].command != CMD_DETAILS &&
	     names_len(s) > SHORT_LIST_NAMES))
		return UINT16_MAX;
	dense.is_dense = true;
	for (uint16_t i = 0; i < len; i++)
		rows += draw_item_rows(&dense, &s->item[i], false, at);
	return rows <= UINT16_MAX ? (uint16_t)(rows - 1) : UINT16_MAX;
}

uint16_t draw_list_tallest(const struct drawing *d)
{
	return (uint16_t)(free_rows(d) - 1 - d->l.gap);
}

/* --- pages ----------------------------------------------------------------------------------- */

struct pages {
	uint16_t len;
	uint16_t first[MENU_MAX + 1];   /* first item of each page, then the end */
};

static uint16_t page_rows(const struct drawing *d, uint16_t item, uint16_t at)
{
	uint16_t rows = draw_item_rows(d, &d->s->item[item], false, at);

	return rows < draw_list_tallest(d) ? rows : draw_list_tallest(d);
}

/* A candidate who is alone on the last page is easily missed, so the one before moves there too. */
static void avoid_lone_name(const struct drawing *d, struct pages *p, uint16_t used, uint16_t at)
{
	const uint16_t first = p->first[p->len];

	if (p->len > 0 && first + 1 == names_len(d->s) && first - p->first[p->len - 1] > 2 &&
	    used + page_rows(d, (uint16_t)(first - 1), at) <= draw_list_tallest(d))
		p->first[p->len]--;
}

static void make_pages(const struct drawing *d, struct pages *p)
{
	uint16_t len = body_len(d->s), at = detail_column(d), used = 0;

	*p = (struct pages){ .len = 0 };
	for (uint16_t i = 0; i < len; i++) {
		uint16_t rows = (uint16_t)(page_rows(d, i, at) + d->l.gap);

		if (used > 0 && used + rows > draw_list_tallest(d) + d->l.gap) {
			p->first[++p->len] = i;
			used = 0;
		}
		used = (uint16_t)(used + rows);
	}
	avoid_lone_name(d, p, used, at);
	p->first[++p->len] = len;
}

static uint16_t page_of(const struct pages *p, uint16_t item)
{
	uint16_t page = 0;

	while (page + 1 < p->len && p->first[page + 1] <= item)
		page++;
	return page;
}

/* --- the page buttons ------------------------------------------------------------------------- */

static struct span button_span(const struct drawing *d, uint16_t k)
{
	uint16_t space = d->l.gap == 0 ? 1 : 3;
	uint16_t total = (uint16_t)(d->l.right - d->l.left + 1 - space * (PAGE_BUTTONS - 1));
	uint16_t each = total / PAGE_BUTTONS, from = (uint16_t)(d->l.left + k * (each + space));

	return (struct span){ from, k + 1 == PAGE_BUTTONS ? d->l.right : (uint16_t)(from + each - 1) };
}

/* Numbers a page's items, without the blank vote and the button below the names. On a page with
 * only those, from > to. */
static struct hint_range range_of(const struct drawing *d, const struct pages *p, uint16_t page)
{
	uint16_t all = p->first[p->len];

	while (all > 0 && (d->s->item[all - 1].kind == MENU_BLANK ||
	                   (d->s->item[all - 1].command == CMD_DETAILS && d->s->over == OVER_NONE)))
		all--;
	return (struct hint_range){ .from = p->first[page] + 1u, .all = all,
	                            .to = p->first[page + 1] < all ? p->first[page + 1] : all };
}

static void page_button(struct drawing *d, uint16_t item, const struct pages *p, uint16_t page)
{
	const struct screen_item *it = &d->s->item[item];
	bool is_before = it->command == CMD_BEFORE, is_find = it->command == CMD_FIND;
	struct span span = button_span(d, is_before ? 0 : is_find ? 2 : 1);
	uint16_t columns = (uint16_t)(span.to - span.from - 4);
	struct draw_target t = { .item = item, .row = d->bottom, .rows = 1, .column = span.from,
	                         .columns = (uint16_t)(span.to - span.from + 1) };
	struct hint_range range;
	char text[DRAW_LABEL_BYTES];

	if ((is_before && page == 0) || (!is_before && !is_find && page + 1 == p->len))
		return;
	if (it->command == CMD_MORE && draw_goes_through(d))   /* it replaces the lock button */
		return;
	if (is_find) {
		draw_button(d, d->bottom, span, draw_pick(it->text, it->brief, columns), GRID_NORMAL,
		            draw_target(d, t));
		return;
	}
	page = (uint16_t)(is_before ? page - 1 : page + 1);
	t.page = p->first[page];
	range = range_of(d, p, page);
	hints_page(text, d->s, &range, is_before);
	draw_button(d, d->bottom, span,
	            range.from > range.to ? it->text : draw_pick(text, it->text, columns), GRID_NORMAL,
	            draw_target(d, t));
}

/* Draws "Names 6 to 10 of 40" at the end of the instruction's row.  If it does not fit, the row of
 * key hints shows the page count instead. */
static void draw_range(struct drawing *d, const struct pages *p, uint16_t page)
{
	const struct hint_range range = range_of(d, p, page);
	uint16_t row = (uint16_t)(d->l.title + d->ask_rows - 1), column;
	char text[DRAW_LABEL_BYTES];
	size_t width;

	d->page = (uint16_t)(page + 1);
	d->pages = p->len;
	if (d->l.kind == LAYOUT_SMALL || range.from > range.to)
		return;
	hints_range(text, d->s, &range);
	width = text_width(text, strlen(text));
	column = (uint16_t)(d->l.right - width - 2);
	/* If the instruction is long, the title's row may still have room. */
	if (!draw_is_free(d, row, (uint16_t)(column - 1)))
		row = d->l.title;
	if (!draw_is_free(d, row, (uint16_t)(column - 1)))
		return;
	draw_text(d, row, column, GRID_STRONG, text);
	d->page = d->pages = 0;
}

/* True if the voter must see more review pages before locking. is_heard: all is read aloud. */
bool draw_goes_through(const struct drawing *d)
{
	if (d->at->page_after == DRAW_NOWHERE || d->s->is_heard)
		return false;
	for (uint16_t i = 0; i < d->s->items_len; i++)
		if (d->s->item[i].command == CMD_LOCK)
			return true;
	return false;
}

/* --- drawing --------------------------------------------------------------------------------- */

/* Commands are drawn at the bottom, near the Next button; choices are drawn below the question. */
static bool is_at_foot(const struct drawing *d)
{
	return d->s->item[0].kind == MENU_COMMAND && d->s->over != OVER_HELP &&
	       !(d->s->at == AT_START && d->s->over == OVER_NONE);   /* over: the overlay */
}

/* The number of blank rows between items. The small layout has one only if all items still fit. */
static uint16_t spacing_of(const struct drawing *d, uint16_t items, uint32_t rows, uint32_t room)
{
	return d->l.gap == 0 && rows + items - 1u <= room ? 1 : d->l.gap;
}

/* Draws the items from `first` up to, but not including, `last`, each cut to `most` rows. A taller
 * item has been shown in full on an earlier page. */
static void draw_items(struct drawing *d, uint16_t first, uint16_t last, bool is_tall,
                       uint16_t most, uint16_t spacing)
{
	struct item_box box = { .row = d->top, .beside = detail_column(d), .is_tall = is_tall };

	for (uint16_t i = first; i < last; i++) {
		box.rows = draw_item_rows(d, &d->s->item[i], is_tall, box.beside);
		box.rows = box.rows < most ? box.rows : most;
		draw_item(d, &box, i);
		box.row = (uint16_t)(box.row + box.rows + spacing);
	}
}

static void draw_pages(struct drawing *d)
{
	uint16_t page, rows = 0;
	struct pages p;

	make_pages(d, &p);
	page = page_of(&p, d->s->focus < body_len(d->s) ? d->s->focus : d->s->top);
	d->at->page_before = page == 0 ? DRAW_NOWHERE : p.first[page - 1];
	d->at->page_after = page + 1 == p.len ? DRAW_NOWHERE : p.first[page + 1];
	if (page + 1 < p.len)
		d->after = (struct hint_range){ .from = p.first[page + 1] + 1u, .to = p.first[page + 2] };
	for (uint16_t i = p.first[page + 1]; i < p.first[p.len]; i++)
		d->names_after = (uint16_t)(d->names_after + (d->s->item[i].kind == MENU_OPTION));
	draw_range(d, &p, page);
	for (uint16_t i = p.first[page]; i < p.first[page + 1]; i++)
		rows = (uint16_t)(rows + page_rows(d, i, detail_column(d)));
	draw_items(d, p.first[page], p.first[page + 1], false, draw_list_tallest(d),
	           spacing_of(d, (uint16_t)(p.first[page + 1] - p.first[page]), rows,
	                      draw_list_tallest(d)));
	for (uint16_t i = 0; i < d->s->items_len; i++)
		if (d->s->item[i].place == PLACE_PAGES)
			page_button(d, i, &p, page);
}

static bool have_details(const struct drawing *d)
{
	for (uint16_t i = 0; i < body_len(d->s); i++)
		if (d->s->item[i].detail == NULL)
			return false;
	return true;
}

void draw_list(struct drawing *d)
{
	uint16_t len = body_len(d->s), spacing;
	bool is_tall;
	uint32_t rows;

	if (len == 0)
		return;
	if (rows_of_all(d, false) > free_rows(d)) {
		d->is_dense = draw_list_dense_rows(d) <= free_rows(d);
		if (d->is_dense)
			draw_items(d, 0, len, false, UINT16_MAX, 0);
		else
			draw_pages(d);
		return;
	}
	is_tall = (d->l.kind == LAYOUT_BIG || (d->l.gap != 0 && is_at_foot(d) && have_details(d))) &&
	          rows_of_all(d, true) <= free_rows(d);
	rows = rows_of_all(d, is_tall);
	spacing = spacing_of(d, len, rows, free_rows(d));
	rows += (uint32_t)(spacing - d->l.gap) * (len - 1u);
	if (is_at_foot(d))
		d->top = (uint16_t)(d->bottom + 1 - rows);
	else if (d->l.gap == 0 && rows < free_rows(d))
		d->top++;
	draw_items(d, 0, len, is_tall, UINT16_MAX, spacing);
}
