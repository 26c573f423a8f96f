/*
 * outbox.h: sends the queued mail of an online election.
 *
 * A message leaves the queue once the mail server has accepted it, so a crash repeats at most one.
 * A message that fails is tried again at growing intervals, unless the error is permanent, and the
 * organiser is told.  Several failures in a row pause the whole queue (throttle.h).
 */
#ifndef KALPIS_HOST_ONLINE_MAIL_OUTBOX_H
#define KALPIS_HOST_ONLINE_MAIL_OUTBOX_H

#include "tally-server/hosted/election/mail/bounce_pause.h"
#include "tally-server/hosted/election/mail/sender.h"
#include "tally-server/hosted/election/mail/throttle.h"
#include "tally-server/hosted/election/state/queue.h"

struct online;

/* What the running service keeps in memory.  All zeros at first. */
struct outbox {
	struct sender sender;
	struct queue_entry entry;    /* the message in progress; its name is "" for an alarm */
	uint8_t hash[32];            /* hash of that message's file */
	uint64_t account_version;    /* of the hosted mail account with which it was begun */
	bool was_unseen;             /* it is a code that had certainly reached nobody before */
	uint64_t next_mail_ms;       /* when the sending limit allows the next message */
	uint64_t sent_ms;            /* when the last message was begun */
	struct queue listed;         /* the queue as step_send found it; see outbox_continue */
	uint64_t listed_ms;          /* when `listed` was read */
};

/* Sends the queued messages that are due, for about two seconds at most. Returns an error while the
 * queue is paused. */
MUST_USE enum status step_send(struct online *o, struct fault *fault);
/*
 * A whole round of the service reads the queue several times, so a mailing's cost would grow with
 * the square of its length. This function goes on sending from step_send's list instead, for a time
 * in proportion to that list, and at most ten seconds. False: a whole round is due.
 */
bool outbox_continue(struct online *o);
void outbox_stop(struct online *o);
/* Returns whether codes and other invitations to vote may be mailed. They wait for a backup that
 * records the opening. So that a broken backup cannot stop the election, they wait at most an hour,
 * or a tenth of the voting period if that is shorter. */
bool outbox_may_invite(const struct online *o);
/* Whether this message must wait, because too much mail has come back. */
bool outbox_is_held(const struct online *o, const struct bounce_pauses *pauses,
                    const struct queue_entry *e);

/* Queues a mail to the organiser. `key` identifies the mail, and nothing is queued if that
 * identifier was used before. Its prefix selects the subject line (compose.c). */
MUST_USE enum status outbox_tell_organiser(const struct online *o, const char *key,
                                           const char *text, struct fault *fault);
/* Like outbox_tell_organiser, but mails the server's operator, who is the organiser unless the
 * election is hosted. */
MUST_USE enum status outbox_tell_operator(const struct online *o, const char *key, const char *text,
                                          struct fault *fault);
/* Sends an alarm: a mail to the operator that bypasses the queue on disk. Does not wait for the
 * mail server's reply. */
MUST_USE enum status outbox_alarm(struct online *o, const char *text, struct fault *fault);
/* Sends a test mail to the organiser with the settings in o->answer, and waits for the mail
 * server's reply. */
MUST_USE enum status outbox_test(const struct online *o, const char *text, struct fault *fault);
/* Ends a pause and tries every failed message again, after the settings have changed. */
MUST_USE enum status outbox_resume(const struct online *o, struct fault *fault);

/* Estimates the minutes needed to mail `count` members, allowing for other elections' mail. */
uint64_t outbox_estimate(const struct online *o, uint64_t count);
/* For a hosted election: is mail waiting because the server's hourly or daily limit is reached? */
bool outbox_is_limited(const struct online *o);

/* While the queue is paused, every message counts as refused. */
struct outbox_count {
	size_t fresh, refused;
};
struct outbox_count outbox_count_in(const struct election_dir *dir);

/* The key of a reminder that is only for those who have not voted begins with this. */
#define PERSONAL_NON_VOTERS_KEY "remind-some-"
#define PERSONAL_TO_ALL WORDS("This reminder goes to all members.")
#define PERSONAL_TO_SOME WORDS("This reminder goes only to members who had not voted.")

#endif
