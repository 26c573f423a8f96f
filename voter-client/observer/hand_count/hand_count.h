/*
 * hand_count.h: what the parts of `kalpis hand-count` share (docs/run/paper-record.md).
 *
 * The spreadsheet has one block for each question: a row with its title, a row of headings, and
 * then a row for each bundle, or for each paper if the question is ranked.
 *
 * Invariant: the tellers' files show nothing of the electronic count. Only the grid shows a row.
 */
#ifndef KALPIS_OBSERVER_HAND_COUNT_H
#define KALPIS_OBSERVER_HAND_COUNT_H

#include "common/audit/hand_count/verdict.h"
#include "common/explain/result_words.h"
#include "common/paper/pdf.h"

enum { HAND_BUNDLES = 1024 }; /* those with higher numbers are not checked for gaps */
enum { HAND_BUNDLE = 25, HAND_MARK_BYTES = 32, HAND_TITLE_BYTES = LIMIT_TEXT_BYTES + 8 };

/* The rows of the grid.  Each has a figure for each of hand_columns. */
struct hand_typed {
	uint32_t *figure; /* owned */
	size_t count;
};

struct hand_contest {
	struct hand_typed typed;
	struct hand_question question;
	struct hand_totals totals;        /* without papers, it was not counted */
	bool has_bundle[HAND_BUNDLES];    /* by its number */
	enum statement_finding finding;   /* unless the papers are counted alone */
	struct result_contest *by_papers; /* the same; owned */
	bool has_other_totals;            /* the same: they differ by more than a slight miscount */
};

struct hand_count {
	const struct manifest *m;
	struct result *result;       /* the electronic one, or else that of the papers */
	bool is_alone;               /* there is no electronic result */
	const char *lot;             /* what the tellers' dice showed, or NULL */
	struct result_locale locale; /* of the documents */
	struct hand_contest contest[LIMIT_CONTESTS];
};

/* --- layout.c -------------------------------------------------------------------------------- */

/* The columns of a block. The options come first here, and follow HAND_PAPERS in the sheet. */
enum { HAND_LABEL = LIMIT_OPTIONS, HAND_PAPERS, HAND_BLANK, HAND_NOTHING, HAND_COLUMNS };

/* Lists a contest's columns from left to right. Returns how many. */
unsigned int hand_columns(uint16_t out[static HAND_COLUMNS], const struct hand_count *h,
                          uint16_t contest);
const char *hand_heading(const struct manifest_contest *c, uint16_t column, struct result_locale l);
/* "2. Treasurer" */
const char *hand_title(char out[static HAND_TITLE_BYTES], const struct manifest *m,
                       uint16_t contest, uint16_t language);
/* "Kalpis 0123456789abcdef", which tells the spreadsheets of two votes apart. */
const char *hand_mark(char out[static HAND_MARK_BYTES], const struct manifest *m);
#define HAND_MARK_PREFIX "Kalpis "

/* --- blanks.c: the caller frees *out --------------------------------------------------------- */

/* A question has its typed rows, or else numbered empty ones. */
MUST_USE enum status hand_make_spreadsheet(uint8_t **out, size_t *len, const struct hand_count *h);
void hand_draw_tally_sheets(struct pdf *p, void *hand_count);

/* --- read.c ---------------------------------------------------------------------------------- */

/* Fills in the totals. It prints each row that is wrong, and each column that it leaves out. */
MUST_USE enum status hand_read(struct hand_count *h, const char *path, const char *encoding,
                               struct fault *fault);

/* --- grid.c ---------------------------------------------------------------------------------- */

/* Lets the user type each question's rows, which are kept in the file `draft`.  ST_OK: they are
 * complete, and have no mistakes.  ST_AGAIN or ST_DENIED, without a fault: the user has left. */
MUST_USE enum status hand_type(struct hand_count *h, const char *draft, struct fault *fault);

/* --- report.c -------------------------------------------------------------------------------- */

/* Why a contest's papers must not be counted, or NULL. */
const char *hand_obstacle(const struct hand_question *q, const char *tag);
/* Alone: might missing or extra papers have changed this post's outcome? */
bool hand_is_in_doubt(const struct hand_count *h, const struct result_contest *c);
void hand_print_report(const struct hand_count *h);
void hand_draw_report(struct pdf *p, void *hand_count);

#endif
