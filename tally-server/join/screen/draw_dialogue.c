/*
 * draw_dialogue.c: draws a page with its question, menu and field (display.h).
 *
 * Invariant: a question that can give consent appears only once the end of its page has been seen.
 */
#include "tally-server/join/screen/display.h"

#include "common/text/bounded.h"
#include "common/text/text.h"

#include <ctype.h>
#include <string.h>
#include <sys/param.h>

enum { MENU_COLUMNS_MAX = 100, FIELD_COLUMNS_MAX = 76, CELL_COLUMNS = 12, GAP = 2, MARKER = 2 };

static struct pane_box below(struct pane_box box, int rows)
{
	box.row += rows;
	box.rows -= rows;
	return box;
}

static struct pane_box measuring(struct pane_box box)
{
	box.rows = 0;
	return box;
}

static int draw_text(struct pane_box box, enum style style, const char *text)
{
	struct pane_line line = { .text = (char *)text, .style = style };

	return pane_draw_in(&(struct pane){ &line, 1 }, box);
}

/* The right border shows which part is on the screen. */
static void draw_scrollbar(struct pane_box box, int lines)
{
	const int length = MAX(box.rows * box.rows / lines, 1);
	const int first = (box.scroll * (box.rows - length) + lines - box.rows - 1) /
	                  (lines - box.rows);

	for (int i = first; i < first + length; i++)
		(void)canvas_put(box.row + i, canvas_columns() - 1, 1, STYLE_ACCENT, "█");
}

bool draw_scrolled(const struct pane *p, struct pane_box box, int *scroll)
{
	const int lines = pane_draw_in(p, measuring(box));

	box.scroll = *scroll = MAX(MIN(*scroll, lines - box.rows), 0);
	if (lines > box.rows && box.rows > 0)
		draw_scrollbar(box, lines);
	(void)pane_draw_in(p, box);
	return *scroll >= lines - box.rows;
}

void draw_field(const struct shown_question *q, struct pane_box box)
{
	const int columns = MIN(box.columns, FIELD_COLUMNS_MAX);
	const char *text = q->line.text, *cursor = text + q->line.cursor;

	while (text < cursor && (int)text_width(text, (size_t)(cursor - text)) > columns - 3)
		text += MAX(text_next(text, strlen(text)), 1);
	(void)canvas_repeat(box.row, box.column, columns, STYLE_FIELD, " ");
	(void)canvas_put(box.row, box.column + 1, columns - 1,
	                 q->is_preset_selected ? STYLE_BANNER : STYLE_FIELD, text);
	canvas_place_cursor(box.row,
	                    box.column + 1 + (int)text_width(text, (size_t)MAX(cursor - text, 0)));
}

/* --- menus ----------------------------------------------------------------------------------- */

/* The columns of a menu: marker, number or command, label, value, keyword. */
struct menu_layout {
	int lead, label, value, word;
};

static bool is_leading(const struct shown_question *q, const struct shown_item *item)
{
	return q->form == FORM_COMMAND || isdigit((unsigned char)item->answer[0]);
}

static struct menu_layout lay_out(const struct shown_question *q, int columns)
{
	struct menu_layout l = { .lead = 0 };

	for (const struct shown_item *item = q->items.item; item < q->items.item + q->items.count;
	     item++) {
		int *width = is_leading(q, item) ? &l.lead : &l.word;

		if (item->answer[0] != '\0')
			*width = MAX(*width, canvas_width(item->answer) + GAP + (width == &l.word));
		if (item->value[0] != '\0' || q->form == FORM_CELLS) {
			l.label = MAX(l.label, canvas_width(item->label) + GAP);
			l.value = MAX(l.value, MAX(canvas_width(item->value), CELL_COLUMNS));
		}
	}
	columns -= MARKER + l.lead + l.word;
	l.label = MIN(l.label, MAX(columns - l.value, columns / 2));
	l.value = columns - l.label;
	return l;
}

/* box.scroll is the item's first row that is visible, and may be negative.  Returns its rows. */
static int draw_item(const struct shown_question *q, int index, struct menu_layout l,
                     struct pane_box box)
{
	const struct shown_item *item = &q->items.item[index];
	const bool is_current = index == q->current, is_cell = q->form == FORM_CELLS;
	const bool is_lit = is_current && !is_cell && q->line.text[0] == '\0';
	const bool has_value = item->value[0] != '\0' || is_cell;
	const enum style style = is_lit ? STYLE_BANNER : is_current ? STYLE_STRONG : STYLE_PLAIN;
	const int top = box.row - box.scroll, left = box.column + MARKER + l.lead;
	struct pane_box label = box, value = box;
	int rows;

	label.column = left;
	label.columns = has_value ? l.label - GAP : l.label + l.value;
	value.column = left + l.label;
	value.columns = l.value;
	rows = MAX(draw_text(measuring(label), style, item->label),
	           draw_text(measuring(value), style, item->value));
	for (int row = MAX(top, box.row); is_lit && row < MIN(top + rows, box.row + box.rows); row++)
		(void)canvas_repeat(row, box.column, box.columns, style, " ");
	(void)draw_text(label, style, item->label);
	(void)draw_text(value, is_lit ? style : STYLE_STRONG, item->value);
	if (top >= box.row && top < box.row + box.rows) {
		(void)canvas_put(top, box.column, 1, style, is_lit || (is_current && is_cell) ? ">" : "");
		(void)canvas_put(top,
		                 is_leading(q, item) ?
		                     box.column + MARKER :
		                     box.column + box.columns - 1 - canvas_width(item->answer),
		                 box.columns,
		                 is_lit                  ? style :
		                 q->form == FORM_COMMAND ? STYLE_ACCENT :
		                                           STYLE_FAINT,
		                 item->answer);
		if (is_current && is_cell)
			draw_field(q, (struct pane_box){ top, 1, value.column - 1, .columns = l.value + 1 });
	}
	label.column = left + GAP;
	label.columns = l.label + l.value + l.word - GAP;
	label.scroll -= rows;
	return rows + pane_draw_in(&item->details, label);
}

int draw_items(const struct shown_question *q, struct pane_box box)
{
	struct menu_layout l;
	int lines = 0, top = 0, bottom = 0;

	box.columns = MIN(box.columns, MENU_COLUMNS_MAX);
	l = lay_out(q, box.columns);
	for (int i = 0; i < q->items.count; i++) {
		top = i == q->current ? lines : top;
		lines += draw_item(q, i, l, measuring(box));
		bottom = i == q->current ? lines : bottom;
	}
	if (box.rows <= 0)
		return lines;
	box.scroll = MAX(MIN(MIN((top + bottom - box.rows) / 2, top), lines - box.rows), 0);
	if (lines > box.rows)
		draw_scrollbar(box, lines);
	for (int i = 0; i < q->items.count; i++)
		box.scroll -= draw_item(q, i, l, box);
	return lines;
}

/* --- the page -------------------------------------------------------------------------------- */

/* The brackets around a key are not drawn. */
static int shown_width(const char *keys)
{
	int width = canvas_width(keys);

	for (; *keys != '\0'; keys++)
		width -= *keys == '[' || *keys == ']';
	return width;
}

static const char *escape_key(const struct shown_question *q)
{
	return q->has_back || q->has_earlier ? talk_word("[Esc] back") : talk_word("[Esc] leave");
}

static struct phrase keys_of(const struct shown_question *q, bool scrolls)
{
	const bool moves = q->current >= 0 && q->items.item[q->current].is_movable;
	struct phrase keys = phrase("%s", q->items.count > 0 ? talk_word("[↑ ↓] select") : "");

	bounded_append(keys.text, PHRASE_BYTES, "  ", "%s", talk_word("[Enter] go on"));
	if (moves)
		bounded_append(keys.text, PHRASE_BYTES, "  ", "%s", talk_word("[- +] move  [Del] delete"));
	else if (scrolls)
		bounded_append(keys.text, PHRASE_BYTES, "  ", "%s", talk_word("[PgUp PgDn] scroll"));
	bounded_append(keys.text, PHRASE_BYTES, "  ", "%s", escape_key(q));
	if (q->form != FORM_HIDDEN && q->line.text[0] == '\0' &&
	    shown_width(keys.text) + GAP + shown_width(talk_word("[?] help")) < canvas_columns())
		bounded_append(keys.text, PHRASE_BYTES, "  ", "%s", talk_word("[?] help"));
	return keys;
}

static void draw_button(struct pane_box box, const char *text)
{
	(void)canvas_put(box.row, box.column, box.columns, STYLE_BANNER, phrase("> %s ", text).text);
}

static struct phrase draw_unread(struct display *d, struct pane_box box)
{
	struct pane_box text = box;
	int scroll = d->scroll;

	text.rows -= 2;
	(void)draw_scrolled(&d->page, text, &scroll);
	draw_button(below(box, box.rows - 1), talk_word("Read on"));
	d->page_rows = text.rows - 1;
	return phrase("%s  %s  %s", talk_word("[Enter] go on"), talk_word("[↑ ↓] more"),
	              escape_key(&d->q));
}

struct phrase draw_dialogue(struct display *d, struct pane_box box)
{
	struct shown_question *q = &d->q;
	const bool has_field = q->form != FORM_CELLS && (q->has_field || q->line.text[0] != '\0');
	const int last = has_field || q->form == FORM_PAUSE;
	const int heading = q->heading[0] == '\0' ? 0 :
	                                            draw_text(measuring(box), STYLE_STRONG, q->heading);
	const int lines = pane_draw_in(&d->page, measuring(box)), gap = lines > 0;
	const int room = box.rows - heading - last - gap;
	const int items = MIN(draw_items(q, measuring(box)), MAX(room - lines, room * 2 / 3));
	struct pane_box part = measuring(box);

	part.has_gaps = true;
	part.rows = pane_draw_in(&d->page, part);
	part.has_gaps = part.rows <= room - items;
	part.rows = part.has_gaps ? part.rows : MIN(lines, room - items);
	d->scroll = MAX(MIN(d->scroll, lines - part.rows), 0);
	q->is_read |= d->scroll >= lines - part.rows;
	if (!q->is_read)
		return draw_unread(d, box);
	(void)draw_scrolled(&d->page, part, &d->scroll);
	d->page_rows = MAX(part.rows - 1, 1);
	box = below(box, part.rows + gap);
	if (heading > 0)
		(void)draw_text(box, STYLE_STRONG, q->heading);
	box = below(box, heading);
	if (has_field) /* one that has the focus from the start belongs to the question */
		draw_field(q, q->has_field ? box : below(box, items));
	if (has_field && q->has_field && q->current >= 0)
		canvas_place_cursor(-1, 0);
	box = below(box, has_field && q->has_field);
	box.rows = items;
	(void)draw_items(q, box);
	if (!has_field && q->form == FORM_PAUSE && heading > 0)
		draw_button(below(box, items), talk_word("Continue"));
	return keys_of(q, lines > part.rows);
}
