/*
 * lookup.c: resolves host names in a helper process.  Each request carries its own reply socket.  A
 * name is looked up by a child of the helper, so one slow lookup does not delay the others.
 */
#include "common/net/lookup.h"

#include "common/base/sandbox.h"
#include "common/wire/address.h"

#include <libgen.h>
#include <limits.h>
#include <netdb.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/prctl.h>
#include <sys/uio.h>
#include <unistd.h>

enum { HELPER_SOCKET = 3 };

struct request {
	char host[ADDRESS_HOST_MAX + 1];
	char port[8];
	int answer;           /* the reply socket; filled in by the helper */
};

/* A control message buffer for passing one file descriptor. */
union control {
	struct cmsghdr head;
	char bytes[CMSG_SPACE(sizeof(int))];
};

static int helper = -1;   /* socket to the helper; set once, before threads start */

static size_t resolve(struct lookup_result out[static LOOKUP_MAX], const char *host,
                      const char *port, int flags)
{
	struct addrinfo hints = { .ai_family = AF_UNSPEC, .ai_socktype = SOCK_STREAM,
	                          .ai_flags = AI_NUMERICSERV | flags };
	struct addrinfo *list = NULL;
	size_t count = 0;

	if (getaddrinfo(host, port, &hints, &list) != 0)
		return 0;
	for (struct addrinfo *a = list; a != NULL && count < LOOKUP_MAX; a = a->ai_next) {
		if (a->ai_addrlen > sizeof(out[count].addr))
			continue;
		memset(&out[count], 0, sizeof(out[count]));
		memcpy(&out[count].addr, a->ai_addr, a->ai_addrlen);
		out[count++].len = a->ai_addrlen;
	}
	freeaddrinfo(list);
	return count;
}

enum { MOVED_LINE_BYTES = 2 * ADDRESS_TEXT_MAX + 8 };

/* Returns `host`, or the new one inside `line`. */
static const char *moved_host(char line[static MOVED_LINE_BYTES], const char *host,
                              unsigned long port)
{
	const char *path = getenv(LOOKUP_MOVED);
	const size_t len = strlen(host);
	FILE *f = path == NULL ? NULL : fopen(path, "re");
	char *rest;

	while (f != NULL && fgets(line, MOVED_LINE_BYTES, f) != NULL)
		if (strncmp(line, host, len) == 0 && line[len] == ' ' &&
		    port - strtoul(line + len, &rest, 10) < ADDRESS_PORTS) {
			rest[strcspn(rest, "\r\n")] = '\0';
			host = rest + strspn(rest, " ");
			break;
		}
	if (f != NULL)
		(void)fclose(f);
	return host;
}

void lookup_follow_move(struct address *node)
{
	char line[MOVED_LINE_BYTES];
	const char *host = moved_host(line, node->host, node->base);

	if (host != node->host && strlen(host) < sizeof(node->host))
		memcpy(node->host, host, strlen(host) + 1);
}

static size_t resolve_moved(struct lookup_result out[static LOOKUP_MAX], const char *host,
                            const char *port)
{
	char line[MOVED_LINE_BYTES];

	return resolve(out, moved_host(line, host, strtoul(port, NULL, 10)), port, 0);
}

/* --- the helper process ---------------------------------------------------------------------- */

static const char *const WRITABLE[] = { "/dev/null", NULL };

static bool is_confined(enum status st)
{
	return st == ST_OK || st == ST_NOT_FOUND; /* the kernel may lack Landlock */
}

/* Avahi and the like answer these names, through a Unix socket. */
static bool is_local_name(const char *host)
{
	const char *last = strrchr(host, '.');

	return last == NULL || strcasecmp(last, ".local") == 0 || strcasecmp(last, ".") == 0;
}

/* The child reads what DNS servers send, so it gets only the files that the resolver has now. */
static bool confine_child(const char *host)
{
	static const char *const READABLE[] = { "/usr",
		                                    "/lib",
		                                    "/lib64",
		                                    "/etc/resolv.conf",
		                                    "/etc/hosts",
		                                    "/etc/host.conf",
		                                    "/etc/gai.conf",
		                                    "/etc/ld.so.cache",
		                                    "/etc/nsswitch.conf",
		                                    "/etc/mdns.allow",
		                                    NULL };

	return (is_local_name(host) || sandbox_protect_account() == ST_OK) &&
	       is_confined(sandbox_child(WRITABLE, READABLE, true));
}

/* A failure is ignored: the requester may have gone. */
static void reply(const struct request *q, const struct lookup_result *found, size_t count)
{
	(void)send(q->answer, found, count * sizeof(found[0]), MSG_NOSIGNAL);
}

/* Without a child, the requester finds the socket closed, and gets no address. */
static void answer(const struct request *q)
{
	char line[MOVED_LINE_BYTES];
	const char *host = moved_host(line, q->host, strtoul(q->port, NULL, 10));
	struct lookup_result found[LOOKUP_MAX];
	const size_t count = lookup_number(found, host, q->port);

	if (count > 0) {
		reply(q, found, count);
	} else if (fork() == 0) {
		(void)close(HELPER_SOCKET);
		if (prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && confine_child(host))
			reply(q, found, resolve(found, host, q->port, 0));
		_exit(0);
	}
	(void)close(q->answer);
}

/* These files are replaced while the helper runs, so it needs their folders. */
static bool confine_helper(void)
{
	char resolver[PATH_MAX], moved[PATH_MAX] = "";
	const char *const readable[] = {
		"/usr",
		"/lib",
		"/lib64",
		"/etc",
		"/run/systemd/resolve",
		"/run/resolvconf",
		"/run/NetworkManager",
		realpath("/etc/resolv.conf", resolver) != NULL ? dirname(resolver) : "/etc",
		getenv(LOOKUP_MOVED) != NULL &&
				snprintf(moved, sizeof(moved), "%s", getenv(LOOKUP_MOVED)) < PATH_MAX ?
			dirname(moved) :
			NULL,
		NULL
	};

	return is_confined(sandbox_child(WRITABLE, readable, true));
}

/* Receives the next request.  Returns false if the parent has exited or the request is
 * malformed. */
static bool take_request(struct request *q)
{
	union control control = { .bytes = { 0 } };
	struct iovec bytes = { q, sizeof(*q) };
	struct msghdr m = { .msg_iov = &bytes, .msg_iovlen = 1, .msg_control = control.bytes,
	                    .msg_controllen = sizeof(control.bytes) };
	const struct cmsghdr *head;

	if (recvmsg(HELPER_SOCKET, &m, MSG_CMSG_CLOEXEC) != sizeof(*q) ||
	    (head = CMSG_FIRSTHDR(&m)) == NULL || head->cmsg_type != SCM_RIGHTS ||
	    head->cmsg_len != CMSG_LEN(sizeof(int)))
		return false;
	memcpy(&q->answer, CMSG_DATA(head), sizeof(int));
	q->host[sizeof(q->host) - 1] = '\0';
	q->port[sizeof(q->port) - 1] = '\0';
	return true;
}

__attribute__((noreturn))
static void run_helper(int from)
{
	static const int stopping[] = { SIGTERM, SIGINT, SIGHUP };   /* ignored: the helper exits when
	                                                              * its parent does */
	const struct sigaction ignore = { .sa_handler = SIG_IGN };
	struct request q;

	for (size_t i = 0; i < sizeof(stopping) / sizeof(stopping[0]); i++)
		(void)sigaction(stopping[i], &ignore, NULL);
	(void)sigaction(SIGCHLD, &ignore, NULL); /* so that no child needs to be reaped */
	(void)prctl(PR_SET_NAME, "tally-lookup");
	if ((from != HELPER_SOCKET && dup2(from, HELPER_SOCKET) < 0) ||
	    close_range(HELPER_SOCKET + 1, ~0u, 0) != 0 || !confine_helper())
		_exit(1);
	while (take_request(&q))
		answer(&q);
	_exit(0);
}

enum status lookup_start(void)
{
	int pair[2];
	pid_t pid;

	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, pair) != 0)
		return ST_IO;
	if ((pid = fork()) == 0)
		run_helper(pair[1]);
	(void)close(pair[1]);
	if (pid < 0) {
		(void)close(pair[0]);
		return ST_IO;
	}
	helper = pair[0];
	return ST_OK;
}

/* --- the client side ------------------------------------------------------------------------- */

/* Sends a request, passing the socket `to` for the reply. */
static bool ask(const char *host, const char *port, int to)
{
	union control control = { .bytes = { 0 } };
	struct request q = { .answer = -1 };
	struct iovec bytes = { &q, sizeof(q) };
	struct msghdr m = { .msg_iov = &bytes, .msg_iovlen = 1, .msg_control = control.bytes,
	                    .msg_controllen = sizeof(control.bytes) };

	(void)snprintf(q.host, sizeof(q.host), "%s", host);
	(void)snprintf(q.port, sizeof(q.port), "%s", port);
	control.head = (struct cmsghdr){ .cmsg_len = CMSG_LEN(sizeof(int)), .cmsg_level = SOL_SOCKET,
	                                .cmsg_type = SCM_RIGHTS };
	memcpy(CMSG_DATA(&control.head), &to, sizeof(int));
	return sendmsg(helper, &m, MSG_NOSIGNAL) == sizeof(q);
}

size_t lookup_name(struct lookup_result out[static LOOKUP_MAX], const char *host, const char *port)
{
	int pair[2];
	bool is_asked;
	ssize_t got;

	if (helper < 0 || socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, pair) != 0)
		return resolve_moved(out, host, port);
	is_asked = ask(host, port, pair[1]);
	(void)close(pair[1]);
	got = is_asked ? recv(pair[0], out, LOOKUP_MAX * sizeof(out[0]), 0) : 0;
	(void)close(pair[0]);
	if (!is_asked)
		return resolve_moved(out, host, port);   /* the helper has exited */
	return got > 0 ? (size_t)got / sizeof(out[0]) : 0;
}

size_t lookup_number(struct lookup_result out[static LOOKUP_MAX], const char *host,
                     const char *port)
{
	return resolve(out, host, port, AI_NUMERICHOST);
}
