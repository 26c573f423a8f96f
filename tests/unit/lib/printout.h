/*
 * printout.h: a fake printer. Tests set its status, and read what it has printed.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_PRINTOUT_H
#define KALPIS_TESTS_UNIT_LIB_PRINTOUT_H

#include "voter-client/kiosk/printer/printer.h"

enum { PRINTOUT_MAX = 16 };

struct printout {
	enum printer_paper paper;
	enum printer_job job, next;         /* outcomes of the current and next job */
	unsigned int count;
	char text[PRINTOUT_MAX][SHEET_BYTES];   /* what was printed, whole or not */
	bool is_whole[PRINTOUT_MAX];            /* the paper was cut afterwards */
};
extern struct printout printout;

/* Resets the printer, so that it is empty and every job succeeds. */
const struct printer *printout_begin(void);
/* The text of the last printout, or "". */
const char *printout_last(void);

#endif
