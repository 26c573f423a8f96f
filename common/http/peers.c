/*
 * peers.c: manages an HTTP server's connections on libmicrohttpd ("the library"). It limits the
 * size of request bodies, and closes the oldest connections when resources run out.
 */
#include "common/http/peers.h"

#include "common/base/alloc.h"
#include "common/text/number.h"

#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>

enum {
	OTHER_DESCRIPTORS = 128,
	/* The library's memory per connection: the request's headers, a parsed copy of its cookies,
	 * and the reply's headers. */
	POOL_BYTES = 4 * PEERS_HEADER_BYTES
};

/* --- connections ----------------------------------------------------------------------------- */

static void unlist(struct peers *p, struct peer *c)
{
	if (!c->is_listed)
		return;
	TAILQ_REMOVE(&p->list, c, link);
	c->is_listed = false;
	p->listed--;
}

/* Moves the connection to the end of the list, and restarts its deadline. */
static void list_last(struct peers *p, struct peer *c)
{
	unlist(p, c);
	TAILQ_INSERT_TAIL(&p->list, c, link);
	c->is_listed = true;
	c->since_ms = p->now_ms;
	p->listed++;
}

static void free_body(struct peers *p, struct peer *c)
{
	p->body_bytes -= c->body_len;
	free(c->body);
	c->body = NULL;
	c->body_len = 0;
	c->body_size = 0;
	c->renewed_len = 0;
}

/* Shuts the socket down, so that the library sees the end of the stream and closes the
 * connection. */
static void disconnect(struct peers *p, struct peer *c)
{
	const union MHD_ConnectionInfo *info =
		MHD_get_connection_info(c->connection, MHD_CONNECTION_INFO_CONNECTION_FD);

	unlist(p, c);
	free_body(p, c);
	if (info != NULL)
		(void)shutdown(info->connect_fd, SHUT_RDWR);
}

static void on_connection(void *ctx, struct MHD_Connection *connection, void **state,
                          enum MHD_ConnectionNotificationCode code)
{
	struct peers *p = ctx;
	struct peer *c = *state;

	if (code == MHD_CONNECTION_NOTIFY_CLOSED) {
		if (c != NULL) {
			unlist(p, c);
			free_body(p, c);
		}
		free(c);
		return;
	}
	if ((*state = c = alloc_zero(1, p->peer_size)) == NULL)
		return;
	c->connection = connection;
	if (p->listed > 0 && p->listed + p->suspended >= p->listed_max) {
		disconnect(p, TAILQ_FIRST(&p->list));
		p->dropped++;
	}
	list_last(p, c);
}

static void on_completed(void *ctx, struct MHD_Connection *connection, void **state,
                         enum MHD_RequestTerminationCode why)
{
	struct peers *p = ctx;
	struct peer *c = *state;

	(void)connection, (void)why;
	if (c == NULL)
		return;
	free_body(p, c);
	c->was_suspended = false;
	c->is_downloading = false;
	c->is_uploading = false;
	c->is_discarding = false;
	c->is_reused = true;
	c->is_idle = true;
	if (c->is_listed)
		list_last(p, c);
}

void peers_suspend(struct peers *p, struct peer *c)
{
	unlist(p, c);
	p->suspended++;
	c->was_suspended = true;
	MHD_suspend_connection(c->connection);
}

void peers_resume(struct peers *p, struct peer *c)
{
	free_body(p, c);
	list_last(p, c);
	p->suspended--;
	p->has_resumed = true;
	MHD_resume_connection(c->connection);
}

/* --- requests and responses ------------------------------------------------------------------ */

bool peers_has_long_header(const struct peer *c)
{
	const union MHD_ConnectionInfo *info =
		MHD_get_connection_info(c->connection, MHD_CONNECTION_INFO_REQUEST_HEADER_SIZE);

	return info == NULL || info->header_size > PEERS_HEADER_BYTES;
}

enum status peers_expect_body(struct peer *c, size_t max, bool needs_length)
{
	const char *text = MHD_lookup_connection_value(c->connection, MHD_HEADER_KIND,
	                                               MHD_HTTP_HEADER_CONTENT_LENGTH);
	uint64_t len = 0;

	if (MHD_lookup_connection_value(c->connection, MHD_HEADER_KIND,
	                                MHD_HTTP_HEADER_TRANSFER_ENCODING) != NULL ||
	    (text == NULL ? needs_length :
	                    number_decode(&len, text, strlen(text), UINT64_MAX) != ST_OK))
		return ST_FORMAT;
	if (len > max)
		return ST_LIMIT;
	c->body_size = len;
	return len == 0 || (c->body = malloc(len)) != NULL ? ST_OK : ST_AGAIN;
}

static enum MHD_Result receive(struct peers *p, struct peer *c, const char *bytes, size_t len)
{
	struct peer *next;

	if (len > c->body_size - c->body_len)
		return MHD_NO;
	if (c->is_discarding) {
		if (c->body_size / PEERS_PROGRESS_BYTES != (c->body_size - len) / PEERS_PROGRESS_BYTES)
			list_last(p, c);
		c->body_size -= len;
		return MHD_YES;
	}
	memcpy(c->body + c->body_len, bytes, len);
	c->body_len += len;
	p->body_bytes += len;
	if (c->is_uploading && c->body_len >= c->renewed_len + PEERS_PROGRESS_BYTES) {
		c->renewed_len = c->body_len;
		list_last(p, c);
	}
	for (struct peer *old = TAILQ_FIRST(&p->list); old != NULL && p->body_bytes > p->bodies_max;
	     old = next) {
		next = TAILQ_NEXT(old, link);
		if (old->body_len > p->bodies_max / PEERS_MAX) {
			disconnect(p, old);
			p->dropped++;
		}
	}
	return MHD_YES;
}

static enum MHD_Result on_request(void *ctx, struct MHD_Connection *connection, const char *path,
                                  const char *method, const char *version, const char *upload,
                                  size_t *upload_len, void **state)
{
	const union MHD_ConnectionInfo *info =
		MHD_get_connection_info(connection, MHD_CONNECTION_INFO_SOCKET_CONTEXT);
	struct peers *p = ctx;
	struct peer *c = info == NULL ? NULL : info->socket_context;
	const size_t len = *upload_len;

	(void)version;
	*upload_len = 0;
	if (c == NULL || !c->is_listed)
		return MHD_NO;
	if (*state != NULL)
		return len > 0 ? receive(p, c, upload, len) : p->answer(p->ctx, c, path, method);
	*state = c;
	c->is_idle = false;
	p->requests++;
	if (c->is_reused)
		list_last(p, c);   /* idle time between requests does not count */
	return p->begin(p->ctx, c, path, method);
}

/* Decodes a path or a query argument. A NUL would hide the rest of it from the handlers, so it
 * becomes a byte that is invalid in UTF-8. */
static size_t on_unescape(void *ctx, struct MHD_Connection *connection, char *text)
{
	const size_t len = MHD_http_unescape(text);

	(void)ctx, (void)connection;
	for (size_t i = 0; i < len; i++)
		if (text[i] == '\0')
			text[i] = '\xff';
	return len;
}

struct MHD_Response *peers_constant(const void *bytes, size_t len)
{
	return MHD_create_response_from_buffer(len, (void *)(uintptr_t)bytes, MHD_RESPMEM_PERSISTENT);
}

enum MHD_Result peers_respond(struct peer *c, unsigned int code, struct MHD_Response *response,
                              const char *type, const char *policy, struct peers_header extra)
{
	const struct peers_header headers[] = {
		{ "Content-Type", type },
		{ "Content-Security-Policy", policy },
		{ "Cross-Origin-Opener-Policy", "same-origin" },
		{ "Referrer-Policy", "no-referrer" },
		{ "X-Content-Type-Options", "nosniff" },
		{ "Cache-Control", "no-store, no-transform" },
		{ "Connection", c->must_close ? "close" : NULL },
		extra,
	};
	enum MHD_Result result = MHD_YES;

	if (response == NULL)
		return MHD_NO;
	for (size_t i = 0; result == MHD_YES && i < sizeof(headers) / sizeof(headers[0]); i++)
		if (headers[i].value != NULL)
			result = MHD_add_response_header(response, headers[i].name, headers[i].value);
	if (result == MHD_YES)
		result = MHD_queue_response(c->connection, code, response);
	MHD_destroy_response(response);
	return result;
}

/* --- the loop -------------------------------------------------------------------------------- */

void peers_run(struct peers *p, uint64_t now_ms)
{
	struct peer *c;

	p->now_ms = now_ms;
	p->has_resumed = false;
	(void)MHD_run(p->daemon);
	while ((c = TAILQ_FIRST(&p->list)) != NULL && now_ms >= c->since_ms + PEERS_REQUEST_MS) {
		if (c->is_downloading)
			list_last(p, c);   /* the library closes it if it stalls */
		else
			disconnect(p, c);
	}
}

bool peers_has_work(const struct peers *p)
{
	MHD_UNSIGNED_LONG_LONG wait_ms;

	return p->has_resumed || (MHD_get_timeout(p->daemon, &wait_ms) == MHD_YES && wait_ms == 0);
}

int peers_descriptor(const struct peers *p)
{
	return MHD_get_daemon_info(p->daemon, MHD_DAEMON_INFO_EPOLL_FD)->epoll_fd;
}

/* Raises the descriptor limit if possible, and returns how many connections it allows. Each
 * connection may need a second descriptor for a file. */
static size_t connections_allowed(void)
{
	const rlim_t wanted = 2 * (PEERS_MAX + PEERS_CLOSING_MAX) + OTHER_DESCRIPTORS;
	struct rlimit limit = { 0, 0 };

	if (getrlimit(RLIMIT_NOFILE, &limit) == 0 && limit.rlim_cur < wanted) {
		limit.rlim_cur = limit.rlim_max < wanted ? limit.rlim_max : wanted;
		(void)setrlimit(RLIMIT_NOFILE, &limit);
	}
	if (limit.rlim_cur >= wanted)
		return PEERS_MAX;
	return limit.rlim_cur < 1024 ? 16 :
	       (limit.rlim_cur - OTHER_DESCRIPTORS) / 2 - PEERS_CLOSING_MAX;
}

enum status peers_listen(struct peers *p, int listener)
{
	TAILQ_INIT(&p->list);
	p->listed_max = connections_allowed();
	p->daemon = MHD_start_daemon(MHD_USE_EPOLL | MHD_ALLOW_SUSPEND_RESUME, 0, NULL, NULL,
		on_request, p,
		MHD_OPTION_LISTEN_SOCKET, listener,
		MHD_OPTION_NOTIFY_CONNECTION, on_connection, p,
		MHD_OPTION_NOTIFY_COMPLETED, on_completed, p,
		MHD_OPTION_UNESCAPE_CALLBACK, on_unescape, NULL,
		MHD_OPTION_CONNECTION_LIMIT, (unsigned int)(p->listed_max + PEERS_CLOSING_MAX),
		MHD_OPTION_CONNECTION_TIMEOUT, (unsigned int)(PEERS_REQUEST_MS / 1000),
		MHD_OPTION_CONNECTION_MEMORY_LIMIT, (size_t)POOL_BYTES,
		MHD_OPTION_END);
	return p->daemon != NULL ? ST_OK : ST_NO_MEMORY;
}

bool peers_is_serving(const struct peers *p)
{
	for (const struct peer *c = TAILQ_FIRST(&p->list); c != NULL; c = TAILQ_NEXT(c, link))
		if (!c->is_idle)
			return true;
	return p->suspended > 0;
}

void peers_stop(struct peers *p)
{
	if (p->daemon != NULL)
		MHD_stop_daemon(p->daemon);
	p->daemon = NULL;
}
