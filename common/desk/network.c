/*
 * network.c: lists this machine's interfaces (network.h).  It sends no packets.
 */
#include "common/desk/network.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <stdio.h>
#include <string.h>

enum { RANK_LINK_LOCAL = 1, RANK_IPV6, RANK_IPV4, RANK_DEFAULT_ROUTE };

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

/* A computer gives itself such an address while no router answers, and may then keep it. */
static bool is_link_local(const char *host)
{
	return strncmp(host, "169.254.", strlen("169.254.")) == 0;
}

/* Docker names its further bridges "br-" and twelve hexadecimal digits. */
static bool is_for_guests(const char *interface)
{
	static const char *const NAMES[] = { "docker", "virbr", "lxc", "podman", "vmnet", "vboxnet" };

	for (size_t i = 0; i < sizeof(NAMES) / sizeof(NAMES[0]); i++)
		if (strncmp(interface, NAMES[i], strlen(NAMES[i])) == 0)
			return true;
	return strncmp(interface, "br-", 3) == 0 && strspn(interface + 3, "0123456789abcdef") == 12;
}

/* Returns 0 for an address at which no other computer can be expected. */
static int rank_of(const struct ifaddrs *at, const char *host)
{
	const bool is_ipv4 = at->ifa_addr->sa_family == AF_INET;

	if ((at->ifa_flags & IFF_LOOPBACK) != 0)
		return 0;
	if (is_ipv4 && !is_link_local(host) && has_default_route(at->ifa_name))
		return RANK_DEFAULT_ROUTE;
	if (is_for_guests(at->ifa_name))
		return 0;
	return is_link_local(host) ? RANK_LINK_LOCAL : is_ipv4 ? RANK_IPV4 : RANK_IPV6;
}

static bool describe(struct network_interface *out, const struct ifaddrs *at)
{
	struct sockaddr_in own, mask;

	*out = (struct network_interface){ .has_broadcast = (at->ifa_flags & IFF_BROADCAST) != 0 };
	if (!format(out->host, at) || (out->rank = rank_of(at, out->host)) == 0)
		return false;
	if (at->ifa_addr->sa_family == AF_INET && at->ifa_netmask != NULL) {
		memcpy(&own, at->ifa_addr, sizeof(own));
		memcpy(&mask, at->ifa_netmask, sizeof(mask));
		out->broadcast = own.sin_addr.s_addr | ~mask.sin_addr.s_addr;
		out->mask = mask.sin_addr.s_addr;
	}
	out->index = if_nametoindex(at->ifa_name);
	return true;
}

static size_t list(struct network_interface out[static NETWORK_INTERFACES], bool has_both)
{
	struct ifaddrs *all = NULL;
	size_t count = 0;

	if (getifaddrs(&all) != 0)
		return 0;
	for (int rank = RANK_DEFAULT_ROUTE; rank > 0; rank--)
		for (const struct ifaddrs *at = all; at != NULL && count < NETWORK_INTERFACES;
		     at = at->ifa_next) {
			bool is_next = describe(&out[count], at) && out[count].rank == rank;

			for (size_t i = 0; i < count && rank == RANK_IPV6; i++)
				is_next &= out[i].index != out[count].index ||
				           (has_both && out[i].rank != RANK_IPV6);
			count += is_next;
		}
	freeifaddrs(all);
	return count;
}

size_t network_list(struct network_interface out[static NETWORK_INTERFACES])
{
	return list(out, false);
}

size_t network_list_both(struct network_interface out[static NETWORK_INTERFACES])
{
	return list(out, true);
}

void network_own(char out[static NETWORK_ADDRESS])
{
	struct network_interface all[NETWORK_INTERFACES];

	out[0] = '\0';
	for (size_t i = network_list(all); i-- > 0;)
		if (all[i].rank != RANK_IPV6)
			(void)snprintf(out, NETWORK_ADDRESS, "%.*s", NETWORK_ADDRESS - 1, all[i].host);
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

int network_nearness(const char *host)
{
	struct network_interface all[NETWORK_INTERFACES];
	const size_t count = network_list_both(all);
	struct in_addr number;
	const bool is_ipv4 = inet_pton(AF_INET, host, &number) == 1;

	for (const struct network_interface *own = all; own < all + count; own++)
		if (is_ipv4 ? own->rank != RANK_IPV6 && (number.s_addr | ~own->mask) == own->broadcast :
		              own->rank == RANK_IPV6)
			return own->rank;
	return 0;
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
