/*
 * result_impl.h: declarations that the result sheet's source files share.
 */
#ifndef KALPIS_PRINT_RESULT_IMPL_H
#define KALPIS_PRINT_RESULT_IMPL_H

#include "common/explain/declaration_words.h"
#include "common/explain/result_summary.h"
#include "common/explain/risk.h"
#include "common/print/piece.h"   /* elements shared by printed documents */
#include "common/print/print.h"

/* The layouts of the page that officials sign. The first that fits is used. */
enum result_layout {
	LAYOUT_ROOMY,
	LAYOUT_COMPACT,   /* smaller type and spacing, and short titles beside the outcomes */
	LAYOUT_CONTINUED, /* the same, but of the events only the losses stay on that page */
	LAYOUT_BRIEF      /* outcomes without totals, on as many pages as they need */
};

struct result_sheet {
	const struct audit *a;
	const struct manifest *m;
	const struct chronicle *day;   /* who signed each step, and the kiosks' counts */
	uint16_t language;             /* index into the manifest's languages */
	const char *tag;               /* the language tag, such as "de" */
	const char *link;              /* URL of the result page, or NULL */
	bool has_logo;
	bool is_picture;               /* the output is an image, so it has only one page */
	bool has_summary;
	enum result_layout layout;
	bool has_overflowed;           /* the summary needed more than the first page */
	bool has_late_outcome;         /* so did its outcomes */
	struct risk risk;
	const struct result *result;
	const struct result *const *votes;   /* as in struct print_options */
	unsigned int votes_len;
};

/* Writes formatted text at (x, y), and returns its height. */
__attribute__((format(printf, 6, 7)))
double result_say(struct pdf *p, double x, double y, double wide, const struct pdf_type *type,
                 const char *format, ...);
/* Draws all contests from the current position.  They end above `bottom` if they fit, and otherwise
 * continue on further pages. */
void result_contests(struct pdf *p, const struct result_sheet *s, double bottom);
/* Draws each contest's outcome and totals, and leaves `room` millimetres below the last. */
void result_outcomes(struct pdf *p, const struct result_sheet *s, double room);
/* The same with only the winners, lots and vacant seats. */
void result_brief_outcomes(struct pdf *p, const struct result_sheet *s, double room);
/* Draws who holds what after all votes of a meeting. */
void result_evening(struct pdf *p, const struct result_sheet *s);
/* Draws the turnout and a common quorum. */
void result_preamble(struct pdf *p, const struct result_sheet *s);
/* Draws the decisions after the count. */
void result_decision_list(struct pdf *p, const struct result_sheet *s);
/* Draws the statement on which outcomes the events could have mattered to. */
void result_conclusion(struct pdf *p, const struct result_sheet *s);
/* Draws the table of what happened during the election. */
void result_events(struct pdf *p, const struct result_sheet *s);
/* Draws the adopted texts, the voting period, and who held the vote. */
void result_background(struct pdf *p, const struct result_sheet *s);
/* Draws the ballot's other long texts, if there are any, from a new page on. */
void result_appendix(struct pdf *p, const struct result_sheet *s);

#endif
