/*
 * terminal_trustees.h: the dialogues with the trustees, including their secret words.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_TERMINAL_TRUSTEES_H
#define KALPIS_HOST_MEETING_TERMINAL_TERMINAL_TRUSTEES_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"
#include "tally-server/hosted/election/meeting/round/voting.h"

/* Gives five secret words to each trustee who has none yet. A rehearsal only generates the
 * trustees' meeting keys. */
MUST_USE enum status meeting_give_words(struct meeting *h, struct fault *fault);
/* Each trustee in turn types their name and gets their secret words. */
MUST_USE enum status meeting_register_trustees(struct meeting *h, struct fault *fault);
/* Registers the trustees' phones unless that is done; is_redo starts again with new trustees.
 * The chair may choose keys on this computer instead. */
MUST_USE enum status meeting_register_phones(struct meeting *h, bool is_redo, struct fault *fault);
/* Replaces a trustee from the next round on. If the trustees use phones, all three are replaced. */
MUST_USE enum status meeting_replace_trustee(struct meeting *h, struct fault *fault);
/* Asks the trustees in turn until enough agree to count or cancel, and marks them in `by`. Nobody
 * is asked here in a rehearsal, or if the trustees use phones. To cancel, one trustee is enough if
 * another's key is unlocked. ST_AGAIN: too few agreed. */
MUST_USE enum status meeting_ask_approval(struct meeting *h, bool by[static MEETING_TRUSTEES],
                                          enum meeting_vote_end ending, struct fault *fault);
/* Asks for the secret words of each trustee whose key is locked, as after a restart. Does nothing
 * if the trustees use phones. ST_AGAIN: a trustee did not give the words. */
MUST_USE enum status meeting_unlock_all(struct meeting *h, struct fault *fault);
/* Like meeting_unlock_all, but goes on to the next trustee if one does not give the words. */
MUST_USE enum status meeting_unlock_available(struct meeting *h, struct fault *fault);

#endif
