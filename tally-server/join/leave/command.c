/*
 * command.c: `kalpis leave`, which finds the elections on this computer without starting any of
 * their processes (leave.h).
 */
#include "tally-server/join/leave/leave.h"

#include "common/base/clock.h"
#include "common/desk/image.h"
#include "common/desk/talk.h"
#include "common/prompt/busy.h"
#include "tally-server/join/leave/request.h"
#include "tally-server/join/leave/stake.h"
#include "tally-server/join/roles_list.h"

#include <stdlib.h>
#include <string.h>

/* Two elections often have one title, so the time of joining is added. */
static void print_line(unsigned int number, const struct roles *all)
{
	const struct role *r = roles_main(all);
	const struct people *people = &r->now->workspace.people;
	const struct person *me = people->count > 0 ? slot_person(people, r->member.slot) : NULL;
	char joined[CLOCK_TEXT_BYTES];

	clock_format_here(joined, strtoull(strrchr(r->member.dir, '/') + 1, NULL, 10) / 60);
	talk_say(TALK_LIST, "%u  %s%s (%s, %s): %s", number,
	         people->is.is_rehearsal ? talk_word("REHEARSAL. ") : "",
	         people->count > 0 ? people->title : r->member.organiser_address.host,
	         me != NULL ? me->name : people_role_name(slot_role(r->member.slot)), joined,
	         talk_word(stake_name(stake_of(all))));
}

/* Prints the elections, and stores where each begins in the list. */
static enum status list_elections(size_t starts[static MEMBERS_MAX], unsigned int *count,
                                  struct roles_list *list, struct fault *fault)
{
	enum status st = ST_OK;

	for (size_t i = 0; i < list->count && st == ST_OK; i++) {
		if (!roles_list_begins(list, i))
			continue;
		busy_begin(busy_print);
		st = roles_list_load(list, i, fault);
		busy_end();
		if (st != ST_OK)
			break;
		if (*count == 0)
			talk_say(TALK_PLAIN, "Elections on this computer:");
		starts[(*count)++] = i;
		print_line(*count, &list->loaded);
	}
	roles_list_unload(list);
	return st;
}

/* The locks are kept until this process ends. */
static enum status lock_terminals(const struct roles *all, struct fault *fault)
{
	for (const struct role *r = all->role; r < all->role + all->count; r++) {
		int lock;
		const enum status st = file_lock(&lock, member_path(&r->member, MEMBER_TERMINAL_LOCK).text);

		if (st == ST_AGAIN) {
			(void)fault_set(fault, ST_EXISTS, "this election is already open in another window");
			fault_next(fault, "Go to that window, and type: stop");
			return ST_EXISTS;
		}
		if (st != ST_OK)
			return member_locked(&r->member, st, fault);
	}
	return ST_OK;
}

static enum status leave_loaded(const struct roles *all, struct fault *fault)
{
	struct notices said = { .count = 0 };
	enum leave_choice choice = LEAVE_NOT;
	enum status st = lock_terminals(all, fault);

	if (st == ST_OK)
		st = leave_ask(&choice, all, fault);
	if (st != ST_OK || choice != LEAVE_NOT)
		return st == ST_OK ? leave_now(all, choice, fault) : st;
	talk_say(TALK_PLAIN, "Nothing has been stopped or destroyed.");
	leave_request_announce(&said, all);
	notices_flush(&said);
	if (leave_request_is_made(all))
		talk_say(TALK_NEXT, "For the second request, type kalpis leave again. To withdraw the "
		                    "first, type kalpis join, and then: keep");
	return ST_OK;
}

static enum status choose_and_leave(struct roles_list *list, struct fault *fault)
{
	size_t starts[MEMBERS_MAX];
	unsigned int count = 0, chosen = 1;
	enum status st = list_elections(starts, &count, list, fault);

	if (st != ST_OK)
		return st;
	if (count == 0)
		return fault_set(fault, ST_NOT_FOUND,
		                 "this computer has no keys from kalpis new or kalpis join");
	if (count > 1 &&
	    (talk_choose(&chosen, count, "Which one do you want to leave? Type its number") != ST_OK ||
	     chosen == 0))
		return fault_set(fault, ST_DENIED, "no election was chosen");
	st = roles_list_load(list, starts[chosen - 1], fault);
	roles_list_unlock(list);
	return st == ST_OK ? leave_loaded(&list->loaded, fault) : st;
}

enum status leave_command(const char *home, struct fault *fault)
{
	static struct roles_list list;
	uint8_t workflows[WORKFLOWS_MAX][WORKFLOW_ID_BYTES];
	enum status st;

	if (image_is_locked())
		return fault_set(fault, ST_DENIED, "a poll worker must unlock this machine first");
	if (workspace_list(workflows, "", home) > 0)
		talk_say(TALK_WAIT,
		         "This command leaves out the elections that use a USB drive. Their "
		         "keys are in %s",
		         home);
	roles_list_open(&list, home);
	st = choose_and_leave(&list, fault);
	roles_list_close(&list);
	return st;
}
