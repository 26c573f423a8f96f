/*
 * network.h: finds the address at which other machines on the local network can reach this one.
 */
#ifndef KALPIS_DESK_NETWORK_H
#define KALPIS_DESK_NETWORK_H

enum { NETWORK_ADDRESS = 16 };   /* size of the longest IPv4 address, including the NUL */

/* Writes this machine's first active non-loopback IPv4 address, or "" if it has none. */
void network_own(char out[static NETWORK_ADDRESS]);

#endif
