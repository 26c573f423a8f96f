/*
 * next_draft.h: the organiser's draft of the next vote, the trustees' signatures of it, and the
 * successor that it becomes (docs/spec/join.md, "Further votes").
 *
 * They travel as workflow files of the vote that is over:
 *
 *     draft, by the officer:    the manifest
 *     draft, by a trustee:      the trustee's signature for its block 0
 *     successor, by a trustee:  the manifest (vec32), and every trustee's signature
 */
#ifndef KALPIS_MEMBER_NEXT_DRAFT_H
#define KALPIS_MEMBER_NEXT_DRAFT_H

#include "common/desk/workspace.h"
#include "common/transport/network/member_files.h"

/* All zeros can be freed. */
struct next_draft {
	struct manifest *manifest; /* owned */
	trustee_set signed_by;
	uint8_t sigs[LIMIT_TRUSTEES][TX_SIG_BYTES];
};

/* Was this a vote in a hall, which has a result or was cancelled? */
bool next_draft_is_possible(const struct workspace *d);
/* Reads the organiser's draft, unless the chain names a successor.  It is not yet judged. */
bool next_draft_read(struct next_draft *out, const struct workspace *d);
/* Reads the successor that the chain names, with all signatures. */
bool next_draft_read_successor(struct next_draft *out, const struct workspace *d);
void next_draft_free(struct next_draft *draft);

bool next_draft_is_signed(const struct next_draft *draft); /* by every trustee */
/* Finds the officer's request to record the draft as the successor. */
bool next_draft_find_request(struct proposal *out, const struct next_draft *draft,
                             const struct workspace *d);
/* Must this trustee still sign the draft, or approve it as the successor? */
bool next_draft_awaits(const struct next_draft *draft, const struct workspace *d,
                       unsigned int trustee);
/* Adds the file of a signed draft that d->me approves. */
MUST_USE enum status next_draft_add_successor(struct workspace *d, const struct next_draft *draft,
                                              struct fault *fault);

/* Checks that the manifest follows the member's votes (hall.md 5.4, conditions 2 to 5). */
MUST_USE enum status next_draft_check(const struct manifest *next, struct refusal *why,
                                      const struct member *m);
/* Says why the same computers cannot hold a further vote, or returns NULL.  Untranslated. */
const char *next_draft_obstacle(const struct workspace *d, const struct member_files *f);

#endif
