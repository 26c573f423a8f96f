/*
 * watch.c: derives an election's problems from its failed steps, its node and its partners.
 */
#include "tally-server/hosted/election/online/service/service.h"

#include "common/words/words.h"
#include "tally-server/hosted/election/conductor/count_guard.h"
#include "tally-server/hosted/election/lost_time.h"
#include "tally-server/hosted/election/mail/bounce_inbox.h"
#include "tally-server/hosted/election/online/joint/awaited.h"
#include "tally-server/hosted/election/online/service/server_keys.h"

#include <string.h>

enum { ASK_EVERY_MIN = 4, AHEAD_MIN = 2 };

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

/* Nodes accept no block that is older than the last one, or much later than their clocks. */
static bool is_ahead_of_clock(struct fault *cause, const struct online *o, uint64_t now)
{
	const struct election *e = o->conductor.chain.election;
	char when[CLOCK_TEXT_BYTES];

	if (e == NULL || online_phase(o) != ONLINE_OPEN || election_time(e) <= now + AHEAD_MIN)
		return false;
	clock_format_here(when, election_time(e));
	(void)fault_set(cause, ST_AGAIN,
	                "the election's last block is dated %s, which is later than "
	                "the server's clock",
	                when);
	fault_next(cause, "If the clock is wrong, correct it. Otherwise voting resumes at that time, "
	                  "and the organiser can then extend it.");
	return true;
}

void watch_finish(struct online *o, struct problems *found)
{
	const uint64_t now = clock_unix_min();
	struct auto_question question;
	struct problems lasting;
	struct fault cause;

	if (o->is_test || !facts_is(&o->dir.work, FACT_STARTED))
		return;
	if (is_ahead_of_clock(&cause, o, now))
		problems_add(found, PROBLEM_CHAIN, &cause);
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
	if (server_keys_question(&question, o) || /* or the supervisor has asked */
	    (o->conductor.hosted != NULL && online_phase(o) == ONLINE_COUNTING &&
	     dir_has(o->conductor.hosted, COUNT_GUARD_WAITING)))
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
