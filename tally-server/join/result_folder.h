/*
 * result_folder.h: the visible folder in which an official's computer saves the result: the sheet
 * to sign, the tables, the archive, and the page that verifies it.  It is in the user's home
 * folder, and named after the election.
 *
 * Invariant: only a file that was saved here for this election, and has not changed since, is ever
 * replaced.
 */
#ifndef KALPIS_JOIN_RESULT_FOLDER_H
#define KALPIS_JOIN_RESULT_FOLDER_H

#include "common/prompt/notices.h"
#include "tally-server/join/snapshot.h"

/* Is this an official, and is there a result? */
bool result_folder_is_due(const struct snapshot *s);

/* The others need result_folder_is_due. */

/* Does the folder have this result with all its decisions?  If so, `path` names it. */
bool result_folder_is_current(char path[static LIMIT_PATH_BYTES], const struct snapshot *s);
/* Is the public page being served without it? */
bool result_folder_is_awaited(const struct snapshot *s);
/* Creates or renews the folder and the public page's result, unless they are current.  That takes
 * as long as a verification.  The folder's failure is also recorded for result_folder_describe. */
MUST_USE enum status result_folder_save(const struct snapshot *s, struct fault *fault);
/* Says where the result is, or why it is not there. */
void result_folder_describe(struct notices *to, const struct snapshot *s);

#endif
