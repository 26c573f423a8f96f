/*
 * socket.c: the ABCI server socket. Each connection has one open request at a time.
 *
 * A connection is not read while its request is open, because the request points into its input
 * buffer. A hang-up is still detected.
 *
 * Invariant: each connection has at most one open request and one unsent response.
 */
#include "tally-server/engine/comet/socket.h"

#include "common/base/alloc.h"
#include "common/base/log.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

enum {
	CONNECTIONS_MAX = 8,          /* CometBFT's four, and four of a dead predecessor */
	NAME_BYTES = 32,
	FIRST_BYTES = 4096,           /* initial buffer size, enough for most messages */
	EVENT_LISTENER = CONNECTIONS_MAX,
	EVENT_MORE
};

struct buffer {
	uint8_t *at;
	size_t cap;
	size_t len;
};

struct connection {
	uint64_t id;                  /* 0: free */
	int fd;
	struct buffer in;             /* a request, and any bytes after it */
	struct buffer out;
	size_t out_done;
	size_t open_bytes;            /* length of the open request, or 0 */
	enum abci_kind open_kind;
	bool is_last;                 /* close the connection once out is written */
};

struct socket_server {
	int epoll;
	int listener;
	int more;                     /* eventfd: buffered requests may be waiting */
	int folder;
	char name[NAME_BYTES];
	uint64_t ids;
	size_t turn;                  /* round robin: the connection to check first */
	struct connection connection[CONNECTIONS_MAX];
};

/* --- connections ------------------------------------------------------------------------------ */

static void end(struct connection *c)
{
	(void)close(c->fd);
	free(c->in.at);
	free(c->out.at);
	*c = (struct connection){ .fd = -1 };
}

static void end_bad(struct connection *c, enum status why)
{
	LOG_EVENT(LOG_LEVEL_ERROR, "engine-cut", LOG_STATUS(why));
	end(c);
}

static bool is_writing(const struct connection *c)
{
	return c->out_done < c->out.len;
}

/* Set the connection's epoll events. epoll always reports a hang-up. */
static void wait_for(struct socket_server *s, struct connection *c, int how)
{
	struct epoll_event ev = { .data = { .u64 = (uint64_t)(c - s->connection) } };

	if (is_writing(c))
		ev.events = EPOLLOUT;
	else if (c->open_bytes == 0)
		ev.events = EPOLLIN;
	if (epoll_ctl(s->epoll, how, c->fd, &ev) != 0)
		end_bad(c, ST_IO);
}

static bool make_room(struct buffer *b, size_t cap)
{
	uint8_t *at;

	if (cap <= b->cap)
		return true;
	if ((at = realloc(b->at, cap)) == NULL)
		return false;
	b->at = at;
	b->cap = cap;
	return true;
}

static void accept_connection(struct socket_server *s)
{
	int fd = accept4(s->listener, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);

	if (fd < 0)
		return;
	for (size_t i = 0; i < CONNECTIONS_MAX; i++) {
		struct connection *c = &s->connection[i];

		if (c->id != 0)
			continue;
		*c = (struct connection){ .id = ++s->ids, .fd = fd };
		if (make_room(&c->in, FIRST_BYTES))
			wait_for(s, c, EPOLL_CTL_ADD);
		else
			end_bad(c, ST_NO_MEMORY);
		return;
	}
	(void)close(fd);   /* no free slot */
}

static void read_some(struct connection *c)
{
	ssize_t n;

	if (c->in.len == c->in.cap)
		return;   /* the buffered requests must be handled first */
	n = recv(c->fd, c->in.at + c->in.len, c->in.cap - c->in.len, 0);
	if (n > 0)
		c->in.len += (size_t)n;
	else if (n == 0 || (errno != EAGAIN && errno != EINTR))
		end(c);
}

static void write_some(struct connection *c)
{
	while (is_writing(c)) {
		ssize_t n = send(c->fd, c->out.at + c->out_done, c->out.len - c->out_done,
		                 MSG_NOSIGNAL);

		if (n < 0 && errno == EINTR)
			continue;
		if (n < 0 && errno == EAGAIN)
			return;
		if (n < 0) {
			end(c);
			return;
		}
		c->out_done += (size_t)n;
	}
	c->out.len = c->out_done = 0;
	if (c->is_last)
		end(c);
}

/* --- requests and answers --------------------------------------------------------------------- */

static void drop_request(struct connection *c, size_t len)
{
	memmove(c->in.at, c->in.at + len, c->in.len - len);
	c->in.len -= len;
	c->open_bytes = 0;
}

/* Send the response to the first buffered request. The response may point into that request. */
static void answer(struct socket_server *s, struct connection *c, const struct abci_response *r,
                   size_t request_bytes)
{
	/* Upper bound: two bytes per transaction result, and 256 for the fixed-size fields. */
	size_t most = r->tx.len + r->text.len + r->app_hash.len + 2 * (size_t)r->txs + 256 +
	              (r->error != NULL ? strlen(r->error) : 0);
	enum status st = most <= ABCI_RESPONSE_BYTES_MAX ? ST_OK : ST_LIMIT;

	if (st == ST_OK && !make_room(&c->out, most))
		st = ST_NO_MEMORY;
	if (st == ST_OK)
		st = abci_response_write(c->out.at, c->out.cap, &c->out.len, r);
	if (st != ST_OK) {
		end_bad(c, st);
		return;
	}
	c->is_last = r->error != NULL;
	drop_request(c, request_bytes);
	write_some(c);
	if (c->id != 0)
		wait_for(s, c, EPOLL_CTL_MOD);
}

/* Decode the connection's next request, or ST_AGAIN if it is incomplete. *bytes is its length. */
static enum status find_request(struct connection *c, struct abci_request *out, size_t *bytes)
{
	size_t used, len;
	enum status st;

	st = abci_length_read(c->in.at, c->in.len, &used, &len, ABCI_REQUEST_BYTES_MAX);
	if (st != ST_OK)
		return st;
	*bytes = used + len;
	if (!make_room(&c->in, *bytes))
		return ST_NO_MEMORY;
	return c->in.len < *bytes ? ST_AGAIN : abci_request_read(out, c->in.at + used, len);
}

/* Return the connection's next request for the application, or ST_NOT_FOUND. */
static enum status next_request(struct socket_server *s, struct connection *c,
                                struct socket_call *out)
{
	size_t bytes = 0;

	while (c->id != 0 && c->open_bytes == 0 && !is_writing(c)) {
		struct abci_request *r = &out->request;
		enum status st = find_request(c, r, &bytes);

		if (st == ST_AGAIN)
			break;
		if (st != ST_OK) {
			end_bad(c, st);
		} else if (r->kind == ABCI_ECHO || r->kind == ABCI_FLUSH) {
			answer(s, c, &(struct abci_response){ .kind = r->kind, .text = r->text }, bytes);
		} else {
			out->from = c->id;
			c->open_bytes = bytes;
			c->open_kind = r->kind;
			wait_for(s, c, EPOLL_CTL_MOD);
			return c->id != 0 ? ST_OK : ST_NOT_FOUND;
		}
	}
	return ST_NOT_FOUND;
}

static void signal_pending(const struct socket_server *s)
{
	(void)eventfd_write(s->more, 1);   /* can fail only if it is already readable */
}

static void poll_events(struct socket_server *s)
{
	struct epoll_event events[CONNECTIONS_MAX + 2];
	int n = epoll_wait(s->epoll, events, CONNECTIONS_MAX + 2, 0);
	bool has_caller = false;
	eventfd_t skip;

	for (int i = 0; i < n; i++) {
		struct connection *c = &s->connection[events[i].data.u64 % CONNECTIONS_MAX];

		if (events[i].data.u64 == EVENT_LISTENER) {
			has_caller = true;
		} else if (events[i].data.u64 == EVENT_MORE) {
			(void)eventfd_read(s->more, &skip);
		} else if ((events[i].events & EPOLLIN) != 0 && c->open_bytes == 0) {
			read_some(c);
		} else if ((events[i].events & EPOLLOUT) != 0) {
			write_some(c);
			if (c->id != 0)
				wait_for(s, c, EPOLL_CTL_MOD);
		} else {
			end(c);
		}
	}
	/* Accept last, because closed connections have freed their slots. */
	if (has_caller)
		accept_connection(s);
}

enum status socket_next(struct socket_server *s, struct socket_call *out)
{
	poll_events(s);
	for (size_t i = 0; i < CONNECTIONS_MAX; i++) {
		size_t at = (s->turn + i) % CONNECTIONS_MAX;

		if (next_request(s, &s->connection[at], out) != ST_OK)
			continue;
		s->turn = at + 1;
		signal_pending(s);
		return ST_OK;
	}
	return ST_NOT_FOUND;
}

enum status socket_answer(struct socket_server *s, uint64_t from,
                          const struct abci_response *response)
{
	for (size_t i = 0; i < CONNECTIONS_MAX; i++) {
		struct connection *c = &s->connection[i];

		if (c->id != from || c->open_bytes == 0)
			continue;
		assert(response->error != NULL || response->kind == c->open_kind);
		answer(s, c, response, c->open_bytes);
		signal_pending(s);
		return ST_OK;
	}
	return ST_NOT_FOUND;
}

/* --- opening and closing ---------------------------------------------------------------------- */

static bool watch(struct socket_server *s, int fd, uint64_t what)
{
	struct epoll_event ev = { .events = EPOLLIN, .data = { .u64 = what } };

	return epoll_ctl(s->epoll, EPOLL_CTL_ADD, fd, &ev) == 0;
}

/* The mode is set between bind and listen, when nobody can connect yet. */
static bool start_listening(struct socket_server *s)
{
	struct sockaddr_un un = { .sun_family = AF_UNIX };
	int len = snprintf(un.sun_path, sizeof(un.sun_path), "/proc/self/fd/%d/%s", s->folder,
	                   s->name);

	if (len < 0 || (size_t)len >= sizeof(un.sun_path))
		return false;
	if (unlinkat(s->folder, s->name, 0) != 0 && errno != ENOENT)
		return false;
	return bind(s->listener, (const struct sockaddr *)&un, sizeof(un)) == 0 &&
	       fchmodat(s->folder, s->name, 0600, 0) == 0 &&
	       listen(s->listener, CONNECTIONS_MAX) == 0;
}

static bool open_all(struct socket_server *s, int folder)
{
	s->folder = fcntl(folder, F_DUPFD_CLOEXEC, 0);
	s->epoll = epoll_create1(EPOLL_CLOEXEC);
	s->more = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	s->listener = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	return s->folder >= 0 && s->epoll >= 0 && s->more >= 0 && s->listener >= 0 &&
	       start_listening(s) && watch(s, s->listener, EVENT_LISTENER) &&
	       watch(s, s->more, EVENT_MORE);
}

enum status socket_open(struct socket_server **out, int folder, const char *name,
                        struct fault *fault)
{
	struct socket_server *s = alloc_zero(1, sizeof(*s));
	int len;

	*out = NULL;
	if (s == NULL)
		return fault_set(fault, ST_NO_MEMORY, "no memory to start with");
	s->epoll = s->more = s->listener = s->folder = -1;
	len = snprintf(s->name, sizeof(s->name), "%s", name);
	assert(len > 0 && (size_t)len < sizeof(s->name));
	if (!open_all(s, folder)) {
		(void)fault_set(fault, ST_IO, "cannot listen at %s in the data folder: %s", name,
		                strerror(errno));
		fault_why(fault, "CometBFT, which orders what the nodes do, asks this node there.");
		fault_next(fault, "See that the folder belongs to the user who runs the node.");
		socket_close(s);
		return ST_IO;
	}
	*out = s;
	return ST_OK;
}

void socket_hang_up(struct socket_server *s)
{
	for (size_t i = 0; i < CONNECTIONS_MAX; i++)
		if (s->connection[i].id != 0)
			end(&s->connection[i]);
}

void socket_close(struct socket_server *s)
{
	int fds[4];

	if (s == NULL)
		return;
	socket_hang_up(s);
	if (s->listener >= 0 && s->folder >= 0)
		(void)unlinkat(s->folder, s->name, 0);
	memcpy(fds, (const int[]){ s->epoll, s->more, s->listener, s->folder }, sizeof(fds));
	for (size_t i = 0; i < 4; i++)
		if (fds[i] >= 0)
			(void)close(fds[i]);
	free(s);
}

int socket_fd(const struct socket_server *s)
{
	return s->epoll;
}
