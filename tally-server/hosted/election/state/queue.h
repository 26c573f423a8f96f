/*
 * queue.h: the files of the messages and letters that have not been sent yet.
 *
 * A message is a file in the folder `outbox`: the recipient on the first line, and then a text, or
 * a voting code with its details. Its name is "code-N" for member N's code, "member-KEY-N" for
 * other mail that follows member N's address, and "a-KEY" for mail to a fixed address, such as the
 * organiser's or a trustee's. KEY is a text that identifies the mail. A failed attempt adds the
 * suffix ".later" or ".refused". The code of a member without an address waits in
 * `changes/letter-N`.
 *
 * Members count from 1. A caller that changes the queue holds the election's lock.
 */
#ifndef KALPIS_HOST_STATE_QUEUE_H
#define KALPIS_HOST_STATE_QUEUE_H

#include "tally-server/hosted/election/base/layout.h"
#include "tally-server/officer/mail/message.h"

enum { QUEUE_NAME_BYTES = 128, QUEUE_TEXT_BYTES = 32 << 10, QUEUE_HOLDER_BYTES = 256 };

/* Begins the KEY of a member's mail about nominations. It has a fixed address, because members get
 * their numbers only at the start. */
#define QUEUE_NOMINATION_KEY "nominate-"

/* In the order of urgency: mail to a fixed address, a voting code, other mail to a member. */
enum queue_kind { QUEUE_OFFICIAL, QUEUE_CODE, QUEUE_MEMBER, QUEUE_KINDS };

enum queue_stage {
	QUEUE_FRESH,     /* not tried yet, or reset for another try */
	QUEUE_LATER,     /* it failed, and is tried again after a wait */
	QUEUE_REFUSED    /* it failed for good, and is tried again only on the organiser's command */
};

struct queue_entry {
	char name[QUEUE_NAME_BYTES];   /* without the suffix */
	enum queue_kind kind;
	enum queue_stage stage;
	size_t member;                 /* 0 for QUEUE_OFFICIAL */
};

struct queue {
	struct queue_entry *at;
	size_t count;
};

struct queue_code {
	struct print_card card;
	char holder[QUEUE_HOLDER_BYTES];   /* the member's name, or "" */
	bool is_replacement;
};

/* Secret if it holds a code: wipe it. */
struct queue_message {
	char bytes[QUEUE_TEXT_BYTES];
	const char *to, *text;         /* point into bytes */
	struct queue_code code;        /* set only for QUEUE_CODE */
	uint8_t hash[32];              /* of the file, to notice that it was replaced */
};

struct queue_failure {
	unsigned int tries;            /* the number of failed attempts */
	uint64_t retry_at;             /* in minutes since 1970 */
	bool is_reported;              /* the organiser has been told */
	char reason[FAULT_TEXT_BYTES];
};

/* --- adding ----------------------------------------------------------------------------------- */

/* Queues a mail to a fixed address, usually the organiser's or a trustee's. key identifies the
 * mail: nothing is queued if it was used before, and its prefix selects the subject line. */
MUST_USE enum status queue_notice(const struct election_dir *dir, const char *key, const char *to,
                                  const char *text, struct fault *fault);
MUST_USE enum status queue_for_member(const struct election_dir *dir, const char *key,
                                      size_t member, const char *to, const char *text,
                                      struct fault *fault);
/* Queues the draft for a member if `st`, the status so far, is ST_OK. Always wipes and frees it. */
MUST_USE enum status queue_draft(const struct election_dir *dir, const char *key, size_t member,
                                 const char *to, struct draft *d, enum status st,
                                 struct fault *fault);
/* Between these two calls, messages and codes are queued without waiting for the disk each time.
 * The second takes and returns the status so far. Only if it returns ST_OK have all reached the
 * disk; until that is recorded, the caller must queue them again after a crash. */
void queue_begin_mailing(void);
/* Begins the mailing of this many members' first codes.  None may be sent before it has ended. */
void queue_begin_opening(size_t count);
MUST_USE enum status queue_end_mailing(const struct election_dir *dir, enum status st,
                                       struct fault *fault);
/* Returns when the mail identified by `key` was queued, in minutes since 1970, or 0 if it was
 * not. */
uint64_t queue_key_time(const struct election_dir *dir, const char *key);
/* Records `key` as used now, without queuing a mail. */
MUST_USE enum status queue_key_mark(const struct election_dir *dir, const char *key,
                                    struct fault *fault);

/* --- codes ------------------------------------------------------------------------------------ */

/* Queues a member's voting code, replacing any unsent one. If `to` is "", the code is kept for a
 * printed letter. */
MUST_USE enum status queue_code_put(const struct election_dir *dir, size_t member, const char *to,
                                    const struct queue_code *code, struct fault *fault);
/* The code that waits for a mail or a letter.  False: there is none. */
bool queue_code_get(struct queue_code *out, const struct election_dir *dir, size_t member);
void queue_code_drop(const struct election_dir *dir, size_t member);
/*
 * True if the member's code is waiting and certainly reached nobody.  An attempt without a reply, a
 * crash during an attempt, and a restore from a backup each leave that in doubt.
 */
bool queue_code_is_unseen(const struct election_dir *dir, size_t member);
MUST_USE enum status queue_code_set_unseen(const struct election_dir *dir, size_t member,
                                           bool is_unseen, struct fault *fault);

/* --- the queue -------------------------------------------------------------------------------- */

typedef void queue_visitor(const struct queue_entry *e, void *context);
/* Calls `visit` for each queued message, in no particular order. */
MUST_USE enum status queue_scan(const struct election_dir *dir, queue_visitor *visit, void *context,
                                struct fault *fault);
/* Lists the queued messages, sorted by name. Call queue_free afterwards, also after a failure. */
MUST_USE enum status queue_list(struct queue *out, const struct election_dir *dir,
                                struct fault *fault);
void queue_free(struct queue *q);
/* Reads a queued message. Returns false if its file is gone or damaged. */
bool queue_read(struct queue_message *out, const struct election_dir *dir,
                const struct queue_entry *e);
void queue_remove(const struct election_dir *dir, const struct queue_entry *e);
/* Sends the member's waiting messages to another address, as fresh ones.  "" drops them. */
MUST_USE enum status queue_readdress(const struct election_dir *dir, size_t member, const char *to,
                                     struct fault *fault);
/* Makes every failed message fresh again. */
MUST_USE enum status queue_retry_all(const struct election_dir *dir, struct fault *fault);

/* Reads the failure record of the queue entry with this name. queue_code_drop does not delete a
 * code's failure record. */
void queue_failure_get(struct queue_failure *out, const struct election_dir *dir, const char *name);
/* Records the failure, and moves the entry to that stage. */
MUST_USE enum status queue_failure_put(const struct election_dir *dir, struct queue_entry *e,
                                       enum queue_stage stage, const struct queue_failure *failure,
                                       struct fault *fault);
/* Does the mail with this name report an intervention, or go to a member's original address? */
bool queue_is_intervention(const char *name);

#endif
