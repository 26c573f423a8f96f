/*
 * bounce_inbox.h: the permanent failures that the supervisor passes to an election or a meeting,
 * and the pause that follows if three recipients blame the sender (docs/spec/server.md §8).
 *
 * `work` is the folder `private` of the election or meeting. Times are minutes since 1970.
 */
#ifndef KALPIS_HOST_MAIL_BOUNCE_INBOX_H
#define KALPIS_HOST_MAIL_BOUNCE_INBOX_H

#include "tally-server/host/base/dir.h"
#include "tally-server/host/mail/bounce.h"

enum { BOUNCE_RETRIES_MAX = 8 };

struct bounce_inbox {
	const struct dir *work;
	const struct bounce_key *key;
	uint64_t account_version;   /* a new one ends a pause */
	uint64_t closes;            /* shortens a pause; 0: not known */
	/* Acts on a report. With ST_AGAIN, it is offered again later. */
	enum status (*take)(void *context, const struct bounce *b, const struct bounce_id *id,
	                    struct fault *fault);
	void *context;
};

/* Drops the report if the election has sent no mail, or has been erased. */
MUST_USE enum status bounce_inbox_put(const struct dir *work, const struct bounce *b,
                                      struct fault *fault);
/* Puts in every report that another copy of the election has received. Mail that was sent until now
 * can then no longer start a pause. */
MUST_USE enum status bounce_inbox_merge(const struct dir *work, const struct dir *other,
                                        struct fault *fault);
/* Offers each waiting report whose id has not counted yet. A crash may repeat one. */
MUST_USE enum status bounce_inbox_read(const struct bounce_inbox *inbox, struct fault *fault);
/* Whether mail to members must wait. */
bool bounce_inbox_is_paused(const struct dir *work);
/* The same as ST_AGAIN, with the reason for the operator. */
MUST_USE enum status bounce_inbox_check_pause(const struct dir *work, struct fault *fault);
/* When to mail a member again whose mail came back through the sender's fault. */
uint64_t bounce_inbox_retry_time(uint64_t retries, uint64_t closes);
/* A sentence on a permanent failure, with its status code. Returns out. */
const char *bounce_inbox_reason(char out[static FORMAT_BYTES], const struct bounce *b,
                                const char *language);

#endif
