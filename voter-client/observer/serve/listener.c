/*
 * listener.c: creates, binds and listens on a TCP socket.
 */
#include "voter-client/observer/serve/listener.h"

#include "common/base/file.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <netinet/ip.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { BACKLOG = 4096, SEND_BYTES = 64 << 10, RECEIVE_BYTES = 8 << 10 };

enum status listener_open(int *out, const struct sockaddr *address, socklen_t len)
{
	const int on = 1;
	const int fd = socket(address->sa_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	enum status st;

	*out = -1;
	if (fd < 0)
		return file_status(errno);
	if (setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on)) == 0 &&
	    (address->sa_family != AF_INET6 ||
	     setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &on, sizeof(on)) == 0) &&
	    bind(fd, address, len) == 0 && listen(fd, BACKLOG) == 0) {
		*out = fd;
		return ST_OK;
	}
	st = errno == EADDRINUSE ? ST_EXISTS :
	     errno == EADDRNOTAVAIL ? ST_NOT_FOUND : file_status(errno);
	(void)close(fd);
	return st;
}

enum status listener_open_at(int *out, const char *host, uint16_t port)
{
	struct sockaddr_in v4 = { .sin_family = AF_INET, .sin_port = htons(port) };
	struct sockaddr_in6 v6 = { .sin6_family = AF_INET6, .sin6_port = htons(port) };
	const size_t len = strcspn(host, "]");
	char inner[INET6_ADDRSTRLEN];

	if (inet_pton(AF_INET, host, &v4.sin_addr) == 1)
		return listener_open(out, (const struct sockaddr *)&v4, sizeof(v4));
	if (host[0] != '[' || len > sizeof(inner))
		return ST_NOT_FOUND;
	(void)snprintf(inner, sizeof(inner), "%.*s", (int)len - 1, host + 1);
	return inet_pton(AF_INET6, inner, &v6.sin6_addr) == 1 ?
	           listener_open(out, (const struct sockaddr *)&v6, sizeof(v6)) :
	           ST_NOT_FOUND;
}

/* Accepted sockets inherit these options. One that does not fit the socket's family just fails. */
void listener_yield(int listener)
{
	const int class = IPTOS_CLASS_CS1, send = SEND_BYTES, receive = RECEIVE_BYTES;

	(void)setsockopt(listener, IPPROTO_IP, IP_TOS, &class, sizeof(class));
	(void)setsockopt(listener, IPPROTO_IPV6, IPV6_TCLASS, &class, sizeof(class));
	(void)setsockopt(listener, SOL_SOCKET, SO_SNDBUF, &send, sizeof(send));
	(void)setsockopt(listener, SOL_SOCKET, SO_RCVBUF, &receive, sizeof(receive));
}
