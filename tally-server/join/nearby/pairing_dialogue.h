/*
 * pairing_dialogue.h: what the organiser and the newcomer see and type while their computers pair
 * (pairing.h).  The sockets are in a child process (pairing_process.h).
 */
#ifndef KALPIS_JOIN_NEARBY_PAIRING_DIALOGUE_H
#define KALPIS_JOIN_NEARBY_PAIRING_DIALOGUE_H

#include "common/prompt/notices.h"
#include "tally-server/join/nearby/pairing_process.h"
#include "tally-server/join/snapshot.h"

/* Lets everybody who has not joined connect at once, and asks the organiser for each one's digits.
 * If it fails, the reason is added to `messages`.  An expired invitation is renewed for
 * so many minutes. */
MUST_USE enum status pairing_invite(struct notices *messages, const struct snapshot *s,
                                    uint64_t minutes, struct fault *fault);
/* Does an invitation remain that pairing_invite could give out? */
bool pairing_is_needed(const struct snapshot *s);

/* Listens for about a second, and returns how many organisers offer to pair.  Of one organiser's
 * addresses, it lists those that this computer is most likely to reach. */
size_t pairing_list(struct datagram out[static PAIRING_OFFERS]);
/* Gets an invitation from the organiser at this address.  `was_offered` says that it is from
 * pairing_list. */
MUST_USE enum status pairing_join(struct invitation *out, const struct address *at,
                                  bool was_offered, struct fault *fault);

#endif
