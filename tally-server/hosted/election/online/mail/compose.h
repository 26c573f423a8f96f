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

enum { SUBJECT_BYTES = 2 * TALK_LINE };
/* Writes the subject line for the queued message with this name, such as "Reminder to vote: TITLE",
 * where TITLE is the election's title. An unknown name gives the title alone. */
void subject_of(char out[static SUBJECT_BYTES], const struct online *o, const char *name);

/* --- codes that reminders repeat (docs/spec/online.md 9.6) ------------------------------------ */

/* Invariant: a kept code goes only to the address that already has it, and only while it is valid.
 * */

/* Call it when the mail server has accepted a message, before that leaves the queue.  If its code
 * cannot be stored, reminders offer a new link instead. */
void kept_codes_add(const struct online *o, const struct queue_entry *e);

#endif
