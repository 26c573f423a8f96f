/*
 * invite.h: the organiser's list of invitations, one for each slot.  Replacing an invitation also
 * removes whoever joined with the old one.
 */
#ifndef KALPIS_JOIN_INVITE_H
#define KALPIS_JOIN_INVITE_H

#include "tally-server/join/plan.h"

enum { INVITE_USUAL_MINUTES = 7 * 24 * 60, INVITE_PAIRED_MINUTES = 2 };

struct invitations {
	struct {
		uint8_t secret[INVITATION_SECRET_BYTES];
		uint64_t expires_s;              /* 0: none */
	} slot[SLOTS];
};

void invite_load(struct invitations *out, const struct member *m);
/* Makes a new invitation for the slot. */
MUST_USE enum status invite_renew(const struct member *m, unsigned int slot, uint64_t minutes,
                                  struct fault *fault);
/* Replaces the slot's invitation with a secret that pairing has just handed over, and returns once
 * the service accepts it. */
MUST_USE enum status invite_replace_by_pairing(const struct member *m, unsigned int slot,
                                               const uint8_t secret[static INVITATION_SECRET_BYTES],
                                               struct fault *fault);
/* Writes "" for a secret of invite_replace_by_pairing, which no screen may show. */
void invite_format(char out[static INVITATION_TEXT], const struct invitations *all,
                   const struct member *m, unsigned int slot);
/* Uses the slot's invitation for a member on the organiser's own computer. */
MUST_USE enum status invite_claim(const struct member *organiser, const struct member *m,
                                  struct fault *fault);
bool invite_is_used(const struct member *organiser, unsigned int slot);
/* Has this member used its slot's current invitation?  The roster shows that only later. */
bool invite_is_claimed(const struct member *organiser, const struct member *m);
/* Has the organiser made a new invitation for this member's slot since it joined? */
bool invite_is_replaced(const struct member *organiser, const struct member *m);
/* Fills in the plan's invitations, and the keys of those who have used them.  Slots without an
 * invitation keep their keys: a replacement computer has none of the old invitations. */
void invite_plan(struct open_invitation out[static SLOTS], struct roster *joined,
                 const struct member *m);

#endif
