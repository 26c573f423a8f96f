/*
 * mailbox.h: collects bounces from the operator's IMAP mailbox, and deletes them there.
 */
#ifndef KALPIS_SUPERVISOR_BOUNCES_MAILBOX_H
#define KALPIS_SUPERVISOR_BOUNCES_MAILBOX_H

#include "tally-server/hosted/election/problems.h"
#include "tally-server/hosted/supervisor/settings.h"

#include <sys/types.h>

/* Handles the mail that has arrived since the last call. It can take minutes. Without an IMAP
 * mailbox in the settings, it does nothing. A server with backups deletes an election's reports
 * only after their destination has shown that this is the newest copy, and not in the setup. */
MUST_USE enum status mailbox_read(const struct settings *s, bool is_setup, struct fault *fault);

/* Makes mailbox_watch urgent for the next hour, because a draft is sending mail. */
void mailbox_expect(const struct dir *home);

/* All zeros at first. */
struct mailbox_watch {
	pid_t reader;
	uint64_t started;   /* in minutes since 1970 */
};

/* For the monitor: runs mailbox_read in a child process, every minute if is_urgent and otherwise
 * hourly, and adds its last failure to `found`. It also passes on held reports (reports.h). */
void mailbox_watch(struct mailbox_watch *w, struct problems *found, const struct settings *s,
                   bool is_urgent);

#endif
