/*
 * hold.c: decides whether a run-off still needs this election's keys (hold.h).
 */
#include "tally-server/hosted/election/api/run_off/hold.h"

#include "tally-server/hosted/election/api/api_state.h"

static const json_t *run_offs_of(const struct api *a)
{
	return json_object_get(json_object_get(a->request.head, "lookup"), "run_offs");
}

static bool has_open_seat(const json_t *question)
{
	return json_object_get(question, "run_off") != NULL || api_number(question, "tied_seats") > 0;
}

static bool was_given_up(const json_t *run_off)
{
	return api_is(run_off, "phase", "cancelled") || api_is(run_off, "phase", "failed");
}

/* Has this run-off not ended, or elected somebody to an open seat? */
static bool is_unfinished(const json_t *run_off, const json_t *result)
{
	const json_t *question;
	size_t i;

	json_array_foreach(json_object_get(run_off, "questions"), i, question) {
		const json_t *own = json_array_get(json_object_get(result, "questions"),
		                                   api_number(question, "question"));
		const json_t *winners = json_object_get(question, "winners");
		const json_t *first = json_array_get(json_object_get(own, "options"),
		                                     (size_t)json_integer_value(
												 json_array_get(winners, 0)));

		if (has_open_seat(own) && (winners == NULL ? api_is(run_off, "phase", "final") :
		                                             json_array_size(winners) > 0 &&
		                                                 !api_is(first, "outcome", "elected")))
			return true;
	}
	return !api_is(run_off, "phase", "final") && !was_given_up(run_off);
}

enum status run_off_hold_check(const struct api *a, struct fault *fault)
{
	json_t *result = api_state_result(a), *run_off;
	enum status st = ST_OK;
	size_t i;

	json_array_foreach(run_offs_of(a), i, run_off)
		if (is_unfinished(run_off, result)) {
			st = fault_set(fault, ST_PHASE, "“%s” still needs this election's keys",
			               json_text(run_off, "title"));
			fault_next(fault, "Confirm its winners here first. If it will not be held, delete its "
			                  "draft, or cancel it.");
		}
	json_decref(result);
	return st;
}

/* A run-off has a copy of the list, so waiting until that is deleted exposes nothing more. */
static bool is_needed(const struct api *a)
{
	json_t *result = api_state_result(a), *one;
	bool is_open = false, has_run_off = false;
	size_t i;

	json_array_foreach(json_object_get(result, "questions"), i, one)
		is_open |= has_open_seat(one);
	json_array_foreach(run_offs_of(a), i, one)
		has_run_off |= !json_is_true(json_object_get(one, "is_deleted")) && !was_given_up(one);
	json_decref(result);
	return is_open && has_run_off;
}

/* The service decides on the deletion under the same lock. */
enum status run_off_hold_begin(const struct api *a, struct fault *fault)
{
	const struct dir *work = &a->o->dir.work;
	const unsigned long long until = clock_unix_min() + DAY_MIN;
	int lock;
	enum status st = home_lock(&a->o->dir, &lock, fault);

	if (st != ST_OK)
		return st;
	if (!api_state_is_deleted(a) && dir_number(work, STATE_RUN_OFF_HOLD) < until)
		st = dir_put(work, fault, STATE_RUN_OFF_HOLD, "%llu", until);
	file_unlock(lock);
	return st;
}

enum status run_off_hold_update(struct api *a, struct fault *fault)
{
	const struct dir *work = &a->o->dir.work;
	const bool was_needed = dir_number(work, STATE_RUN_OFF_HOLD) == ONLINE_HELD;
	const uint64_t until = was_needed ? clock_unix_min() + (uint64_t)ONLINE_NOTICE_DAYS * DAY_MIN :
	                                    ONLINE_HELD;
	const enum status st = api_state_is_deleted(a) || is_needed(a) == was_needed ?
	                           ST_OK :
	                           dir_put(work, fault, STATE_RUN_OFF_HOLD, "%llu",
	                                   (unsigned long long)until);

	return st == ST_OK ? api_state_get(a, fault) : st;
}
