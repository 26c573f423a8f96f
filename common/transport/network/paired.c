/*
 * paired.c: keeps the digest of the last secret that pairing has handed over for each slot
 * (paired.h).
 */
#include "common/transport/network/paired.h"

#include <string.h>

#define PAIRED "paired-%u"

enum status paired_note(const struct member *m, unsigned int slot, const uint8_t digest[static 32])
{
	return member_update(member_path(m, PAIRED, slot).text, digest, 32);
}

bool paired_is_secret(const struct member *m, unsigned int slot, const uint8_t digest[static 32])
{
	uint8_t noted[32];

	return member_read(noted, sizeof(noted), member_path(m, PAIRED, slot).text) &&
	       memcmp(noted, digest, sizeof(noted)) == 0;
}

bool paired_is_computer(const struct member *m, const struct roster *r, unsigned int slot)
{
	struct claim claim;

	return member_read(&claim, sizeof(claim), member_path(m, MEMBER_CLAIM, slot).text) &&
	       paired_is_secret(m, slot, claim.digest) &&
	       memcmp(&claim.keys, &r->slot[slot], sizeof(claim.keys)) == 0;
}
