/*
 * driver.h: the internal interfaces of voter-printer.
 *
 * A strip is a slip as the kiosk describes it: a list of items.  It is rendered as a bitmap for a
 * receipt printer, or as a PDF for CUPS.
 *
 * Invariant: `print` returns ST_OK only after the printer has reported that the slip is printed.
 */
#ifndef KALPIS_PRINTER_DRIVER_H
#define KALPIS_PRINTER_DRIVER_H

#include "common/base/fault.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
	DRIVER_ITEMS_MAX = 160,
	DRIVER_TEXT_MAX = 1024,        /* bytes of one item */
	DRIVER_DOTS_MIN = 320,         /* across the paper, 8 to a millimetre */
	DRIVER_DOTS_MAX = 832,
	DRIVER_ROWS_MAX = 12000        /* 1.5 metres */
};

/* The printer's status. It can print only with PAPER_GOOD or PAPER_LOW. */
enum driver_paper {
	PAPER_GOOD,
	PAPER_LOW,          /* the paper is running out */
	PAPER_EMPTY,
	PAPER_OPEN,         /* the cover is open */
	PAPER_JAM,          /* the cutter or the paper is stuck */
	PAPER_OFFLINE,      /* no answer */
	PAPER_COUNT
};

/* --- strip.c ---------------------------------------------------------------------------------- */

enum strip_kind {
	STRIP_TITLE, /* large and centred */
	STRIP_HEAD,  /* large */
	STRIP_TEXT,
	STRIP_SMALL,
	STRIP_NUMBER, /* full width, for numbers that people compare */
	STRIP_CODE,   /* a QR code */
	STRIP_LINE,   /* a horizontal rule */
	STRIP_LABEL,  /* bold */
	STRIP_BOX,    /* "MARK|TEXT": a box as wide as the mark, and a text beside it */
	STRIP_KINDS
};

struct strip_item {
	enum strip_kind kind;
	char text[DRIVER_TEXT_MAX];
	char language[16];
};

struct strip {
	size_t len;
	struct strip_item item[DRIVER_ITEMS_MAX];
};

/* A bitmap in the format of receipt printers: 1 is black, and the leftmost dot comes first. */
struct dots {
	uint8_t *bits;      /* owned */
	size_t stride;      /* bytes of a row */
	size_t rows;
};

/* The kind with this name, such as "title" or "text"; STRIP_KINDS if there is none. */
enum strip_kind strip_kind_of(const char *name);
MUST_USE enum status strip_dots(struct dots *out, const struct strip *s, unsigned int width);
void strip_dots_free(struct dots *d);
/* Does it have boxes, and so show a voter's choices? */
bool strip_has_choices(const struct strip *s);
/* Renders a PDF with pages of this size in points.  A long strip takes several.  The caller frees
 * *out. */
MUST_USE enum status strip_pdf(uint8_t **out, size_t *len, const struct strip *s, double width,
                               double height);

/* --- printers --------------------------------------------------------------------------------- */

struct driver_printer {
	void *ctx;
	enum driver_paper (*paper)(void *ctx);
	/* If is_whole, the paper is cut afterwards.  Otherwise more of the same slip follows. */
	enum status (*print)(void *ctx, const struct strip *s, bool is_whole);
	void (*free)(void *ctx);
};

struct driver_config {
	const char *device;        /* /dev/usb/lp0, tcp:HOST:PORT */
	unsigned int width;        /* dots */
	unsigned int speed;        /* baud, of a serial line */
	bool cuts_fully;           /* asks for a full cut instead of a partial one */
};

/* receipt.c: opens a receipt printer that understands ESC/POS. */
MUST_USE enum status receipt_open(struct driver_printer *out, const struct driver_config *c);
/* Probes for a receipt printer.  ST_TIMEOUT if there is no valid ESC/POS reply; other errors are
 * those of line_open. */
MUST_USE enum status receipt_answers(const struct driver_config *c);
/* queue.c: opens a CUPS queue (cups:NAME) or an IPP printer (ipp://...). */
MUST_USE enum status queue_open(struct driver_printer *out, const char *device);

/* --- find.c: discovery ------------------------------------------------------------------------ */

struct find_found {
	const char *device;
	unsigned int speed;
	enum driver_paper paper;   /* PAPER_OFFLINE: see why */
	enum status why;           /* ST_OK: it answers; ST_TIMEOUT: it is silent; else as line_open */
};
typedef void find_fn(void *ctx, const struct find_found *found);

/* Calls `tell` for each receipt printer on a local port, and then for each CUPS queue. Unresponsive
 * USB printers and busy ports are reported too. `devices` is normally "/dev". */
void find_printers(const char *devices, find_fn *tell, void *ctx);
/* queue.c: calls `tell` for each CUPS queue. */
void queue_find(find_fn *tell, void *ctx);

/* --- line.c: the connection to a device ------------------------------------------------------- */

struct line;

/* ST_NOT_FOUND: no such device; ST_DENIED: no permission; ST_AGAIN: in use by another program. */
MUST_USE enum status line_open(struct line **out, const struct driver_config *c);
void line_close(struct line *p);
/* Returns the number of bytes written, which is less than len if the device stalls for wait_ms. */
size_t line_write(struct line *p, const uint8_t *bytes, size_t len, int wait_ms);
/* Returns one byte, or -1 after a time-out or if the device is gone. */
int line_read(struct line *p, int wait_ms);
/* Has the device been unplugged, or the connection closed? */
bool line_is_gone(const struct line *p);

#endif
