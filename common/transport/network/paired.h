/*
 * paired.h: which computers the organiser has let in by pairing, with a secret that no screen has
 * shown (docs/spec/join.md, "Pairing").  Nobody else can have used such an invitation, so these
 * computers need no check number.
 */
#ifndef KALPIS_NETWORK_PAIRED_H
#define KALPIS_NETWORK_PAIRED_H

#include "common/transport/network/member.h"

/* Who has used an invitation: the content of MEMBER_CLAIM. */
struct claim {
	uint8_t digest[32]; /* of its secret */
	struct member_keys keys;
};

/* In each of these, m is the organiser, and `digest` is that of an invitation's secret. */
MUST_USE enum status paired_note(const struct member *m, unsigned int slot,
                                 const uint8_t digest[static 32]);
bool paired_is_secret(const struct member *m, unsigned int slot, const uint8_t digest[static 32]);
/* Has the computer with the roster's keys for this slot joined with such a secret? */
bool paired_is_computer(const struct member *m, const struct roster *r, unsigned int slot);

#endif
