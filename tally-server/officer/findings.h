/*
 * findings.h: what a table made somebody notice: notes, which stop nothing, and mistakes, each with
 * its row and cell.
 *
 * Invariant: mistakes are counted to the last, and the first of them are kept.
 */
#ifndef KALPIS_OFFICER_FINDINGS_H
#define KALPIS_OFFICER_FINDINGS_H

#include "common/base/fault.h"
#include "common/table/table.h"

enum { FINDINGS_KEPT = 20, FINDINGS_NOTES = 80, FINDING_BYTES = 400 };

struct finding {
	uint32_t row;                       /* as people see it */
	char cell[TABLE_PLACE_BYTES];       /* "C12"; "" in a list of lines */
	char text[FINDING_BYTES];
};

struct findings {
	char note[FINDINGS_NOTES][FINDING_BYTES];
	size_t notes;                       /* at most FINDINGS_NOTES */
	size_t left_out;                    /* rows that were taken for no voters */
	struct finding mistake[FINDINGS_KEPT];
	size_t mistakes;                    /* of all; the first are kept */
	char advice[FINDING_BYTES];         /* what to do about them; "": correct them */
};

__attribute__((format(printf, 2, 3)))
void findings_note(struct findings *f, const char *format, ...);
/* cell may be NULL. */
__attribute__((format(printf, 4, 5)))
void findings_mistake(struct findings *f, uint32_t row, const char *cell, const char *format, ...);
/* ST_FORMAT and the first mistake, or ST_OK when there is none. */
MUST_USE enum status findings_judge(const struct findings *f, const char *path,
                                    struct fault *fault);
/* Notes to standard output; or to standard error the mistakes that are kept, if there are several:
 * a single one is what findings_judge says. */
void findings_print(const struct findings *f, const char *path);
/* To somebody at the desk: each mistake with its row, or else why nothing could be read. */
void findings_say(const struct findings *f, const struct fault *fault);

#endif
