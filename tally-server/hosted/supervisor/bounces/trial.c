/*
 * trial.c: causes a real bounce, and waits until it has been read like any other.
 */
#include "tally-server/hosted/supervisor/bounces/trial.h"

#include "common/base/clock.h"
#include "common/desk/talk.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/container.h"
#include "tally-server/hosted/supervisor/bounces/mailbox.h"
#include "tally-server/hosted/supervisor/bounces/reports.h"
#include "tally-server/hosted/supervisor/copies/stale.h"
#include "tally-server/hosted/supervisor/operator/notice.h"

#include <string.h>
#include <unistd.h>

enum { WAIT_S = 180, PAUSE_MAX_S = 10 };

void trial_offer(const struct settings *s)
{
	char text[TALK_LINE];

	if (s->bounces.server[0] != '\0')
		return;
	(void)snprintf(text, sizeof(text), "%s", talk_word("Kalpis can show organisers which "
	               "invitations bounced. To turn that on, run: "
	               "sudo kalpis server setup --bounces"));
	container_adapt(text, sizeof(text));
	talk_say(TALK_PLAIN, "%s", text);
}

static enum status send_test(char id[static BOUNCE_ID_TEXT], const struct settings *s,
                             const char *to, struct fault *fault)
{
	struct bounce_key key;
	enum status st = reports_key(&key, &s->home, 0, fault);

	if (st == ST_OK)
		bounce_id_make(id, &key, &(struct bounce_id){ .topic = BOUNCE_OF_NOTICE });
	mem_wipe(&key, sizeof(key));
	if (st == ST_OK && (st = notice_send(s, (struct mail_message){
			.id = id, .to = to, .subject = talk_word("Test of the election server"),
			.text = talk_word("This message is meant to bounce.") }, fault)) != ST_OK)
		fault_next(fault, "The test needs a message that is accepted first and comes back later. "
		           "Try an address that does not exist at another real domain.");
	return st;
}

static enum status await_bounce(const struct settings *s, const char *id, struct fault *fault)
{
	const uint64_t began_s = clock_unix_s();
	char returned[BOUNCE_TEXT];
	enum status st;

	talk_say(TALK_WAIT, "Waiting for the test message to bounce. This can take three minutes.");
	for (unsigned int pause_s = 1; clock_unix_s() - began_s < WAIT_S;
	     pause_s += pause_s < PAUSE_MAX_S) {
		(void)sleep(pause_s);
		if ((st = mailbox_read(s, true, fault)) != ST_OK)
			return st;
		if (dir_get(&s->home, returned, sizeof(returned), REPORTS_TEST_FILE) &&
		    strcmp(returned, id) == 0) {
			talk_say(TALK_OK, "The bounce arrived and was recognised.");
			return ST_OK;
		}
	}
	(void)fault_set(fault, ST_AGAIN, "no bounce of the test message has arrived");
	fault_next(fault, "Check where mail for %s goes, and that it is not filed as spam.",
	           s->mail.return_path[0] != '\0' ? s->mail.return_path : s->from);
	return ST_AGAIN;
}

enum status trial_run(const struct settings *s, struct fault *fault)
{
	const char *to = conf_text(&s->conf, "bounces", "test_address");
	const bool is_stopped = stale_is_set(&s->home);   /* the mailbox belongs to another copy */
	char id[BOUNCE_ID_TEXT];
	struct bounce unused;
	enum status st;

	if (s->bounces.server[0] == '\0')
		return ST_OK;
	if ((st = folders_make(&s->home, fault)) != ST_OK ||
	    (st = reports_classify(&unused, "", 0, fault)) != ST_OK)
		return st;
	if (!is_stopped && (st = mailbox_read(s, true, fault)) != ST_OK) {
		fault_next(fault, "Check the server's name, the user, the password and the folder.");
		return st;
	}
	if (is_stopped || to[0] == '\0') {
		talk_say(TALK_WAIT, "No test message was sent, so it is not known whether bounces arrive.");
		return ST_OK;
	}
	return (st = send_test(id, s, to, fault)) == ST_OK ? await_bounce(s, id, fault) : st;
}
