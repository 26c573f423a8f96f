/*
 * envelope.h: an HTTP request or response on its way between two of the server's processes.
 *
 * On the wire it is two 32-bit big-endian lengths, a JSON object (the head) and any bytes (the
 * body).  hosted/election/api_request.h lists the keys of the head.  The sender may have been
 * compromised, so both lengths are bounded before anything is allocated.
 */
#ifndef KALPIS_HTTP_ENVELOPE_H
#define KALPIS_HTTP_ENVELOPE_H

#include "crypto/status.h"

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
	ENVELOPE_HEAD_BYTES = 256 << 10,
	ENVELOPE_JSON_BYTES = 1 << 20,      /* body limit for a request that is not an upload */
	ENVELOPE_UPLOAD_BYTES = 20 << 20,
	ENVELOPE_BODY_BYTES = 256 << 20     /* body limit for a response */
};

/* All zeros is an empty envelope.  It owns head and body. */
struct envelope {
	json_t *head;
	uint8_t *body;   /* after envelope_read, a NUL follows the last byte */
	size_t len;
};

/*
 * These block until clock_mono_ms reaches deadline_ms, or without limit if deadline_ms is 0. A
 * write to a blocking descriptor can overrun the deadline. They return ST_AGAIN if the deadline
 * passed, and ST_IO on an I/O error or if the other process has gone. A failed read leaves *out
 * empty.
 */
MUST_USE enum status envelope_read(struct envelope *out, int fd, size_t body_max,
                                   uint64_t deadline_ms);
MUST_USE enum status envelope_write(const struct envelope *e, int fd, uint64_t deadline_ms);
void envelope_free(struct envelope *e);

/* These return the head's JSON member `key`, or "" or 0 if it is missing or of another type. A
 * negative number is returned as 0. */
const char *envelope_text(const struct envelope *e, const char *key);
uint64_t envelope_number(const struct envelope *e, const char *key);

/*
 * These turn e into a response, and return status. They set "status" and "type" in its head, remove
 * "filename", and keep the other members. If the body cannot be serialised, the head has no status,
 * which the receiver treats as a failure.
 */

/* Sets the body to the JSON `value`, and releases value. With NULL, there is no body. */
unsigned int envelope_reply(struct envelope *e, unsigned int status, json_t *value);
/* Sets the body to the API's Error object. next and field may be NULL or "". */
unsigned int envelope_refuse(struct envelope *e, unsigned int status, const char *code,
                             const char *what, const char *next, const char *field);

#endif
