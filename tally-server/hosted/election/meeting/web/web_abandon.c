/*
 * web_abandon.c: stores, watches and carries out the request to abandon a vote.
 */
#include "tally-server/hosted/election/meeting/web/web_abandon.h"

#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/gateway_check.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/round/abandon.h"
#include "tally-server/hosted/election/meeting/round/phone_trustees.h"
#include "tally-server/hosted/election/meeting/round/voting.h"

#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

enum { POLL_MS = 50, REQUEST_POLLS = 80, WATCHDOG_S = 7 };

enum status web_abandon_request(const struct dir *home, unsigned int round, struct fault *fault)
{
	const enum status st = dir_put(home, fault, WEB_ABANDON, "%u\n", round);

	for (unsigned int i = 0; st == ST_OK && i < REQUEST_POLLS && dir_has(home, WEB_ABANDON); i++)
		(void)usleep(POLL_MS * 1000);
	return st;
}

/* The API process cannot kill the service: its sandbox lets it signal only its own children. */
void web_abandon_start_watchdog(const struct dir *home)
{
	const pid_t service = getpid();
	unsigned int ignored_s = 0;

	if (fork() != 0)
		return;
	if (prctl(PR_SET_PDEATHSIG, SIGKILL) == 0)
		while (getppid() == service) {
			ignored_s = dir_has(home, WEB_ABANDON) ? ignored_s + 1 : 0;
			if (ignored_s > WATCHDOG_S)
				(void)kill(service, SIGKILL);
			(void)sleep(1);
		}
	_exit(0);
}

/* A frozen gateway may be why the vote hung. Abandoning must work even if this request fails. */
static void request_gateway_check(const struct dir *gateway)
{
	const char *next = FORMAT("%llu", (unsigned long long)dir_number(gateway, GATEWAY_CHECK) + 1);

	(void)!dir_write(gateway, NULL, GATEWAY_CHECK, next, strlen(next), FILE_PUBLIC);
}

enum status web_abandon_carry_out(struct web_chair *c, struct fault *fault)
{
	struct meeting *h = c->h;
	const struct dir *home = &h->dir.home;
	enum status st = ST_OK;

	if (!dir_has(home, WEB_ABANDON))
		return ST_OK;
	(void)dir_remove(home, WEB_PENDING);
	request_gateway_check(&h->dir.gateway);
	web_chair_begin(c, NULL);
	if (h->is_open && h->round == dir_number(home, WEB_ABANDON)) {
		web_chair_offer_undo(c, NULL, NULL);
		if ((st = chair_explain(meeting_abandon(h, fault), fault)) == ST_OK)
			chair_say(TALK_OK, "The vote was abandoned. Its questions are back on the agenda.");
	} else {
		chair_say(TALK_WAIT, "The step that was under way has been stopped. A result that was "
		          "already shown stands.");
	}
	if (st != ST_OK && st != ST_AGAIN)
		return st;
	if (!h->is_open) {
		meeting_reset_roll(h);
		meeting_release_phones(h);
	}
	web_chair_publish(c);
	(void)dir_remove(home, WEB_ABANDON);
	return ST_OK;
}
