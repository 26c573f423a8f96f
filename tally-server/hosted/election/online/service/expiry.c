/*
 * expiry.c: cancels an election that never opens, after two warnings, and reminds the operator of
 * one that is never counted.
 */
#include "tally-server/hosted/election/online/service/service.h"

#include "common/base/clock.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/container.h"

#include <sys/param.h>

enum { IDLE_MIN = 60 * DAY_MIN, OPEN_MAX_MIN = 365 * DAY_MIN, REMINDER_MIN = 30 * DAY_MIN };

/* Each wait runs from the warning before it, so neither downtime nor a wrong clock skips one. */
static enum status expire_unopened(const struct online *o, struct fault *fault)
{
	static const unsigned int DAYS_LEFT[] = { 30, 7, 0 };
	char text[ONLINE_TEXT];

	for (size_t i = 0; DAYS_LEFT[i] > 0; i++) {
		const char *key = FORMAT("expiry-%u", DAYS_LEFT[i]);
		const uint64_t warned = queue_key_time(&o->dir, key);

		(void)snprintf(text, sizeof(text), words_in(o->language, "Voting has still not opened in "
		               "this election. Unless it opens within %u days, the election will be "
		               "cancelled, and its member list will later be deleted."), DAYS_LEFT[i]);
		if (warned == 0)
			return outbox_tell_organiser(o, key, text, fault);
		if (clock_unix_min() < warned + (uint64_t)(DAYS_LEFT[i] - DAYS_LEFT[i + 1]) * DAY_MIN)
			return ST_OK;
	}
	return dir_mark(&o->dir.work, fault, STATE_ABANDONED);
}

static enum status report_uncounted(const struct online *o, unsigned long long month,
                                    struct fault *fault)
{
	char text[2 * ONLINE_TEXT];
	enum status st;

	(void)snprintf(text, sizeof(text), words_in(o->language, "The election at %s seems to have "
	               "been forgotten. It may have uncounted ballots, so it is kept until you decide. "
	               "Ask its organiser first. To erase it, run: %s"), o->answer[ANSWER_ADDRESS],
	               "sudo kalpis server election erase NAME");
	container_adapt(text, sizeof(text));
	st = outbox_tell_operator(o, FORMAT("forgotten-%llu", month), text, fault);
	if (st != ST_OK || o->own != 0)
		return st;
	return outbox_tell_organiser(o, FORMAT("uncounted-%llu", month), words_in(o->language, "This "
	                             "election has still not been counted, so the server is keeping "
	                             "its member list. Please have it counted, or cancel it. Otherwise "
	                             "the server's operator may erase it."), fault);
}

enum status step_expire(struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	const uint64_t watched = dir_number(work, STATE_WATCHED), now = clock_unix_min();
	uint64_t due;
	bool may_have_ballots;

	if (o->hosted == NULL || online_phase(o) >= ONLINE_FINAL)
		return ST_OK;
	if (watched == 0)
		return dir_mark(work, fault, STATE_WATCHED);
	if (now < watched + IDLE_MIN || facts_is(work, FACT_OVER))
		return ST_OK;
	may_have_ballots = o->own != 0 || facts_is(work, FACT_OPENED) || online_phase(o) >= ONLINE_OPEN;
	due = may_have_ballots ? online_closes(o) : answer_time(o, ANSWER_OPENS);
	due = MAX(watched, MIN(due, watched + OPEN_MAX_MIN)) + IDLE_MIN;
	if (now < due)
		return ST_OK;
	if (may_have_ballots || now < answer_time(o, ANSWER_OPENS))
		return report_uncounted(o, (now - due) / REMINDER_MIN, fault);
	return expire_unopened(o, fault);
}
