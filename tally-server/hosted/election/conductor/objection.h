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

#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/base/layout.h"

enum objection_kind {   /* what the trustee objects to; COUNT: to counting the votes */
	OBJECTION_BALLOT, OBJECTION_PROPOSAL, OBJECTION_COUNT, OBJECTION_LOST_KEY, OBJECTION_KINDS
};

struct objection {
	enum objection_kind kind;
	char reason[LIMIT_TEXT_BYTES + 1];   /* one line without control characters; may be "" */
};

bool objection_has_prefix(const uint8_t *bytes, size_t len);   /* is this upload an objection? */
/* Stores an upload that objection_has_prefix recognised, replacing the trustee's earlier
 * objection. */
MUST_USE enum status objection_take(const struct election_dir *dir, unsigned int trustee,
                                    const uint8_t *bytes, size_t len, struct fault *fault);
/* Reads the trustee's objection. Returns false if there is none. */
bool objection_find(struct objection *out, const struct election_dir *dir, unsigned int trustee);
void objection_drop(const struct election_dir *dir, unsigned int trustee);

/*
 * Keeps an objection only while it is relevant. `request` identifies what the trustee is currently
 * asked to do. A new objection is linked to that request, and one that is linked to another request
 * is deleted. A report of a lost key is kept.
 */
MUST_USE enum status objection_follow(const struct election_dir *dir, unsigned int trustee,
                                      const char *request, struct fault *fault);
/* If the trustee has an objection, adds the member "objection" for /state. */
void objection_put_json(json_t *to, const struct election_dir *dir, unsigned int trustee);

#endif
