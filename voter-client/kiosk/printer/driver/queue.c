/*
 * queue.c: prints through CUPS, or directly to an IPP printer (driver.h).
 *
 * CUPS learns a printer's status only while printing, so its status of an idle printer is stale.
 * After a failed job, a blank page is therefore sent as a probe.  When that has printed, the
 * printer is known to work again.
 *
 * Invariants: a slip counts as printed only when its job is completed, or when the printer has
 * forgotten the job and reports no error.  No job stays queued after its slip, and CUPS keeps no
 * copy.
 */
#include "voter-client/kiosk/printer/driver/driver.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "crypto/mem.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cups/cups.h>

enum {
	CONNECT_MS = 3000,
	REACH_MS = 10000,         /* how long CUPS may try to reach the printer */
	JOB_MS = 60000,
	POLL_US = 250000,
	HOST_MAX = 256,
	URI_MAX = 512
};

/* A4 in hundredths of a millimetre, used if the printer reports no default paper size. */
enum { A4_WIDTH = 21000, A4_HEIGHT = 29700 };

static const char PDF[] = "application/pdf", LOCAL[] = "cups:";

struct queue {
	char uri[URI_MAX];
	char host[HOST_MAX];
	int port;
	char resource[HOST_MAX];
	http_encryption_t encryption;
	int width, height;        /* of its paper, in hundredths of a millimetre */
	ipp_status_t refusal;     /* of the last request; IPP_STATUS_OK: none, or no answer */
	bool is_cups;
	bool is_swept;            /* jobs of earlier runs have been removed */
	enum driver_paper stopped_by;   /* why the last job failed; PAPER_GOOD if it did not */
	enum driver_paper warned_of;    /* worst reason in the last status, including warnings */
	int probe;                /* the job id of the blank probe page; 0: none */
};

/* --- IPP requests ----------------------------------------------------------------------------- */

static http_t *dial(const struct queue *q)
{
	return httpConnect2(q->host, q->port, NULL, AF_UNSPEC, q->encryption, 1, CONNECT_MS, NULL);
}

static ipp_t *request_of(const struct queue *q, ipp_op_t op)
{
	ipp_t *request = ippNewRequest(op);

	ippAddString(request, IPP_TAG_OPERATION, IPP_TAG_URI, "printer-uri", NULL, q->uri);
	ippAddString(request, IPP_TAG_OPERATION, IPP_TAG_NAME, "requesting-user-name", NULL, "kiosk");
	return request;
}

/* Sends and frees the request.  Returns NULL if there is no answer, or an error status. */
static ipp_t *ask(struct queue *q, ipp_t *request)
{
	http_t *http = dial(q);
	ipp_t *answer = http == NULL ? NULL : cupsDoRequest(http, request, q->resource);

	if (http == NULL)
		ippDelete(request);
	httpClose(http);
	q->refusal = IPP_STATUS_OK;
	if (answer != NULL && ippGetStatusCode(answer) >= IPP_STATUS_REDIRECTION_OTHER_SITE) {
		q->refusal = ippGetStatusCode(answer);
		ippDelete(answer);
		return NULL;
	}
	return answer;
}

/* --- printer status --------------------------------------------------------------------------- */

static const struct { const char *reason; enum driver_paper paper; } REASONS[] = {
	{ "cover-open", PAPER_OPEN }, { "door-open", PAPER_OPEN }, { "interlock-open", PAPER_OPEN },
	{ "media-empty", PAPER_EMPTY }, { "media-needed", PAPER_EMPTY },
	{ "media-jam", PAPER_JAM }, { "marker-supply-empty", PAPER_JAM },
	{ "toner-empty", PAPER_JAM },
	{ "offline", PAPER_OFFLINE }, { "connecting-to-device", PAPER_OFFLINE },
	{ "timed-out", PAPER_OFFLINE }, { "paused", PAPER_OFFLINE }, { "shutdown", PAPER_OFFLINE },
	{ "media-low", PAPER_LOW },
};

/* Maps an IPP printer-state reason to a status. Only the prefix is compared, because reasons have
 * endings such as "-error" and "-report". */
static enum driver_paper paper_of(const char *reason)
{
	for (size_t i = 0; i < sizeof(REASONS) / sizeof(REASONS[0]); i++)
		if (strncmp(reason, REASONS[i].reason, strlen(REASONS[i].reason)) == 0)
			return REASONS[i].paper;
	return PAPER_GOOD;
}

/* RFC 8011, 5.4.12: with these suffixes the printer keeps printing, perhaps from another tray. */
static bool is_warning(const char *reason)
{
	const char *ending = strrchr(reason, '-');

	return ending != NULL && (strcmp(ending, "-warning") == 0 || strcmp(ending, "-report") == 0);
}

/* Every CUPS queue accepts PDF, but a printer that is addressed directly may accept only raster
 * formats. */
static bool takes_pdf(ipp_t *answer)
{
	ipp_attribute_t *formats = ippFindAttribute(answer, "document-format-supported",
	                                            IPP_TAG_MIMETYPE);

	return formats == NULL || ippContainsString(formats, PDF) != 0;
}

/* True if the status is stale: for an idle printer, CUPS reports the status at its last job. */
static bool is_stale(const struct queue *q, ipp_t *answer)
{
	return q->is_cups &&
	       ippGetInteger(ippFindAttribute(answer, "printer-state", IPP_TAG_ENUM), 0) ==
	       IPP_PSTATE_IDLE;
}

static enum driver_paper worst_paper(struct queue *q, ipp_t *answer)
{
	ipp_attribute_t *reasons = ippFindAttribute(answer, "printer-state-reasons", IPP_TAG_KEYWORD);
	ipp_attribute_t *state = ippFindAttribute(answer, "printer-state", IPP_TAG_ENUM);
	ipp_attribute_t *accepts = ippFindAttribute(answer, "printer-is-accepting-jobs",
	                                            IPP_TAG_BOOLEAN);
	const bool is_stopped = ippGetInteger(state, 0) == IPP_PSTATE_STOPPED;
	enum driver_paper worst = PAPER_GOOD;

	for (int i = 0; !is_stale(q, answer) && i < ippGetCount(reasons); i++) {
		const char *reason = ippGetString(reasons, i, NULL);
		enum driver_paper paper = paper_of(reason);

		q->warned_of = paper > q->warned_of ? paper : q->warned_of;
		if (is_warning(reason) && !is_stopped && paper > PAPER_LOW)
			paper = paper == PAPER_EMPTY ? PAPER_LOW : PAPER_GOOD;
		worst = paper > worst ? paper : worst;
	}
	if (worst <= PAPER_LOW && (is_stopped || !takes_pdf(answer) ||
	                           (accepts != NULL && ippGetBoolean(accepts, 0) == 0)))
		worst = PAPER_OFFLINE;
	return worst;
}

static void read_size(struct queue *q, ipp_t *answer)
{
	ipp_attribute_t *media = ippFindAttribute(answer, "media-default", IPP_TAG_ZERO);
	pwg_media_t *size = media == NULL ? NULL : pwgMediaForPWG(ippGetString(media, 0, NULL));

	q->width = size == NULL ? A4_WIDTH : size->width;
	q->height = size == NULL ? A4_HEIGHT : size->length;
}

/* Queries the printer's status.  PAPER_OFFLINE if it does not answer. */
static enum driver_paper query_status(struct queue *q)
{
	static const char *const wanted[] = { "printer-state", "printer-state-reasons",
	                                      "printer-is-accepting-jobs", "media-default",
	                                      "document-format-supported", "cups-version" };
	ipp_t *request = request_of(q, IPP_OP_GET_PRINTER_ATTRIBUTES), *answer;
	enum driver_paper paper;

	ippAddStrings(request, IPP_TAG_OPERATION, IPP_TAG_KEYWORD, "requested-attributes",
	              sizeof(wanted) / sizeof(wanted[0]), NULL, wanted);
	q->warned_of = PAPER_GOOD;
	if ((answer = ask(q, request)) == NULL)
		return PAPER_OFFLINE;
	q->is_cups = ippFindAttribute(answer, "cups-version", IPP_TAG_TEXT) != NULL;
	paper = worst_paper(q, answer);
	read_size(q, answer);
	ippDelete(answer);
	return paper;
}

/* --- printing --------------------------------------------------------------------------------- */

/* Returns the new job's id, or 0 if it was refused. */
static int send_job(const struct queue *q, const uint8_t *pdf, size_t len)
{
	ipp_t *request = request_of(q, IPP_OP_PRINT_JOB), *answer = NULL;
	http_t *http = dial(q);
	int job = 0;

	ippAddString(request, IPP_TAG_OPERATION, IPP_TAG_NAME, "job-name", NULL, "slip");
	ippAddString(request, IPP_TAG_OPERATION, IPP_TAG_MIMETYPE, "document-format", NULL,
	             PDF);
	if (http != NULL &&
	    cupsSendRequest(http, request, q->resource, ippLength(request) + len) ==
	    HTTP_STATUS_CONTINUE &&
	    cupsWriteRequestData(http, (const char *)pdf, len) == HTTP_STATUS_CONTINUE)
		answer = cupsGetResponse(http, q->resource);
	if (answer != NULL && ippGetStatusCode(answer) < IPP_STATUS_REDIRECTION_OTHER_SITE)
		job = ippGetInteger(ippFindAttribute(answer, "job-id", IPP_TAG_INTEGER), 0);
	ippDelete(answer);
	ippDelete(request);
	httpClose(http);
	return job;
}

/* A server that keeps no history (PreserveJobHistory No) forgets a job as soon as it has ended. */
static ipp_jstate_t job_state(struct queue *q, int job)
{
	ipp_t *request = request_of(q, IPP_OP_GET_JOB_ATTRIBUTES), *answer;
	ipp_jstate_t state = IPP_JSTATE_PENDING;

	ippAddInteger(request, IPP_TAG_OPERATION, IPP_TAG_INTEGER, "job-id", job);
	if ((answer = ask(q, request)) != NULL)
		state = (ipp_jstate_t)ippGetInteger(ippFindAttribute(answer, "job-state",
		                                                     IPP_TAG_ENUM), 0);
	else if (q->refusal == IPP_STATUS_ERROR_NOT_FOUND || q->refusal == IPP_STATUS_ERROR_GONE)
		state = query_status(q) <= PAPER_LOW ? IPP_JSTATE_COMPLETED : IPP_JSTATE_ABORTED;
	ippDelete(answer);
	return state;
}

/* Cancels and purges a job.  An unfinished one might print later, unexpectedly; and CUPS would keep
 * a finished one's contents for a day. */
static void purge_job(struct queue *q, int job)
{
	ipp_t *request = request_of(q, IPP_OP_CANCEL_JOB);

	ippAddInteger(request, IPP_TAG_OPERATION, IPP_TAG_INTEGER, "job-id", job);
	ippAddBoolean(request, IPP_TAG_OPERATION, "purge-job", 1);
	ippDelete(ask(q, request));
}

/* Purges the jobs that an earlier run left behind, as after a power cut. */
static void sweep(struct queue *q)
{
	ipp_t *request = request_of(q, IPP_OP_GET_JOBS), *answer;
	ipp_attribute_t *job;

	ippAddBoolean(request, IPP_TAG_OPERATION, "my-jobs", 1);
	ippAddString(request, IPP_TAG_OPERATION, IPP_TAG_KEYWORD, "which-jobs", NULL, "all");
	ippAddString(request, IPP_TAG_OPERATION, IPP_TAG_KEYWORD, "requested-attributes", NULL,
	             "job-id");
	answer = ask(q, request);
	for (job = ippFindAttribute(answer, "job-id", IPP_TAG_INTEGER); job != NULL;
	     job = ippFindNextAttribute(answer, "job-id", IPP_TAG_INTEGER))
		purge_job(q, ippGetInteger(job, 0));
	ippDelete(answer);
	q->is_swept = true;
}

/* Waits until the job ends or the printer reports an error.  If the job times out, a warning is
 * returned as the likely cause. */
static enum driver_paper wait_for(struct queue *q, int job, bool *is_done)
{
	const uint64_t begun = clock_mono_ms();
	enum driver_paper paper = PAPER_GOOD;

	for (;;) {
		const ipp_jstate_t state = job_state(q, job);   /* it may finish as the paper runs out */
		const enum driver_paper cause = paper > PAPER_LOW ? paper : q->warned_of;
		const uint64_t waited = clock_mono_ms() - begun;

		*is_done = state == IPP_JSTATE_COMPLETED;
		if (*is_done || state == IPP_JSTATE_CANCELED || state == IPP_JSTATE_ABORTED)
			return PAPER_GOOD;
		if (cause == PAPER_OFFLINE ? waited >= REACH_MS : paper > PAPER_LOW || waited >= JOB_MS)
			return cause;
		(void)usleep(POLL_US);
		paper = query_status(q);
	}
}

static int send_strip(const struct queue *q, const struct strip *s)
{
	const double to_points = 72 / 2540.0;
	uint8_t *pdf = NULL;
	size_t len;
	int job;

	if (strip_pdf(&pdf, &len, s, q->width * to_points, q->height * to_points) != ST_OK)
		return 0;
	job = send_job(q, pdf, len);
	mem_wipe(pdf, len);
	free(pdf);
	return job;
}

/* Sends a blank page, or checks on it.  While it is queued, the status from CUPS is current. */
static enum driver_paper probe(struct queue *q, enum driver_paper paper)
{
	struct strip *nothing;
	ipp_jstate_t state;

	if (q->probe == 0) {
		nothing = alloc_zero(1, sizeof(*nothing));
		q->probe = nothing == NULL ? 0 : send_strip(q, nothing);
		free(nothing);
		return q->stopped_by;
	}
	state = job_state(q, q->probe);
	if (state < IPP_JSTATE_CANCELED)   /* CUPS may still be connecting to the printer */
		return paper > PAPER_LOW && paper != PAPER_OFFLINE ? paper : q->stopped_by;
	purge_job(q, q->probe);
	q->probe = 0;
	if (state == IPP_JSTATE_COMPLETED)
		q->stopped_by = PAPER_GOOD;
	return q->stopped_by;
}

static enum driver_paper paper_now(void *ctx)
{
	struct queue *q = ctx;
	enum driver_paper paper = query_status(q);

	if (paper != PAPER_OFFLINE && !q->is_swept)
		sweep(q);
	return q->stopped_by == PAPER_GOOD ? paper : probe(q, paper);
}

static enum status print(void *ctx, const struct strip *s, bool is_whole)
{
	struct queue *q = ctx;
	enum driver_paper paper;
	bool is_done;
	int job;

	(void)is_whole;   /* each half is a sheet of its own */
	if (paper_now(q) > PAPER_LOW || (job = send_strip(q, s)) == 0)
		return ST_IO;
	paper = wait_for(q, job, &is_done);
	q->stopped_by = q->is_cups && paper > PAPER_LOW ? paper : PAPER_GOOD;
	purge_job(q, job);
	return is_done ? ST_OK : ST_IO;
}

/* --- opening ---------------------------------------------------------------------------------- */

/* The host of the CUPS server: localhost if it is configured as a Unix socket. */
static const char *server(void)
{
	return cupsServer()[0] == '/' ? "localhost" : cupsServer();
}

/* Without this callback, libcups would prompt for a password on the terminal. */
static const char *no_password(const char *prompt, http_t *http, const char *method,
                               const char *resource, void *ctx)
{
	(void)prompt;
	(void)http;
	(void)method;
	(void)resource;
	(void)ctx;
	return NULL;
}

static enum status set_uri(struct queue *q, const char *device)
{
	char scheme[32], user[64];
	int n = strncmp(device, LOCAL, strlen(LOCAL)) == 0 ?
	        snprintf(q->uri, sizeof(q->uri), "ipp://%s:%d/printers/%s", server(), ippPort(),
	                 device + strlen(LOCAL)) :
	        snprintf(q->uri, sizeof(q->uri), "%s", device);

	if (n < 0 || (size_t)n >= sizeof(q->uri) ||
	    httpSeparateURI(HTTP_URI_CODING_ALL, q->uri, scheme, sizeof(scheme), user, sizeof(user),
	                    q->host, sizeof(q->host), &q->port, q->resource,
	                    sizeof(q->resource)) < HTTP_URI_STATUS_OK)
		return ST_FORMAT;
	q->encryption = strcmp(scheme, "ipps") == 0 ? HTTP_ENCRYPTION_ALWAYS :
	                                              HTTP_ENCRYPTION_IF_REQUESTED;
	return ST_OK;
}

enum status queue_open(struct driver_printer *out, const char *device)
{
	struct queue *q = alloc_zero(1, sizeof(*q));
	enum status st = q == NULL ? ST_NO_MEMORY : set_uri(q, device);

	if (st != ST_OK) {
		free(q);
		return st;
	}
	cupsSetPasswordCB2(no_password, NULL);
	*out = (struct driver_printer){ .ctx = q, .paper = paper_now, .print = print, .free = free };
	return ST_OK;
}

/* --- finding ---------------------------------------------------------------------------------- */

static void tell_queue(const char *name, find_fn *tell, void *ctx)
{
	char device[HOST_MAX];
	struct driver_printer printer;
	struct find_found found = { .device = device, .why = ST_TIMEOUT };

	(void)snprintf(device, sizeof(device), "%s%s", LOCAL, name);
	if (queue_open(&printer, device) != ST_OK)
		return;
	found.paper = query_status(printer.ctx);
	if (found.paper != PAPER_OFFLINE)
		found.why = ST_OK;
	printer.free(printer.ctx);
	tell(ctx, &found);
}

void queue_find(find_fn *tell, void *ctx)
{
	http_t *http = httpConnect2(server(), ippPort(), NULL, AF_UNSPEC, HTTP_ENCRYPTION_IF_REQUESTED,
	                            1, CONNECT_MS, NULL);
	ipp_t *request = ippNewRequest(IPP_OP_CUPS_GET_PRINTERS), *answer;
	ipp_attribute_t *name;

	ippAddString(request, IPP_TAG_OPERATION, IPP_TAG_KEYWORD, "requested-attributes", NULL,
	             "printer-name");
	if (http == NULL) {
		ippDelete(request);
		return;
	}
	answer = cupsDoRequest(http, request, "/");
	httpClose(http);
	for (name = ippFindAttribute(answer, "printer-name", IPP_TAG_NAME); name != NULL;
	     name = ippFindNextAttribute(answer, "printer-name", IPP_TAG_NAME))
		tell_queue(ippGetString(name, 0, NULL), tell, ctx);
	ippDelete(answer);
}
