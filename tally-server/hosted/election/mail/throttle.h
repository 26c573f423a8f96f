/*
 * throttle.h: when the next message may be sent, given the provider's limits and recent failures.
 *
 * The state is the file `mail-throttle`, so a restart resets neither a limit nor a pause.  Times
 * are minutes since 1970.
 */
#ifndef KALPIS_HOST_MAIL_THROTTLE_H
#define KALPIS_HOST_MAIL_THROTTLE_H

#include "tally-server/hosted/election/base/dir.h"

/* The current minute is partly over, so a window of one day touches 1,441 minutes. */
enum { THROTTLE_MINUTES = 24 * 60 + 1 };

/* 0: no limit. */
struct throttle_limits {
	uint64_t per_minute, per_hour, per_day;
};

struct throttle {
	uint64_t now;
	uint64_t failures;                  /* in a row */
	uint64_t probe_at;                  /* while paused: when one message may be tried */
	uint32_t sent[THROTTLE_MINUTES];    /* sent[i]: how many were sent i minutes before now */
};

/* Loads the state from dir, and advances it to `now`. A missing file means that nothing has been
 * sent. */
void throttle_load(struct throttle *t, const struct dir *dir, uint64_t now);
MUST_USE enum status throttle_save(const struct throttle *t, const struct dir *dir,
                                   struct fault *fault);
void throttle_advance(struct throttle *t, uint64_t now);

/*
 * Returns whether the pause and the hourly and daily limits allow a message now. A tenth of each
 * limit, but at most ten messages, is reserved for mail to the organiser and the trustees.
 */
bool throttle_allows(const struct throttle *t, const struct throttle_limits *limits,
                     bool is_for_members);
/* The third failure in a row pauses the queue for five minutes, and each further one for twice as
 * long, up to an hour (RFC 5321 4.5.4.1). */
void throttle_fail(struct throttle *t);
bool throttle_is_paused(const struct throttle *t);
/* Counts one message against limits that several processes share, in a folder of its own.
 * ST_QUOTA: a limit has been reached, and nothing was counted. */
MUST_USE enum status throttle_take(const struct dir *shared, const struct throttle_limits *limits,
                                   bool is_for_members, struct fault *fault);
/* Undoes throttle_take, for a message that never reached the mail server. */
MUST_USE enum status throttle_give_back(const struct dir *shared, struct fault *fault);
/* About how many minutes it takes to send so many messages to members. */
uint64_t throttle_estimate(const struct throttle_limits *limits, uint64_t count);

/* The waiting messages of one election, and of all others. */
struct throttle_demand {
	uint64_t own, others;
};

/* Whether a message leaves the reserve for login links: a tenth of the shared hourly and daily
 * limits if it is for a member, and otherwise a twentieth. */
bool throttle_spares_logins(const struct throttle *all, const struct throttle_limits *limits,
                            bool is_for_members);
/*
 * Whether an election may mail a member. If other elections have mail queued, it stops once it has
 * sent three times the remaining quota. Otherwise it may use all but the reserve. A mailing that
 * cannot finish within the daily quota uses at most three quarters of it in twelve hours, so that a
 * later one need not wait for a day.
 */
bool throttle_is_fair(const struct throttle *own, const struct throttle *all,
                      const struct throttle_limits *limits, struct throttle_demand demand);
/* Records how many messages the mailing `name` has yet to send.  This lapses in half an hour. */
MUST_USE enum status throttle_note_backlog(const struct dir *shared, const char *name,
                                           uint64_t count, struct fault *fault);
/* The sum of those numbers for all other mailings. */
uint64_t throttle_backlog(const struct dir *shared, const char *except);
/* Like throttle_estimate, but under throttle_is_fair, after what has been sent, and while one other
 * mailing sends `backlog` messages.  At most a year. */
uint64_t throttle_forecast(const struct throttle *own, const struct throttle *all,
                           const struct throttle_limits *limits, uint64_t count, uint64_t backlog);

#endif
