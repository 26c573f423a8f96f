/*
 * terminal_trustees.h: the dialogues with the trustees, including their secret words.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_TERMINAL_TRUSTEES_H
#define KALPIS_HOST_MEETING_TERMINAL_TERMINAL_TRUSTEES_H

#include "tally-server/host/meeting/logic/meeting.h"
#include "tally-server/host/meeting/logic/voting.h"

MUST_USE enum status here_ask_trustees(struct here *h, struct fault *fault);
/* Gives five secret words to each trustee who has none yet. A rehearsal only generates the
 * trustees' meeting keys. */
MUST_USE enum status here_give_words(struct here *h, struct fault *fault);
/* The dialogue without --plain: each trustee in turn types their name and gets their secret
 * words. */
MUST_USE enum status here_register_trustees(struct here *h, struct fault *fault);
/* Registers the trustees' phones unless that is done; is_anew starts again with new trustees.
 * The chair may choose keys on this computer instead. */
MUST_USE enum status here_register_phones(struct here *h, bool is_anew, struct fault *fault);
/* Replaces a trustee from the next round on. If the trustees use phones, all three are replaced. */
MUST_USE enum status here_substitute(struct here *h, struct fault *fault);
/* Asks the trustees in turn until enough agree to count or cancel, and marks them in `by`. Nobody
 * is asked here in a rehearsal, or if the trustees use phones. To cancel, one trustee is enough if
 * another's key is unlocked. ST_AGAIN: too few agreed. */
MUST_USE enum status here_agree(struct here *h, bool by[static HERE_TRUSTEES], enum here_wish wish,
                                struct fault *fault);
/* Asks for the secret words of each trustee whose key is locked, as after a restart. Does nothing
 * if the trustees use phones. ST_AGAIN: a trustee did not give the words. */
MUST_USE enum status here_need_all(struct here *h, struct fault *fault);
/* Like here_need_all, but goes on to the next trustee if one does not give the words. */
MUST_USE enum status here_unlock_available(struct here *h, struct fault *fault);

#endif
