/*
 * trustees.h: the three trustees, their sealed keys, and what members must trust.
 */
#ifndef KALPIS_HOST_MEETING_TRUSTEES_H
#define KALPIS_HOST_MEETING_TRUSTEES_H

#include "tally-server/host/meeting/chair.h"
#include "tally-server/host/meeting/meeting.h"

/* Shows the text about trust that the chair reads aloud. */
void here_show_warning(const struct here *h);
/* Choices for chair_ask: the trustees' names, and the answers in `also`. */
struct chair_choices here_offer_trustees(const struct here *h, uint32_t also);
/* Case and accents do not matter. */
bool here_is_trustee(const struct here *h, const char *name);
/* Generates a trustee's key, and seals it with h->words[trustee].  The caller saves the meeting. */
MUST_USE enum status here_seal_key(struct here *h, unsigned int trustee, struct fault *fault);
/* Unseals it.  ST_SEAL: these are not the trustee's words. */
MUST_USE enum status here_open_key(struct here *h, unsigned int trustee,
                                   const struct passphrase *words);

#endif
