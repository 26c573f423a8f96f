/*
 * ending.c: the orders that cancel an election, announce its result, and delete its data.
 */
#include "tally-server/hosted/election/orders/order.h"

#include "tally-server/hosted/election/api/run_off/hold.h"
#include "tally-server/hosted/election/conductor/embargo.h"

static bool can_be_counted(const struct online *o)
{
	struct problems list = { 0 };

	problems_load(&list, &o->dir.work);
	return list.of[PROBLEM_KEYS_LOST].since == 0;
}

enum status order_cancel_check(struct order_call *c, struct fault *fault)
{
	return !api_is(c->keys, "reason", "") ? ST_OK : api_blame(c->api, "/reason",
		fault_set(fault, ST_USAGE, "nothing was changed, because an answer is missing"));
}

/* Until the codes are sent there are no votes, so the organiser decides alone.  The same holds if
 * the trustees never count: otherwise the personal data could never be deleted. */
enum status order_cancel(struct order_call *c, struct fault *fault)
{
	const struct dir *work = &c->o->dir.work;
	const char *reason = json_text(c->keys, "reason");
	const uint64_t count_due = facts_count_time(&c->facts);
	const bool has_votes = c->facts.stage != STAGE_PREPARING && can_be_counted(c->o);
	const bool needs_approval = has_votes && c->facts.stage == STAGE_VOTING;
	enum status st;

	if ((st = order_check_reason(c, reason, fault)) != ST_OK && (needs_approval || st != ST_LIMIT))
		return st;
	if (has_votes && !needs_approval &&
	    clock_unix_min() < count_due + (uint64_t)ONLINE_KEEP_DAYS * DAY_MIN) {
		(void)fault_set(fault, ST_PHASE, "voting has closed");
		fault_next(fault, "Ask the trustees to count. If they cannot, you can cancel the election "
		           "30 days after the count was due.");
		return ST_PHASE;
	}
	if ((st = dir_put(work, fault, STATE_CANCEL_REASON, "%s", reason)) != ST_OK)
		return st;
	if (needs_approval)
		return order_confirm_request(c, dir_put(work, fault, STATE_REQUEST, "cancel\n%s", reason),
		                             WORDS("The election is being cancelled."));
	c->conflict = NULL;   /* this ends every waiting order */
	return order_confirm(c, dir_mark(work, fault, STATE_ABANDONED),
	                     WORDS("This election was cancelled. No votes will be counted."));
}

enum status order_announce(struct order_call *c, struct fault *fault)
{
	const struct election_dir *dir = &c->o->dir;
	const uint64_t now = clock_unix_min();

	return order_confirm(c, embargo_until(dir) > now ? embargo_set(dir, now, fault) : ST_OK,
	                     WORDS("The result is being published, and members are getting an email."));
}

enum status order_delete(struct order_call *c, struct fault *fault)
{
	const bool is_waiting = (pending_read(&c->o->dir, 0) & PENDING_DELETION) != 0;
	const enum status st = run_off_hold_check(c->api, fault);

	return order_confirm(c, is_waiting || st != ST_OK ? st :
	                        dir_mark(&c->o->dir.work, fault, STATE_DELETE_NOW),
	                     WORDS("The list of members, the server's keys and the backup are being "
	                           "deleted. Delete your own copies of the list, too."));
}
