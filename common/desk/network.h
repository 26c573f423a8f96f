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
	uint32_t broadcast, mask; /* for an IPv4 address, in network byte order */
	int rank;
};

/* Lists the addresses at which other computers can be expected: every IPv4 address, beginning with
 * those of the default route, and one routable IPv6 address of each interface that has no other.
 * Addresses in 169.254/16 come last. */
size_t network_list(struct network_interface out[static NETWORK_INTERFACES]);
/* The same, with an IPv6 address also of the interfaces that have IPv4. */
size_t network_list_both(struct network_interface out[static NETWORK_INTERFACES]);
/* Writes the first IPv4 address of that list, or "" if there is none. */
void network_own(char out[static NETWORK_ADDRESS]);
/* Does an active interface have this address? */
bool network_has(const char *host);
/* For choosing among another computer's numeric addresses: the greater, the better.  0 means that
 * this computer has no address on that IPv4 network, or no routable one of IPv6. */
int network_nearness(const char *host);
/* Is this an IPv4 address, or an IPv6 address in brackets? */
bool network_is_numeric(const char *host);

#endif
