/*
 * peers.h: the connections of an HTTP server on libmicrohttpd, which runs in the caller's loop.
 *
 * Invariant: connections, the time that a request may take and the memory for request bodies are
 * bounded; when a bound is reached, the connection that has waited longest is closed.
 */
#ifndef KALPIS_HTTP_PEERS_H
#define KALPIS_HTTP_PEERS_H

#include "crypto/status.h"

#include <microhttpd.h>
#include <stdbool.h>
#include <sys/queue.h>

enum {
	PEERS_MAX = 2000,
	PEERS_CLOSING_MAX = 128,          /* connections that are shut down but not yet closed */
	PEERS_REQUEST_MS = 15000,
	PEERS_PROGRESS_BYTES = 48 << 10,  /* an upload's deadline restarts after this many bytes */
	PEERS_HEADER_BYTES = 8 << 10
};

/* The first member of the caller's state for a connection. */
struct peer {
	TAILQ_ENTRY(peer) link;
	struct MHD_Connection *connection;
	bool is_listed;            /* false: it is being closed, or is suspended */
	bool is_reused;
	bool is_downloading;       /* set by the caller: the response may take longer than a request */
	bool is_uploading;         /* set by the caller: a long upload may extend the deadline */
	bool was_suspended;        /* it was suspended during the current request */
	uint64_t since_ms;
	uint8_t *body;
	size_t body_len;           /* bytes received so far */
	size_t body_size;          /* from Content-Length */
	size_t renewed_len;        /* body_len when its deadline last started again */
};

typedef enum MHD_Result peers_handler(void *ctx, struct peer *c, const char *path,
                                      const char *method);

/* The caller sets the members up to bodies_max, and leaves the others 0. */
struct peers {
	peers_handler *begin;      /* the headers are complete; a response here skips the body */
	peers_handler *answer;     /* the body is complete; called again after peers_resume */
	void *ctx;
	size_t peer_size;          /* the size of the caller's state for one connection */
	size_t bodies_max;         /* the limit on the bytes of all request bodies together */

	struct MHD_Daemon *daemon;
	uint64_t now_ms;
	TAILQ_HEAD(, peer) list;   /* oldest since_ms first */
	size_t listed, listed_max, suspended, body_bytes;
	bool has_resumed;
	uint64_t requests;
	uint64_t dropped;          /* connections that were closed to make room */
};

/* Starts the server, which takes ownership of the listening socket. p must not move afterwards. */
MUST_USE enum status peers_listen(struct peers *p, int listener);
/* Stops the server. All suspended connections must have been resumed first. */
void peers_stop(struct peers *p);

/* Call peers_run when this descriptor is readable, when peers_has_work, and once a second. */
int peers_descriptor(const struct peers *p);
bool peers_has_work(const struct peers *p);
void peers_run(struct peers *p, uint64_t now_ms);

/* For the `begin` handler: do the request's headers exceed PEERS_HEADER_BYTES? */
bool peers_has_long_header(const struct peer *c);
/* For the `begin` handler: allocates the buffer for the body. ST_FORMAT: the length is invalid, or
 * is required and missing. ST_LIMIT: the length exceeds max. ST_AGAIN: out of memory. */
MUST_USE enum status peers_expect_body(struct peer *c, size_t max, bool needs_length);
/* For the `answer` handler: suspends the connection. It and its body stay valid until peers_resume,
 * which frees the body. */
void peers_suspend(struct peers *p, struct peer *c);
void peers_resume(struct peers *p, struct peer *c);

struct peers_header {
	const char *name, *value;   /* a NULL value is left out */
};

/* Creates a response without copying the bytes, which must outlive it. */
struct MHD_Response *peers_constant(const void *bytes, size_t len);
/* Adds the headers that every response has, and queues it.  Takes the response, which may be NULL
 * if it could not be made. */
enum MHD_Result peers_respond(struct peer *c, unsigned int code, struct MHD_Response *response,
                              const char *type, const char *policy, struct peers_header extra);

#endif
