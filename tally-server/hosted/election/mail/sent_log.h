/*
 * sent_log.h: the latest mail to an election's members and which of it came back, as the evidence
 * for a block (docs/spec/server.md 8.4).
 *
 * Bounces lag behind the sending, so a report is compared with the mail that was sent around its
 * own message, and not with the latest mail. The file is not synced: a loss only delays a pause.
 */
#ifndef KALPIS_HOST_MAIL_SENT_LOG_H
#define KALPIS_HOST_MAIL_SENT_LOG_H

#include "tally-server/hosted/election/base/dir.h"
#include "tally-server/hosted/election/mail/bounce.h"

enum { SENT_DOMAIN_BYTES = 51 };

/* The values are stored. Of several messages to one recipient, the highest value counts. */
enum sent_outcome {
	SENT_NO_REPORT,
	SENT_IGNORED,    /* it came back, but that concerns this recipient alone */
	SENT_RETURNED,   /* it came back, and the reason may be anything */
	SENT_BLAMED      /* it came back, and the report names the sender as the cause */
};

struct sent_mail {
	uint32_t recipient, sent_s;       /* as in its id */
	uint32_t returned_s;              /* when its report was read */
	uint8_t outcome;
	char domain[SENT_DOMAIN_BYTES];   /* in lower case; a longer one is cut */
};

/* The oldest mail comes first. */
struct sent_log {
	struct sent_mail *at;
	size_t count;
};

void sent_log_domain(char out[static SENT_DOMAIN_BYTES], const char *address);
/* Records a message that is being sent to a member. */
void sent_log_add(const struct dir *work, const struct bounce_id *id, const char *to);
void sent_log_clear(const struct dir *work);
/* A missing or unreadable log is empty. The caller frees `at`. */
struct sent_log sent_log_read(const struct dir *work);
/* Returns NULL if the log does not have this message. */
struct sent_mail *sent_log_find(const struct sent_log *log, const struct bounce_id *id);
/* Returns the previous message to m's recipient if that came back, and otherwise NULL. */
const struct sent_mail *sent_log_earlier_failure(const struct sent_log *log,
                                                 const struct sent_mail *m);
/* Changes the outcome in memory and in the file. */
void sent_log_set(const struct dir *work, const struct sent_log *log, struct sent_mail *m,
                  enum sent_outcome outcome);

/* Whether the mail around m, sent after since_s, shows that m's domain blocks the sender. */
bool sent_log_blocks_domain(const struct sent_log *log, const struct sent_mail *m,
                            uint64_t since_s);
/* The same for all domains together. The domains in `known`, which ends with NULL, are left out.
 * So is a domain that accounts for most of the failures. */
bool sent_log_blocks_all(const struct sent_log *log, const struct sent_mail *m, uint64_t since_s,
                         const char *const *known);

#endif
