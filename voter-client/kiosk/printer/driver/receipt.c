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
#include <string.h>

enum {
	BAND_ROWS = 48,
	FEED_ROWS = 130,          /* from the print head to the tear-off edge */
	ANSWER_MS = 1000,
	STUCK_MS = 4000,          /* a printer that accepts no data for this long is stuck */
	FINISH_MS = 20000,        /* from the last byte until the paper is out */
	RETRY_MS = 2000,
	PROBE_MS = 500            /* time-out when probing a port */
};

/* Real-time status requests: DLE EOT n.  A reply is recognised by its fixed bits. */
enum { ASK_PRINTER = 1, ASK_OFFLINE = 2, ASK_ERROR = 3, ASK_PAPER = 4 };
enum { FIXED_MASK = 0x93, FIXED = 0x12 };
enum { FINISHED_MASK = 0x90 };   /* these bits are clear in the reply to GS r 1 */

struct receipt {
	struct driver_config c;
	struct line *line;        /* NULL: the device is not there */
	uint64_t retry_ms;
	size_t owed;              /* bytes of a band that the printer still expects */
	bool has_finished;        /* the printer has replied to GS r 1 */
};

static void hang_up(struct receipt *r)
{
	line_close(r->line);
	r->line = NULL;
	r->retry_ms = clock_mono_ms() + RETRY_MS;
}

static bool ensure_open(struct receipt *r)
{
	if (r->line == NULL && clock_mono_ms() >= r->retry_ms &&
	    line_open(&r->line, &r->c) != ST_OK)
		hang_up(r);
	return r->line != NULL;
}

/* --- status ----------------------------------------------------------------------------------- */

/* Like line_read.  The reply to GS r 1 can arrive at any time, even during a status request. */
static int read_reply(struct receipt *r, int wait_ms)
{
	const int byte = line_read(r->line, wait_ms);

	if (byte >= 0 && (byte & FINISHED_MASK) == 0)
		r->has_finished = true;
	return byte;
}

/* Returns the status byte, or -1 if there is no reply. */
static int ask(struct receipt *r, uint8_t what)
{
	const uint8_t request[] = { 0x10, 0x04, what };
	/* On a slow serial line, a whole band may be queued before the request. */
	int wait_ms = (int)(ANSWER_MS + BAND_ROWS * r->c.width / 8 * 10 * 1000 / r->c.speed);
	uint64_t until = clock_mono_ms() + (uint64_t)wait_ms;
	int byte = 0;

	if (line_write(r->line, request, sizeof(request), wait_ms) != sizeof(request))
		return -1;
	do
		byte = read_reply(r, wait_ms);
	while (byte >= 0 && (byte & FIXED_MASK) != FIXED && clock_mono_ms() < until);
	return byte >= 0 && (byte & FIXED_MASK) == FIXED ? byte : -1;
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

static enum driver_paper read_paper(struct receipt *r)
{
	int stop, error, paper;

	if (!send_padding(r))
		return PAPER_JAM;
	if ((stop = ask(r, ASK_OFFLINE)) < 0 || (error = ask(r, ASK_ERROR)) < 0 ||
	    (paper = ask(r, ASK_PAPER)) < 0)
		return PAPER_OFFLINE;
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
	paper = read_paper(r);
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

static enum status send_rows(struct receipt *r, const struct dots *d)
{
	for (size_t row = 0; row < d->rows; row += BAND_ROWS) {
		size_t rows = d->rows - row < BAND_ROWS ? d->rows - row : BAND_ROWS;
		int stop;

		if (send_band(r, d->bits + row * d->stride, d->stride, rows) != ST_OK)
			return ST_IO;
		stop = ask(r, ASK_OFFLINE);
		if (stop < 0 || (stop & 0x64) != 0)   /* cover open, out of paper, or an error */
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

	if (send(r, ask_in_turn, sizeof(ask_in_turn)) != ST_OK)
		return ST_IO;
	r->has_finished = false;
	while (!r->has_finished && clock_mono_ms() < until) {
		int stop;

		if (read_reply(r, ANSWER_MS) < 0 &&
		    ((stop = ask(r, ASK_OFFLINE)) < 0 || (stop & 0x64) != 0))
			break;
	}
	return r->has_finished ? ST_OK : ST_IO;
}

static enum status print_dots(struct receipt *r, const struct dots *d, bool is_whole)
{
	static const uint8_t reset[] = { 0x1b, 0x40 };
	static const uint8_t cut[] = { 0x1d, 0x56, 0x42, 0x00 };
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
	static const uint8_t request[] = { 0x10, 0x04, ASK_PRINTER };
	uint64_t until = clock_mono_ms() + PROBE_MS;
	struct line *line;
	int byte = -1;
	enum status st = line_open(&line, c);

	if (st != ST_OK)
		return st;
	if (line_write(line, request, sizeof(request), PROBE_MS) == sizeof(request))
		do
			byte = line_read(line, PROBE_MS);
		while (byte >= 0 && (byte & FIXED_MASK) != FIXED && clock_mono_ms() < until);
	line_close(line);
	return byte >= 0 && (byte & FIXED_MASK) == FIXED ? ST_OK : ST_TIMEOUT;
}

enum status receipt_open(struct driver_printer *out, const struct driver_config *c)
{
	struct receipt *r = alloc_zero(1, sizeof(*r));

	if (r == NULL)
		return ST_NO_MEMORY;
	r->c = *c;
	*out = (struct driver_printer){ .ctx = r, .paper = paper_now, .print = print,
	                                .free = free_receipt };
	return ST_OK;
}
