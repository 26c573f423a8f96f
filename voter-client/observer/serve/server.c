/*
 * server.c: a static file server, built on libmicrohttpd (server.h).
 */
#include "voter-client/observer/serve/server.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/http/peers.h"
#include "common/http/static_file.h"

#include <errno.h>
#include <fcntl.h>
#include <microhttpd.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { TICK_MS = 1000 };
/* A download keeps its file on the disk even after the file has been replaced. */
enum { DOWNLOAD_MS = 30 * 60 * 1000 };

struct visitor {
	struct peer peer;
	uint64_t until_ms;   /* of its download */
};

struct server {
	int folder[SERVER_FOLDERS_MAX];
	size_t folders;
	struct peers peers;
	uint64_t limited_ms;   /* see limit_downloads */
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

static enum MHD_Result refuse(struct peer *c, unsigned int code, const char *why)
{
	return respond(c->connection, code, peers_constant(why, strlen(why)),
	               "text/plain; charset=utf-8", static_file_strict_policy);
}

static enum MHD_Result begin(void *ctx, struct peer *c, const char *path, const char *method)
{
	(void)ctx;
	(void)path;
	if (strcmp(method, "GET") != 0 && strcmp(method, "HEAD") != 0)
		return refuse(c, MHD_HTTP_METHOD_NOT_ALLOWED, "This place only shows files.\n");
	if (peers_expect_body(c, 0, false) != ST_OK)
		return refuse(c, MHD_HTTP_BAD_REQUEST, "This place only shows files.\n");
	return MHD_YES;
}

static bool open_at_top(struct static_file *out, const struct server *s, const char *path)
{
	for (size_t i = 0; i < s->folders; i++)
		if (static_file_open(out, s->folder[i], path))
			return true;
	return false;
}

/* A meeting's later votes have the routes /vote-NUMBER/NAME (public-page.md 2). All votes share the
 * projector's page and the archives, which are at the top. */
static bool open_route(struct static_file *out, const struct server *s, const char *path)
{
	static const char VOTE[] = "/vote-";
	const size_t prefix = strlen(VOTE);
	const size_t digits = strncmp(path, VOTE, prefix) == 0 ? strspn(path + prefix, "0123456789") :
	                                                         0;
	const char *name;
	char vote[32];
	bool is_open = false;

	if (digits == 0 || digits > 2 || *(name = path + prefix + digits) != '/')
		return open_at_top(out, s, path);
	if (strncmp(name, VOTE, prefix) == 0 || strncmp(name, "/wall.", strlen("/wall.")) == 0)
		return open_at_top(out, s, name);
	(void)snprintf(vote, sizeof(vote), "%.*s", (int)(name - path), path);
	for (size_t i = 0; !is_open && i < s->folders; i++) {
		const int fd = openat(s->folder[i], vote + 1,
		                      O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);

		is_open = fd >= 0 && static_file_open(out, fd, name);
		if (fd >= 0)
			(void)close(fd);
	}
	(void)snprintf(vote, sizeof(vote), "%.*s.kalpis", (int)(name - path), path);
	return is_open || (strcmp(name, "/election.kalpis") == 0 && open_at_top(out, s, vote));
}

static enum MHD_Result answer(void *ctx, struct peer *c, const char *path, const char *method)
{
	const struct server *s = ctx;
	struct MHD_Response *r;
	struct static_file file;

	(void)method;
	if (!open_route(&file, s, path))
		return refuse(c, MHD_HTTP_NOT_FOUND, "There is no such file here.\n");
	if ((r = MHD_create_response_from_fd64(file.size, file.fd)) == NULL)
		(void)close(file.fd);
	c->is_downloading = true;
	((struct visitor *)c)->until_ms = s->peers.now_ms + DOWNLOAD_MS;
	return respond(c->connection, MHD_HTTP_OK, r, file.type, file.policy);
}

/* --- starting and stopping ------------------------------------------------------------------- */

enum status server_start(struct server **out, const char *const *folders, int listener)
{
	struct server *s = alloc_zero(1, sizeof(*s));
	enum status st = ST_OK;

	*out = NULL;
	if (s == NULL)
		return ST_NO_MEMORY;
	while (st == ST_OK && s->folders < SERVER_FOLDERS_MAX && folders[s->folders] != NULL) {
		const int fd = open(folders[s->folders], O_RDONLY | O_DIRECTORY | O_CLOEXEC);

		if (fd < 0)
			st = errno == ENOTDIR ? ST_FORMAT : file_status(errno);
		else
			s->folder[s->folders++] = fd;
	}
	s->peers = (struct peers){ .begin = begin, .answer = answer, .ctx = s,
	                           .peer_size = sizeof(struct visitor) };
	if (st != ST_OK || (st = peers_listen(&s->peers, listener)) != ST_OK) {
		server_stop(s);
		return st;
	}
	*out = s;
	return ST_OK;
}

uint16_t server_port(const struct server *s)
{
	const union MHD_DaemonInfo *info =
		MHD_get_daemon_info(s->peers.daemon, MHD_DAEMON_INFO_BIND_PORT);

	return info == NULL ? 0 : info->port;
}

static void limit_downloads(struct server *s)
{
	if (s->peers.now_ms < s->limited_ms + TICK_MS)
		return;
	s->limited_ms = s->peers.now_ms;
	for (struct peer *c = TAILQ_FIRST(&s->peers.list); c != NULL; c = TAILQ_NEXT(c, link))
		c->is_downloading &= s->peers.now_ms < ((const struct visitor *)c)->until_ms;
}

void server_run(struct server *s, int stop)
{
	struct pollfd fds[] = { { .fd = stop, .events = POLLIN },
	                        { .fd = peers_descriptor(&s->peers), .events = POLLIN } };

	while (fds[0].revents == 0) {
		(void)poll(fds, 2, peers_has_work(&s->peers) ? 0 : s->peers.listed > 0 ? TICK_MS : -1);
		peers_run(&s->peers, clock_mono_ms());
		limit_downloads(s);
	}
}

void server_stop(struct server *s)
{
	if (s == NULL)
		return;
	peers_stop(&s->peers);
	for (size_t i = 0; i < s->folders; i++)
		(void)close(s->folder[i]);
	free(s);
}
