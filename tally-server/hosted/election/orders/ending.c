/*
 * ending.c: the orders that cancel an election, announce its result, and delete its data.
 */
#include "tally-server/hosted/election/orders/order.h"

#include "tally-server/hosted/election/api/api_state.h"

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

/* Has this run-off, of the supervisor's list, not ended, or elected somebody to an open seat? */
static bool is_unfinished(const json_t *run_off, const json_t *result)
{
	const json_t *question;
	size_t i;

	json_array_foreach(json_object_get(run_off, "questions"), i, question) {
		const json_t *own = json_array_get(json_object_get(result, "questions"),
		                                   api_number(question, "question"));
		const json_t *winner = json_array_get(json_object_get(question, "winners"), 0);

		if (json_object_get(own, "run_off") == NULL && api_number(own, "tied_seats") == 0)
			continue;
		if (winner == NULL ? api_is(run_off, "phase", "final") &&
		                     json_object_get(question, "winners") == NULL :
		    !api_is(json_array_get(json_object_get(own, "options"),
		                           (size_t)json_integer_value(winner)), "outcome", "elected"))
			return true;
	}
	return !api_is(run_off, "phase", "final") && !api_is(run_off, "phase", "cancelled") &&
	       !api_is(run_off, "phase", "failed");
}

/* The keys that would record a run-off's winner are deleted too. */
static enum status check_run_offs(const struct api *a, struct fault *fault)
{
	json_t *result = api_state_result(a), *run_off;
	enum status st = ST_OK;
	size_t i;

	json_array_foreach(json_object_get(json_object_get(a->request.head, "lookup"), "run_offs"), i,
	                   run_off)
		if (is_unfinished(run_off, result)) {
			st = fault_set(fault, ST_PHASE, "“%s” still needs this election's keys",
			               json_text(run_off, "title"));
			fault_next(fault, "Confirm its winners here first. If it will not be held, delete its "
			                  "draft, or cancel it.");
		}
	json_decref(result);
	return st;
}

enum status order_delete(struct order_call *c, struct fault *fault)
{
	const bool is_waiting = (pending_read(&c->o->dir, 0) & PENDING_DELETION) != 0;
	const enum status st = check_run_offs(c->api, fault);

	return order_confirm(c, is_waiting || st != ST_OK ? st :
	                        dir_mark(&c->o->dir.work, fault, STATE_DELETE_NOW),
	                     WORDS("The list of members, the server's keys and the backup are being "
	                           "deleted. Delete your own copies of the list, too."));
}
