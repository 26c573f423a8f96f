/*
 * draw_impl.h: what the files that draw screens share.
 *
 * Invariant: each part is drawn in rows of its own: draw.c deals them out.
 */
#ifndef KALPIS_FULL_DRAW_IMPL_H
#define KALPIS_FULL_DRAW_IMPL_H

#include "voter-client/kiosk/full/draw.h"
#include "voter-client/kiosk/full/flow.h"

enum { DRAW_LABEL_BYTES = 256 };

/* --- layout.c: where things stand on a grid of this size -------------------------------------- */

enum layout_kind { LAYOUT_SMALL, LAYOUT_MIDDLE, LAYOUT_BIG };

struct span { uint16_t from, to; };       /* columns, both included */

struct layout {
	enum layout_kind kind;
	uint16_t left, right;     /* columns of frames and of the focus */
	uint16_t text;            /* the column in which texts begin */
	uint16_t width;           /* of texts */
	uint16_t gap;             /* rows between targets: 0 or 1 */
	uint16_t strip;           /* where am I */
	uint16_t mark;            /* the line below it; DRAW_NOWHERE: none */
	uint16_t title;
	uint16_t body;            /* the first row of the body under a short title */
	uint16_t bottom;          /* its last */
	uint16_t status;
	uint16_t buttons;
	uint16_t keys;
	struct span back, next;
};

void layout_make(struct layout *l, uint16_t columns, uint16_t rows);

/* Of a list: from 1, both included. */
struct hint_range { unsigned int from, to, all; };

/* --- a screen at work ------------------------------------------------------------------------- */

struct drawing {
	struct grid *g;
	const struct screen *s;
	struct draw_place *at;
	struct layout l;
	uint16_t ask_rows;        /* that say what is asked, from l.title on */
	uint16_t message_row;     /* directly below a code's field; 0: in the status row */
	uint16_t top;             /* rows of the body that are free: top <= row <= bottom */
	uint16_t bottom;
	uint16_t width;           /* of texts in the body: less beside a sign */
	uint16_t page, pages;     /* of a list, from 1; 0: the keys' row need not say so */
	struct hint_range after;  /* what the next page of the list has */
	uint16_t names_after;     /* options on the later pages of the list */
	bool is_dense;            /* the list has no blank rows, so that it fits on one page */
	bool has_code;            /* on the right, beside all texts: l.width is what it leaves */
	bool has_edges;           /* of the focus: rows edge_top and edge_bottom, drawn last */
	uint16_t edge_top, edge_bottom;
	struct span edge;
};

/* --- draw_part.c: blocks, frames and buttons -------------------------------------------------- */

void draw_text(struct drawing *d, uint16_t row, uint16_t column, enum grid_attr attr,
               const char *text);
/* At most `columns` wide; what is longer ends in "...". */
void draw_cut(struct drawing *d, uint16_t row, uint16_t column, uint16_t columns,
              enum grid_attr attr, const char *text);
/* Remember a target.  Returns whether it has the focus. */
bool draw_target(struct drawing *d, struct draw_target t);
/* The focus: a block of rows, with half rows above and below where there is room. */
void draw_block(struct drawing *d, uint16_t row, uint16_t rows, struct span span);
/* The same around what stands there. */
void draw_focus(struct drawing *d, uint16_t row, uint16_t rows, struct span span);
/* Is the row blank from a column before this one to the end of frames? */
bool draw_is_free(const struct drawing *d, uint16_t row, uint16_t column);
/* What can be pressed stands in a frame; neighbours share a line. */
void draw_frame(struct drawing *d, uint16_t row, uint16_t rows, struct span span);
/* One row that can be pressed: a frame, brackets, or the focus. */
void draw_button(struct drawing *d, uint16_t row, struct span span, const char *text,
                 enum grid_attr attr, bool has_focus);
/* The text, or its short form where it is too long. */
const char *draw_pick(const char *text, const char *brief, uint16_t columns);
void draw_edges(struct drawing *d);
void draw_sign(struct drawing *d);

/* --- draw_photo.c: what a telephone photographs ----------------------------------------------- */

/* On the right, where there is room; before any text. */
void draw_photo(struct drawing *d);

/* --- draw_doc.c: text, page by page ----------------------------------------------------------- */

struct doc {
	uint16_t tail;            /* rows below the last page's text: for what can be pressed */
	uint16_t tallest;         /* names of more rows are part of the text */
	bool has_title;           /* it is too long to stand above the body */
	bool ends;                /* the last page has no text */
};

/*
 * Draw one page (DRAW_NOWHERE: none) in the free rows of the body.  Returns how many pages there
 * are; the last has what can be pressed, and may have no text.  *used: rows of the page, or
 * without one, of the last page of text.
 */
uint16_t draw_doc(struct drawing *d, uint16_t page, const struct doc *doc, uint16_t *used);

/* --- draw_list.c, draw_item.c: what can be chosen --------------------------------------------- */

/* Rows of the items in the body, if they all stood there. */
uint16_t draw_list_rows(struct drawing *d);
/* Rows that a contest's list needs without blank rows; UINT16_MAX if it has to keep them. */
uint16_t draw_list_dense_rows(const struct drawing *d);
/* The most that one item may have on a list of several pages. */
uint16_t draw_list_tallest(const struct drawing *d);
/* In the free rows of the body. */
void draw_list(struct drawing *d);

struct item_box {
	uint16_t row;
	uint16_t rows;            /* that it may fill */
	uint16_t beside;          /* the column of what belongs to each */
	bool is_tall;             /* what belongs to it stands below it */
};
uint16_t draw_item_rows(const struct drawing *d, const struct screen_item *item, bool is_tall,
                        uint16_t beside);
/* The column where its text begins. */
uint16_t draw_item_column(const struct drawing *d, const struct screen_item *item);
void draw_item(struct drawing *d, const struct item_box *box, uint16_t item);

/* Is the way on the next page?  Nobody locks a ballot before the last page of the check was shown;
 * who listens has heard them all. */
bool draw_goes_through(const struct drawing *d);

/* --- draw_keys.c: codes and letters ----------------------------------------------------------- */

/* Does the screen have letters to press?  On how many rows, with the code above them? */
bool draw_has_keypad(const struct screen *s);
uint16_t draw_keypad_rows(const struct screen *s);
void draw_keypad(struct drawing *d);

/* --- hints.c: which keys do what -------------------------------------------------------------- */

enum { HINTS_MAX = 5 };

struct hint { const char *key, *deed; };

/* In the screen's language; returns how many. */
size_t hints_keys(struct hint out[static HINTS_MAX], const struct drawing *d);
/* "Names 6 to 10 of 40" */
void hints_range(char out[static DRAW_LABEL_BYTES], const struct screen *s,
                 const struct hint_range *r);
/* "More: 11 to 15" */
void hints_page(char out[static DRAW_LABEL_BYTES], const struct screen *s,
                const struct hint_range *r, bool is_before);
/* "Next: Mayor (skip 4 names)", as far as it fits. */
const char *hints_skip(char out[static DRAW_LABEL_BYTES], const struct drawing *d,
                       const struct screen_item *next, uint16_t columns);
/* "Read on: page 2 of 3" */
void hints_read_on(char out[static DRAW_LABEL_BYTES], const struct drawing *d, uint16_t page,
                   uint16_t pages);
/* What Enter or the switch does to the focused item, said beside it.  Returns out, or NULL. */
const char *hints_deed(char out[static DRAW_LABEL_BYTES], const struct screen *s,
                       const struct screen_item *item);
/* "↓ first name", or "↓ first answer" where there are no names. */
const char *hints_first(const struct screen *s);

#endif
