/*
 * network.c: finds this machine's IPv4 address by listing its interfaces.  It sends no packets.
 */
#include "common/desk/network.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <stddef.h>
#include <string.h>

void network_own(char out[static NETWORK_ADDRESS])
{
	struct ifaddrs *all = NULL;

	out[0] = '\0';
	if (getifaddrs(&all) != 0)
		return;
	for (const struct ifaddrs *at = all; at != NULL && out[0] == '\0'; at = at->ifa_next) {
		struct sockaddr_in in;

		if (at->ifa_addr == NULL || at->ifa_addr->sa_family != AF_INET ||
		    (at->ifa_flags & IFF_LOOPBACK) != 0 || (at->ifa_flags & IFF_UP) == 0)
			continue;
		memcpy(&in, at->ifa_addr, sizeof(in));
		if (inet_ntop(AF_INET, &in.sin_addr, out, NETWORK_ADDRESS) == NULL)
			out[0] = '\0';
	}
	freeifaddrs(all);
}
