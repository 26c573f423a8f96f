/*
 * overview.h: shows the operator the server's status, and the questions that automatic trustees
 * have asked. Control characters in texts from an election's folder are masked for the terminal.
 */
#ifndef KALPIS_OPERATOR_OVERVIEW_H
#define KALPIS_OPERATOR_OVERVIEW_H

#include "common/base/cli.h"
#include "tally-server/hosted/election/backup/gaps.h"
#include "tally-server/hosted/supervisor/settings.h"

/* Prints the server's status. *verdict is CLI_NO if something needs the operator. */
MUST_USE enum status overview_status(const struct settings *s, enum cli_exit *verdict,
                                     struct fault *fault);
/* Backups also succeed in a mount point whose disk is missing. Returns true after a warning. */
bool overview_warn_of_destination(const struct settings *s);

enum overview_reply { OVERVIEW_ASK, OVERVIEW_YES, OVERVIEW_NO };   /* ASK: prompt for it */
/* Shows the question with this id, and records the operator's reply. If id is NULL, shows all open
 * questions instead. For a gap, `answer` is the answer, and `reply` concerns only the count. */
MUST_USE enum status overview_approve(const struct settings *s, const char *id,
                                      enum overview_reply reply, enum gap_answer answer,
                                      struct fault *fault);

#endif
