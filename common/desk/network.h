/*
 * network.h: finds the addresses at which other machines can reach this one.
 */
#ifndef KALPIS_DESK_NETWORK_H
#define KALPIS_DESK_NETWORK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
	NETWORK_ADDRESS = 16, /* size of the longest IPv4 address, including the NUL */
	NETWORK_HOST = 48,    /* the same for an IPv6 address in brackets */
	NETWORK_INTERFACES = 8
};

struct network_interface {
	char host[NETWORK_HOST]; /* an IPv6 address is in brackets */
	unsigned int index;
	bool has_broadcast; /* a VPN has none */
	uint32_t broadcast; /* for an IPv4 address, in network byte order */
	int rank;
};

/* Lists the active interfaces through which other computers can be expected, each with its IPv4
 * address or else a routable IPv6 one.  IPv4 comes first, beginning with the default route. */
size_t network_list(struct network_interface out[static NETWORK_INTERFACES]);
/* Writes the first IPv4 address of that list, or "" if there is none. */
void network_own(char out[static NETWORK_ADDRESS]);
/* Does an active interface have this address? */
bool network_has(const char *host);
/* Is this an IPv4 address, or an IPv6 address in brackets? */
bool network_is_numeric(const char *host);

#endif
