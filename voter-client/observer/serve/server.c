/*
 * server.c: a static file server on loopback, built on libmicrohttpd (server.h).
 */
#include "voter-client/observer/serve/server.h"

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/http/static_file.h"
#include "voter-client/observer/serve/listener.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <microhttpd.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { CONNECTIONS_MAX = 64, IDLE_S = 30 };

struct server {
	int folder;
	struct MHD_Daemon *daemon;
};

static enum MHD_Result respond(struct MHD_Connection *c, unsigned int code, struct MHD_Response *r,
                               const char *type, const char *policy)
{
	enum MHD_Result sent = MHD_NO;

	if (r == NULL)
		return MHD_NO;
	if (MHD_add_response_header(r, "Content-Type", type) == MHD_YES &&
	    MHD_add_response_header(r, "Content-Security-Policy", policy) == MHD_YES &&
	    MHD_add_response_header(r, "X-Content-Type-Options", "nosniff") == MHD_YES &&
	    MHD_add_response_header(r, "Referrer-Policy", "no-referrer") == MHD_YES &&
	    MHD_add_response_header(r, "Cache-Control", "no-cache, no-transform") == MHD_YES)
		sent = MHD_queue_response(c, code, r);
	MHD_destroy_response(r);
	return sent;
}

static enum MHD_Result refuse(struct MHD_Connection *c, unsigned int code, const char *why)
{
	return respond(c, code, MHD_create_response_from_buffer(strlen(why), (void *)(uintptr_t)why,
	               MHD_RESPMEM_PERSISTENT), "text/plain; charset=utf-8", static_file_strict_policy);
}

static enum MHD_Result answer(void *ctx, struct MHD_Connection *c, const char *url,
                              const char *method, const char *version, const char *upload,
                              size_t *upload_len, void **state)
{
	const struct server *s = ctx;
	struct static_file file;

	(void)version;
	(void)upload;
	(void)upload_len;
	(void)state;
	if (strcmp(method, "GET") != 0 && strcmp(method, "HEAD") != 0)
		return refuse(c, MHD_HTTP_METHOD_NOT_ALLOWED, "This place only shows files.\n");
	if (!static_file_open(&file, s->folder, url))
		return refuse(c, MHD_HTTP_NOT_FOUND, "There is no such file here.\n");
	return respond(c, MHD_HTTP_OK, MHD_create_response_from_fd64(file.size, file.fd), file.type,
	               file.policy);
}

/* --- starting and stopping ------------------------------------------------------------------- */

enum status server_listen(int *listener, uint16_t port)
{
	const struct sockaddr_in here = { .sin_family = AF_INET, .sin_port = htons(port),
	                                  .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };

	return listener_open(listener, (const struct sockaddr *)&here, sizeof(here));
}

enum status server_start(struct server **out, const char *folder, int listener)
{
	struct server *s = alloc_zero(1, sizeof(*s));
	enum status st = ST_OK;

	*out = NULL;
	if (s == NULL)
		return ST_NO_MEMORY;
	s->folder = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (s->folder < 0)
		st = errno == ENOTDIR ? ST_FORMAT : file_status(errno);
	if (st == ST_OK) {
		s->daemon = MHD_start_daemon(MHD_USE_AUTO_INTERNAL_THREAD, 0, NULL, NULL, answer, s,
		                             MHD_OPTION_LISTEN_SOCKET, listener,
		                             MHD_OPTION_CONNECTION_LIMIT, (unsigned int)CONNECTIONS_MAX,
		                             MHD_OPTION_CONNECTION_TIMEOUT, (unsigned int)IDLE_S,
		                             MHD_OPTION_END);
		if (s->daemon == NULL)
			st = ST_NO_MEMORY;
	}
	if (st != ST_OK) {
		server_stop(s);
		return st;
	}
	*out = s;
	return ST_OK;
}

uint16_t server_port(const struct server *s)
{
	const union MHD_DaemonInfo *info = MHD_get_daemon_info(s->daemon, MHD_DAEMON_INFO_BIND_PORT);

	return info == NULL ? 0 : info->port;
}

void server_stop(struct server *s)
{
	if (s == NULL)
		return;
	if (s->daemon != NULL)
		MHD_stop_daemon(s->daemon);
	if (s->folder >= 0)
		(void)close(s->folder);
	free(s);
}
