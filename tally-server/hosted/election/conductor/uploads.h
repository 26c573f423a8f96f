/*
 * uploads.h: the files that trustees send through the gateway (docs/spec/online.md §5).
 *
 * Invariant: an upload changes the election only after it has been verified, here or by the nodes.
 * Objections are stored unverified, because they only inform the organiser (objection.h).
 */
#ifndef KALPIS_HOST_UPLOADS_H
#define KALPIS_HOST_UPLOADS_H

#include "tally-server/hosted/election/conductor/conductor.h"

/* Reads a file from the inbox into a buffer that the caller frees. Returns NULL if it is missing,
 * empty, too long or not a regular file. */
uint8_t *uploads_read(size_t *len, const struct election_dir *dir, const char *name);

/* Is this a trustee's valid public-key file? */
bool uploads_is_card(const uint8_t *bytes, size_t len);
/* Stores a trustee's signature of the manifest.  An invalid one is ignored. */
MUST_USE enum status uploads_take_signature(struct conductor *c, unsigned int trustee,
                                            const uint8_t sig[static SIGN_BYTES],
                                            struct fault *fault);

/* conductor_step calls the following two functions. */

/* Stores the valid public-key files that trustees have uploaded. If the home folder already has a
 * trustee's file, as at a meeting, the upload must contain the same signing key. */
MUST_USE enum status uploads_take_cards(struct conductor *c, struct fault *fault);
/* Stores uploaded signatures, approvals and objections, and submits uploaded transactions. */
MUST_USE enum status uploads_take_documents(struct conductor *c, struct fault *fault);

#endif
