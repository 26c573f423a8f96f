/*
 * trustees.h: the three trustees, their sealed keys, and what members must trust.
 */
#ifndef KALPIS_HOST_MEETING_ROUND_TRUSTEES_H
#define KALPIS_HOST_MEETING_ROUND_TRUSTEES_H

#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Returns sentence `index` of the statement about trust that the chair reads aloud at a meeting on
 * a server, or NULL after the last one. The first sentence says who holds the key. */
const char *meeting_trust_sentence(const struct meeting *h, unsigned int index);
/* Shows the statement about trust for a meeting on one computer. */
void meeting_show_warning(const struct meeting *h);
/* Choices for chair_ask: the trustees' names, and the answers in `also`. */
struct chair_choices meeting_offer_trustees(const struct meeting *h, uint32_t also);
/* Checks names[index] as a trustee's name, given the names before it. */
MUST_USE enum status meeting_check_trustee_name(const char *const names[], unsigned int index,
                                                struct fault *fault);
/* Generates a trustee's meeting key, the passphrase of their key files, and seals it with
 * h->words[trustee]. The caller saves the meeting. */
MUST_USE enum status meeting_seal_key(struct meeting *h, unsigned int trustee, struct fault *fault);
/* Decrypts a trustee's meeting key into h->key with their secret words. ST_SEAL: the words are
 * wrong. */
MUST_USE enum status meeting_open_key(struct meeting *h, unsigned int trustee,
                                      const struct passphrase *words);
/* With unequal shares, the server's key is used only if the operator approves. This asks for the
 * approval, unless it is not needed or has been asked for. */
MUST_USE enum status meeting_request_approval(struct meeting *h, struct fault *fault);
/* Returns "waiting", "approved" or "refused", or NULL if no approval is needed. */
const char *meeting_approval(const struct meeting *h);

#endif
