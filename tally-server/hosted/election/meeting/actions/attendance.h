/*
 * attendance.h: who is present, and who holds whose proxy.  Cards count from 0.
 *
 * Invariants: a member who holds a proxy is present in person. A card whose proxy has ended or has
 * been passed on is replaced before it votes on another question.
 */
#ifndef KALPIS_HOST_MEETING_ACTIONS_ATTENDANCE_H
#define KALPIS_HOST_MEETING_ACTIONS_ATTENDANCE_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* The holder of a proxy: a member, or a guest who is known only by name. */
struct meeting_holder {
	unsigned int card;      /* from 1; 0: a guest */
	const char *name;       /* of the guest; "": nobody */
};

bool meeting_holds(struct meeting_holder holder, const struct meeting_member *m);
unsigned int meeting_count_proxies(const struct meeting *h, struct meeting_holder holder);
/* Marks the members in is_named as absent or present. An absent member's card is blocked from the
 * next vote on, and a proxy for it ends. A present member's card is unblocked at once, unless the
 * member is excluded from the open vote. A holder can leave only with those whom they represent. */
MUST_USE enum status meeting_set_absent(struct meeting *h,
                                        const bool is_named[static MEETING_MEMBERS], bool is_absent,
                                        struct fault *fault);
/* Like meeting_set_absent, but naming the absent members, or all members as present, also states
 * the attendance: everybody who is not marked as absent is here. */
MUST_USE enum status meeting_state_attendance(struct meeting *h,
                                              const bool is_named[static MEETING_MEMBERS],
                                              bool is_absent, struct fault *fault);
/* Gives or passes on the proxy for this card, whose owner then counts as represented. Without a
 * holder, the owner has revoked the proxy and votes in person. */
MUST_USE enum status meeting_set_proxy(struct meeting *h, unsigned int card,
                                       struct meeting_holder holder, struct fault *fault);
/* Sets the largest number of proxies for one holder; 0 removes the limit. */
MUST_USE enum status meeting_limit_proxies(struct meeting *h, unsigned int most,
                                           struct fault *fault);
/* Records how many valid cards have not been handed out. */
MUST_USE enum status meeting_set_uncollected(struct meeting *h, unsigned int count,
                                             struct fault *fault);

#endif
