/*
 * address_filter.c: tells public unicast addresses from those that IANA reserves for special
 * purposes.  IPv4 addresses are compared in their IPv4-mapped IPv6 form.
 */
#include "common/base/address_filter.h"

#include <arpa/inet.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { ADDRESS_BYTES = 16, MAPPED_BYTES = 12, ENTRY_BYTES = 256 };

static const char SEPARATORS[] = ", \t", DIGITS[] = "0123456789";
static const char NAME_CHARACTERS[] =
	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-.";
static const uint8_t MAPPED[MAPPED_BYTES] = { [10] = 0xff, [11] = 0xff };
static const uint8_t NAT64[MAPPED_BYTES] = { 0x00, 0x64, 0xff, 0x9b };

static const char UNICAST[] = "0.0.0.0/0 2000::/3";
/* The IPv6 networks include Teredo and 6to4, which can carry a private IPv4 address. */
static const char SPECIAL[] =
	"0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 169.254.0.0/16 172.16.0.0/12 192.0.0.0/24 "
	"192.0.2.0/24 192.88.99.0/24 192.168.0.0/16 198.18.0.0/15 198.51.100.0/24 203.0.113.0/24 "
	"224.0.0.0/3 2001::/23 2001:db8::/32 2002::/16 3fff::/20";

struct network {
	uint8_t bytes[ADDRESS_BYTES];
	unsigned long bits;
};

/* Copies the next entry of *list and advances past it.  An overlong entry becomes empty.  Returns
 * false at the end of the list. */
static bool next_entry(char out[static ENTRY_BYTES], const char **list)
{
	const char *entry = *list + strspn(*list, SEPARATORS);
	const size_t len = strcspn(entry, SEPARATORS);

	(void)snprintf(out, ENTRY_BYTES, "%.*s", len < ENTRY_BYTES ? (int)len : 0, entry);
	*list = entry + len;
	return len > 0;
}

static bool parse_network(struct network *out, const char *entry)
{
	const size_t len = strcspn(entry, "/");
	const char *bits = entry + len + 1;
	char address[ENTRY_BYTES];
	unsigned long skipped = 0;

	(void)snprintf(address, sizeof(address), "%.*s", (int)len, entry);
	memcpy(out->bytes, MAPPED, MAPPED_BYTES);
	if (inet_pton(AF_INET, address, out->bytes + MAPPED_BYTES) == 1)
		skipped = 8ul * MAPPED_BYTES;
	else if (inet_pton(AF_INET6, address, out->bytes) != 1)
		return false;
	out->bits = 8ul * ADDRESS_BYTES;
	if (entry[len] == '\0')
		return true;
	if (bits[0] == '\0' || strlen(bits) > 3 || bits[strspn(bits, DIGITS)] != '\0')
		return false;
	out->bits = skipped + strtoul(bits, NULL, 10);
	return out->bits <= 8ul * ADDRESS_BYTES;
}

/* A text of digits and dots is a mistyped address, not a name. */
static bool is_name(const char *entry)
{
	return entry[strspn(entry, NAME_CHARACTERS)] == '\0' &&
	       entry[strspn(entry, "0123456789.")] != '\0';
}

static bool contains(const struct network *n, const uint8_t address[static ADDRESS_BYTES])
{
	for (unsigned long i = 0; i < n->bits; i++)
		if (((n->bytes[i / 8] ^ address[i / 8]) & (0x80u >> i % 8)) != 0)
			return false;
	return true;
}

static bool is_listed(const char *list, const char *host,
                      const uint8_t address[static ADDRESS_BYTES])
{
	char entry[ENTRY_BYTES];
	struct network n;

	while (next_entry(entry, &list))
		if (parse_network(&n, entry) ? contains(&n, address) :
		    host != NULL && is_name(entry) && strcasecmp(entry, host) == 0)
			return true;
	return false;
}

bool address_filter_allows(const char *exceptions, const char *host,
                           const struct sockaddr *address)
{
	const void *any = address;
	uint8_t bytes[ADDRESS_BYTES];

	memcpy(bytes, MAPPED, MAPPED_BYTES);
	if (address->sa_family == AF_INET)
		memcpy(bytes + MAPPED_BYTES, &((const struct sockaddr_in *)any)->sin_addr, 4);
	else if (address->sa_family == AF_INET6)
		memcpy(bytes, &((const struct sockaddr_in6 *)any)->sin6_addr, ADDRESS_BYTES);
	else
		return false;
	if (memcmp(bytes, NAT64, MAPPED_BYTES) == 0)   /* reaches the IPv4 address at its end */
		memcpy(bytes, MAPPED, MAPPED_BYTES);
	return is_listed(exceptions, host, bytes) ||
	       (is_listed(UNICAST, NULL, bytes) && !is_listed(SPECIAL, NULL, bytes));
}

bool address_filter_is_valid(const char *exceptions)
{
	char entry[ENTRY_BYTES];
	struct network n;

	while (next_entry(entry, &exceptions))
		if (!parse_network(&n, entry) && !is_name(entry))
			return false;
	return true;
}
