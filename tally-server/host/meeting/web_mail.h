/*
 * web_mail.h: mails each member the link of their card, without ever blocking the meeting.
 *
 * web_chair.mailed has one letter for each card, and is stored after each message, so a crash
 * repeats at most one.
 */
#ifndef KALPIS_HOST_MEETING_WEB_MAIL_H
#define KALPIS_HOST_MEETING_WEB_MAIL_H

#include "tally-server/host/meeting/web_chair.h"
#include "tally-server/host/online/sender.h"

struct web_mail {
	json_t *addresses;
	struct sender sender;
	unsigned int card;                  /* tried last; HERE_MEMBERS: a message to the operator */
	uint64_t paused_until_ms;
	char asked[16];                     /* the automatic trustee's question that was mailed */
};

/* The API's name for a letter of web_chair.mailed. */
const char *web_mail_state(char letter);

/* Call web_mail_stop afterwards. */
void web_mail_start(struct web_mail *m, struct web_chair *c);
/* Takes a result, or begins the next message.  True: call it again soon. */
bool web_mail_step(struct web_mail *m, struct web_chair *c);
void web_mail_stop(struct web_mail *m);
/* Queues a member's link again.  ST_NOT_FOUND: the member gets none. */
MUST_USE enum status web_mail_again(struct web_chair *c, unsigned int card, struct fault *fault);

#endif
