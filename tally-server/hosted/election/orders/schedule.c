/*
 * schedule.c: the orders that remind members and trustees, or give more time.
 */
#include "tally-server/hosted/election/orders/order.h"

#include "tally-server/hosted/election/api/api_paper.h"
#include "tally-server/hosted/election/api/api_text.h"
#include "tally-server/hosted/election/conductor/embargo.h"
#include "tally-server/hosted/election/online/service/notices.h"

#include <stdlib.h>

enum { REMIND_AGAIN_MIN = 6 * HOUR_MIN };

/* The elections of a server share its mail limits, so no organiser may use them up. */
static enum status check_reminder_is_due(const struct online *o, struct fault *fault)
{
	const uint64_t next = dir_number(&o->dir.work, STATE_REMIND) + REMIND_AGAIN_MIN;
	char when[CLOCK_TEXT_BYTES];

	if (o->hosted == NULL || clock_unix_min() >= next)
		return ST_OK;
	online_format_time(when, o, next);
	(void)fault_set(fault, ST_PHASE, "you have just sent a reminder");
	fault_next(fault, "You can send the next one from %s.", when);
	return ST_PHASE;
}

enum status order_remind_check(struct order_call *c, struct fault *fault)
{
	char *message = api_text_plain(json_text(c->keys, "message"));

	json_put_text(c->keys, "message", message);
	free(message);
	return api_blame(c->api, "/message",
	                 answer_check_message(json_text(c->keys, "message"), fault));
}

enum status order_remind(struct order_call *c, struct fault *fault)
{
	const struct dir *work = &c->o->dir.work;
	const bool is_limited = order_flag(c, "only_non_voters");
	const char *message = json_text(c->keys, "message");
	enum status st = check_reminder_is_due(c->o, fault);

	if (st == ST_OK &&
	    (st = dir_put(work, fault, PERSONAL_NON_VOTERS, "%d", is_limited)) == ST_OK &&
	    (st = dir_put(work, fault, STATE_REMIND_MESSAGE, "%s", message)) == ST_OK)
		st = dir_mark(work, fault, STATE_REMIND);
	return order_confirm(c, st, !is_limited ? WORDS("All members will get a reminder.") :
	                     WORDS("Members who have not voted will get a reminder."));
}

/* The link goes only to the address that the trustee was first invited at. */
enum status order_remind_trustee(struct order_call *c, struct fault *fault)
{
	const struct online *o = c->o;
	const unsigned int trustee = api_number(c->keys, "trustee");
	unsigned int number = 1;
	char key[64];

	if (!online_has_people(o) || trustee >= online_trustees(o))
		return api_blame(c->api, "/trustee", fault_set(fault, ST_NOT_FOUND, "name one trustee, by "
		                                               "number, name or address"));
	if (c->facts.stage >= STAGE_PUBLISHED && !amendments_are_pending(&o->dir))
		return fault_set(fault, ST_PHASE, "the election is already over");
	do
		(void)snprintf(key, sizeof(key), "%s-%u-%u", c->facts.stage == STAGE_PREPARING ?
		               "invitation" : "turn-again", trustee + 1, ++number);
	while (queue_key_time(&o->dir, key) != 0);
	return order_confirm(c, notices_invite(o, trustee, key, fault),
	                     WORDS("Their link is being sent again."));
}

enum status order_ask_to_count(struct order_call *c, struct fault *fault)
{
	const struct dir *work = &c->o->dir.work;
	const unsigned int trustee = api_number(c->keys, "trustee");
	json_t *status = facts_load_status(&c->o->dir);
	const bool is_offered = !api_is(json_array_get(json_object_get(status, "trustees"), trustee),
	                                "count_without", "");
	enum status st;

	json_decref(status);
	if (!is_offered)
		return api_blame(c->api, "/trustee", fault_set(fault, ST_FORMAT, "this trustee cannot take "
		                                               "another's place in the count right now"));
	st = dir_mark(work, fault, FORMAT(STATE_COUNT_REQUEST, trustee + 1));
	return st == ST_OK ? order_remind_trustee(c, fault) : st;
}

/* Requests that the deadline `old` moves to `until`. The count moves by as much. */
static enum status extend(struct order_call *c, uint64_t old, uint32_t until, const char *what,
                          struct fault *fault)
{
	const uint64_t promised = embargo_until(&c->o->dir), typing_ends = c->facts.typing_ends;
	char text[CLOCK_TEXT_BYTES];
	enum status st;

	if (until <= old)
		return fault_set(fault, ST_FORMAT, "the new closing time must be later than the old one");
	clock_format(text, 60ULL * until, 1);
	if ((st = dir_put(&c->o->dir.work, fault, STATE_EXTEND_UNTIL, "%u", until)) == ST_OK)
		st = dir_put(&c->o->dir.work, fault, STATE_REQUEST, "%s\n%s", c->order->name, text);
	st = order_confirm_request(c, st, what);
	if (promised == 0 || until + (typing_ends == 0 ? 0 : typing_ends - old) < promised)
		return st;
	return order_confirm(c, st, WORDS("This is after the date promised for the result, so you will "
		"not see the result first. It will be published as soon as it is counted."));
}

enum status order_extend_check(struct order_call *c, struct fault *fault)
{
	return api_blame(c->api, "/closes",
	                 answer_moment(c->o, &c->until, json_text(c->keys, "closes"), fault));
}

enum status order_extend(struct order_call *c, struct fault *fault)
{
	return api_blame(c->api, "/closes", extend(c, c->facts.closes, c->until,
	                 WORDS("Voting is being extended. The new time appears in a moment."), fault));
}

enum status order_extend_typing(struct order_call *c, struct fault *fault)
{
	const enum status st = api_paper_check_end(&c->until, c->api, json_text(c->keys, "closes"),
	                                           c->facts.closes, fault);

	return api_blame(c->api, "/closes", st != ST_OK ? st : extend(c, c->facts.typing_ends, c->until,
	                 WORDS("Typing is being extended. The new time appears in a moment."), fault));
}
