/*
 * watch.c: derives an election's problems from its failed steps, its node and its partners.
 */
#include "tally-server/hosted/election/online/service/watch.h"

#include "common/words/words.h"
#include "tally-server/hosted/election/lost_time.h"
#include "tally-server/hosted/election/mail/bounce_inbox.h"
#include "tally-server/hosted/election/online/joint/awaited.h"
#include "tally-server/hosted/election/online/service/server_keys.h"

#include <string.h>

enum { ASK_EVERY_MIN = 4 };

void watch_note_failure(struct problems *found, const struct online *o, online_step *step,
                        const struct fault *fault)
{
	struct fault cause = *fault;

	if (step == step_send && fault->st == ST_AGAIN) {
		cause.next[0] = '\0';   /* that advice is for the organiser */
		problems_add(found, PROBLEM_MAIL, &cause);
	} else if (online_has_lapsed(o)) {
		problems_add(found, PROBLEM_LAPSED, NULL);
	} else {
		problems_add(found, PROBLEM_STEP, &cause);
	}
}

/* A receipt needs a quorum of nodes, and a node reports `stalled` while it hears fewer. Asking
 * starts a process, so a healthy node is asked rarely. */
static bool is_halted(struct online *o, bool has_failed_step)
{
	const struct dir *work = &o->dir.work;
	const bool has_spare_server = o->offer.count > online_threshold(o);
	const bool is_last_hour = online_closes(o) - clock_unix_min() <= LOST_TIME_LAST_HOUR;
	char stalled[NODES_VALUE];

	if (!dir_has(work, LAYOUT_GENESIS) || facts_is(work, FACT_OVER) ||
	    online_phase(o) >= ONLINE_FINAL)
		return false;
	if (!has_spare_server && awaited_are_keys_lost(o))
		return true;
	if (clock_unix_min() - o->node_asked < (is_last_hour ? 1 : ASK_EVERY_MIN) && !has_failed_step &&
	    o->problems.of[PROBLEM_CHAIN].since == 0)
		return false;
	o->node_asked = clock_unix_min();
	nodes_status(work, "stalled", stalled);
	return stalled[0] == '\0' ? !has_spare_server : strcmp(stalled, "yes") == 0;
}

void watch_finish(struct online *o, struct problems *found)
{
	const uint64_t now = clock_unix_min();
	struct auto_question question;
	struct problems lasting;
	struct fault cause;

	if (o->is_test || !facts_is(&o->dir.work, FACT_STARTED))
		return;
	if (is_halted(o, found->of[PROBLEM_STEP].since != 0)) {
		problems_add(found, PROBLEM_CHAIN, found->of[PROBLEM_STEP].since != 0 ? &o->problem : NULL);
		found->of[PROBLEM_STEP].since = 0;
	}
	if (awaited_are_keys_lost(o))
		problems_add(found, PROBLEM_KEYS_LOST, NULL);
	if (awaited_find_failure(o, &cause))
		problems_add(found, PROBLEM_PARTNER, &cause);
	if (online_phase(o) == ONLINE_OPEN && backup_delays_codes(o) && !outbox_may_invite(o))
		problems_add(found, PROBLEM_CODES_HELD, NULL);
	(void)bounce_inbox_add_problem(found, &o->dir.work);
	if (o->hosted != NULL && outbox_is_limited(o))
		problems_add(found, PROBLEM_MAIL_LIMIT, NULL);
	if (server_keys_question(&question, o) ||   /* or the supervisor has asked */
	    (o->conductor.hosted != NULL && online_phase(o) == ONLINE_COUNTING &&
	     auto_record_question(&question, o->conductor.hosted->path)))
		problems_add(found, PROBLEM_QUESTION, NULL);
	problems_load(&o->problems, &o->dir.work);   /* start times survive a restart */
	problems_update(&o->problems, found, now);
	lasting = problems_lasting(&o->problems, now);
	problems_save(&lasting, &o->dir.work);
}

const char *watch_interruption(const struct online *o)
{
	if (awaited_are_keys_lost(o))
		return words_in(o->language, "The votes cannot be counted, so this election must be "
		                "repeated.");
	if (online_phase(o) == ONLINE_OPEN &&
	    problems_lasting(&o->problems, clock_unix_min()).of[PROBLEM_CHAIN].since != 0)
		return words_in(o->language, "Voting is interrupted. Please try again later.");
	return NULL;
}
