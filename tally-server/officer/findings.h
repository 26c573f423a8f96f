/*
 * findings.h: the notes and errors found while reading a spreadsheet or list. Notes are
 * informational. Errors ("mistakes") reject the file, and each has a row and a cell.
 *
 * Invariant: all errors are counted, but only the first FINDINGS_KEPT are stored.
 */
#ifndef KALPIS_OFFICER_FINDINGS_H
#define KALPIS_OFFICER_FINDINGS_H

#include "common/base/fault.h"
#include "common/table/table.h"

enum { FINDINGS_KEPT = 20, FINDINGS_NOTES = 80, FINDING_BYTES = 400 };

struct finding {
	uint32_t row;                       /* row number as the user sees it, from 1 */
	char cell[TABLE_PLACE_BYTES];       /* such as "C12"; "" if the error has no cell */
	char text[FINDING_BYTES];
};

struct findings {
	char note[FINDINGS_NOTES][FINDING_BYTES];
	size_t notes;                       /* at most FINDINGS_NOTES */
	size_t left_out;                    /* number of rows skipped as not being voters */
	struct finding mistake[FINDINGS_KEPT];
	size_t mistakes;                    /* total count, including errors not stored */
	char advice[FINDING_BYTES];         /* how to fix the errors; "" for the default advice */
};

__attribute__((format(printf, 2, 3)))
void findings_note(struct findings *f, const char *format, ...);
/* Records an error. cell may be NULL. */
__attribute__((format(printf, 4, 5)))
void findings_mistake(struct findings *f, uint32_t row, const char *cell, const char *format, ...);
/* Returns ST_OK if there are no errors. Otherwise returns ST_FORMAT and describes the first error
 * in fault. */
MUST_USE enum status findings_judge(const struct findings *f, const char *path,
                                    struct fault *fault);
/* Prints the notes to standard output if there are no errors, or the stored errors to standard
 * error if there are several. A single error is left to findings_judge. */
void findings_print(const struct findings *f, const char *path);
/* For interactive use: shows the stored errors with their rows, or fault if there are none. */
void findings_say(const struct findings *f, const struct fault *fault);

#endif
