/*
 * request.c: stores and announces the requests of request.h.
 */
#include "tally-server/join/leave/request.h"

#include "common/base/clock.h"
#include "tally-server/join/next.h"
#include "tally-server/join/service/service.h"

#include <string.h>
#include <unistd.h>

#define REQUEST "work/destroy-request" /* when it was made, in seconds since 1970 */

enum { WAIT_S = 10 * 60 };

/* Returns 0 without a request.  Two roles may be opened apart, so each has a copy. */
static uint64_t made_s(const struct roles *all)
{
	uint64_t latest_s = 0, own_s;

	for (const struct role *r = all->role; r < all->role + all->count; r++) {
		if (!member_read(&own_s, sizeof(own_s), member_path(&r->member, REQUEST).text))
			return 0;
		latest_s = own_s > latest_s ? own_s : latest_s;
	}
	return latest_s;
}

bool leave_request_is_made(const struct roles *all)
{
	return made_s(all) != 0;
}

bool leave_request_is_ripe(const struct roles *all)
{
	return leave_request_is_made(all) && clock_unix_s() >= made_s(all) + WAIT_S;
}

/* The service is started even after `stop`, because it publishes the request. */
enum status leave_request_make(const struct roles *all, struct fault *fault)
{
	const uint64_t now_s = clock_unix_s();
	enum status st = ST_OK;

	if (leave_request_is_made(all) && made_s(all) <= now_s)
		return ST_OK;
	for (const struct role *r = all->role; r < all->role + all->count && st == ST_OK; r++) {
		const struct member *m = &r->member;

		st = member_written(m, replacement_set_flag(m, KEY_IS_LEAVING, true), fault);
		if (st == ST_OK && m->slot < SLOT_HOSTS && r->now->has_workspace &&
		    r->now->workspace.has_chain)
			st = service_start(m, fault);
		if (st == ST_OK)
			st = member_written(m,
			                    member_update(member_path(m, REQUEST).text, &now_s, sizeof(now_s)),
			                    fault);
	}
	return st;
}

enum status leave_request_withdraw(const struct roles *all, struct fault *fault)
{
	enum status st = ST_OK;

	for (const struct role *r = all->role; r < all->role + all->count && st == ST_OK; r++) {
		const struct member_path path = member_path(&r->member, REQUEST);

		(void)unlink(path.text);
		st = file_is_there(path.text) ? ST_IO :
		                                replacement_set_flag(&r->member, KEY_IS_LEAVING, false);
		(void)member_written(&r->member, st, fault);
	}
	return st;
}

static void announce_others(struct notices *to, const struct roles *all)
{
	const struct role *r = roles_main(all);
	const char *said = "";

	for (unsigned int slot = 0; slot < SLOT_HOSTS && r->now->has_workspace; slot++) {
		const struct person *p = slot_person(&r->now->workspace.people, slot);

		if (p == NULL || (r->replacements.key_flags[slot] & KEY_IS_LEAVING) == 0 ||
		    slot == r->member.slot || slot == all->role[0].member.slot ||
		    strcmp(p->name, said) == 0)
			continue;
		notices_add(to, TALK_STOP,
		            "Somebody at the computer of %s has asked to destroy its keys without the "
		            "secret words. Check at once whether that is intended.",
		            p->name);
		said = slot == SLOT_ORGANISER ? p->name : said; /* she may be a trustee too */
	}
}

void leave_request_announce(struct notices *to, const struct roles *all)
{
	char from[CLOCK_TEXT_BYTES];

	if (next_is_over(roles_main(all)->now))
		return;
	announce_others(to, all);
	if (!leave_request_is_made(all))
		return;
	clock_format_here(from, (made_s(all) + WAIT_S + 59) / 60);
	notices_add(to, TALK_STOP,
	            "Somebody has asked to destroy this computer's keys without the secret words. From "
	            "%s, a second request destroys them.",
	            from);
}
