/*
 * peers.h: the connections of an HTTP server on libmicrohttpd, which runs in the caller's loop.
 *
 * Invariant: the number of connections and the memory for request bodies are bounded. At either
 * bound, the oldest connections that use the resource are closed, except suspended ones and those
 * within an equal share of the memory. A connection is also closed after PEERS_REQUEST_MS, unless
 * it is suspended or is a download or upload (see struct peer) that is making progress.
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
	bool is_reused;            /* it was kept alive after an earlier request */
	bool is_idle;              /* it has been answered, and has sent no further request */
	bool is_downloading;       /* set by the caller: the response may exceed PEERS_REQUEST_MS */
	bool is_uploading;         /* set by the caller: a long upload may extend the deadline */
	bool is_discarding;        /* set by the caller, with body_size: the body is not stored */
	bool must_close;           /* set by the caller: the connection ends after the response */
	bool was_suspended;        /* it was suspended during the current request */
	uint64_t since_ms;         /* when its deadline was last restarted */
	uint8_t *body;
	size_t body_len;           /* bytes received so far */
	size_t body_size;          /* from Content-Length */
	size_t renewed_len;        /* body_len when the upload's deadline was last restarted */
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
	size_t listed, listed_max, suspended, body_bytes;   /* listed: the length of `list` */
	bool has_resumed;          /* a resumed connection awaits peers_run */
	uint64_t requests;
	uint64_t dropped;          /* connections that were closed to make room */
};

/* Starts the server, which takes ownership of the listening socket. p must not move afterwards. */
MUST_USE enum status peers_listen(struct peers *p, int listener);
/* Would stopping the server interrupt a request or a response? */
bool peers_is_serving(const struct peers *p);
/* Stops the server. All suspended connections must have been resumed first. */
void peers_stop(struct peers *p);

/* Call peers_run when this descriptor is readable, when peers_has_work, and once a second. */
int peers_descriptor(const struct peers *p);
bool peers_has_work(const struct peers *p);
void peers_run(struct peers *p, uint64_t now_ms);

/* For the `begin` handler: do the request's headers exceed PEERS_HEADER_BYTES? */
bool peers_has_long_header(const struct peer *c);
/* For the `begin` handler: allocates the buffer for the body. Returns ST_FORMAT if the request has
 * a Transfer-Encoding, or its Content-Length is invalid, or is required and missing. Returns
 * ST_LIMIT if the length exceeds max, and ST_AGAIN if memory runs out. */
MUST_USE enum status peers_expect_body(struct peer *c, size_t max, bool needs_length);
/* For the `answer` handler: suspends the connection. The connection and its request body stay valid
 * until peers_resume, which frees the body. */
void peers_suspend(struct peers *p, struct peer *c);
void peers_resume(struct peers *p, struct peer *c);

struct peers_header {
	const char *name, *value;   /* a NULL value is left out */
};

/* Creates a response without copying the bytes, which must outlive it. */
struct MHD_Response *peers_constant(const void *bytes, size_t len);
/* Adds the standard headers and `extra` to the response, and queues the response. policy is the
 * Content-Security-Policy. Takes ownership of the response, which may be NULL if creating it
 * failed. */
enum MHD_Result peers_respond(struct peer *c, unsigned int code, struct MHD_Response *response,
                              const char *type, const char *policy, struct peers_header extra);

#endif
