/*
 * broadcast.c: sends and receives datagrams (datagram.h).  IPv6 has no broadcast, so it uses the
 * group of all nodes on the link.
 */
#include "tally-server/join/nearby/datagram.h"

#include "common/desk/network.h"

#include <netinet/in.h>
#include <poll.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

static const int YES = 1, NO = 0;

static int listen_at(const struct sockaddr *at, socklen_t len)
{
	const int fd = socket(at->sa_family, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

	if (fd < 0)
		return -1;
	if (setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &YES, sizeof(YES)) == 0 &&
	    (at->sa_family != AF_INET6 ||
	     setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &NO, sizeof(NO)) == 0) &&
	    bind(fd, at, len) == 0)
		return fd;
	(void)close(fd);
	return -1;
}

int broadcast_listen(void)
{
	const struct sockaddr_in6 both = { .sin6_family = AF_INET6, .sin6_port = htons(DATAGRAM_PORT) };
	const struct sockaddr_in ipv4 = { .sin_family = AF_INET, .sin_port = htons(DATAGRAM_PORT) };
	const int fd = listen_at((const struct sockaddr *)&both, sizeof(both));

	return fd >= 0 ? fd : listen_at((const struct sockaddr *)&ipv4, sizeof(ipv4));
}

bool broadcast_receive(struct datagram *out, int fd, int timeout_ms)
{
	uint8_t bytes[DATAGRAM_BYTES];
	ssize_t len;

	return poll(&(struct pollfd){ .fd = fd, .events = POLLIN }, 1, timeout_ms) == 1 &&
	       (len = recv(fd, bytes, sizeof(bytes), 0)) > 0 &&
	       datagram_read(out, bytes, (size_t)len) == ST_OK;
}

static void send_on(const struct network_interface *on, const uint8_t *bytes, size_t len)
{
	const struct sockaddr_in6 all_nodes = {
		.sin6_family = AF_INET6,
		.sin6_port = htons(DATAGRAM_PORT),
		.sin6_addr.s6_addr = { 0xff, 0x02, [15] = 1 },
		.sin6_scope_id = on->index,
	};
	const struct sockaddr_in subnet = {
		.sin_family = AF_INET,
		.sin_port = htons(DATAGRAM_PORT),
		.sin_addr.s_addr = on->broadcast,
	};
	const bool is_ipv6 = on->host[0] == '[';
	const int fd = socket(is_ipv6 ? AF_INET6 : AF_INET, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC,
	                      0);

	if (fd < 0)
		return;
	if (is_ipv6)
		(void)sendto(fd, bytes, len, 0, (const struct sockaddr *)&all_nodes, sizeof(all_nodes));
	else if (setsockopt(fd, SOL_SOCKET, SO_BROADCAST, &YES, sizeof(YES)) == 0)
		(void)sendto(fd, bytes, len, 0, (const struct sockaddr *)&subnet, sizeof(subnet));
	(void)close(fd);
}

void broadcast_send(struct datagram d, const uint8_t workflow_id[static WORKFLOW_ID_BYTES])
{
	struct network_interface all[NETWORK_INTERFACES];
	const size_t count = network_list_both(all);
	uint8_t bytes[DATAGRAM_BYTES];

	for (const struct network_interface *on = all; on < all + count; on++) {
		if (!on->has_broadcast)
			continue;
		memcpy(d.address.host, on->host, sizeof(on->host));
		datagram_tag(d.tag, &d, workflow_id);
		send_on(on, bytes, datagram_write(bytes, &d));
	}
}
