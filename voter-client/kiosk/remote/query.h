/*
 * query.h: requests to an election's gateways, with fallback (docs/spec/remote.md §2).
 *
 * A query puts one request to one gateway after another, until an answer is accepted. The next
 * gateway is asked after a failure, or after QUERY_PATIENCE_MS without an accepted answer.
 *
 * Invariant: every response is limited in size and time.
 */
#ifndef KALPIS_REMOTE_QUERY_H
#define KALPIS_REMOTE_QUERY_H

#include "common/define/manifest.h"
#include "common/http/https.h"
#include "common/http/url.h"

#include <signal.h>

enum { QUERY_GATEWAYS_MAX = MANIFEST_GATEWAYS_MAX + 1, QUERY_PATIENCE_MS = 3000 };

/* The known gateways. It must not move while it is open. */
struct query_pool {
	struct https *https;
	char hosts[QUERY_GATEWAYS_MAX * URL_ORIGIN_BYTES];
	char origin[QUERY_GATEWAYS_MAX][URL_ORIGIN_BYTES];
	unsigned int count;
	unsigned int preferred;   /* the gateway whose answer was accepted last */
	const volatile sig_atomic_t *stop;   /* query_run gives up once this is set; may be NULL */
};

enum query_verdict { QUERY_ACCEPTED, QUERY_LATER, QUERY_REJECTED };

/* The caller sets the members up to `ctx`, and leaves the others 0. */
struct query {
	const char *path;
	const void *body;         /* borrowed; NULL for GET */
	size_t body_len;
	size_t max_bytes;
	/* If not 0, each gateway is asked again and again, with pauses that start at this length. */
	unsigned int repeat_ms;
	/* Judges a complete response, of any status. */
	enum query_verdict (*judge)(void *ctx, const struct https_request *r, unsigned int gateway);
	void *ctx;

	bool is_running, is_accepted;
	struct fault fault;       /* the last failure of a connection, if any */
	struct query_attempt {
		struct https_request request;
		uint64_t due_ms;
		unsigned int tries;
		bool is_sent;
	} attempt[QUERY_GATEWAYS_MAX];
};

MUST_USE enum status query_pool_open(struct query_pool *p, const char *origin);
/* Ignores an origin that is known, or that is plain HTTP while the first is not. */
void query_pool_add(struct query_pool *p, const char *origin);
/* No query may be running. */
void query_pool_close(struct query_pool *p);

/* The query must not move while it runs. */
void query_start(struct query *q, const struct query_pool *p);
/* Does what is due without blocking, and returns q->is_running. */
bool query_step(struct query *q, struct query_pool *p);
void query_stop(struct query *q, struct query_pool *p);
/* Runs a query for at most limit_ms, and returns whether an answer was accepted. */
bool query_run(struct query *q, struct query_pool *p, unsigned int limit_ms);
/* Is the response a refusal for this reason (remote.md 2.2)? */
bool query_is_refusal(const struct https_request *r, enum status reason);

#endif
