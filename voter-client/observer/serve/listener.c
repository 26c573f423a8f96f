/*
 * listener.c: creates, binds and listens on a TCP socket.
 */
#include "voter-client/observer/serve/listener.h"

#include "common/base/file.h"

#include <errno.h>
#include <netinet/in.h>
#include <unistd.h>

enum { BACKLOG = 4096 };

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
	st = errno == EADDRINUSE ? ST_EXISTS : file_status(errno);
	(void)close(fd);
	return st;
}
