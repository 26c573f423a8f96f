/*
 * takedown.h: elections that the operator has stopped, unpublished or erased (the table
 * `takedowns`). Their address shows only a notice that says so. Database errors are in store->st.
 */
#ifndef KALPIS_SUPERVISOR_TAKEDOWN_H
#define KALPIS_SUPERVISOR_TAKEDOWN_H

#include "tally-server/hosted/supervisor/records.h"

/* The database stores these numbers. From TAKEDOWN_STOPPED on, an election has no processes. */
enum takedown { TAKEDOWN_NONE = 0, TAKEDOWN_UNPUBLISHED = 1, TAKEDOWN_STOPPED = 2,
                TAKEDOWN_ERASED = 3 };

/* An SQL condition on a row of `elections`. */
#define TAKEDOWN_MAY_RUN "id NOT IN (SELECT election FROM takedowns WHERE state >= 2)"

enum takedown takedown_state(struct store *store, uint64_t id);
/* The untranslated sentence that tells members and organisers of this state. */
const char *takedown_sentence(enum takedown state);

/* Changes the state and the public pages. The caller holds the election's lock. */
MUST_USE enum status takedown_set(struct store *store, const struct dir *home,
                                  const struct record *r, enum takedown state, const char *reason,
                                  struct fault *fault);
/* Call it before lifting a stop. If voting was open, or due to open, the result will state it. */
MUST_USE enum status takedown_note_stop(struct store *store, const struct dir *home, uint64_t id,
                                        struct fault *fault);
/* Waits until a stopped election's service and gateway have ended. */
MUST_USE enum status takedown_await(struct store *store, const struct dir *home, uint64_t id,
                                    struct fault *fault);
/* Writes the notice of one election, or with id 0 of all, in place of its pages. */
MUST_USE enum status takedown_publish(struct store *store, const struct dir *home, uint64_t id,
                                      struct fault *fault);
/* Writes such a page from untranslated texts. `row` has name, language, time and any reason. */
MUST_USE enum status takedown_write_notice(const struct dir *home, const json_t *row,
                                           const char *heading, const char *sentence,
                                           struct fault *fault);

#endif
