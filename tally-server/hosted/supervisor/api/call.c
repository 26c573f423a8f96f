/*
 * call.c: loads the settings and the database for one API request, parses its body, and builds the
 * error responses that several handlers share.
 */
#include "tally-server/hosted/supervisor/api/call.h"

#include "common/base/clock.h"
#include "common/base/log.h"

#include <stdarg.h>
#include <unistd.h>

enum { SEND_MS = 60000, QUEUE_MS = 120000, QUEUE_PAUSE_US = 50000 };
/* JSON can take a hundred times its size in memory, and anybody can send it without a token. */
enum { PUBLIC_JSON_BYTES = 4096 };

enum status call_open(struct call *c, const struct dir *home, const struct dir *run,
                      struct fault *fault)
{
	const enum status st = settings_read(&c->settings, home->path, fault);

	c->run = *run;
	c->request_lock = -1;
	c->language = "en";
	return st != ST_OK ? st : store_connect(&c->store, home, fault);
}

void call_close(struct call *c)
{
	store_disconnect(&c->store);
	settings_release(&c->settings);
	envelope_free(&c->request);
	envelope_free(&c->response);
	json_decref(c->json);
}

void call_send(struct call *c)
{
	enum status st;

	if (c->socket < 0)
		return;
	if (c->request_lock >= 0)
		(void)close(c->request_lock);
	c->request_lock = -1;
	(void)json_object_del(c->response.head, "facts");   /* internal state, not for the client */
	st = envelope_write(&c->response, c->socket, clock_mono_ms() + SEND_MS);
	(void)st;   /* a failure means that the HTTP front end has gone */
	(void)close(c->socket);
	c->socket = -1;
}

unsigned int call_parse(struct call *c, const char *format, ...)
{
	json_error_t error;
	va_list args;
	int rc;

	if (c->caller[0] == '\0' && c->request.len > PUBLIC_JSON_BYTES)
		return call_refuse_large(c);
	json_decref(c->json);
	c->json = json_loadb((const char *)c->request.body, c->request.len, JSON_REJECT_DUPLICATES,
	                     &error);
	if (c->json == NULL)
		return envelope_refuse(&c->response, HTTP_BAD_REQUEST, "malformed",
		                       words_in(c->language, "The request is malformed."), error.text,
		                       NULL);
	va_start(args, format);
	rc = json_vunpack_ex(c->json, &error, 0, format, args);
	va_end(args);
	return rc == 0 ? 0 :
	       envelope_refuse(&c->response, HTTP_INVALID, "invalid",
	                       words_in(c->language, "The request is malformed."), error.text, NULL);
}

unsigned int call_refuse(struct call *c, unsigned int status, const char *code, const char *what,
                         const char *next, const char *field)
{
	return envelope_refuse(&c->response, status, code, words_in(c->language, what),
	                       next == NULL ? NULL : words_in(c->language, next), field);
}

unsigned int call_refuse_limit(struct call *c, unsigned int status, const char *what,
                               uint64_t limit, const char *next, const char *field)
{
	char text[FAULT_TEXT_BYTES];

	(void)snprintf(text, sizeof(text), words_in(c->language, what), (unsigned int)limit);
	return envelope_refuse(&c->response, status, status == HTTP_INVALID ? "invalid" : "quota", text,
	                       next == NULL ? NULL : words_in(c->language, next), field);
}

unsigned int call_refuse_missing(struct call *c)
{
	return call_refuse(c, HTTP_NOT_FOUND, "not-found",
	                   WORDS("This does not exist, or you are not one of its organisers."), NULL,
	                   NULL);
}

unsigned int call_refuse_busy(struct call *c)
{
	return call_refuse(c, HTTP_TOO_MANY, "busy", WORDS("Earlier requests are still being handled."),
	                   WORDS("Try again in a minute."), NULL);
}

unsigned int call_refuse_large(struct call *c)
{
	return call_refuse(c, HTTP_TOO_LARGE, "too-large", WORDS("This request is too long."), NULL,
	                   NULL);
}

int call_queue(struct call *c, const char *subject, unsigned int slots)
{
	const uint64_t deadline = clock_mono_ms() + QUEUE_MS;
	int slot;

	while ((slot = records_lock_slot(&c->settings.home, subject, slots)) < 0 &&
	       clock_mono_ms() < deadline)
		(void)usleep(QUEUE_PAUSE_US);
	if (slot < 0)
		(void)call_refuse(c, HTTP_UNAVAILABLE, "busy",
		                  WORDS("Earlier requests are still being handled."),
		                  WORDS("Try again in a minute."), NULL);
	return slot;
}

unsigned int call_fail(struct call *c, const char *event, enum status st)
{
	LOG_EVENT(LOG_LEVEL_ERROR, event, LOG_NUMBER("election", c->election.id), LOG_STATUS(st));
	return call_refuse(c, HTTP_FAILED, "failed", WORDS("Something went wrong on the server."),
	                   WORDS("Reload the page to see whether your change was made. If this happens "
	                         "again, tell the server's operator."), NULL);
}
