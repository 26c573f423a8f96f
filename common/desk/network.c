/*
 * network.c: finds this machine's IPv4 address by listing its interfaces.  It prefers the one with
 * the default route, and sends no packets.
 */
#include "common/desk/network.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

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

/* Returns 0 for an interface through which no other computer can be expected. */
static int rank_of(const struct ifaddrs *at)
{
	static const char *const FOR_GUESTS[] = { "docker", "br-", "virbr", "lxc", "podman", "vmnet" };

	if (at->ifa_addr == NULL || at->ifa_addr->sa_family != AF_INET ||
	    (at->ifa_flags & IFF_LOOPBACK) != 0 || (at->ifa_flags & IFF_RUNNING) == 0)
		return 0;
	if (has_default_route(at->ifa_name))
		return 2;
	for (size_t i = 0; i < sizeof(FOR_GUESTS) / sizeof(FOR_GUESTS[0]); i++)
		if (strncmp(at->ifa_name, FOR_GUESTS[i], strlen(FOR_GUESTS[i])) == 0)
			return 0;
	return 1;
}

void network_own(char out[static NETWORK_ADDRESS])
{
	struct ifaddrs *all = NULL;
	int best = 0;

	out[0] = '\0';
	if (getifaddrs(&all) != 0)
		return;
	for (const struct ifaddrs *at = all; at != NULL; at = at->ifa_next) {
		const int rank = rank_of(at);
		struct sockaddr_in in;

		if (rank <= best)
			continue;
		memcpy(&in, at->ifa_addr, sizeof(in));
		if (inet_ntop(AF_INET, &in.sin_addr, out, NETWORK_ADDRESS) != NULL)
			best = rank;
	}
	freeifaddrs(all);
}
