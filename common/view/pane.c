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

enum { NAME_COLUMNS_MIN = 25, NAME_COLUMNS_MAX = 42, VALUE_COLUMN = 57, TEXT_COLUMNS_MAX = 100 };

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

void pane_clear(struct pane *p)
{
	for (size_t i = 0; i < p->count; i++)
		free(p->line[i].text);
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

static void draw_bar(const struct pane_line *line, int row, int names)
{
	const int bar = 3 + names + 1, length = VALUE_COLUMN - bar - 1;

	(void)canvas_put(row, 3, names, line->style, line->text);
	if (line->permille == PANE_ENCRYPTED)
		(void)canvas_repeat(row, bar, length, STYLE_FAINT, "░");
	else
		(void)canvas_repeat(row, bar, (line->permille * length + 999) / 1000,
		                    line->style == STYLE_PLAIN ? STYLE_FAINT : line->style, "■");
	(void)canvas_put(row, VALUE_COLUMN, canvas_columns(), line->style, line->value);
}

int pane_draw(const struct pane *p, int row, int rows, int scroll)
{
	const int room = canvas_columns() - 2;
	const int width = room < TEXT_COLUMNS_MAX ? room : TEXT_COLUMNS_MAX;
	const int names = name_columns(p);
	int at = -scroll;

	for (size_t i = 0; i < p->count; i++) {
		const struct pane_line *line = &p->line[i];
		const char *text = line->text;

		do {
			size_t take = strlen(text), skip = 0;

			if (line->value[0] == '\0')
				text_wrap(text, strlen(text), (size_t)width, &take, &skip);
			if (at >= 0 && at < rows && line->value[0] != '\0')
				draw_bar(line, row + at, names);
			else if (at >= 0 && at < rows)
				(void)canvas_put(row + at, 1, width, line->style,
				                 phrase("%.*s", (int)take, text).text);
			text += take + skip;
			at++;
		} while (*text != '\0');
	}
	return at + scroll;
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
