/*
 * printer.c: sends print jobs to a voter-printer child process, and parses its replies.
 */
#include "voter-client/kiosk/printer/printer.h"

#include "common/base/sibling.h"
#include "crypto/mem.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { RESTART_MS = 2000, ANSWER_BYTES = 128, JOB_MS = 90000, FAST_BAUD = 115200 };

static const char *const PAPERS[] = {
	[PRINTER_GOOD] = "good", [PRINTER_LOW] = "low", [PRINTER_EMPTY] = "empty",
	[PRINTER_OPEN] = "open", [PRINTER_JAM] = "jam", [PRINTER_OFFLINE] = "offline",
};

/* Kept in locked memory, because a document may hold choices or a secret code. */
struct remote {
	struct printer_config c;
	struct sibling program;
	uint64_t now_ms, retry_ms, job_ms;
	enum printer_paper paper;
	enum printer_job job;
	unsigned int id;             /* of the current job */
	size_t have, sent, out_len;
	char in[ANSWER_BYTES];
	char out[SHEET_BYTES + 32];
};

bool printer_can_print(enum printer_paper paper)
{
	return paper == PRINTER_GOOD || paper == PRINTER_LOW;
}

bool printer_is_direct(const char *device)
{
	struct stat file;

	if (device[0] != '/')
		return false;
	/* A printer that is switched off has no device file. */
	return stat(device, &file) == 0 ? S_ISCHR(file.st_mode) : strncmp(device, "/dev/", 5) == 0;
}

bool printer_suits_paper_record(const struct printer_config *c)
{
	return c->cuts_fully && printer_is_direct(c->device);
}

/* --- the process ------------------------------------------------------------------------------ */

static enum status start_child(struct remote *r)
{
	char width[16], speed[16];
	const char *const argv[] = { "voter-printer", "--device", r->c.device, "--width", width,
	                             "--speed", speed, r->c.cuts_fully ? "--full-cut" : NULL, NULL };

	(void)snprintf(width, sizeof(width), "%u", r->c.width);
	(void)snprintf(speed, sizeof(speed), "%u", r->c.speed);
	r->have = 0;
	r->paper = PRINTER_STARTING;
	return sibling_start(&r->program, argv);
}

static void end_child(struct remote *r)
{
	sibling_end(&r->program);
	r->retry_ms = r->now_ms + RESTART_MS;
	r->paper = PRINTER_OFFLINE;
	if (r->job == PRINTER_BUSY)
		r->job = PRINTER_FAILED;
	mem_wipe(r->out, sizeof(r->out));
	r->out_len = r->sent = 0;
}

/* --- the protocol ----------------------------------------------------------------------------- */

static void take_answer(struct remote *r, const char *line)
{
	char id[16];

	(void)snprintf(id, sizeof(id), "%u", r->id);
	if (strncmp(line, "paper ", 6) == 0) {
		for (size_t i = 0; i < sizeof(PAPERS) / sizeof(PAPERS[0]); i++)
			if (strcmp(line + 6, PAPERS[i]) == 0)
				r->paper = (enum printer_paper)i;
	} else if (r->job == PRINTER_BUSY && strncmp(line, "done ", 5) == 0 &&
	           strcmp(line + 5, id) == 0) {
		r->job = PRINTER_DONE;
	} else if (r->job == PRINTER_BUSY && strncmp(line, "failed ", 7) == 0) {
		r->job = PRINTER_FAILED;
	}
}

/* Reads and handles replies.  Returns false if the child has ended or sent an overlong line. */
static bool read_answers(struct remote *r)
{
	ssize_t n = read(r->program.fd, r->in + r->have, sizeof(r->in) - r->have);
	char *end;

	if (n <= 0)
		return n < 0 && (errno == EAGAIN || errno == EINTR);
	r->have += (size_t)n;
	while ((end = memchr(r->in, '\n', r->have)) != NULL) {
		size_t len = (size_t)(end - r->in) + 1;

		*end = '\0';
		take_answer(r, r->in);
		r->have -= len;
		memmove(r->in, end + 1, r->have);
	}
	return r->have < sizeof(r->in);
}

static bool send_request(struct remote *r)
{
	ssize_t n;

	if (r->sent == r->out_len)
		return true;
	n = write(r->program.fd, r->out + r->sent, r->out_len - r->sent);
	if (n < 0)
		return errno == EAGAIN || errno == EINTR;
	r->sent += (size_t)n;
	if (r->sent == r->out_len) {
		mem_wipe(r->out, sizeof(r->out));
		r->out_len = r->sent = 0;
	}
	return true;
}

/* --- the interface ---------------------------------------------------------------------------- */

static void tick(void *ctx, uint64_t now_ms)
{
	struct remote *r = ctx;

	r->now_ms = now_ms;
	if (r->program.pid == 0 && (now_ms < r->retry_ms || start_child(r) != ST_OK)) {
		if (now_ms >= r->retry_ms)
			end_child(r);
		return;
	}
	if (!send_request(r) || !read_answers(r) || (r->job == PRINTER_BUSY && now_ms >= r->job_ms))
		end_child(r);
}

static enum printer_paper paper_now(void *ctx)
{
	const struct remote *r = ctx;

	return r->paper;
}

/* A long ballot paper takes minutes on a slow serial line. */
static uint64_t job_limit_ms(const struct remote *r)
{
	return r->c.speed == 0 ? JOB_MS : (uint64_t)JOB_MS * FAST_BAUD / r->c.speed;
}

static void print(void *ctx, const struct sheet *s, bool is_whole)
{
	struct remote *r = ctx;
	int n;

	r->id++;
	if (s->is_full || r->program.pid == 0) {
		r->job = PRINTER_FAILED;
		return;
	}
	memcpy(r->out, s->text, s->len);
	n = snprintf(r->out + s->len, sizeof(r->out) - s->len, "%s\t%u\n", is_whole ? "print" : "half",
	             r->id);
	r->out_len = s->len + (size_t)n;
	r->sent = 0;
	r->job = PRINTER_BUSY;
	r->job_ms = r->now_ms + job_limit_ms(r);
	(void)send_request(r);   /* the next tick sends the rest, and handles errors */
}

static enum printer_job job(void *ctx)
{
	struct remote *r = ctx;
	enum printer_job now = r->job;

	if (now != PRINTER_BUSY)
		r->job = PRINTER_IDLE;
	return now;
}

static void free_remote(void *ctx)
{
	struct remote *r = ctx;

	sibling_end(&r->program);
	mem_secret_free(r);
}

enum status printer_start(struct printer *out, const struct printer_config *c, struct fault *fault)
{
	struct remote *r = mem_secret_alloc(sizeof(*r));
	enum status st;

	*out = (struct printer){ .ctx = NULL };
	if (r == NULL)
		return fault_set(fault, ST_NO_MEMORY, "cannot reserve protected memory for secrets");
	r->c = *c;
	if ((st = start_child(r)) != ST_OK) {
		mem_secret_free(r);
		(void)fault_set(fault, st, "voter-printer cannot be started: %s", status_text(st));
		fault_next(fault, "Install it in the same folder as voter-client.");
		return st;
	}
	*out = (struct printer){ .ctx = r, .tick = tick, .paper = paper_now, .print = print,
	                         .job = job, .free = free_remote };
	return ST_OK;
}
