/*
 * network.c: lists this machine's interfaces (network.h).  It sends no packets.
 */
#include "common/desk/network.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <stdio.h>
#include <string.h>

enum { RANK_IPV6 = 1, RANK_IPV4, RANK_DEFAULT_ROUTE };

/* Each line of the table begins with an interface, a tab, and a destination in hexadecimal. */
static bool has_default_route(const char *interface)
{
	char line[256], wanted[IF_NAMESIZE + sizeof("\t00000000\t")];
	FILE *table = fopen("/proc/net/route", "re");
	bool is_found = false;

	if (table == NULL)
		return false;
	(void)snprintf(wanted, sizeof(wanted), "%.*s\t00000000\t", IF_NAMESIZE, interface);
	while (!is_found && fgets(line, sizeof(line), table) != NULL)
		is_found = strncmp(line, wanted, strlen(wanted)) == 0;
	(void)fclose(table);
	return is_found;
}

/* Returns false unless the interface is active, and this address of it is routable. */
static bool format(char out[static NETWORK_HOST], const struct ifaddrs *at)
{
	char text[INET6_ADDRSTRLEN];
	struct sockaddr_in6 in6;
	struct sockaddr_in in;

	if (at->ifa_addr == NULL || (at->ifa_flags & IFF_RUNNING) == 0)
		return false;
	if (at->ifa_addr->sa_family == AF_INET) {
		memcpy(&in, at->ifa_addr, sizeof(in));
		return inet_ntop(AF_INET, &in.sin_addr, out, NETWORK_HOST) != NULL;
	}
	if (at->ifa_addr->sa_family != AF_INET6)
		return false;
	memcpy(&in6, at->ifa_addr, sizeof(in6));
	return !IN6_IS_ADDR_LINKLOCAL(&in6.sin6_addr) &&
	       inet_ntop(AF_INET6, &in6.sin6_addr, text, sizeof(text)) != NULL &&
	       snprintf(out, NETWORK_HOST, "[%s]", text) > 0;
}

/* Returns 0 for an interface through which no other computer can be expected. */
static int rank_of(const struct ifaddrs *at)
{
	static const char *const FOR_GUESTS[] = { "docker", "br-", "virbr", "lxc", "podman", "vmnet" };
	const bool is_ipv4 = at->ifa_addr->sa_family == AF_INET;

	if ((at->ifa_flags & IFF_LOOPBACK) != 0)
		return 0;
	if (is_ipv4 && has_default_route(at->ifa_name))
		return RANK_DEFAULT_ROUTE;
	for (size_t i = 0; i < sizeof(FOR_GUESTS) / sizeof(FOR_GUESTS[0]); i++)
		if (strncmp(at->ifa_name, FOR_GUESTS[i], strlen(FOR_GUESTS[i])) == 0)
			return 0;
	return is_ipv4 ? RANK_IPV4 : RANK_IPV6;
}

static bool describe(struct network_interface *out, const struct ifaddrs *at)
{
	struct sockaddr_in own, mask;

	*out = (struct network_interface){ .has_broadcast = (at->ifa_flags & IFF_BROADCAST) != 0 };
	if (!format(out->host, at) || (out->rank = rank_of(at)) == 0)
		return false;
	if (at->ifa_addr->sa_family == AF_INET && at->ifa_netmask != NULL) {
		memcpy(&own, at->ifa_addr, sizeof(own));
		memcpy(&mask, at->ifa_netmask, sizeof(mask));
		out->broadcast = own.sin_addr.s_addr | ~mask.sin_addr.s_addr;
	}
	out->index = if_nametoindex(at->ifa_name);
	return true;
}

size_t network_list(struct network_interface out[static NETWORK_INTERFACES])
{
	struct ifaddrs *all = NULL;
	size_t count = 0;

	if (getifaddrs(&all) != 0)
		return 0;
	for (int rank = RANK_DEFAULT_ROUTE; rank > 0; rank--)
		for (const struct ifaddrs *at = all; at != NULL && count < NETWORK_INTERFACES;
		     at = at->ifa_next) {
			bool is_next = describe(&out[count], at) && out[count].rank == rank;

			for (size_t i = 0; i < count; i++)
				is_next &= out[i].index != out[count].index;
			count += is_next;
		}
	freeifaddrs(all);
	return count;
}

void network_own(char out[static NETWORK_ADDRESS])
{
	struct network_interface all[NETWORK_INTERFACES];

	out[0] = '\0';
	if (network_list(all) > 0 && all[0].rank >= RANK_IPV4)
		(void)snprintf(out, NETWORK_ADDRESS, "%.*s", NETWORK_ADDRESS - 1, all[0].host);
}

bool network_has(const char *host)
{
	struct ifaddrs *all = NULL;
	char own[NETWORK_HOST];
	bool has = false;

	if (getifaddrs(&all) != 0)
		return false;
	for (const struct ifaddrs *at = all; at != NULL && !has; at = at->ifa_next)
		has = format(own, at) && strcmp(own, host) == 0;
	freeifaddrs(all);
	return has;
}

bool network_is_numeric(const char *host)
{
	const size_t len = strlen(host);
	char bare[NETWORK_HOST];
	struct in6_addr number;

	if (host[0] != '[')
		return inet_pton(AF_INET, host, &number) == 1;
	if (len >= sizeof(bare) || host[len - 1] != ']')
		return false;
	(void)snprintf(bare, sizeof(bare), "%.*s", (int)len - 2, host + 1);
	return inet_pton(AF_INET6, bare, &number) == 1;
}
