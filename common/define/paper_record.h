/*
 * paper_record.h: what the ballot paper of a paper record says (hall.md 1.4), and which ballots and
 * rolls can have one.
 *
 * Invariant: the lines depend only on the manifest and the ballot style.  A voter's choices change
 * nothing but the marks in the boxes.
 */
#ifndef KALPIS_DEFINE_PAPER_RECORD_H
#define KALPIS_DEFINE_PAPER_RECORD_H

#include "common/base/fault.h"
#include "common/define/manifest.h"

/* What a printer's driver must accept. */
enum {
	PAPER_RECORD_LINES_MAX = 160,
	PAPER_RECORD_LENGTH_MAX_MM = 1400, /* the driver prints 1.5 m */
	PAPER_RECORD_LINE_BYTES = 1000,
	PAPER_RECORD_BYTES = 12000, /* with PAPER_RECORD_LINE_EXTRA for each line */
	PAPER_RECORD_LINE_EXTRA = 16
};

enum paper_record_kind {
	PAPER_RECORD_TITLE,
	PAPER_RECORD_TEXT,
	PAPER_RECORD_RULE,
	PAPER_RECORD_QUESTION,
	PAPER_RECORD_OPTION, /* with a box */
	PAPER_RECORD_BLANK   /* with a box */
};

struct paper_record_line {
	enum paper_record_kind kind;
	const char *text; /* in all the election's languages */
	uint16_t place;   /* of a line with a box: its contest's index in the style */
	uint16_t option;
};

typedef void paper_record_fn(void *ctx, const struct paper_record_line *line);

/* Calls `put` for each line of the paper.  Returns false if a line was too long, and was cut. */
MUST_USE bool paper_record_write(const struct manifest *m, uint16_t style, paper_record_fn *put,
                                 void *ctx);
/* Does every style's paper fit a narrow roll?  Names that are given later are not known here. */
bool paper_record_fits(const struct manifest *m);

/* Could a paper be traced to one of a style's members?  False without a paper record. */
bool paper_record_is_traceable(const struct manifest *m, size_t members);
/* ST_FORMAT if that is so for any style.  `members` has their number for each style. */
MUST_USE enum status paper_record_check_members(const struct manifest *m, const size_t *members,
                                                struct fault *fault);

#endif
