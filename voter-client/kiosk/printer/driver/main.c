/*
 * main.c: voter-printer, which prints for the kiosk.
 *
 * It is a separate process, so that the text rendering and printing libraries have no access to the
 * kiosk's keys, and so that a printer that hangs does not block the kiosk.
 *
 * It reads one request per line on standard input, with tabs between the fields:
 *
 *	language TAG             sets the language of the texts that follow
 *	title|head|label|text|small|number|code TEXT, box MARK|TEXT, or line
 *	                         adds an item to the current document
 *	print ID                 prints the document, and cuts the paper
 *	half ID                  prints it without cutting; more of the same slip follows
 *
 * It answers "done ID" or "failed ID", and writes "paper STATUS" whenever the status changes.
 *
 * `find` lists the printers, one per line, with these tab-separated fields: "found", the status (or
 * "silent", "denied" or "busy"), the speed of a serial line, and the device.
 */
#include "common/base/alloc.h"
#include "common/base/cli.h"
#include "common/base/sandbox.h"
#include "common/define/paper_record.h"
#include "common/print/roll_width.h"
#include "crypto/mem.h"
#include "voter-client/kiosk/printer/driver/driver.h"

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { REQUEST_BYTES = 8192, POLL_MS = 1000 };

_Static_assert((int)PAPER_RECORD_LINES_MAX <= (int)DRIVER_ITEMS_MAX, "a ballot paper must fit");
_Static_assert((int)PAPER_RECORD_LINE_BYTES + PAPER_RECORD_LINE_EXTRA <= (int)DRIVER_TEXT_MAX,
               "each of its lines must fit");

static struct {
	const char *device;
	uint64_t width;
	uint64_t speed;
	bool cuts_fully;
	const char *devices;
} opt = { .width = ROLL_WIDTH_USUAL, .speed = 115200, .devices = "/dev" };

static const char *const PAPERS[PAPER_COUNT] = {
	[PAPER_GOOD] = "good", [PAPER_LOW] = "low", [PAPER_EMPTY] = "empty", [PAPER_OPEN] = "open",
	[PAPER_JAM] = "jam", [PAPER_OFFLINE] = "offline",
};

struct driver {
	struct driver_printer printer;
	enum driver_paper last_sent;       /* last status reported; PAPER_COUNT: none yet */
	char language[16];
	struct strip strip;
	bool is_broken;                    /* the strip has too many items, or one is too long */
	size_t have;
	char in[REQUEST_BYTES];
};

static void answer(const char *what, const char *which)
{
	printf("%s %s\n", what, which);
	if (fflush(stdout) != 0)
		exit(CLI_IO);   /* the kiosk is gone */
}

static void report_paper(struct driver *d)
{
	enum driver_paper paper = d->printer.paper(d->printer.ctx);

	if (paper != d->last_sent)
		answer("paper", PAPERS[paper]);
	d->last_sent = paper;
}

/* --- requests --------------------------------------------------------------------------------- */

static void add(struct driver *d, enum strip_kind kind, const char *text)
{
	struct strip_item *item = &d->strip.item[d->strip.len];

	if (d->strip.len == DRIVER_ITEMS_MAX || strlen(text) >= sizeof(item->text)) {
		d->is_broken = true;
		return;
	}
	item->kind = kind;
	memcpy(item->text, text, strlen(text) + 1);
	memcpy(item->language, d->language, sizeof(item->language));
	d->strip.len++;
}

static void print(struct driver *d, const char *id, bool is_whole)
{
	enum status st = d->is_broken ? ST_LIMIT :
	                 d->printer.print(d->printer.ctx, &d->strip, is_whole);

	mem_wipe(&d->strip, sizeof(d->strip)); /* it may hold choices or a secret code */
	d->is_broken = false;
	if (st != ST_OK)
		report_paper(d);   /* report the cause before the failure */
	answer(st == ST_OK ? "done" : "failed", id);
}

static void handle_request(struct driver *d, char *line)
{
	char *rest = line;
	const enum strip_kind kind = strip_kind_of(strsep(&rest, "\t"));
	const char *text = rest == NULL ? "" : rest;
	if (kind != STRIP_KINDS)
		add(d, kind, text);
	else if (strcmp(line, "language") == 0)
		(void)snprintf(d->language, sizeof(d->language), "%s", text);
	else if (strcmp(line, "print") == 0 || strcmp(line, "half") == 0)
		print(d, text, line[0] == 'p');
}

static void handle_requests(struct driver *d)
{
	char *end;

	while ((end = memchr(d->in, '\n', d->have)) != NULL) {
		size_t len = (size_t)(end - d->in) + 1;

		*end = '\0';
		handle_request(d, d->in);
		d->have -= len;
		memmove(d->in, end + 1, d->have);
		mem_wipe(d->in + d->have, len);
	}
	if (d->have == sizeof(d->in)) {
		d->have = 0;
		d->is_broken = true;   /* longer than any valid request */
	}
}

/* --- running ---------------------------------------------------------------------------------- */

static void serve(struct driver *d)
{
	struct pollfd in = { .fd = STDIN_FILENO, .events = POLLIN };

	for (;;) {
		ssize_t n;

		report_paper(d);
		if (poll(&in, 1, POLL_MS) == 0)
			continue;
		n = read(STDIN_FILENO, d->in + d->have, sizeof(d->in) - d->have);
		if (n <= 0)
			return;
		d->have += (size_t)n;
		handle_requests(d);
	}
}

static bool is_queue(const char *device)
{
	return strncmp(device, "cups:", 5) == 0 || strncmp(device, "ipp", 3) == 0;
}

static int run(void)
{
	const struct driver_config c = { .device = opt.device, .width = (unsigned int)opt.width,
	                                 .speed = (unsigned int)opt.speed,
	                                 .cuts_fully = opt.cuts_fully };
	struct driver *d = alloc_zero(1, sizeof(*d));
	enum status st;

	if (d == NULL)
		return CLI_OS;
	d->last_sent = PAPER_COUNT;
	st = is_queue(c.device) ? queue_open(&d->printer, c.device) : receipt_open(&d->printer, &c);
	if (st == ST_OK) {
		serve(d);
		d->printer.free(d->printer.ctx);
	}
	free(d);
	return cli_exit_code(st);
}

static void tell_found(void *ctx, const struct find_found *f)
{
	const char *how = f->why == ST_OK ? PAPERS[f->paper] : f->why == ST_DENIED ? "denied" :
	                  f->why == ST_AGAIN ? "busy" : "silent";

	(void)ctx;
	printf("found\t%s\t%u\t%s\n", how, f->speed, f->device);
}

static int find(void)
{
	find_printers(opt.devices, tell_found, NULL);
	return cli_done(CLI_YES);
}

int main(int argc, char **argv)
{
	static const struct cli_option RUN[] = {
		{ "device", 'd', CLI_TEXT, &opt.device, "DEVICE",
		  "/dev/usb/lp0, /dev/ttyS0, tcp:HOST:PORT, cups:NAME or ipp://HOST/PATH", 0, 0, true },
		{ "width", 'w', CLI_NUMBER, &opt.width, "DOTS",
		  "the print width of a receipt printer, in dots (default: 512)", DRIVER_DOTS_MIN,
		  DRIVER_DOTS_MAX, false },
		{ "speed", 's', CLI_NUMBER, &opt.speed, "BAUD",
		  "the speed of a serial port (default: 115200)", 9600, 115200,
		  false },
		{ "full-cut", 0, CLI_FLAG, &opt.cuts_fully, NULL,
		  "cut the paper right through, instead of leaving one point uncut", 0, 0, false },
		{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
	};
	static const struct cli_option FIND[] = {
		{ "devices", 0, CLI_TEXT, &opt.devices, "FOLDER",
		  "the folder with device files (default: /dev)", 0, 0,
		  false },
		{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
	};
	static const struct cli_command COMMANDS[] = {
		{ "run", "print the requests that arrive on standard input", NULL, RUN, NULL, run },
		{ "find", "list this computer's printers",
		  "Searches the USB and serial ports, and the CUPS queues.", FIND, NULL, find },
		{ NULL, NULL, NULL, NULL, NULL, NULL }
	};
	static const struct cli_program program = {
		.name = "voter-printer", .commands = COMMANDS, .otherwise = "run",
		.summary = "Prints the kiosk's slips.  Started by voter-client.",
	};

	if (sandbox_start() != ST_OK || crypto_init() != ST_OK)
		return CLI_OS;
	(void)signal(SIGPIPE, SIG_IGN);
	return cli_main(&program, argc, argv);
}
