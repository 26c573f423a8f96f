/*
 * invitations.h: invites the trustees who use trustee.html (docs/spec/online.md §2, §3.3).
 */
#ifndef KALPIS_HOST_INVITATIONS_H
#define KALPIS_HOST_INVITATIONS_H

#include "tally-server/hosted/election/conductor/conductor.h"

enum { INVITATION_ID = 65 };   /* buffer size: 64 hex digits and a NUL */

/* Writes a random token for the trustee into dir, unless the token exists. */
MUST_USE enum status invitation_make_token(const struct dir *dir, unsigned int trustee,
                                           struct fault *fault);
/* Computes the invitation's id, the hash of its token (online.md 5.1). Returns false if there is no
 * token yet. */
bool invitation_id(char out[static INVITATION_ID], const struct dir *dir, unsigned int trustee);
/* Builds the link that invites a trustee. `page` is the URL of trustee.html, or "" if the gateway
 * at `origin` serves that page. Returns false if there is no token yet. */
bool invitation_url(char out[static DIR_TEXT], const struct dir *dir, const char *page,
                    const char *origin, unsigned int trustee);

MUST_USE enum status invitations_publish_page(const struct election_dir *dir, struct fault *fault);
/* Part of conductor_step: writes each trustee's invitation, which the gateway serves at
 * /invitation. Does nothing until the nodes' keys exist, or if no trustee uses the gateway. */
MUST_USE enum status invitations_publish(struct conductor *c, struct fault *fault);

#endif
