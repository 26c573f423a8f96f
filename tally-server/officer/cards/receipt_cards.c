/*
 * receipt_cards.c: sends cards to voter-printer(1), and waits for each to be confirmed.
 */
#include "tally-server/officer/cards/receipt_cards.h"

#include "common/base/clock.h"
#include "common/base/subprocess.h"
#include "common/desk/website.h"
#include "common/print/piece.h"
#include "common/text/bounded.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/officer/cards/bag.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { LINE_BYTES = 256, REQUEST_BYTES = 4 * LIMIT_TEXT_BYTES + 2048, PATIENCE_MS = 120000 };
enum { READY_MS = 5000 }; /* a printer first answers what it was asked before its paper ran out */

/* voter-printer, on pipes, because tally-officer makes no sockets.  Both ends of `requests` stay
 * open, so that writing to a driver that has ended raises no SIGPIPE. */
struct driver {
	pid_t pid;
	int requests[2], answers;
};

static const struct driver NO_DRIVER = { .requests = { -1, -1 }, .answers = -1 };

/* Call driver_end even after a failure. */
static bool driver_start(struct driver *d, const char *const argv[])
{
	int answers[2];
	bool is_started;

	if (pipe2(d->requests, O_CLOEXEC) != 0 || pipe2(answers, O_CLOEXEC) != 0)
		return false;
	d->answers = answers[0];
	is_started = subprocess_start(&d->pid,
	                              &(struct subprocess){ .argv = argv,
	                                                    .is_sibling = true,
	                                                    .input = SUBPROCESS_FD(d->requests[0]),
	                                                    .output = SUBPROCESS_FD(answers[1]),
	                                                    .error = SUBPROCESS_NULL,
	                                                    .group = SUBPROCESS_OWN_GROUP }) == ST_OK;
	(void)close(answers[1]);
	return is_started;
}

static void driver_end(struct driver *d)
{
	(void)close(d->requests[0]);
	(void)close(d->requests[1]);
	(void)close(d->answers);
	if (d->pid != 0) {
		(void)kill(d->pid, SIGKILL);
		(void)subprocess_wait(d->pid);
	}
	*d = NO_DRIVER;
}

/* Reads the printer's next line that starts with `one` or `other`. */
static bool await(char line[static LINE_BYTES], int fd, const char *one, const char *other,
                  uint64_t wait_ms)
{
	const uint64_t until_ms = clock_mono_ms() + wait_ms;
	struct pollfd in = { .fd = fd, .events = POLLIN };
	size_t len = 0;

	while (clock_mono_ms() < until_ms && len < LINE_BYTES) {
		if (poll(&in, 1, 1000) != 1)
			continue;
		if (read(fd, &line[len], 1) != 1)
			return false;
		if (line[len++] != '\n')
			continue;
		line[len - 1] = '\0';
		if (strncmp(line, one, strlen(one)) == 0 || strncmp(line, other, strlen(other)) == 0)
			return true;
		len = 0;
	}
	return false;
}

static enum status start(struct driver *printer, const struct receipt_job *job)
{
	char line[LINE_BYTES], *rest = line, width[16];
	const char *speed = "115200", *device = job->device;

	if (device[0] == '\0') {
		bool is_found = driver_start(printer, ARGV("voter-printer", "find")) &&
		                await(line, printer->answers, "found\tgood\t", "found\tlow\t", PATIENCE_MS);

		driver_end(printer);
		for (unsigned int field = 0; field < 3 && is_found; field++)
			is_found = (speed = strsep(&rest, "\t")) != NULL && rest != NULL;
		if (!is_found)
			return ST_NOT_FOUND;
		device = rest;
	}
	(void)snprintf(width, sizeof(width), "%u", job->width);
	if (strncmp(device, "/dev/", 5) != 0 ||
	    !driver_start(printer, ARGV("voter-printer", "--device", device, "--width", width,
	                                "--speed", speed)))
		return ST_NOT_FOUND;
	return await(line, printer->answers, "paper good", "paper low", READY_MS) ? ST_OK :
	                                                                            ST_NOT_FOUND;
}

/* A manifest's titles and names have no control characters, so they cannot add a request. */
static void compose(char out[static REQUEST_BYTES], const struct manifest *m,
                    const struct print_card *c)
{
	const char *tag = piece_language(m), *serial = bag_serial(c->note);
	char number[2 * PRINT_NOTE_BYTES], link[WEBSITE_BYTES];

	(void)snprintf(number, sizeof(number),
	               serial != NULL ? words_in(tag, "Serial number %s") : "%s",
	               serial != NULL ? serial : c->note);
	(void)snprintf(out, REQUEST_BYTES, "language\t%s\nhead\t%s", tag, m->title.in[0]);
	if (m->rehearsal)
		bounded_append(out, REQUEST_BYTES, "\n", "head\t%s", words_in(tag, "REHEARSAL"));
	if (c->style < m->styles_len && m->styles_len > 1)
		bounded_append(out, REQUEST_BYTES, "\n", "text\t%s", bag_label(m, c->style).text);
	bounded_append(out, REQUEST_BYTES, "\n",
	               "text\t%s\ncode\t%s\nsmall\t%s\nnumber\t%s\nsmall\t%s %s\nsmall\t%s", number,
	               c->code, words_in(tag, "Your voting code"), c->code,
	               words_in(tag, "Card fingerprint"), c->print,
	               words_in(tag, "Show this card to nobody. Type the code at the voting machine, "
	                             "or scan it."));
	bounded_append(out, REQUEST_BYTES, "\n", "small\t%s", words_in(tag, PRINT_CARD_TESTING));
	if (website_find(link, m->details.description.in[0])[0] != '\0')
		bounded_append(out, REQUEST_BYTES, "\n", "small\t%s %s",
		               words_in(tag, "After the count, check your ballot at"), website_shown(link));
	bounded_append(out, REQUEST_BYTES, "\n", "print\t%u\n", c->number);
}

/* Wipes the request. */
static bool print_one(const struct driver *printer, char request[static REQUEST_BYTES])
{
	const size_t len = strlen(request);
	const bool is_sent = write(printer->requests[1], request, len) == (ssize_t)len;
	char line[LINE_BYTES];

	mem_wipe(request, REQUEST_BYTES);
	return is_sent && await(line, printer->answers, "done", "failed", PATIENCE_MS) &&
	       line[0] == 'd';
}

enum status receipt_cards_test(const struct receipt_job *job, const char *code)
{
	const char *tag = words_locale();
	struct driver printer = NO_DRIVER;
	char request[REQUEST_BYTES];
	enum status st = start(&printer, job);

	(void)snprintf(request, sizeof(request),
	               "language\t%s\nhead\t%s\nnumber\t%s\ntext\t%s\nprint\t0\n", tag,
	               words_in(tag, "TEST CARD"), code,
	               words_in(tag, "Nobody can vote with this card. Throw it away."));
	if (st == ST_OK && !print_one(&printer, request))
		st = ST_IO;
	driver_end(&printer);
	return st;
}

enum status receipt_cards_print(struct receipt_job *job, const struct manifest *m,
                                const struct card_files *cards)
{
	struct driver printer = NO_DRIVER;
	char request[REQUEST_BYTES];
	enum status st = start(&printer, job);

	while (st == ST_OK && job->printed < cards->count) {
		compose(request, m, &cards->list[job->printed]);
		if (print_one(&printer, request))
			job->printed++;
		else
			st = ST_IO;
	}
	driver_end(&printer);
	return st;
}
