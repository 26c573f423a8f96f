/*
 * bounce_pause.h: holds back an election's mail to one domain, or to all members, while returned
 * mail shows that the sender is blocked (docs/spec/server.md 8.4).
 *
 * `work` is the folder `private` of the election or meeting. Times are minutes since 1970.
 */
#ifndef KALPIS_HOST_MAIL_BOUNCE_PAUSE_H
#define KALPIS_HOST_MAIL_BOUNCE_PAUSE_H

#include "tally-server/hosted/election/mail/sent_log.h"

enum { BOUNCE_PAUSES_MAX = 32, BOUNCE_RETRIES_MAX = 8 };

struct bounce_pause {
	unsigned long long until, began_s;
	char domain[SENT_DOMAIN_BYTES];
};

/* The last pause of all mail, which comes first, and the last of each domain. */
struct bounce_pauses {
	struct bounce_pause at[BOUNCE_PAUSES_MAX];
	size_t count;
	unsigned long long account_version;
	struct bounce cause;   /* of the latest pause */
};

void bounce_pauses_read(struct bounce_pauses *out, const struct dir *work);
/* Whether any mail must wait now. */
bool bounce_pauses_hold_any(const struct bounce_pauses *p);
/* Whether mail to this member must wait now. With "": whether all members' mail must. */
bool bounce_pauses_hold(const struct bounce_pauses *p, const char *address);
/* Whether all mail is paused, or that of domains that have most of the recipients. */
bool bounce_pauses_stop_mailing(const struct bounce_pauses *p, const struct dir *work);
/* Tells the operator what is paused and why, if anything is. Returns ST_AGAIN. */
enum status bounce_pauses_explain(const struct bounce_pauses *p, struct fault *fault);

/* Ends all pauses if the mail account has another version. */
MUST_USE enum status bounce_pauses_follow_account(const struct dir *work, uint64_t version,
                                                  struct fault *fault);
/* Counts a permanent failure, which may start a pause, and sets b->deserves_retry. `closes` is the
 * end of voting, or 0 if that is not known. */
MUST_USE enum status bounce_pauses_count(const struct dir *work, struct bounce *b,
                                         const struct bounce_id *id, uint64_t account_version,
                                         uint64_t closes, struct fault *fault);
/* When to mail a member again whose mail came back. */
uint64_t bounce_retry_time(uint64_t retries, uint64_t closes);
/* Explains a permanent failure, and quotes the remote server. Returns out. */
const char *bounce_reason(char out[static FAULT_TEXT_BYTES], const struct bounce *b,
                          const char *language);

#endif
