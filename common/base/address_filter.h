/*
 * address_filter.h: keeps connections to hosts that somebody else named away from this machine and
 * its private network (docs/spec/auto-trustee.md §7).
 *
 * `exceptions` is the operator's list, separated by commas or spaces; it may be empty.  An entry is
 * an address ("10.0.0.7", "::1"), a network ("10.0.0.0/24"), or a host name, which allows every
 * address that this name resolves to.
 */
#ifndef KALPIS_BASE_ADDRESS_FILTER_H
#define KALPIS_BASE_ADDRESS_FILTER_H

#include <stdbool.h>
#include <sys/socket.h>

/* While this environment variable is set, even to "", common/net/ connects only to addresses that
 * address_filter_allows accepts.  Its value is the list of exceptions. */
#define ADDRESS_FILTER_VARIABLE "KALPIS_ADDRESS_FILTER"

/* True if `address`, to which `host` resolved, is a public unicast address or an exception.  Call
 * it with the address that is then passed to connect.  host may be NULL. */
bool address_filter_allows(const char *exceptions, const char *host,
                           const struct sockaddr *address);
/* True if every entry of the list is well-formed.  A malformed entry allows nothing. */
bool address_filter_is_valid(const char *exceptions);

#endif
