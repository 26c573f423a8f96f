/*
 * compose.h: turns a queued message into the mail that its recipient sees.
 */
#ifndef KALPIS_HOST_ONLINE_MAIL_COMPOSE_H
#define KALPIS_HOST_ONLINE_MAIL_COMPOSE_H

#include "tally-server/hosted/election/online/online.h"

/* What a composed message points to. */
struct compose_texts {
	char note[ONLINE_TEXT], origin[ONLINE_TEXT];
	struct brand brand;
};

/* The result lacks its sender, subject and date, and borrows from `texts` and `m`.  A reminder that
 * repeats the voting code gets it in m->code. */
struct mail_message compose_mail(struct compose_texts *texts, struct queue_message *m,
                                 const struct online *o, const struct queue_entry *e,
                                 bool is_for_member);

#endif
