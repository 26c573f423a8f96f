/*
 * challenge.h: the public address as a witness of another live copy
 * (docs/spec/server-copies.md §2).
 */
#ifndef KALPIS_COPIES_CHALLENGE_H
#define KALPIS_COPIES_CHALLENGE_H

#include "tally-server/hosted/election/backup/chains.h"
#include "tally-server/hosted/supervisor/copies/decision.h"
#include "tally-server/hosted/supervisor/copies/lineage.h"

enum { CHALLENGE_NONCE_TEXT = 32 + 1 };

/* Calls chains_find_ballots in a confined process. */
bool challenge_find_ballots(struct chains_ballots *out, const struct dir *work, const char *wanted);
/* Returns the evidence about another copy that answers at the console's address, and its last mark
 * in *other. `nonce` is set before the request is sent. */
struct decision_evidence challenge_ask(struct lineage_mark *other,
                                       char nonce[static CHALLENGE_NONCE_TEXT],
                                       const struct settings *s);
/* For a command: ST_EXISTS if a copy answers to which this one must give way. A copy that has
 * stopped gives way to any. */
MUST_USE enum status challenge_check(const struct settings *s, struct fault *fault);
/* Returns the answer to a request's query, or NULL unless its nonce is authentic and is_new accepts
 * it. The caller must not be confined yet. */
json_t *challenge_answer(const struct settings *s, const json_t *query,
                         bool (*is_new)(const char *nonce), bool is_starting);

#endif
