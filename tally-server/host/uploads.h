/*
 * uploads.h: the files that trustees send through the gateway (docs/spec/online.md §5).
 *
 * Invariant: an upload is used only after it has been verified.
 */
#ifndef KALPIS_HOST_UPLOADS_H
#define KALPIS_HOST_UPLOADS_H

#include "tally-server/host/conductor.h"

/* A file of the inbox.  The caller frees it.  NULL: it is missing, empty, too long or not a regular
 * file. */
uint8_t *uploads_read(size_t *len, const struct election_dir *dir, const char *name);

/* Parts of conductor_step. */

/* Keeps valid public-key files.  If the home folder has one of that trustee, as a meeting's does,
 * the key must be the same. */
MUST_USE enum status uploads_take_cards(struct conductor *c, struct fault *fault);
/* Keeps signatures, approvals and objections, and submits transactions. */
MUST_USE enum status uploads_take_papers(struct conductor *c, struct fault *fault);

#endif
