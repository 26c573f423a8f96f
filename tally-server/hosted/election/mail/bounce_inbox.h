/*
 * bounce_inbox.h: the permanent failures that the supervisor passes to an election or a meeting
 * (docs/spec/server.md §8).
 *
 * `work` is the folder `private` of the election or meeting. Times are minutes since 1970.
 */
#ifndef KALPIS_HOST_MAIL_BOUNCE_INBOX_H
#define KALPIS_HOST_MAIL_BOUNCE_INBOX_H

#include "tally-server/hosted/election/mail/bounce_pause.h"
#include "tally-server/hosted/election/problems.h"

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
/* Whether most members' mail is paused. Senders ask bounce_pauses_hold for each address. */
bool bounce_inbox_is_paused(const struct dir *work);
/* The same as ST_AGAIN, with the reason for the operator. */
MUST_USE enum status bounce_inbox_check_pause(const struct dir *work, struct fault *fault);
/* Adds the problem that any pause causes, and returns its kind, or else PROBLEM_KINDS. */
enum problem_kind bounce_inbox_add_problem(struct problems *list, const struct dir *work);

#endif
