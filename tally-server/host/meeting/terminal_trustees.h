/*
 * terminal_trustees.h: the dialogues with the trustees, including their secret words.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_TRUSTEES_H
#define KALPIS_HOST_MEETING_TERMINAL_TRUSTEES_H

#include "tally-server/host/meeting/meeting.h"
#include "tally-server/host/meeting/voting.h"

MUST_USE enum status here_ask_trustees(struct here *h, struct fault *fault);
/* Each of the three gets five words. */
MUST_USE enum status here_give_words(struct here *h, struct fault *fault);
/* The shorter dialogue: each trustee types a name, then gets the words. */
MUST_USE enum status here_register_trustees(struct here *h, struct fault *fault);
/* Unless they are registered already.  The chair may decide for keys on this computer instead. */
MUST_USE enum status here_register_phones(struct here *h, bool is_anew, struct fault *fault);
/* Somebody else takes the place of one of them, from the next round on. */
MUST_USE enum status here_substitute(struct here *h, struct fault *fault);
/* Two of them agree.  ST_AGAIN: too few did. */
MUST_USE enum status here_agree(struct here *h, bool by[static HERE_TRUSTEES], enum here_wish wish,
                                struct fault *fault);
/* After the laptop was off the keys of all are needed for another round. */
MUST_USE enum status here_need_all(struct here *h, struct fault *fault);

#endif
