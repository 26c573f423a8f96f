/*
 * pdf.h: lays out documents as PDF, SVG or PNG, with text in any script, tables and QR codes.
 *
 * This is the only module that uses cairo and Pango.  Lengths are in millimetres, measured from the
 * top corner where the language's lines start.  For right-to-left languages the whole layout is
 * mirrored automatically.  Text is dark on white, and fonts are embedded.
 *
 * Invariant: the same input gives the same bytes on the same machine; the clock is never read.
 * After the first error, no more text is drawn and pdf_make returns that error.
 */
#ifndef KALPIS_PAPER_PDF_H
#define KALPIS_PAPER_PDF_H

#include "common/base/fault.h"
#include "common/paper/qr.h"

#include <stddef.h>
#include <stdint.h>

enum pdf_size {
	PDF_A4,
	PDF_LETTER,
	PDF_CARD         /* an image of 1,200 by 630 pixels, for sharing */
};

/* A4 or Letter, as the user's region has it. */
enum pdf_size pdf_local_size(void);

enum pdf_kind {
	PDF_PAGES,       /* a PDF document */
	PDF_SVG,         /* SVG and PNG hold a single page */
	PDF_PNG
};

/* The document's format and metadata. */
struct pdf_about {
	enum pdf_kind kind;
	enum pdf_size size;
	const char *title;
	const char *language;     /* language tag, such as "de"; also sets the text direction */
	const char *foot;         /* footer text, beside the page number; NULL for no footer */
	uint32_t minutes;         /* creation time in minutes since 1970; 0 to omit it */
	uint32_t accent;          /* the organisation's colour, as 0xRRGGBB; 0: the design's */
	const uint8_t *logo;      /* a PNG file for pdf_masthead, unless logo_len is 0 */
	size_t logo_len;
	bool is_name_in_logo;     /* pdf_masthead then leaves the organisation's name out */
	bool needs_all_fonts;     /* fail instead of showing "?" for a character without a font */
};

enum pdf_side {   /* horizontal alignment */
	PDF_BEGIN,       /* left, or right in a right-to-left language */
	PDF_MIDDLE,
	PDF_END
};

struct pdf_type {
	double points;   /* font size */
	enum pdf_side side;
	bool is_bold;
	bool is_soft;    /* secondary text, in a readable grey */
	bool is_code;    /* monospaced */
	bool is_red;
};
extern const struct pdf_type PDF_TITLE, PDF_HEADING, PDF_TEXT, PDF_STRONG, PDF_SOFT, PDF_CODE;

struct pdf;

/*
 * Renders a document by calling draw.  With a footer, draw is called twice, first to count the
 * pages, and must draw the same both times.  The caller frees *out.  Returns ST_NOT_FOUND only
 * with needs_all_fonts, ST_LIMIT if a text is too long for a QR code or an image needs a second
 * page, or ST_NO_MEMORY.
 */
MUST_USE enum status pdf_make(uint8_t **out, size_t *len, const struct pdf_about *about,
                              void (*draw)(struct pdf *p, void *ctx), void *ctx,
                              struct fault *fault);
/* Can the installed fonts show every character of this text? */
bool pdf_has_fonts(const char *text, size_t len);

/* --- flowing content, from top to bottom ----------------------------------------------------- */

void pdf_new_page(struct pdf *p);
/* Is this language written from right to left? */
bool pdf_is_mirrored(const char *language);
/* Switches the language, and so the direction, of what follows.  Call it at the top of a page. */
void pdf_set_language(struct pdf *p, const char *language);
/* Starts a new page if fewer than `high` millimetres are left on this one, unless it is still
 * empty. */
void pdf_need(struct pdf *p, double high);

struct pdf_reserve {
	double high;
	void (*fill)(struct pdf *p, void *ctx);
	void *ctx;
};
/* Keeps the bottom of the current page free.  If the page ends, `fill` draws there first.  All
 * zeros release the space. */
void pdf_reserve(struct pdf *p, struct pdf_reserve reserve);
/* Calls `draw` at the top of each further page, until it is called again with NULL. */
void pdf_on_new_page(struct pdf *p, void (*draw)(struct pdf *p, void *ctx), void *ctx);
/* Returns how many pages `draw` would begin if it started at height y.  It draws nothing. */
unsigned int pdf_count_breaks(struct pdf *p, double y, void (*draw)(struct pdf *p, void *ctx),
                              void *ctx);
void pdf_space(struct pdf *p, double high);   /* leaves a vertical gap */
/* Begins a page with a stripe, the logo, the organisation's name (or ""), and a divider. */
void pdf_masthead(struct pdf *p, const char *organisation);
void pdf_divider(struct pdf *p);   /* draws a light line across the page */
/* Writes a heading.  Starts a new page if the heading would be left alone at the bottom. */
void pdf_heading(struct pdf *p, const char *text);
/* A text is split across pages only if it is longer than one. */
void pdf_paragraph(struct pdf *p, const struct pdf_type *type, const char *text);
__attribute__((format(printf, 3, 4)))
void pdf_format(struct pdf *p, const struct pdf_type *type, const char *format, ...);
/* Writes a line across the page, a name in the given type, and its text.  The name stays with the
 * start of the text, and is repeated on each further page. */
__attribute__((format(printf, 4, 5)))
void pdf_statement(struct pdf *p, const struct pdf_type *type, const char *name, const char *format,
                   ...);
/* Draws signature lines with a name under each: two per row, or three if there are more than four
 * names or two per row would not fit on the page. */
void pdf_signatures(struct pdf *p, const char *const *names, size_t len);
/* Returns the height of those signature lines, assuming that they fit on one page. */
double pdf_signatures_height(struct pdf *p, const char *const *names, size_t len);

enum { PDF_COLUMNS = 8 };

struct pdf_column {
	double wide;                /* width; 0 shares the remaining space */
	enum pdf_side side;
	const char *head;           /* header, repeated on each page; NULL in all columns for none */
};
/* Starts a table.  The columns are borrowed until the next call of pdf_table. */
void pdf_table(struct pdf *p, const struct pdf_column *columns, size_t len);
/* Writes a row, with one text per column.  A row is never split across pages. */
void pdf_row(struct pdf *p, const struct pdf_type *type, const char *const *cells);

/* --- absolute positioning -------------------------------------------------------------------- */

/* The size of the whole page. */
double pdf_page_width(const struct pdf *p);
double pdf_page_height(const struct pdf *p);
/* The area inside the margins. */
double pdf_left(const struct pdf *p);
double pdf_wide(const struct pdf *p);
double pdf_bottom(const struct pdf *p);
/* The vertical position of the next flowing content. */
double pdf_y(const struct pdf *p);
void pdf_set_y(struct pdf *p, double y);

/* pdf_write draws wrapped text and returns its height.  pdf_measure only returns the height. */
double pdf_write(struct pdf *p, double x, double y, double wide, const struct pdf_type *type,
                 const char *text);
double pdf_measure(struct pdf *p, double wide, const struct pdf_type *type, const char *text);
/* Returns the distance from the top of the last measured or written text to its baseline, which
 * depends on the script. */
double pdf_baseline(const struct pdf *p);
/* Like pdf_write, but shrinks the font until the text fits the box.  If it does not fit at 5
 * points, it is truncated with "…". */
double pdf_fit(struct pdf *p, double x, double y, double wide, double high,
               const struct pdf_type *type, const char *text);
/* Draws a QR code.  side is its size including the quiet zone. */
void pdf_qr(struct pdf *p, double x, double y, double side, const char *text);
uint32_t pdf_accent(const struct pdf *p);
/* Fills a rectangle.  colour is 0xRRGGBB. */
void pdf_colour_bar(struct pdf *p, double x, double y, double wide, double high, uint32_t colour);
/* Fills a rectangle.  grey runs from 0 (black) to 1 (white). */
void pdf_bar(struct pdf *p, double x, double y, double wide, double high, double grey);
void pdf_line(struct pdf *p, double x, double y, double to_x, double to_y, double thick);
void pdf_dashes(struct pdf *p, double x, double y, double to_x, double to_y);

/* Status icons.  They differ in shape, so they can be told apart without colour. */
enum pdf_mark {
	PDF_YES,         /* a disc with a tick */
	PDF_NO,          /* a square with a cross */
	PDF_UNSURE,      /* a diamond with a question mark */
	PDF_NEITHER      /* a ring */
};
void pdf_mark(struct pdf *p, double x, double y, double side, enum pdf_mark mark);

#endif
