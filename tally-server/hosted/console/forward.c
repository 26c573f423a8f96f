/*
 * forward.c: passes HTTP requests to the supervisor process as envelopes (common/http/envelope.h),
 * and sends its answers back to the clients.
 */
#include "tally-server/hosted/console/forward.h"

#include "common/base/clock.h"
#include "common/http/unix_socket.h"
#include "common/words/words.h"

#include <arpa/inet.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

enum { THREADS_MAX = 256, STACK_BYTES = 1 << 20, ANSWER_MS = 330000, HEADER_BYTES = 256 };

static const char POLICY[] = "default-src 'none'; frame-ancestors 'none'";

static const char *header(const struct peer *c, const char *name)
{
	const char *value = MHD_lookup_connection_value(c->connection, MHD_HEADER_KIND, name);

	return value == NULL ? "" : value;
}

const char *forward_language(const struct peer *c)
{
	for (const char *at = header(c, "Accept-Language"); *(at += strspn(at, ", ")) != '\0';
	     at += strcspn(at, ",")) {
		const size_t len = strcspn(at, "-;, ");
		const char *tag;

		for (size_t i = 0; (tag = words_language(i)) != NULL; i++)
			if (strlen(tag) == len && strncasecmp(at, tag, len) == 0)
				return tag;
	}
	return "en";
}

/* The proxy puts the client's address last in X-Forwarded-For; the client chooses the rest. */
void forward_client(char out[static FORWARD_CLIENT_BYTES], const struct peer *c)
{
	const char *clients = header(c, "X-Forwarded-For"), *comma = strrchr(clients, ',');
	const char *last = comma == NULL ? clients : comma + 1;
	struct in6_addr address;

	(void)snprintf(out, FORWARD_CLIENT_BYTES, "%s", last + strspn(last, " \t"));
	if (inet_pton(AF_INET6, out, &address) != 1 || IN6_IS_ADDR_V4MAPPED(&address))
		return;
	memset(address.s6_addr + sizeof(address) / 2, 0, sizeof(address) / 2);
	(void)inet_ntop(AF_INET6, &address, out, FORWARD_CLIENT_BYTES);
}

/* --- responses ------------------------------------------------------------------------------- */

/* Sends e as the HTTP response, and frees e. libmicrohttpd rejects header values with line
 * breaks. */
static enum MHD_Result respond(struct peer *c, struct envelope *e)
{
	const unsigned int status = (unsigned int)envelope_number(e, "status");
	const char *type = envelope_text(e, "type"), *name = envelope_text(e, "filename");
	struct MHD_Response *response =
		MHD_create_response_from_buffer(e->len, e->body, MHD_RESPMEM_MUST_FREE);
	char tag[HEADER_BYTES], disposition[HEADER_BYTES];
	const struct peers_header headers[] = {
		{ "ETag", envelope_number(e, "revision") > 0 ? tag : NULL },
		{ "Content-Disposition", name[0] != '\0' ? disposition : NULL },
		{ "WWW-Authenticate", status == MHD_HTTP_UNAUTHORIZED ? "Bearer" : NULL },
		{ "Allow", status == MHD_HTTP_METHOD_NOT_ALLOWED ? envelope_text(e, "allow") : NULL },
	};
	enum MHD_Result result;

	(void)snprintf(tag, sizeof(tag), "\"%llu\"",
	               (unsigned long long)envelope_number(e, "revision"));
	(void)snprintf(disposition, sizeof(disposition), "attachment; filename=\"%.*s\"",
	               (int)strcspn(name, "\"\\"), name);
	if (response != NULL)
		e->body = NULL;
	for (size_t i = 0; response != NULL && i < sizeof(headers) / sizeof(headers[0]); i++)
		if (headers[i].value != NULL)
			(void)MHD_add_response_header(response, headers[i].name, headers[i].value);
	c->is_downloading = true;
	result = peers_respond(c, status, response, type[0] == '\0' ? NULL : type, POLICY,
	                       (struct peers_header){ 0 });
	envelope_free(e);
	return result;
}

enum MHD_Result forward_refuse(struct peer *c, unsigned int status, const char *code,
                               const char *what, const char *next)
{
	struct envelope e = { 0 };

	(void)envelope_refuse(&e, status, code, what, next, NULL);
	return respond(c, &e);
}

static enum MHD_Result refuse_unavailable(struct peer *c)
{
	const char *language = forward_language(c);

	return forward_refuse(c, MHD_HTTP_SERVICE_UNAVAILABLE, "unavailable",
	                      words_in(language, "The server is busy or restarting."),
	                      words_in(language, "Try again in a minute."));
}

/* --- requests -------------------------------------------------------------------------------- */

/* Adds a query argument to the JSON object in ctx. If it is not valid text, frees the object and
 * sets it to NULL. */
static enum MHD_Result add_argument(void *ctx, enum MHD_ValueKind kind, const char *key,
                                    const char *value)
{
	json_t **query = ctx;

	(void)kind;
	if (json_object_set_new(*query, key, json_string(value == NULL ? "" : value)) == 0)
		return MHD_YES;
	json_decref(*query);
	*query = NULL;
	return MHD_NO;
}

/* Builds the envelope's JSON head, or returns NULL if part of the request is not UTF-8. */
static json_t *make_head(const struct peer *c, const char *path, const char *method)
{
	char client[FORWARD_CLIENT_BYTES];
	json_t *query = json_object();

	forward_client(client, c);
	(void)MHD_get_connection_values(c->connection, MHD_GET_ARGUMENT_KIND, add_argument, &query);
	return json_pack("{ss ss so ss ss ss ss}", "method", method, "path", path, "query", query,
	                 "authorization", header(c, "Authorization"), "if_match", header(c, "If-Match"),
	                 "language", forward_language(c), "client", client);
}

static void *run_exchange(void *ctx)
{
	struct exchange *x = ctx;
	const uint64_t deadline = clock_mono_ms() + ANSWER_MS;
	int fd;

	if (unix_socket_connect(&fd, x->forward->supervisor) == ST_OK) {
		if (envelope_write(&x->request, fd, deadline) != ST_OK ||
		    envelope_read(&x->response, fd, ENVELOPE_BODY_BYTES, deadline) != ST_OK)
			envelope_free(&x->response);
		(void)close(fd);
	}
	/* This write cannot block: the pipe can hold one pointer from every thread. */
	if (write(x->forward->done[1], (void *)&ctx, sizeof(ctx)) != sizeof(ctx))
		abort();
	return NULL;
}

static bool start_thread(struct exchange *x)
{
	pthread_attr_t attributes;
	pthread_t thread;
	bool is_started;

	if (pthread_attr_init(&attributes) != 0)
		return false;
	is_started = pthread_attr_setdetachstate(&attributes, PTHREAD_CREATE_DETACHED) == 0 &&
	             pthread_attr_setstacksize(&attributes, STACK_BYTES) == 0 &&
	             pthread_create(&thread, &attributes, run_exchange, x) == 0;
	(void)pthread_attr_destroy(&attributes);
	return is_started;
}

enum MHD_Result forward_answer(const struct forward *f, struct exchange *x, const char *path,
                               const char *method)
{
	struct peer *c = &x->peer;

	x->forward = f;
	x->request = (struct envelope){ make_head(c, path, method), c->body, c->body_len };
	if (x->request.head == NULL)
		return forward_refuse(c, MHD_HTTP_BAD_REQUEST, "malformed",
		                      words_in(forward_language(c), "The request is malformed."), NULL);
	if (f->peers->suspended >= THREADS_MAX || !start_thread(x)) {
		json_decref(x->request.head);
		return refuse_unavailable(c);
	}
	peers_suspend(f->peers, c);
	return MHD_YES;
}

/* The response is queued before the connection resumes, so that libmicrohttpd frees the response in
 * any case. */
void forward_collect(const struct forward *f)
{
	struct exchange *x;
	void *address;
	uint64_t status;

	if (read(f->done[0], (void *)&address, sizeof(address)) != sizeof(address))
		return;
	x = address;
	json_decref(x->request.head);
	status = envelope_number(&x->response, "status");
	if (status < MHD_HTTP_OK || status > MHD_HTTP_GATEWAY_TIMEOUT ||
	    respond(&x->peer, &x->response) != MHD_YES)
		(void)refuse_unavailable(&x->peer);
	envelope_free(&x->response);
	peers_resume(f->peers, &x->peer);
}
