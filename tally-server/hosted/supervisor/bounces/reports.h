/*
 * reports.h: has returned mail classified, verifies its id, and passes the verdict to its election
 * (docs/spec/server.md §8).
 */
#ifndef KALPIS_SUPERVISOR_BOUNCES_REPORTS_H
#define KALPIS_SUPERVISOR_BOUNCES_REPORTS_H

#include "tally-server/hosted/election/mail/bounce.h"
#include "tally-server/hosted/supervisor/folders.h"

#define REPORTS_KEY_FILE  FOLDERS_PRIVATE "/" BOUNCE_KEY_FILE
#define REPORTS_TEST_FILE FOLDERS_HOSTED "/bounce-test"   /* the id of the last test that bounced */

/* Derives the key for a label, and creates the server's if there is none. Wipe *out afterwards. */
MUST_USE enum status reports_key(struct bounce_key *out, const struct dir *home, uint32_t label,
                                 struct fault *fault);
/* Leaves the key for the election's service. Without it, mail is sent, but without ids. */
void reports_share_key(const struct dir *home, uint64_t election);

/* Runs kalpis-bounce. A message that makes it crash or run too long gets BOUNCE_NONE. */
MUST_USE enum status reports_classify(struct bounce *out, const char *message, size_t len,
                                      struct fault *fault);
/* Sets *is_ours if this reports on a message of ours. */
MUST_USE enum status reports_file(bool *is_ours, const struct dir *home, const struct bounce *b,
                                  struct fault *fault);
/* Does both for the message on standard input. */
MUST_USE enum status reports_take_input(const struct dir *home, struct fault *fault);
/* A failed invitation is held for two weeks while its election's folder is missing. This passes on
 * those whose folder is back. */
void reports_pass_on_held(const struct dir *home);

#endif
