/*
 * probe.c: tests the ports of the trustees' nodes before any node can run (exchange.h).
 *
 * A trustee's exchange process listens on its node's ports, and closes each connection at once.
 * The test shows only that a port is open.  That the host is the right one follows from the
 * authenticated exchange with the same address.
 */
#include "tally-server/join/exchange/exchange.h"

#include "common/base/thread.h"
#include "common/net/lookup.h"
#include "common/net/ports.h"

#include <arpa/inet.h>
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { CONNECT_MS = 3000, BACKLOG = SLOTS, PORT_TEXT = 8 };

/* Removes the brackets of an IPv6 address, and resolves the host. */
static size_t resolve(struct lookup_result out[static LOOKUP_MAX], const char *host,
                      unsigned int port)
{
	char bare[ADDRESS_HOST_MAX + 1], number[PORT_TEXT];
	const char *from = host + (host[0] == '[');

	(void)snprintf(bare, sizeof(bare), "%.*s", (int)strcspn(from, "]"), from);
	(void)snprintf(number, sizeof(number), "%u", port);
	return lookup_name(out, bare, number);
}

const char *probe_interface(const struct address *own)
{
	const char *loopback = ports_loopback(own->host);

	return loopback != NULL ? loopback : "*";
}

/* --- listening ------------------------------------------------------------------------------- */

static int listen_at(const char *host, unsigned int port)
{
	struct lookup_result at[LOOKUP_MAX];
	const int yes = 1;
	int fd;

	if (resolve(at, host, port) == 0 ||
	    (fd = socket(at[0].addr.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0)) < 0)
		return -1;
	if (setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof(yes)) == 0 &&
	    bind(fd, (const struct sockaddr *)&at[0].addr, at[0].len) == 0 && listen(fd, BACKLOG) == 0)
		return fd;
	(void)close(fd);
	return -1;
}

static struct pollfd listeners[ADDRESS_PORTS];

/* Ends when the listeners are shut down. */
static void *accept_all(void *unused)
{
	for (bool listens = true; listens && poll(listeners, ADDRESS_PORTS, -1) >= 0;) {
		for (size_t i = 0; i < ADDRESS_PORTS; i++) {
			const int fd = (listeners[i].revents & POLLIN) == 0 ? -1 :
			               accept4(listeners[i].fd, NULL, NULL, SOCK_CLOEXEC);

			if (fd >= 0)
				(void)close(fd);
			listens = listens && (listeners[i].revents & (POLLHUP | POLLERR)) == 0;
		}
		(void)usleep(1000);   /* bounds the cost of a flood */
	}
	return unused;
}

static void *shut_down_later(void *argument)
{
	struct exchange *x = argument;

	(void)pthread_mutex_lock(&x->mutex);
	while (x->plan.tests_ports)
		(void)pthread_cond_wait(&x->changed, &x->mutex);
	(void)pthread_mutex_unlock(&x->mutex);
	for (size_t i = 0; i < ADDRESS_PORTS; i++)
		(void)shutdown(listeners[i].fd, SHUT_RDWR);
	return NULL;
}

enum status probe_start_listening(struct exchange *x)
{
	const struct address *own = &x->member.address;
	const char *loopback = ports_loopback(own->host);
	pthread_t thread;
	enum status st;

	if (!slot_is_trustee(x->member.slot) || !x->plan.tests_ports)
		return ST_OK;
	for (unsigned int i = 0; i < ADDRESS_PORTS; i++) {
		int fd = listen_at(loopback != NULL ? loopback : "::", own->base + i);

		if (fd < 0 && loopback == NULL)   /* this computer may lack IPv6 */
			fd = listen_at("0.0.0.0", own->base + i);
		listeners[i] = (struct pollfd){ .fd = fd, .events = POLLIN };
		if (fd < 0)
			return ST_EXISTS;
	}
	st = thread_start(&thread, accept_all, NULL);
	return st == ST_OK ? thread_start(&thread, shut_down_later, x) : st;
}

/* --- connecting ------------------------------------------------------------------------------ */

static bool connects(const struct lookup_result *to)
{
	const int fd = socket(to->addr.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	socklen_t len = sizeof(int);
	int error = -1;

	if (fd < 0)
		return false;
	if ((connect(fd, (const struct sockaddr *)&to->addr, to->len) != 0 && errno != EINPROGRESS) ||
	    poll(&(struct pollfd){ .fd = fd, .events = POLLOUT }, 1, CONNECT_MS) != 1 ||
	    getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &len) != 0)
		error = -1;
	(void)close(fd);
	return error == 0;
}

static bool is_open(const struct address *node, unsigned int port)
{
	struct lookup_result found[LOOKUP_MAX];
	const size_t count = resolve(found, node->host, port);

	for (size_t i = 0; i < count; i++)
		if (connects(&found[i]))
			return true;
	return false;
}

bool probe_is_listening(const struct address *node)
{
	return is_open(node, address_port_read(node));
}

bool probe_node(const struct address *node, unsigned int from, unsigned int to)
{
	if (!is_open(node, address_port_kiosk(node)) || !probe_is_listening(node))
		return false;
	/* Of two nodes, the one with the higher number connects (address.h). */
	return !slot_is_trustee(from) || from < to ||
	       (is_open(node, address_port_peer(node, from - 1, ADDRESS_FAST)) &&
	        is_open(node, address_port_peer(node, from - 1, ADDRESS_BULK)));
}

/* Connecting a datagram socket chooses the route, but sends nothing. */
void probe_own_host(char out[static ADDRESS_HOST_MAX + 1], const struct address *to)
{
	struct lookup_result found[LOOKUP_MAX], own = { .len = sizeof(own.addr) };
	const size_t count = resolve(found, to->host, to->base);

	out[0] = '\0';
	for (size_t i = 0; i < count && out[0] == '\0'; i++) {
		const int fd = socket(found[i].addr.ss_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);

		if (fd < 0)
			continue;
		if (connect(fd, (const struct sockaddr *)&found[i].addr, found[i].len) == 0 &&
		    getsockname(fd, (struct sockaddr *)&own.addr, &own.len) == 0)
			(void)ports_host_of(out, &own);   /* out stays empty on failure */
		(void)close(fd);
	}
}
