/*
 * draw_doc.c: splits a screen's text into pages, and draws one of them (draw_impl.h).
 *
 * Related lines stay on one page.  A group that is longer than a page repeats its title on the
 * next, so that every page names its contest.
 *
 * Invariant: the page breaks depend only on the texts and the screen size.
 */
#include "voter-client/kiosk/full/draw_impl.h"

#include "common/text/text.h"

#include <string.h>

enum { VALUE_COLUMN = 17, VALUE_COLUMN_SMALL = 13 };

/* The layout cursor.  All pages are laid out, but only the wanted one is drawn. */
struct walk {
	struct drawing *d;
	uint16_t rows;            /* of a page */
	uint16_t wanted;          /* the page to draw */
	uint16_t page;
	uint16_t row;             /* on the page */
	uint16_t used;            /* rows of the wanted page */
	const char *title;        /* repeated at the top of a continuation page; or NULL */
	bool is_spaced;           /* there is room for a blank row between facts */
};

static void put(struct walk *w, uint16_t column, enum grid_attr attr, const char *text, size_t len)
{
	if (w->page == w->wanted)
		(void)grid_put(w->d->g, (uint16_t)(w->d->top + w->row), (uint16_t)(w->d->l.text + column),
		               w->d->width, attr, text, len);
}

static void next_page(struct walk *w)
{
	w->page++;
	w->row = 0;
	if (w->title == NULL || w->rows < 3)
		return;
	put(w, 0, GRID_STRONG, w->title, strlen(w->title));
	w->row++;
}

static void end_row(struct walk *w)
{
	w->row++;
	if (w->page == w->wanted)
		w->used = w->row;
}

static void begin_row(struct walk *w)
{
	if (w->row >= w->rows)
		next_page(w);
}

static void flow(struct walk *w, uint16_t column, enum grid_attr attr, const char *text)
{
	size_t len = strlen(text), take, skip;

	do {
		text_wrap(text, len, (size_t)(w->d->width - column), &take, &skip);
		begin_row(w);
		put(w, column, attr, text, take);
		end_row(w);
		text += take + skip;
		len -= take + skip;
	} while (len > 0);
}

static uint16_t value_column(const struct walk *w)
{
	return w->d->l.kind == LAYOUT_SMALL ? VALUE_COLUMN_SMALL : VALUE_COLUMN;
}

/* A "fact" is a line with a name and a value. Does this name leave room for the value beside it? */
static bool is_beside(const struct walk *w, const char *name)
{
	return text_width(name, strlen(name)) + 2 <= value_column(w);
}

static uint16_t line_rows(const struct walk *w, const struct screen_line *line)
{
	uint16_t column = value_column(w);

	if (line->role != LINE_FACT)
		return flow_rows(line->text, w->d->width);
	return (uint16_t)(flow_rows(line->value, (uint16_t)(w->d->width - column)) +
	                  (is_beside(w, line->text) ? 0 : flow_rows(line->text, w->d->width)));
}

/* Draws a ballot number.  If the voter has to copy it by hand, it is spaced out: "3 W M K  P 6 H
 * N". */
static void number(struct walk *w, const char *text)
{
	char spaced[2 * BALLOT_TRACKER_TEXT] = "";
	size_t len = 0;

	if (w->d->s->code == NULL || w->d->l.kind == LAYOUT_SMALL ||
	    strlen(text) >= BALLOT_TRACKER_TEXT) {
		flow(w, 0, GRID_STRONG, text);
		return;
	}
	for (; *text != '\0'; text++) {
		spaced[len++] = *text == '-' ? ' ' : *text;
		if (*text != '-' && text[1] != '\0')
			spaced[len++] = ' ';
	}
	spaced[len] = '\0';
	flow(w, 0, GRID_STRONG, spaced);
}

static void fact(struct walk *w, const struct screen_line *line)
{
	const char *before = w->title;

	if (!is_beside(w, line->text)) {
		flow(w, 0, GRID_NORMAL, line->text);
	} else {
		begin_row(w);
		put(w, 0, GRID_NORMAL, line->text, strlen(line->text));
	}
	if (before == NULL)
		w->title = line->text;
	flow(w, value_column(w), GRID_STRONG, line->value);
	w->title = before;
}

/* The height of the group that starts at line i: a contest with its facts, or a single line. */
static uint16_t group_rows(const struct walk *w, uint16_t i)
{
	const struct screen *s = w->d->s;
	uint16_t rows = line_rows(w, &s->line[i]);

	if (s->line[i].role != LINE_CONTEST)
		return rows;
	for (i++; i < s->lines_len && s->line[i].role == LINE_FACT; i++)
		rows = (uint16_t)(rows + line_rows(w, &s->line[i]));
	return rows;
}

/* Leaves a blank row before a paragraph if there is room, but not between the facts of a
 * contest. */
static void space(struct walk *w, const struct screen_line *before, const struct screen_line *line)
{
	bool is_list = line->role == LINE_FACT &&
	               (before->role == LINE_FACT || before->role == LINE_CONTEST);
	bool is_apart = is_list ? w->is_spaced && w->title == NULL : w->d->l.kind != LAYOUT_SMALL;

	if (is_apart && w->row > 0 && w->row < w->rows)
		end_row(w);
}

static void all_lines(struct walk *w)
{
	const struct screen *s = w->d->s;

	for (uint16_t i = 0; i < s->lines_len; i++) {
		const struct screen_line *line = &s->line[i];
		uint16_t rows = group_rows(w, i);

		if (line->role != LINE_FACT)
			w->title = NULL;
		if (i > 0)
			space(w, &s->line[i - 1], line);
		if (w->row > 0 && w->row + rows > w->rows && rows <= w->rows &&
		    (w->title == NULL || line->role != LINE_FACT))
			next_page(w);
		if (line->role == LINE_FACT)
			fact(w, line);
		else if (line->role == LINE_NUMBER)
			number(w, line->text);
		else
			flow(w, 0,
			     line->role == LINE_PLAIN ? GRID_NORMAL :
			     line->role == LINE_WARN  ? GRID_WARN :
			                                GRID_STRONG,
			     line->text);
		if (line->role == LINE_CONTEST)
			w->title = line->text;
	}
	w->title = NULL;
}

/* An item that is too tall for any page of the list is shown in full on a page before the list.
 * Returns whether there is one. */
static bool tall_items(struct walk *w, uint16_t tallest)
{
	const struct screen *s = w->d->s;
	bool has_one = false;

	for (uint16_t i = 0; i < s->items_len; i++) {
		const struct screen_item *item = &s->item[i];

		if (item->place != PLACE_BODY || item->kind == MENU_COMMAND ||
		    draw_item_rows(w->d, item, false, 0) <= tallest)
			continue;
		if (w->row > 0)
			next_page(w);
		flow(w, 0, GRID_STRONG, item->text);
		if (item->detail != NULL)
			flow(w, 0, GRID_NORMAL, item->detail);
		has_one = true;
	}
	return has_one;
}

static bool has_room_for_spacing(struct drawing *d, uint16_t rows, uint16_t tail)
{
	struct walk w = { .d = d, .rows = rows, .wanted = DRAW_NOWHERE, .is_spaced = true };

	all_lines(&w);
	return w.page == 0 && w.row + tail <= rows;
}

uint16_t draw_doc(struct drawing *d, uint16_t page, const struct doc *doc, uint16_t *used)
{
	struct walk w = { .d = d, .rows = (uint16_t)(d->bottom - d->top + 1), .wanted = page };
	bool ends;

	w.is_spaced = !doc->has_title && has_room_for_spacing(d, w.rows, doc->tail);
	if (doc->has_title)
		flow(&w, 0, GRID_STRONG, d->s->title);
	all_lines(&w);
	/* A long title or item gets pages of its own, and is not repeated above the list. */
	ends = tall_items(&w, doc->tallest) || doc->has_title || doc->ends;
	*used = page == DRAW_NOWHERE ? w.row : w.used;
	/* The list starts a new page only if there is text before it.  A long list has its own
	 * paging. */
	return (uint16_t)(w.page + 1 + (ends || (w.row > 0 && w.row + doc->tail > w.rows)));
}
