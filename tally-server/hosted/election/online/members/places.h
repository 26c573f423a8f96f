/*
 * places.h: finds the members' places on the roll, and changes many places at once.
 */
#ifndef KALPIS_HOST_ONLINE_MEMBERS_PLACES_H
#define KALPIS_HOST_ONLINE_MEMBERS_PLACES_H

#include "common/office/draft.h"
#include "tally-server/hosted/election/online/online.h"

/* Allocates an array with each member's index on the roll, or ROLL_NONE. A member added late is
 * looked up by their stored card, which fails once places_change has replaced its key. The caller
 * frees *out, also after a failure. */
MUST_USE enum status places_find(uint32_t **out, const struct online *o, size_t count,
                                 struct fault *fault);
/* Offers the changes as one transaction, and reads the chain again.  ST_OK does not mean that they
 * were made, because a ballot may have come first: look at the roll. */
MUST_USE enum status places_change(struct online *o, struct draft_place *changes, size_t count,
                                   enum card_reason reason, struct fault *fault);

/* Notes that a member was removed whose code had reached nobody. */
MUST_USE enum status places_note_removal(const struct election_dir *dir, struct fault *fault);
/* Takes those members off the roll, if the manifest allows it (protocol.md 7.24, 7.25). */
online_step step_removals;

#endif
