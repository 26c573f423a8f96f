/*
 * pane.h: styled paragraphs and chart rows, which can be drawn with scrolling or printed.
 */
#ifndef KALPIS_VIEW_PANE_H
#define KALPIS_VIEW_PANE_H

#include "common/desk/talk.h"
#include "common/view/canvas.h"

#include <stddef.h>

enum { PHRASE_BYTES = 2048, PANE_VALUE_BYTES = 96, PANE_ENCRYPTED = -1 };

struct phrase {
	char text[PHRASE_BYTES];
};
/* phrase(...).text is valid until the end of the full expression. */
__attribute__((format(printf, 1, 2)))
struct phrase phrase(const char *format, ...);

struct pane_line {
	char *text;
	enum style style;
	char value[PANE_VALUE_BYTES];   /* of a chart row; "" in a paragraph */
	int permille;                   /* the length of its bar, or PANE_ENCRYPTED */
	enum talk_sign sign;
	int indent;
};

/* A zeroed pane is empty. */
struct pane {
	struct pane_line *line;
	size_t count;
};

/* These copy the texts. Without memory, the line is left out. */
void pane_add(struct pane *p, enum style style, const char *text);
void pane_add_bar(struct pane *p, enum style style, const char *name, int permille,
                  const char *value);
/* Adds a message as talk_say would print it.  A negative indent stands for that of its sign. */
void pane_add_message(struct pane *p, enum talk_sign sign, int indent, const char *text);
/* Removes and wipes the lines from `first` to before `end`. */
void pane_remove(struct pane *p, size_t first, size_t end);
void pane_clear(struct pane *p);

struct pane_box {
	int row, rows, column, columns;
	int scroll;
	int shrink;    /* per mille by which the bars are drawn shorter */
	bool has_gaps; /* an empty row sets each labelled message apart */
};

/* Returns the rows of the whole pane.  People copy a TALK_VERBATIM line, so one that does not fit
 * the box takes the screen's whole width. */
int pane_draw_in(const struct pane *p, struct pane_box box);
/* Draws at most `rows` rows, after skipping `scroll`. Returns the rows of the whole pane. */
int pane_draw(const struct pane *p, int row, int rows, int scroll);
void pane_print(const struct pane *p);

#endif
