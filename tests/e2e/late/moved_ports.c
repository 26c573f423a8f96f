/*
 * moved_ports.c: moves blocks of 32 ports, for processes that are started with LD_PRELOAD.
 *
 * A stored election's manifest fixes the ports of its nodes, and another election on this machine
 * may be using them.  With MOVED_PORTS="8440:12000 20000:13024", bind and connect use port 12000
 * for 8440, 12001 for 8441, and so on.
 */
#undef _GNU_SOURCE   /* with it, bind and connect are declared with a transparent union */
#define _DEFAULT_SOURCE   /* NOLINT(bugprone-reserved-identifier,cert-dcl*): a feature test macro */

#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { BLOCK_PORTS = 32 };

static uint16_t port_move(uint16_t port)
{
	char *rest = getenv("MOVED_PORTS");

	while (rest != NULL && strchr(rest, ':') != NULL) {
		const unsigned long from = strtoul(rest, &rest, 10), to = strtoul(rest + 1, &rest, 10);

		if (port >= from && port < from + BLOCK_PORTS)
			return (uint16_t)(to + port - from);
	}
	return port;
}

static int call_moved(long call, int fd, const struct sockaddr *address, socklen_t len)
{
	struct sockaddr_in moved;

	if (len < sizeof(moved) || address->sa_family != AF_INET)
		return (int)syscall(call, fd, address, len);
	memcpy(&moved, address, sizeof(moved));
	moved.sin_port = htons(port_move(ntohs(moved.sin_port)));
	return (int)syscall(call, fd, &moved, sizeof(moved));
}

int bind(int fd, const struct sockaddr *address, socklen_t len)
{
	return call_moved(SYS_bind, fd, address, len);
}

int connect(int fd, const struct sockaddr *address, socklen_t len)
{
	return call_moved(SYS_connect, fd, address, len);
}
