/*
 * objection.h: a trustee's message that they do not agree, or have lost their key.
 *
 * It is uploaded like a signed file, but only the trustee's token authenticates it.  It therefore
 * informs the organiser, and never changes the election.  The upload is the line
 * "kalpis-objection KIND", followed by the reason.  The kind "none" withdraws an objection.
 *
 * Trustees count from 0.
 */
#ifndef KALPIS_HOST_OBJECTION_H
#define KALPIS_HOST_OBJECTION_H

#include "tally-server/host/layout.h"

enum objection_kind {
	OBJECTION_BALLOT, OBJECTION_PROPOSAL, OBJECTION_COUNT, OBJECTION_LOST_KEY, OBJECTION_KINDS
};

struct objection {
	enum objection_kind kind;
	char reason[LIMIT_TEXT_BYTES + 1];   /* one line without control characters; may be "" */
};

bool objection_is_paper(const uint8_t *bytes, size_t len);
/* Keeps an upload that objection_is_paper accepts, in place of the trustee's earlier objection. */
MUST_USE enum status objection_take(const struct election_dir *dir, unsigned int trustee,
                                    const uint8_t *bytes, size_t len, struct fault *fault);
/* False if the trustee has no objection. */
bool objection_find(struct objection *out, const struct election_dir *dir, unsigned int trustee);
void objection_drop(const struct election_dir *dir, unsigned int trustee);

/*
 * Ties a new objection to the request that the trustee has now, which `request` names, and drops
 * an objection to any other request.  A lost key is never dropped.
 */
MUST_USE enum status objection_follow(const struct election_dir *dir, unsigned int trustee,
                                      const char *request, struct fault *fault);
/* Writes the key "objection" of a trustee in /state, after a comma, if there is one. */
void objection_put_json(FILE *f, const struct election_dir *dir, unsigned int trustee);

#endif
