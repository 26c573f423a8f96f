/*
 * receipt.c: drives an ESC/POS receipt printer (driver.h).
 *
 * Everything is sent as a bitmap, so every script prints alike on every model.  The bitmap is sent
 * in bands, and a real-time status request after each one detects a printer that has stopped.
 *
 * Invariant: no band is left incomplete.  If the printer stops within one, the missing bytes are
 * sent as white before any other command.
 */
#include "voter-client/kiosk/printer/driver/driver.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"

#include <stdlib.h>

enum {
	BAND_ROWS = 48,
	FEED_ROWS = 130,          /* from the print head to the tear-off edge */
	ANSWER_MS = 1000,
	STUCK_MS = 4000,          /* a printer that accepts no data for this long is stuck */
	FINISH_MS = 20000,        /* from the last byte until the paper is out */
	RETRY_MS = 2000,
	WAITING_MAX = 4096,       /* bytes of old replies that are read at a time */
	PROBE_MS = 500            /* time-out when probing a port */
};

enum { ASK_PRINTER = 1, ASK_OFFLINE = 2, ASK_ERROR = 3, ASK_PAPER = 4 }; /* DLE EOT n */
enum { XON = 0x11, XOFF = 0x13, REPORT_BYTES = 4 };

struct receipt {
	struct driver_config c;
	struct line *line;        /* NULL: the device is not there */
	uint64_t retry_ms;
	size_t owed;              /* bytes of a band that the printer still expects */
	bool has_finished;        /* the printer has replied to GS r 1 */
	bool is_in_block;         /* a reply has begun that ends with NUL */
	uint8_t report[REPORT_BYTES]; /* of Automatic Status Back, as far as it has arrived */
	size_t report_len;
	enum driver_paper stopped; /* why, by the last such report; PAPER_OFFLINE: not known */
};

static void hang_up(struct receipt *r)
{
	line_close(r->line);
	r->line = NULL;
	r->retry_ms = clock_mono_ms() + RETRY_MS;
	r->stopped = PAPER_OFFLINE;
}

static bool ensure_open(struct receipt *r)
{
	if (r->line == NULL && clock_mono_ms() >= r->retry_ms &&
	    line_open(&r->line, &r->c) != ST_OK)
		hang_up(r);
	return r->line != NULL;
}

/* --- status ----------------------------------------------------------------------------------- */

static enum driver_paper reported_stop(const uint8_t report[static REPORT_BYTES])
{
	if (report[0] & 0x20)
		return PAPER_OPEN;
	if (report[2] & 0x0c)
		return PAPER_EMPTY;
	return report[1] & 0x2c ? PAPER_JAM : PAPER_OFFLINE;
}

/*
 * Takes one byte from the printer, and returns whether it answers a real-time status request.
 * ESC/POS tells replies apart by the fixed bits of their first byte:
 *
 *	0xx1xx10   the answer to DLE EOT
 *	0xx1xx00   Automatic Status Back, which comes unasked; three bytes 0xx0xxxx follow
 *	0xx1xxx1   XON, XOFF, or else a block that ends with NUL, such as the answer to DLE DC4 8
 *	0xx0xxxx   the answer to GS r
 */
static bool take_byte(struct receipt *r, uint8_t byte)
{
	if (byte == XON || byte == XOFF)
		return false;
	if (r->is_in_block) {
		r->is_in_block = byte != 0;
		return false;
	}
	if (r->report_len > 0 && (byte & 0x90) == 0) {
		r->report[r->report_len] = byte;
		if ((r->report_len = (r->report_len + 1) % REPORT_BYTES) == 0)
			r->stopped = reported_stop(r->report);
		return false;
	}
	r->report[0] = byte;
	r->report_len = (byte & 0x93) == 0x10;
	r->is_in_block = (byte & 0x91) == 0x11;
	r->has_finished |= (byte & 0x90) == 0;
	return (byte & 0x93) == 0x12;
}

/* Returns the answer to a real-time status request, or -1 if none comes in time. */
static int read_status(struct receipt *r, int wait_ms)
{
	const uint64_t until = clock_mono_ms() + (uint64_t)wait_ms;
	int byte;

	while ((byte = line_read(r->line, wait_ms)) >= 0 && !take_byte(r, (uint8_t)byte))
		if (clock_mono_ms() > until)
			return -1;
	if (byte < 0) /* no reply has such a long pause in it */
		r->is_in_block = false;
	return byte;
}

/* Takes what has already arrived, so that a late answer is not mistaken for the next one. */
static void take_waiting(struct receipt *r)
{
	int byte;

	for (unsigned int i = 0; i < WAITING_MAX && (byte = line_read(r->line, 0)) >= 0; i++)
		(void)take_byte(r, (uint8_t)byte); /* its request has timed out */
}

static int ask_within(struct receipt *r, uint8_t what, int wait_ms)
{
	const uint8_t request[] = { 0x10, 0x04, what };

	take_waiting(r);
	return line_write(r->line, request, sizeof(request), wait_ms) == sizeof(request) ?
	           read_status(r, wait_ms) :
	           -1;
}

/* On a slow serial line, a whole band may be queued before the request. */
static int ask(struct receipt *r, uint8_t what)
{
	return ask_within(r, what,
	                  (int)(ANSWER_MS + BAND_ROWS * r->c.width / 8 * 10 * 1000 / r->c.speed));
}

static bool send_padding(struct receipt *r)
{
	static const uint8_t white[256];

	while (r->owed > 0) {
		size_t len = r->owed < sizeof(white) ? r->owed : sizeof(white);
		size_t done = line_write(r->line, white, len, 0);

		r->owed -= done;
		if (done < len)
			return false;
	}
	return true;
}

/* Tells the printer to clear its buffers and resume, which it does once the fault has been
 * fixed. */
static void recover(struct receipt *r)
{
	static const uint8_t clear[] = { 0x10, 0x05, 0x02 };   /* DLE ENQ 2 */

	(void)line_write(r->line, clear, sizeof(clear), ANSWER_MS);
}

/* Some printers take no data while they are stopped, so only their last report says why. */
static enum driver_paper read_paper(struct receipt *r)
{
	int stop, error, paper;

	take_waiting(r);
	if (!send_padding(r))
		return r->stopped == PAPER_OFFLINE ? PAPER_JAM : r->stopped;
	if ((stop = ask(r, ASK_OFFLINE)) < 0 || (error = ask(r, ASK_ERROR)) < 0 ||
	    (paper = ask(r, ASK_PAPER)) < 0)
		return r->stopped;
	r->stopped = PAPER_OFFLINE;
	if (stop & 0x04)
		return PAPER_OPEN;
	if ((stop & 0x20) || (paper & 0x60))
		return PAPER_EMPTY;
	if (error & 0x2c) {   /* mechanical, cutter or unrecoverable error */
		recover(r);
		return PAPER_JAM;
	}
	return paper & 0x0c ? PAPER_LOW : PAPER_GOOD;
}

static enum driver_paper paper_now(void *ctx)
{
	struct receipt *r = ctx;
	enum driver_paper paper;

	if (!ensure_open(r))
		return PAPER_OFFLINE;
	paper = line_is_gone(r->line) ? PAPER_OFFLINE : read_paper(r);
	if (paper == PAPER_OFFLINE)
		hang_up(r);   /* reopen it, as it may have been reconnected */
	return paper;
}

/* --- printing --------------------------------------------------------------------------------- */

/* The printer executes DLE EOT, DLE ENQ and DLE DC4 even inside a bitmap.  Setting one more dot
 * breaks up such a sequence. */
static void escape_commands(uint8_t *bytes, size_t len)
{
	for (size_t i = 0; i + 1 < len; i++)
		if (bytes[i] == 0x10 && (bytes[i + 1] == 0x04 || bytes[i + 1] == 0x05 ||
		                         bytes[i + 1] == 0x14))
			bytes[i] = 0x18;
}

static enum status send(struct receipt *r, const uint8_t *bytes, size_t len)
{
	return line_write(r->line, bytes, len, STUCK_MS) == len ? ST_OK : ST_IO;
}

/* GS v 0 prints a raster image. */
static enum status send_band(struct receipt *r, uint8_t *bits, size_t stride, size_t rows)
{
	const uint8_t head[] = { 0x1d, 0x76, 0x30, 0, (uint8_t)stride, 0, (uint8_t)rows, 0 };
	size_t len = stride * rows;

	if (send(r, head, sizeof(head)) != ST_OK)
		return ST_IO;
	escape_commands(bits, len);
	r->owed = len - line_write(r->line, bits, len, STUCK_MS);
	return r->owed == 0 ? ST_OK : ST_IO;
}

static bool has_stopped(struct receipt *r)
{
	const int stop = ask(r, ASK_OFFLINE);

	return stop < 0 || (stop & 0x64) != 0; /* cover open, out of paper, or an error */
}

static enum status send_rows(struct receipt *r, const struct dots *d)
{
	for (size_t row = 0; row < d->rows; row += BAND_ROWS) {
		size_t rows = d->rows - row < BAND_ROWS ? d->rows - row : BAND_ROWS;

		if (send_band(r, d->bits + row * d->stride, d->stride, rows) != ST_OK || has_stopped(r))
			return ST_IO;
	}
	return ST_OK;
}

/* Waits for the end of printing.  GS r 1 is not a real-time request, so it is answered only when
 * everything before it has been printed. */
static enum status finish(struct receipt *r)
{
	static const uint8_t ask_in_turn[] = { 0x1d, 0x72, 0x01 };
	uint64_t until = clock_mono_ms() + FINISH_MS;

	take_waiting(r);
	r->has_finished = false;
	if (send(r, ask_in_turn, sizeof(ask_in_turn)) != ST_OK)
		return ST_IO;
	while (!r->has_finished && clock_mono_ms() < until) {
		const int byte = line_read(r->line, ANSWER_MS);

		if (byte >= 0)
			(void)take_byte(r, (uint8_t)byte); /* no status was asked for */
		else if (has_stopped(r))
			break;
	}
	return r->has_finished ? ST_OK : ST_IO;
}

static enum status print_dots(struct receipt *r, const struct dots *d, bool is_whole)
{
	/* ESC @ resets the printer, and GS a makes it report by itself when it stops. */
	static const uint8_t reset[] = { 0x1b, 0x40, 0x1d, 0x61, 0x0e };
	/* GS V 66 leaves one point uncut.  Some models with a cutter ignore GS V 65, the full cut. */
	const uint8_t cut[] = { 0x1d, 0x56, r->c.cuts_fully ? 65 : 66, 0x00 };
	uint8_t white[DRIVER_DOTS_MAX / 8 * BAND_ROWS] = { 0 };

	if (send(r, reset, sizeof(reset)) != ST_OK || send_rows(r, d) != ST_OK)
		return ST_IO;
	if (is_whole)
		return send(r, cut, sizeof(cut)) == ST_OK ? finish(r) : ST_IO;
	for (size_t row = 0; row < FEED_ROWS; row += BAND_ROWS)
		if (send_band(r, white, d->stride, BAND_ROWS) != ST_OK)
			return ST_IO;
	return finish(r);
}

/* A printer that has stopped keeps what it has received, and would print it when it is refilled,
 * perhaps in front of somebody else.  A model without this command ignores it. */
static void discard(struct receipt *r)
{
	static const uint8_t clear[] = { 0x10, 0x14, 8, 1, 3, 20, 1, 6, 2, 8 }; /* DLE DC4 8 */

	(void)line_write(r->line, clear, sizeof(clear), ANSWER_MS);
}

static enum status print(void *ctx, const struct strip *s, bool is_whole)
{
	struct receipt *r = ctx;
	struct dots dots = { .bits = NULL };
	enum driver_paper paper = paper_now(r);
	enum status st;

	if (paper != PAPER_GOOD && paper != PAPER_LOW)
		return ST_IO;
	if ((st = strip_dots(&dots, s, r->c.width)) == ST_OK)
		st = print_dots(r, &dots, is_whole);
	if (st == ST_IO && strip_has_choices(s))
		discard(r);
	strip_dots_free(&dots);
	return st;
}

static void free_receipt(void *ctx)
{
	struct receipt *r = ctx;

	line_close(r->line);
	free(r);
}

enum status receipt_answers(const struct driver_config *c)
{
	struct receipt r = { .c = *c };
	enum status st = line_open(&r.line, c);

	if (st == ST_OK && ask_within(&r, ASK_PRINTER, PROBE_MS) < 0)
		st = ST_TIMEOUT;
	line_close(r.line);
	return st;
}

enum status receipt_open(struct driver_printer *out, const struct driver_config *c)
{
	struct receipt *r = alloc_zero(1, sizeof(*r));

	if (r == NULL)
		return ST_NO_MEMORY;
	r->c = *c;
	r->stopped = PAPER_OFFLINE;
	*out = (struct driver_printer){ .ctx = r, .paper = paper_now, .print = print,
	                                .free = free_receipt };
	return ST_OK;
}
