/*
 * http.c: tracks connections by age, reads bounded bodies, and gathers ballots into batches.
 */
#include "voter-client/gateway/http.h"

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/text/number.h"
#include "voter-client/gateway/api.h"
#include "voter-client/gateway/intake.h"
#include "voter-client/gateway/lost_link.h"
#include "voter-client/gateway/vote_page.h"
#include "voter-client/observer/serve/listener.h"
#include "voter-client/observer/serve/static_file.h"

#include <fcntl.h>
#include <microhttpd.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

enum {
	CLOSING_MAX = 128,         /* connections that were shut down, and still have a descriptor */
	OTHER_DESCRIPTORS = 128,
	LOCATION_BYTES = 512,
	RESULT_DIGITS_MAX = 20,
	/* The library's memory per connection: the request's headers, a parsed copy of its cookies,
	 * and the reply's headers. */
	POOL_BYTES = 4 * HTTP_HEADER_BYTES
};

static const char DATA_POLICY[] = "default-src 'none'; frame-ancestors 'none'";
static const char DATA_TYPE[] = "application/octet-stream";
static const char STATUS[] = "/status", RESULT[] = "/result";

struct peer {
	TAILQ_ENTRY(peer) link;
	struct MHD_Connection *connection;
	bool is_listed;            /* false: it is being closed, or its ballot is being verified */
	bool is_reused;
	bool is_downloading;       /* a static file, which may take longer than a request */
	uint64_t since_ms;
	enum api_endpoint endpoint;
	enum inbox_endpoint upload;
	bool is_form;              /* a POST to one of the pages of lost_link.h */
	uint8_t *body;
	size_t body_len;           /* received */
	size_t body_size;          /* from Content-Length */
	size_t renewed_len;        /* body_len when its deadline last started again */
	bool has_result;
	enum status result;        /* of verifying its ballot */
};

struct http {
	struct MHD_Daemon *daemon;
	const struct http_site *site;
	uint64_t now_ms;
	TAILQ_HEAD(, peer) peers;   /* oldest since_ms first */
	size_t listed;
	size_t listed_max;
	size_t body_bytes;
	struct peer *ballots[HTTP_CONNECTIONS_MAX + CLOSING_MAX];   /* suspended connections */
	size_t ballots_len;
	bool has_resumed;               /* resumed connections still have a reply to send */
	struct http_figures figures;
};

/* --- connections ----------------------------------------------------------------------------- */

static void unlist(struct http *h, struct peer *c)
{
	if (!c->is_listed)
		return;
	TAILQ_REMOVE(&h->peers, c, link);
	c->is_listed = false;
	h->listed--;
}

/* Moves the connection to the end of the list, and restarts its deadline. */
static void list_last(struct http *h, struct peer *c)
{
	unlist(h, c);
	TAILQ_INSERT_TAIL(&h->peers, c, link);
	c->is_listed = true;
	c->since_ms = h->now_ms;
	h->listed++;
}

static void free_body(struct http *h, struct peer *c)
{
	h->body_bytes -= c->body_len;
	free(c->body);
	c->body = NULL;
	c->body_len = 0;
	c->body_size = 0;
	c->renewed_len = 0;
}

/* The library sees the end of the stream, and closes the connection. */
static void disconnect(struct http *h, struct peer *c)
{
	const union MHD_ConnectionInfo *info =
		MHD_get_connection_info(c->connection, MHD_CONNECTION_INFO_CONNECTION_FD);

	unlist(h, c);
	free_body(h, c);
	if (info != NULL)
		(void)shutdown(info->connect_fd, SHUT_RDWR);
}

static void on_connection(void *ctx, struct MHD_Connection *connection, void **state,
                          enum MHD_ConnectionNotificationCode code)
{
	struct http *h = ctx;
	struct peer *c = *state;

	if (code == MHD_CONNECTION_NOTIFY_CLOSED) {
		if (c != NULL) {
			unlist(h, c);
			free_body(h, c);
		}
		free(c);
		return;
	}
	if ((*state = c = alloc_zero(1, sizeof(*c))) == NULL)
		return;
	c->connection = connection;
	if (h->listed > 0 && h->listed + h->ballots_len >= h->listed_max) {
		disconnect(h, TAILQ_FIRST(&h->peers));
		h->figures.dropped++;
	}
	list_last(h, c);
}

static struct peer *peer_of(struct MHD_Connection *connection)
{
	const union MHD_ConnectionInfo *info =
		MHD_get_connection_info(connection, MHD_CONNECTION_INFO_SOCKET_CONTEXT);

	return info == NULL ? NULL : info->socket_context;
}

static void on_completed(void *ctx, struct MHD_Connection *connection, void **state,
                         enum MHD_RequestTerminationCode why)
{
	struct http *h = ctx;
	struct peer *c = *state;

	(void)connection, (void)why;
	if (c == NULL)
		return;
	free_body(h, c);
	c->has_result = false;
	c->is_downloading = false;
	c->is_reused = true;
	if (c->is_listed)
		list_last(h, c);
}

static void enforce_deadlines(struct http *h)
{
	struct peer *c;

	while ((c = TAILQ_FIRST(&h->peers)) != NULL && h->now_ms >= c->since_ms + HTTP_REQUEST_MS) {
		if (c->is_downloading)
			list_last(h, c);   /* the library closes it if it stalls */
		else
			disconnect(h, c);
	}
}

/* --- responses ------------------------------------------------------------------------------- */

struct header {
	const char *name, *value;   /* a NULL value is left out */
};

static enum MHD_Result respond(struct peer *c, unsigned int code, struct MHD_Response *response,
                               const char *type, const char *policy, struct header extra)
{
	const struct header headers[] = {
		{ "Content-Type", type },
		{ "Content-Security-Policy", policy },
		{ "Cross-Origin-Opener-Policy", "same-origin" },
		{ "Referrer-Policy", "no-referrer" },
		{ "X-Content-Type-Options", "nosniff" },
		{ "Cache-Control", "no-store" },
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

static struct MHD_Response *constant_response(const void *bytes, size_t len)
{
	return MHD_create_response_from_buffer(len, (void *)(uintptr_t)bytes, MHD_RESPMEM_PERSISTENT);
}

static void release_blob(void *blob)
{
	blob_unref(blob);
}

static enum MHD_Result send_reply(struct peer *c, struct api_reply reply)
{
	struct MHD_Response *response = reply.body == NULL ? constant_response("", 0) :
		MHD_create_response_from_buffer_with_free_callback_cls(reply.body->len, reply.body->bytes,
		                                                       release_blob, reply.body);

	if (response == NULL)
		blob_unref(reply.body);
	return respond(c, reply.code, response, DATA_TYPE, DATA_POLICY,
	               (struct header){ "Access-Control-Allow-Origin", "*" });
}

static enum MHD_Result redirect(struct peer *c, const char *location)
{
	return respond(c, MHD_HTTP_SEE_OTHER, constant_response("", 0), NULL, DATA_POLICY,
	               (struct header){ "Location", location });
}

/* A browser would offer to save a refusal of the API's media type. */
static enum MHD_Result send_missing_page(struct peer *c)
{
	const char *text = status_name(ST_NOT_FOUND);

	return respond(c, MHD_HTTP_NOT_FOUND, constant_response(text, strlen(text)), "text/plain",
	               DATA_POLICY, (struct header){ 0 });
}

/* The folder is opened for each request, because publishing may replace it.  Pages of any origin
 * may read a shared file. */
static enum MHD_Result send_file_as(struct peer *c, unsigned int code, const char *folder,
                                    const char *name, bool is_shared)
{
	int dir = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	struct MHD_Response *response;
	struct static_file file;
	bool is_found = dir >= 0 && static_file_open(&file, dir, name);

	if (dir >= 0)
		(void)close(dir);
	if (!is_found)
		return is_shared ? send_reply(c, api_refusal(ST_NOT_FOUND)) : send_missing_page(c);
	if ((response = MHD_create_response_from_fd64(file.size, file.fd)) == NULL)
		(void)close(file.fd);
	c->is_downloading = true;
	if (is_shared)
		return respond(c, code, response, file.type, "frame-ancestors 'none'",
		               (struct header){ "Access-Control-Allow-Origin", "*" });
	return respond(c, code, response, file.type, file.policy, (struct header){ 0 });
}

static enum MHD_Result send_file(struct peer *c, const char *folder, const char *name,
                                 bool is_shared)
{
	return send_file_as(c, MHD_HTTP_OK, folder, name, is_shared);
}

static enum MHD_Result send_lost_link(const struct inbox *in, struct peer *c, const char *path)
{
	const struct lost_link_reply reply = lost_link_answer(in, path, c->is_form, c->body,
	                                                      c->body_len);

	return reply.page == NULL ? redirect(c, "/status/") :
	       send_file_as(c, reply.code, in->public_folder, reply.page, false);
}

/* The first prefix_len bytes of path name the folder. */
static enum MHD_Result send_from_folder(struct peer *c, const char *folder, const char *path,
                                        size_t prefix_len)
{
	char location[LOCATION_BYTES];

	if (path[prefix_len] == '/')
		return send_file(c, folder, path + prefix_len, false);
	(void)snprintf(location, sizeof(location), "%.*s/", (int)prefix_len, path);
	return redirect(c, path[prefix_len] == '\0' ? location : "/");
}

/* The result of an earlier election is in a folder beside the current one, whose name has a suffix
 * "-NUMBER", and is served as /result-NUMBER/. */
static enum MHD_Result send_result(const struct http_site *site, struct peer *c, const char *path)
{
	const char *suffix = path + strlen(RESULT);
	const size_t digits = suffix[0] == '-' ? strspn(suffix + 1, "0123456789") : 0;
	const size_t len = digits > 0 && digits <= RESULT_DIGITS_MAX ? 1 + digits : 0;
	char folder[LIMIT_PATH_BYTES], page[LIMIT_PATH_BYTES];

	(void)snprintf(folder, sizeof(folder), "%s%.*s", site->result_folder, (int)len, suffix);
	if (site->status_folder[0] != '\0' && strcmp(suffix + len, "/") == 0 &&
	    (file_join(page, sizeof(page), folder, "index.html") != ST_OK || !file_is_there(page)))
		return redirect(c, "/status/");
	return send_from_folder(c, folder, path, strlen(RESULT) + len);
}

static bool has_prefix(const char *text, const char *prefix)
{
	return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* Some mail programs percent-encode the "#" of a link, so that its fragment arrives in the path.
 * A trustee's token is handed back.  A voting code is not, because proxies log Location. */
static bool has_fragment(const char *path)
{
	for (const char *p = path; *p != '\0'; p++)
		if (*p <= ' ' || *p > '~')
			return false;
	return has_prefix(path, "/trustee.html#") && strlen(path) < LOCATION_BYTES;
}

static enum MHD_Result send_document(const struct http_site *site, struct peer *c,
                                     const char *path)
{
	/* A meeting publishes its state in the status folder (remote.md 1.4). */
	if (strcmp(path, "/meeting") == 0)
		return send_file(c, site->status_folder, path, true);
	if (lost_link_has_path(&site->inbox, path))
		return send_lost_link(&site->inbox, c, path);
	if (inbox_is_public(&site->inbox, path))
		return send_file(c, site->inbox.public_folder, path, true);
	if (strcmp(path, "/") == 0 && site->gateway == NULL)
		return site->status_folder[0] == '\0' ? send_reply(c, api_refusal(ST_AGAIN)) :
		                                        redirect(c, "/status/");
	if (strcmp(path, "/") == 0)
		return respond(c, MHD_HTTP_OK, constant_response(vote_page, vote_page_len()),
		               "text/html; charset=utf-8", site->policy, (struct header){ 0 });
	if (site->status_folder[0] != '\0' && has_prefix(path, STATUS))
		return send_from_folder(c, site->status_folder, path, strlen(STATUS));
	if (site->result_folder[0] != '\0' && has_prefix(path, RESULT))
		return send_result(site, c, path);
	return redirect(c, has_fragment(path) ? path : "/");
}

/* --- requests -------------------------------------------------------------------------------- */

static bool is_post(const struct peer *c)
{
	return c->is_form || c->upload != INBOX_NONE || api_is_post(c->endpoint);
}

static size_t body_max(const struct http *h, const struct peer *c)
{
	if (c->is_form)
		return LOST_LINK_BODY_BYTES;
	if (c->upload != INBOX_NONE)
		return inbox_body_max(c->upload);
	return c->endpoint == API_NONE ? 0 : api_body_max(h->site->gateway->c.manifest, c->endpoint);
}

static enum status read_length(const struct http *h, struct peer *c)
{
	const char *text = MHD_lookup_connection_value(c->connection, MHD_HEADER_KIND,
	                                               MHD_HTTP_HEADER_CONTENT_LENGTH);
	uint64_t len = 0;

	if (MHD_lookup_connection_value(c->connection, MHD_HEADER_KIND,
	                                MHD_HTTP_HEADER_TRANSFER_ENCODING) != NULL ||
	    (text == NULL ? is_post(c) :
	                    number_decode(&len, text, strlen(text), UINT64_MAX) != ST_OK))
		return ST_FORMAT;
	if (len > body_max(h, c))
		return ST_LIMIT;
	c->body_size = len;
	return len == 0 || (c->body = malloc(len)) != NULL ? ST_OK : ST_AGAIN;
}

/* The headers are complete.  A refusal here closes the connection without reading the body. */
static enum MHD_Result begin_request(struct http *h, struct peer *c, const char *path,
                                     const char *method)
{
	const union MHD_ConnectionInfo *info =
		MHD_get_connection_info(c->connection, MHD_CONNECTION_INFO_REQUEST_HEADER_SIZE);
	bool is_get = strcmp(method, "GET") == 0 || strcmp(method, "HEAD") == 0;
	enum status st;

	h->figures.requests++;
	if (c->is_reused)
		list_last(h, c);   /* the time that it was idle does not count */
	if (info == NULL || info->header_size > HTTP_HEADER_BYTES) {
		struct api_reply reply = api_refusal(ST_LIMIT);

		reply.code = MHD_HTTP_REQUEST_HEADER_FIELDS_TOO_LARGE;
		return send_reply(c, reply);
	}
	c->endpoint = inbox_is_public(&h->site->inbox, path) ? API_NONE : api_find(path);
	c->upload = inbox_find(&h->site->inbox, path);
	c->is_form = !is_get && lost_link_has_path(&h->site->inbox, path);
	if (c->endpoint == API_NONE && !is_post(c) && !is_get)
		st = ST_NOT_FOUND;
	else if (c->endpoint != API_NONE && h->site->gateway == NULL)
		st = ST_AGAIN;
	else if (is_post(c) ? strcmp(method, "POST") != 0 : !is_get)
		st = ST_USAGE;
	else
		st = read_length(h, c);
	return st == ST_OK ? MHD_YES : send_reply(c, api_refusal(st));
}

static enum MHD_Result receive(struct http *h, struct peer *c, const char *bytes, size_t len)
{
	struct peer *next;

	if (len > c->body_size - c->body_len)
		return MHD_NO;
	memcpy(c->body + c->body_len, bytes, len);
	c->body_len += len;
	h->body_bytes += len;
	if (c->upload == INBOX_PAPER && c->body_len >= c->renewed_len + HTTP_PROGRESS_BYTES) {
		c->renewed_len = c->body_len;
		list_last(h, c);
	}
	for (struct peer *old = TAILQ_FIRST(&h->peers);
	     old != NULL && h->body_bytes > HTTP_BODIES_BYTES; old = next) {
		next = TAILQ_NEXT(old, link);
		if (old->body_len > 0) {
			disconnect(h, old);
			h->figures.dropped++;
		}
	}
	return MHD_YES;
}

static enum MHD_Result on_request(void *ctx, struct MHD_Connection *connection, const char *path,
                                  const char *method, const char *version, const char *upload,
                                  size_t *upload_len, void **state)
{
	struct http *h = ctx;
	struct peer *c = peer_of(connection);
	size_t len = *upload_len;

	(void)version;
	*upload_len = 0;
	if (c == NULL || !c->is_listed)
		return MHD_NO;
	if (*state == NULL) {
		*state = c;
		return begin_request(h, c, path, method);
	}
	if (len > 0)
		return receive(h, c, upload, len);
	if (c->upload != INBOX_NONE)
		return send_reply(c, inbox_answer(&h->site->inbox, c->upload, c->body, c->body_len));
	if (c->endpoint == API_NONE)
		return send_document(h->site, c, path);
	if (c->has_result)
		return send_reply(c, api_ballot_reply(c->result));
	if (h->site->gateway == NULL)   /* a reload removed the election after the headers came */
		return send_reply(c, api_refusal(ST_AGAIN));
	if (c->endpoint != API_BALLOT)
		return send_reply(c, api_answer(h->site->gateway, c->endpoint, c->body, c->body_len));
	unlist(h, c);
	h->ballots[h->ballots_len++] = c;
	MHD_suspend_connection(connection);
	return MHD_YES;
}

static void take_ballots(struct http *h, struct peer **peers, size_t len)
{
	struct upload uploads[INTAKE_BATCH_MAX];

	for (size_t i = 0; i < len; i++)
		uploads[i] = (struct upload){ .bytes = peers[i]->body, .len = peers[i]->body_len };
	intake_ballots(h->site->gateway, uploads, len);
	for (size_t i = 0; i < len; i++) {
		peers[i]->result = uploads[i].result;
		peers[i]->has_result = true;
		free_body(h, peers[i]);
		list_last(h, peers[i]);
		MHD_resume_connection(peers[i]->connection);
	}
}

/* Every connection that is suspended for a ballot is resumed before this returns. */
void http_run(struct http *h, const struct http_site *site, uint64_t now_ms)
{
	h->site = site;
	h->now_ms = now_ms;
	(void)MHD_run(h->daemon);
	for (size_t at = 0; at < h->ballots_len; at += INTAKE_BATCH_MAX) {
		size_t left = h->ballots_len - at;

		take_ballots(h, h->ballots + at, left < INTAKE_BATCH_MAX ? left : INTAKE_BATCH_MAX);
	}
	h->has_resumed = h->ballots_len > 0;
	h->ballots_len = 0;
	enforce_deadlines(h);
}

bool http_has_work(const struct http *h)
{
	MHD_UNSIGNED_LONG_LONG wait_ms;

	return h->has_resumed || (MHD_get_timeout(h->daemon, &wait_ms) == MHD_YES && wait_ms == 0);
}

/* --- start and stop -------------------------------------------------------------------------- */

/* Each connection may also have a static file open. */
static size_t connections_allowed(void)
{
	const rlim_t wanted = 2 * (HTTP_CONNECTIONS_MAX + CLOSING_MAX) + OTHER_DESCRIPTORS;
	struct rlimit limit = { 0, 0 };

	if (getrlimit(RLIMIT_NOFILE, &limit) == 0 && limit.rlim_cur < wanted) {
		limit.rlim_cur = limit.rlim_max < wanted ? limit.rlim_max : wanted;
		(void)setrlimit(RLIMIT_NOFILE, &limit);
	}
	if (limit.rlim_cur >= wanted)
		return HTTP_CONNECTIONS_MAX;
	return limit.rlim_cur < 1024 ? 16 : (limit.rlim_cur - OTHER_DESCRIPTORS) / 2 - CLOSING_MAX;
}

static enum status listen_on(struct http *h, const struct addrinfo *where)
{
	unsigned int flags = MHD_USE_EPOLL | MHD_ALLOW_SUSPEND_RESUME |
	                     (where->ai_family == AF_INET6 ? MHD_USE_IPv6 : 0);
	int listener;
	enum status st = listener_open(&listener, where->ai_addr, where->ai_addrlen);

	if (st != ST_OK)
		return st;
	h->daemon = MHD_start_daemon(flags, 0, NULL, NULL, on_request, h,
		MHD_OPTION_LISTEN_SOCKET, listener,
		MHD_OPTION_NOTIFY_CONNECTION, on_connection, h,
		MHD_OPTION_NOTIFY_COMPLETED, on_completed, h,
		MHD_OPTION_CONNECTION_LIMIT, (unsigned int)(h->listed_max + CLOSING_MAX),
		MHD_OPTION_CONNECTION_TIMEOUT, (unsigned int)(HTTP_REQUEST_MS / 1000),
		MHD_OPTION_CONNECTION_MEMORY_LIMIT, (size_t)POOL_BYTES,
		MHD_OPTION_END);
	return h->daemon != NULL ? ST_OK : ST_NO_MEMORY;
}

static enum status start_at(struct http **out, const struct addrinfo *where)
{
	struct http *h = alloc_zero(1, sizeof(*h));
	enum status st;

	if (h == NULL)
		return ST_NO_MEMORY;
	TAILQ_INIT(&h->peers);
	h->listed_max = connections_allowed();
	if ((st = listen_on(h, where)) == ST_OK)
		*out = h;
	else
		free(h);
	return st;
}

enum status http_start_local(struct http **out, const char *path)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	const struct addrinfo where = { .ai_family = AF_UNIX, .ai_addr = (struct sockaddr *)&address,
	                                .ai_addrlen = sizeof(address) };
	struct stat old;
	enum status st;
	mode_t mask;

	*out = NULL;
	if (strlen(path) >= sizeof(address.sun_path))
		return ST_LIMIT;
	memcpy(address.sun_path, path, strlen(path));
	if (lstat(path, &old) == 0 && (S_ISSOCK(old.st_mode) || S_ISLNK(old.st_mode)))
		(void)unlink(path);
	mask = umask(0111);
	st = start_at(out, &where);
	(void)umask(mask);
	return st;
}

enum status http_start(struct http **out, const char *address, uint16_t port)
{
	const struct addrinfo hints = { .ai_flags = AI_NUMERICHOST | AI_NUMERICSERV,
	                                .ai_socktype = SOCK_STREAM };
	struct addrinfo *where = NULL;
	char service[8];
	enum status st;

	*out = NULL;
	(void)snprintf(service, sizeof(service), "%u", port);
	if (getaddrinfo(address, service, &hints, &where) != 0)
		return ST_FORMAT;
	st = start_at(out, where);
	freeaddrinfo(where);
	return st;
}

void http_stop(struct http *h)
{
	if (h == NULL)
		return;
	MHD_stop_daemon(h->daemon);
	free(h);
}

uint16_t http_port(const struct http *h)
{
	return MHD_get_daemon_info(h->daemon, MHD_DAEMON_INFO_BIND_PORT)->port;
}

int http_descriptor(const struct http *h)
{
	return MHD_get_daemon_info(h->daemon, MHD_DAEMON_INFO_EPOLL_FD)->epoll_fd;
}

struct http_figures http_figures(const struct http *h)
{
	struct http_figures figures = h->figures;

	figures.connections = h->listed;
	return figures;
}
