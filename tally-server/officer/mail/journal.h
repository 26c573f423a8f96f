/*
 * journal.h: the record of which messages were sent, so that a run can be repeated.
 *
 * A text file: the line "kalpis-mail-1 FINGERPRINT", then one line for each attempt, with tabs
 * between outcome, kind, key and register number.  The key is a hash that tells messages apart; it
 * reveals neither a code nor a card's fingerprint.
 *
 * Invariant: each outcome is on the disk before the next message is sent, so a crash repeats at
 * most one message.
 */
#ifndef KALPIS_OFFICER_MAIL_JOURNAL_H
#define KALPIS_OFFICER_MAIL_JOURNAL_H

#include "common/base/fault.h"
#include "common/define/manifest.h"

enum { MAIL_KEY_TEXT = 25 };

enum mail_outcome {
	MAIL_UNTRIED,
	MAIL_FAILED,
	MAIL_DEFERRED,   /* a temporary failure */
	MAIL_SENT
};

/* One attempt to send a message.  In mail_journal.entries, the strings point into its `text`. */
struct mail_entry {
	enum mail_outcome outcome;
	const char *kind;
	const char *key;   /* from mail_journal_key */
	const char *number;   /* the recipient's number in the register */
};

struct mail_journal {
	const char *path;               /* borrowed */
	int fd;                         /* locked; -1: not open */
	char *text;
	struct mail_entry *entries;     /* from earlier runs: each key's best outcome, sorted by key */
	size_t len;
};

/* Opens or creates the journal.  Call mail_journal_close afterwards, also after a failure. */
MUST_USE enum status mail_journal_open(struct mail_journal *j, const char *path,
                                       const struct manifest *m, struct fault *fault);
void mail_journal_close(struct mail_journal *j);

/* Computes the key that identifies a message.  code is "" if the message has no voting code. */
void mail_journal_key(char out[static MAIL_KEY_TEXT], const struct manifest *m, const char *kind,
                      const char *number, const char *code);
/* Returns the outcome for this key in earlier runs, or MAIL_UNTRIED.  Entries added since the
 * journal was opened are not considered. */
enum mail_outcome mail_journal_find(const struct mail_journal *j, const char *key);
MUST_USE enum status mail_journal_add(struct mail_journal *j, const struct mail_entry *entry,
                                      struct fault *fault);
/* Returns "untried", "failed", "deferred" or "sent". */
const char *mail_outcome_name(enum mail_outcome outcome);

#endif
