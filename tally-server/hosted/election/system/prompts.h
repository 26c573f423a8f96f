/*
 * prompts.h: prompts that the setup dialogues of an election and of a server share.
 */
#ifndef KALPIS_HOST_SYSTEM_PROMPTS_H
#define KALPIS_HOST_SYSTEM_PROMPTS_H

#include "common/desk/talk.h"

/* Asks for a password without showing it.  "": only Enter was pressed. */
MUST_USE enum status prompts_ask_hidden(char line[static TALK_LINE], const char *question);

/* These print advice before the questions about the mail account. */
void prompts_advise_sender(void);
void prompts_advise_user(void);
void prompts_advise_password(void);
/* Explains the possible destinations of backups, and prints the public SSH key. */
void prompts_advise_backup(const char *ssh_key);

struct test_mail {
	char number[16];
	char text[TALK_LINE]; /* the mail's body, which has the number */
};

struct test_mail test_mail_make(void);
/* Asks for the number, up to three times. ST_DENIED, without a fault: the user quit. */
MUST_USE enum status test_mail_confirm(const struct test_mail *mail, struct fault *fault);

#endif
