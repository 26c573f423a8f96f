/*
 * pairing_dialogue.h: what the organiser and the newcomer see and type while their computers pair
 * (pairing.h).  The sockets are in a child process (pairing_process.h).
 */
#ifndef KALPIS_JOIN_NEARBY_PAIRING_DIALOGUE_H
#define KALPIS_JOIN_NEARBY_PAIRING_DIALOGUE_H

#include "tally-server/join/nearby/pairing_process.h"
#include "tally-server/join/snapshot.h"

/* Asks the organiser whose computer is next, and gives it that person's invitation, until she
 * presses Enter.  An expired invitation is renewed for so many minutes. */
MUST_USE enum status pairing_invite(const struct snapshot *s, uint64_t minutes,
                                    struct fault *fault);
/* Does an invitation remain that pairing_invite could give out? */
bool pairing_is_needed(const struct snapshot *s);

/* Listens for about a second, and returns how many organisers offer to pair. */
size_t pairing_list(struct datagram out[static PAIRING_OFFERS]);
/* Gets an invitation from the organiser at this address.  ST_NOT_FOUND, without a fault: nobody is
 * pairing there. */
MUST_USE enum status pairing_join(struct invitation *out, const struct address *at,
                                  struct fault *fault);

#endif
