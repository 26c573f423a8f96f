/*
 * prompts.c: prompts that the setup dialogues of an election and of a server share.
 */
#include "tally-server/hosted/election/system/prompts.h"

#include "common/base/passphrase.h"
#include "crypto/mem.h"
#include "crypto/rng.h"

#include <stdio.h>
#include <string.h>

enum status prompts_ask_hidden(char line[static TALK_LINE], const char *question)
{
	char prompt[2 * TALK_LINE + 8];
	struct passphrase typed;
	enum status st;

	(void)snprintf(prompt, sizeof(prompt), "%s > ", question);
	st = passphrase_ask(&typed, prompt, 0);
	(void)snprintf(line, TALK_LINE, "%.*s", st == ST_OK ? (int)typed.len : 0, typed.text);
	mem_wipe(&typed, sizeof(typed));
	return st == ST_FORMAT ? ST_OK : st;
}

void prompts_advise_sender(void)
{
	talk_say(TALK_PLAIN, "Use a mail account that nobody else can read. Google, Microsoft and "
	         "some others keep every voting code in its Sent folder. You can give a name too, "
	         "like Chess Club <vote@example.org>.");
}

void prompts_advise_user(void)
{
	talk_say(TALK_PLAIN, "If the mail server needs no login, leave the user name empty.");
}

void prompts_advise_password(void)
{
	talk_say(TALK_PLAIN, "Google needs an app password, not your usual one. Microsoft 365 is "
	         "turning off passwords for sending mail, so you may need its relay: see the "
	         "guide to mail accounts.");
}

void prompts_advise_backup(const char *ssh_key)
{
	talk_say(TALK_PLAIN, "To back up to another server, allow the SSH key below there, and give a "
	         "folder like backup@other.example.org:kalpis. For a second disk, give a folder under "
	         "/mnt or /srv that the Kalpis service can write to. For no backups, type none.");
	printf("%s\n", ssh_key);
}

/* --- the number that shows that a test mail has arrived --------------------------------------- */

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
