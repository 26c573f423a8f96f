/*
 * call.h: the state of one API request to the supervisor. Each request has its own process.
 */
#ifndef KALPIS_SUPERVISOR_CALL_H
#define KALPIS_SUPERVISOR_CALL_H

#include "common/http/envelope.h"
#include "common/words/words.h"
#include "tally-server/hosted/supervisor/records.h"

enum {
	HTTP_OK = 200, HTTP_CREATED = 201, HTTP_ACCEPTED = 202, HTTP_NO_CONTENT = 204,
	HTTP_BAD_REQUEST = 400, HTTP_UNAUTHORISED = 401, HTTP_FORBIDDEN = 403, HTTP_NOT_FOUND = 404,
	HTTP_WRONG_METHOD = 405, HTTP_CONFLICT = 409, HTTP_STALE = 412, HTTP_TOO_LARGE = 413,
	HTTP_INVALID = 422, HTTP_NO_REVISION = 428, HTTP_TOO_MANY = 429, HTTP_FAILED = 500,
	HTTP_UNAVAILABLE = 503
};

struct call {
	struct settings settings;
	struct dir run;                      /* the folder of running services */
	struct store store;
	int socket;                          /* to the HTTP front end; -1 after the response */
	int request_lock;                    /* records_lock_request, until the response; or -1 */
	struct envelope request, response;
	const char *language;
	json_t *json;                        /* the request's body, after call_parse */
	json_t *lookup;                      /* GitHub's answers (signin/usernames.h), or NULL */
	char caller[MAIL_ADDRESS_BYTES];     /* the user's email address; "" without a token */
	struct record election;              /* the election that /elections/N refers to */
	bool is_teller;                      /* the caller is a teller of that election */
	bool has_lock;                       /* this process holds that election's lock */
	const char *path;                    /* what follows /elections/N */
};

/* A handler sets c->response, and returns its status. */
typedef unsigned int call_handler(struct call *c);

/* Loads the settings and opens the database. Call call_close afterwards, even after a failure. */
MUST_USE enum status call_open(struct call *c, const struct dir *home, const struct dir *run,
                               struct fault *fault);
void call_close(struct call *c);
/* Sends the response, unless that has been done. */
void call_send(struct call *c);

/* Parses the body with json_unpack's format. Returns 0, or sets an error response and returns its
 * HTTP status. */
unsigned int call_parse(struct call *c, const char *format, ...);
/* Sets an error response, and returns status. `what` (the problem) and `next` (the advice) are
 * marked with WORDS, and are translated here. next and field may be NULL. */
unsigned int call_refuse(struct call *c, unsigned int status, const char *code, const char *what,
                         const char *next, const char *field);
/* Sets an error response for an exceeded limit. `what` has one %u, which receives `limit`. */
unsigned int call_refuse_limit(struct call *c, unsigned int status, const char *what,
                               uint64_t limit, const char *next, const char *field);
unsigned int call_refuse_missing(struct call *c);   /* status 404 */
unsigned int call_refuse_busy(struct call *c);   /* status 429 */
unsigned int call_refuse_large(struct call *c);   /* status 413 */
/* Waits up to two minutes for one of the subject's slots, and returns a lock that the caller
 * closes. Otherwise returns -1 and sets a response with status 503, which unlike 4xx allows for a
 * change that was already made. */
int call_queue(struct call *c, const char *subject, unsigned int slots);
/* Logs an internal error with the election's id and st, and sets a response with status 500. */
unsigned int call_fail(struct call *c, const char *event, enum status st);

#endif
