/*
 * pane.c: stores paragraphs unwrapped, so that they follow the terminal's width.
 */
#include "common/view/pane.h"

#include "common/desk/talk.h"
#include "common/text/text.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

enum { NAME_COLUMNS_MIN = 25, NAME_COLUMNS_MAX = 42, TEXT_COLUMNS_MAX = 100 };
enum { VALUE_COLUMN = 54, VALUE_COLUMNS = 22 };

struct phrase phrase(const char *format, ...)
{
	struct phrase out;
	va_list args;

	va_start(args, format);
	(void)vsnprintf(out.text, sizeof(out.text), format, args);
	va_end(args);
	return out;
}

void pane_add_bar(struct pane *p, enum style style, const char *name, int permille,
                  const char *value)
{
	struct pane_line *lines = reallocarray(p->line, p->count + 1, sizeof(*lines));

	if (lines == NULL)
		return;
	p->line = lines;
	lines += p->count;
	*lines = (struct pane_line){ .text = strdup(name), .style = style, .permille = permille };
	memcpy(lines->value, value, text_fit(value, strlen(value), sizeof(lines->value) - 1));
	p->count += lines->text != NULL;
}

void pane_add(struct pane *p, enum style style, const char *text)
{
	pane_add_bar(p, style, text, 0, "");
}

void pane_add_message(struct pane *p, enum talk_sign sign, int indent, const char *text)
{
	const size_t before = p->count, spaces = strspn(text, " ");

	pane_add(p, sign == TALK_NEXT || sign == TALK_VERBATIM ? STYLE_STRONG : STYLE_PLAIN,
	         text + spaces);
	if (p->count == before)
		return;
	p->line[before].sign = sign;
	p->line[before].indent = talk_continues(sign, text) ?
	                             talk_indent(TALK_WAIT) :
	                             (indent < 0 ? talk_indent(sign) : indent) + (int)spaces;
}

void pane_remove(struct pane *p, size_t first, size_t end)
{
	if (first >= end)
		return;
	for (size_t i = first; i < end; i++) {
		explicit_bzero(p->line[i].text, strlen(p->line[i].text));
		free(p->line[i].text);
	}
	memmove(p->line + first, p->line + end, (p->count - end) * sizeof(*p->line));
	p->count -= end - first;
}

void pane_clear(struct pane *p)
{
	pane_remove(p, 0, p->count);
	free(p->line);
	*p = (struct pane){ .count = 0 };
}

/* Long names take room from the bars. */
static int name_columns(const struct pane *p)
{
	int widest = NAME_COLUMNS_MIN;

	for (size_t i = 0; i < p->count; i++)
		if (p->line[i].value[0] != '\0' && canvas_width(p->line[i].text) > widest)
			widest = canvas_width(p->line[i].text);
	return widest < NAME_COLUMNS_MAX ? widest : NAME_COLUMNS_MAX;
}

static int text_columns(const struct pane_box *box)
{
	return MIN(box->columns, TEXT_COLUMNS_MAX);
}

static void draw_bar(const struct pane_line *line, const struct pane_box *box, int row, int names)
{
	const int value = box->column + MAX(text_columns(box) - VALUE_COLUMNS, VALUE_COLUMN);
	const int bar = box->column + 2 + names + 1, length = value - bar - 1;
	const int permille = line->permille * (1000 - box->shrink) / 1000;

	if (canvas_width(line->text) <= names)
		(void)canvas_put(row, box->column + 2, names, line->style, line->text);
	if (line->permille == PANE_ENCRYPTED)
		(void)canvas_repeat(row, bar, length, STYLE_FAINT, "░");
	else
		(void)canvas_repeat(row, bar, (permille * length + 999) / 1000,
		                    line->style == STYLE_PLAIN ? STYLE_FAINT : line->style, "■");
	(void)canvas_put(row, value, box->column + box->columns + 1 - value, line->style, line->value);
}

/* A command is cut at the edge, and a path after a slash, but neither at a space or hyphen. */
static size_t fill_row(const char *text, size_t columns, bool is_path)
{
	size_t len = 0, folder = 0;

	for (size_t step; (step = text_next(text + len, strlen(text + len))) > 0; len += step) {
		if (len > 0 && text_width(text, len + step) > columns)
			return is_path && folder > 1 ? folder : len;
		folder = text[len] == '/' ? len + 1 : folder;
	}
	return len;
}

/* `at` counts from the box's first row.  Returns the row after the text. */
static int draw_text(const struct pane_line *line, const struct pane_box *box, int at, int indent)
{
	static const enum style LABELS[] = {
		[TALK_OK] = STYLE_GOOD,     [TALK_WAIT] = STYLE_WARNING,   [TALK_STOP] = STYLE_BAD,
		[TALK_NEXT] = STYLE_ACCENT, [TALK_VERBATIM] = STYLE_PLAIN,
	};
	const bool is_verbatim = line->sign == TALK_VERBATIM;
	const bool is_path = line->text[0] == '/';
	const bool is_wide = is_verbatim && !is_path &&
	                     indent + canvas_width(line->text) > box->columns + 1 &&
	                     box->column + box->columns + 2 >= canvas_columns();
	const int column = is_wide ? 0 : box->column + indent;
	const int width = MAX(is_wide     ? canvas_columns() :
	                      is_verbatim ? box->columns + 1 - indent :
	                                    text_columns(box) - indent,
	                      1);
	const char *text = line->text;

	if (at >= 0 && at < box->rows)
		(void)canvas_put(box->row + at, box->column, indent, LABELS[line->sign],
		                 talk_label(line->sign));
	do {
		size_t take = is_verbatim ? fill_row(text, (size_t)width, is_path) : 0, skip = 0;
		struct phrase part;

		if (!is_verbatim)
			text_wrap(text, strlen(text), (size_t)width, &take, &skip);
		if (at >= 0 && at < box->rows) {
			part = phrase("%.*s", (int)text_fit(text, take, PHRASE_BYTES - 1), text);
			(void)canvas_repeat(box->row + at, 0, is_wide ? width : 0, STYLE_PLAIN, " ");
			(void)canvas_put(box->row + at, column, width, line->style, part.text);
		}
		text += take + skip;
		at++;
	} while (*text != '\0');
	return at;
}

static bool needs_gap(const struct pane_line *above, const struct pane_line *line)
{
	if (above->text[0] == '\0' || line->text[0] == '\0' || line->sign == TALK_VERBATIM)
		return false;
	if (line->value[0] != '\0')
		return false;
	return talk_label(line->sign)[0] != '\0' || above->value[0] != '\0' ||
	       (line->indent == 0 && above->sign != TALK_PLAIN);
}

int pane_draw_in(const struct pane *p, struct pane_box box)
{
	const int names = name_columns(p);
	int at = -box.scroll;

	for (size_t i = 0; i < p->count; i++) {
		const struct pane_line *line = &p->line[i];

		at += box.has_gaps && i > 0 && needs_gap(line - 1, line);
		if (line->value[0] == '\0') {
			at = draw_text(line, &box, at, line->indent);
			continue;
		}
		if (canvas_width(line->text) > names)
			at = draw_text(line, &box, at, 2);
		if (at >= 0 && at < box.rows)
			draw_bar(line, &box, box.row + at, names);
		at++;
	}
	return at + box.scroll;
}

int pane_draw(const struct pane *p, int row, int rows, int scroll)
{
	return pane_draw_in(p,
	                    (struct pane_box){ row, rows, 1, canvas_columns() - 2, .scroll = scroll });
}

void pane_print(const struct pane *p)
{
	for (size_t i = 0; i < p->count; i++) {
		const struct pane_line *line = &p->line[i];
		const uint8_t indent = (uint8_t)strspn(line->text, " ");

		if (line->value[0] != '\0')
			talk_indented(2, "%s: %s", line->text, line->value + strspn(line->value, " "));
		else if (line->text[0] != '\0')
			talk_indented(indent, "%s", line->text + indent);
		else
			talk_gap();
	}
}
