/*
 * test_mail.c: makes the text of a test mail, and asks for the number in it.
 */
#include "tally-server/hosted/election/mail/test_mail.h"

#include "crypto/rng.h"

#include <stdio.h>
#include <string.h>

enum { TRIES = 3 };

struct test_mail test_mail_make(void)
{
	struct test_mail mail;
	uint32_t random;

	rng_bytes(&random, sizeof(random));
	(void)snprintf(mail.number, sizeof(mail.number), "%06u", random % 1000000);
	(void)snprintf(mail.text, sizeof(mail.text),
	               talk_word("Kalpis can send mail. Your test number is %s."), mail.number);
	return mail;
}

enum status test_mail_confirm(const struct test_mail *mail, struct fault *fault)
{
	char typed[TALK_LINE];

	for (int i = 0; i < TRIES; i++) {
		if (talk_ask(typed, "Type the number that was just mailed to you") != ST_OK)
			return ST_DENIED;
		if (strcmp(typed, mail->number) == 0)
			return ST_OK;
	}
	return fault_set(fault, ST_AGAIN, "that is not the number in the mail");
}
