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
	PEERS_CLOSING_MAX = 128,          /* were shut down, and still have a descriptor */
	PEERS_REQUEST_MS = 15000,
	PEERS_PROGRESS_BYTES = 48 << 10,  /* so much of a long upload restarts that deadline */
	PEERS_HEADER_BYTES = 8 << 10
};

/* The first member of the caller's state for a connection. */
struct peer {
	TAILQ_ENTRY(peer) link;
	struct MHD_Connection *connection;
	bool is_listed;            /* false: it is being closed, or is suspended */
	bool is_reused;
	bool is_downloading;       /* set by the caller: the response may take longer than a request */
	bool is_uploading;         /* set by the caller: the same for the body, while it progresses */
	bool was_suspended;        /* during this request */
	uint64_t since_ms;
	uint8_t *body;
	size_t body_len;           /* received */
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
	size_t peer_size;          /* of the caller's state */
	size_t bodies_max;         /* bytes of all requests together */

	struct MHD_Daemon *daemon;
	uint64_t now_ms;
	TAILQ_HEAD(, peer) list;   /* oldest since_ms first */
	size_t listed, listed_max, suspended, body_bytes;
	bool has_resumed;
	uint64_t requests;
	uint64_t dropped;          /* connections that were closed to make room */
};

/* Takes the listening socket.  p must not move afterwards. */
MUST_USE enum status peers_start(struct peers *p, int listener);
/* No connection may be suspended. */
void peers_stop(struct peers *p);

/* Call peers_run when this descriptor is readable, when peers_has_work, and once a second. */
int peers_descriptor(const struct peers *p);
bool peers_has_work(const struct peers *p);
void peers_run(struct peers *p, uint64_t now_ms);

/* For `begin`. */
bool peers_has_long_header(const struct peer *c);
/* For `begin`: makes room for the body.  ST_FORMAT: its length is invalid, or is needed and not
 * stated.  ST_LIMIT: it is above max.  ST_AGAIN: there is no memory. */
MUST_USE enum status peers_expect_body(struct peer *c, size_t max, bool needs_length);
/* For `answer`: the connection and its body stay untouched until peers_resume frees the body. */
void peers_suspend(struct peers *p, struct peer *c);
void peers_resume(struct peers *p, struct peer *c);

struct peers_header {
	const char *name, *value;   /* a NULL value is left out */
};

/* The bytes must outlive the response. */
struct MHD_Response *peers_constant(const void *bytes, size_t len);
/* Adds the headers that every response has, and queues it.  Takes the response, which may be NULL
 * if it could not be made. */
enum MHD_Result peers_respond(struct peer *c, unsigned int code, struct MHD_Response *response,
                              const char *type, const char *policy, struct peers_header extra);

#endif
