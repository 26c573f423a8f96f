/*
 * web_mail.h: emails each member the voting link of their card, without blocking the meeting.
 *
 * web_chair.mailed holds one status character for each card. It is saved after each email, so a
 * crash causes at most one email to be sent twice.
 */
#ifndef KALPIS_HOST_MEETING_WEB_WEB_MAIL_H
#define KALPIS_HOST_MEETING_WEB_WEB_MAIL_H

#include "tally-server/hosted/election/mail/sender.h"
#include "tally-server/hosted/election/meeting/web/web_chair.h"

struct web_mail {
	json_t *addresses;               /* the members' email addresses, indexed by card */
	struct sender sender;
	unsigned int card;               /* the card last tried; MEETING_MEMBERS: the operator */
	uint64_t paused_until_s;
	unsigned int failures;              /* of the mail server, in a row */
	struct web_mail_retry {
		unsigned int deferrals;         /* in a row */
		uint64_t due_s;
	} retry[MEETING_MEMBERS + 1];       /* indexed like `card` */
	uint8_t bounces[MEETING_MEMBERS];   /* how often a card's email came back */
	char asked[16];                     /* id of the last trustee question mailed to the operator */
};

/* Returns the API's name for a status character of web_chair.mailed. */
const char *web_mail_state(char letter);

/* Prepares m for sending. Call web_mail_stop afterwards. */
void web_mail_start(struct web_mail *m, struct web_chair *c);
/* Records the outcome of the email in progress, if it has finished, and starts the next one.
 * Returns true if it should be called again soon. */
bool web_mail_step(struct web_mail *m, struct web_chair *c);
void web_mail_stop(struct web_mail *m);
/* Queues a member's link to be sent again. ST_NOT_FOUND: this member gets no email. */
MUST_USE enum status web_mail_again(struct web_chair *c, unsigned int card, struct fault *fault);

#endif
