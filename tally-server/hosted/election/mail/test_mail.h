/*
 * test_mail.h: the number with which somebody shows that a test mail has arrived.
 */
#ifndef KALPIS_HOST_MAIL_TEST_MAIL_H
#define KALPIS_HOST_MAIL_TEST_MAIL_H

#include "common/desk/talk.h"

struct test_mail {
	char number[16];
	char text[TALK_LINE];   /* the mail's body, which has the number */
};

struct test_mail test_mail_make(void);
/* Asks for the number, up to three times. ST_DENIED, without a fault: the user quit. */
MUST_USE enum status test_mail_confirm(const struct test_mail *mail, struct fault *fault);

#endif
