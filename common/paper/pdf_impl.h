/*
 * pdf_impl.h: internal state and functions shared by the files that implement pdf.h.
 */
#ifndef KALPIS_PAPER_PDF_IMPL_H
#define KALPIS_PAPER_PDF_IMPL_H

#include "common/design/design.h"
#include "common/paper/pdf.h"
#include "common/paper/pdf_libraries.h"

#include <stdio.h>

#define PDF_MM (72 / 25.4)   /* points per millimetre */

enum { PDF_MARGIN = 18, PDF_FOOT = 9, PDF_QUOTE = 64 };   /* millimetres, millimetres, bytes */

/* Enough for the texts of one voting card, most of which recur on the next. */
enum { PDF_LAYOUTS = 32 };

struct pdf_layout {
	PangoLayout *layout;
	bool is_bold, is_code;
};

struct pdf {
	const struct pdf_about *about;
	cairo_surface_t *surface;
	cairo_surface_t *logo;               /* shared by all pages, so the file has it once */
	cairo_t *cr;
	PangoLayout *layout;                 /* that of the last text laid out */
	struct pdf_layout recent[PDF_LAYOUTS];   /* the latest first; these own the layouts */
	double wide, high;                   /* page size in millimetres */
	double y;                            /* where the next flowing content goes */
	struct pdf_reserve reserve;          /* on the current page */
	void (*on_new_page)(struct pdf *p, void *ctx);
	void *on_new_page_ctx;
	struct pdf_type type;                /* style of the last text laid out */
	unsigned int page, pages;            /* current and total; the total is 0 in the first pass */
	const char *language;
	bool is_mirrored;
	const struct pdf_column *columns;
	size_t columns_len;
	double column_wide[PDF_COLUMNS];
	const char *tag;                     /* structure tag of the next text, for screen readers */
	bool in_table;
	bool has_substitute;                 /* a character on this page was replaced with "?" */
	enum status st;
	char quote[PDF_QUOTE];               /* the text that caused the error in st */
};

/* Converts x to cairo's left edge, in points, for an object of this width.  Mirrors it in
 * right-to-left languages. */
double pdf_place(const struct pdf *p, double x, double wide);
void pdf_set_colour(struct pdf *p, uint32_t colour);
/* Draws the accent's stripe in the top margin. */
void pdf_stripe(struct pdf *p);
void pdf_open_surface(struct pdf *p, FILE *into);
/* Finishes writing the output to `into`, and destroys the surface. */
void pdf_close_surface(struct pdf *p, FILE *into);
/* Sets the layout's text and its attributes. With len -1, the text ends at its NUL. */
void pdf_set_text(struct pdf *p, const char *text, int len);
/* Replaces each character of the laid-out text that has no font with "?". */
void pdf_substitute(struct pdf *p);
void pdf_fail(struct pdf *p, enum status st, const char *text);
/* Sets the structure tag ("H1", "TD") of the next text.  The default is a paragraph. */
void pdf_tag(struct pdf *p, const char *tag);
/* Closes the current table's structure tag, if one is open. */
void pdf_end_table(struct pdf *p);
/* Adds the document's language and creation date (none if minutes is 0) to a finished PDF.
 * Reallocates *bytes. */
MUST_USE enum status pdf_add_metadata(uint8_t **bytes, size_t *len, const char *language,
                                      uint32_t minutes);

#endif
