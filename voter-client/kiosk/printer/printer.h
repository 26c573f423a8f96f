/*
 * printer.h: the booth's interface to the printer.
 *
 * It handles one job at a time.  The implementation is a voter-printer child process, or a mock in
 * tests.
 *
 * Invariant: no function blocks, and PRINTER_DONE means that the printer reported the job as
 * printed.  Printers that CUPS drives over USB or port 9100 report this too early, so no text for
 * voters relies on it.
 */
#ifndef KALPIS_PRINTER_PRINTER_H
#define KALPIS_PRINTER_PRINTER_H

#include "common/base/fault.h"
#include "voter-client/kiosk/printer/sheet.h"

#include <stdint.h>

enum printer_paper {
	PRINTER_GOOD,
	PRINTER_LOW,        /* the paper is running out, but it still prints */
	PRINTER_EMPTY,
	PRINTER_OPEN,       /* the cover is open */
	PRINTER_JAM,
	PRINTER_OFFLINE,
	PRINTER_STARTING,   /* no status received yet */
	PRINTER_PAPERS      /* the number of statuses; also means "no printer" */
};

enum printer_job { PRINTER_IDLE, PRINTER_BUSY, PRINTER_DONE, PRINTER_FAILED };

struct printer {
	void *ctx;
	/* Processes input and output.  Call it often. */
	void (*tick)(void *ctx, uint64_t now_ms);
	enum printer_paper (*paper)(void *ctx);
	/* Starts a job.  If is_whole, the paper is cut afterwards; otherwise more of the same slip
	 * follows. */
	void (*print)(void *ctx, const struct sheet *s, bool is_whole);
	/* The job's state.  PRINTER_DONE and PRINTER_FAILED are returned only once. */
	enum printer_job (*job)(void *ctx);
	void (*free)(void *ctx);
};

struct printer_config {
	const char *device;          /* as described in voter-printer(1); borrowed */
	unsigned int width;          /* dots across the paper */
	unsigned int speed;          /* baud, of a serial line */
	bool cuts_fully;             /* somebody has seen it cut two pieces apart */
};

/* Starts voter-printer, which is restarted whenever it ends. */
MUST_USE enum status printer_start(struct printer *out, const struct printer_config *c,
                                   struct fault *fault);
bool printer_can_print(enum printer_paper paper);
/* Is this a USB or serial port?  Only such a printer may get a voter's choices, because CUPS writes
 * its jobs to disk, and a network carries them in clear. */
bool printer_is_direct(const char *device);
/* Without a full cut, a voter's choices and her ballot's number would be on one piece of paper. */
bool printer_suits_paper_record(const struct printer_config *c);

#endif
