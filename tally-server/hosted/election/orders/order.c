/*
 * order.c: checks an order against its row of table.h and the waiting orders, and runs its handler.
 */
#include "tally-server/hosted/election/orders/order.h"

#include "common/text/text.h"
#include "tally-server/hosted/election/api/api_state.h"
#include "tally-server/hosted/election/conductor/embargo.h"
#include "tally-server/hosted/election/online/paper/pile.h"

#include <string.h>

#define ROW(name, handler, dialogue, roles, ...) { name, handler, roles, .stages = __VA_ARGS__ },
const struct order ORDERS[] = { ORDER_TABLE(ROW) { .name = NULL } };

/* --- checks ----------------------------------------------------------------------------------- */

enum status order_check_stage(const struct order_call *c, unsigned int stages, struct fault *fault)
{
	const unsigned int now = 1U << c->facts.stage;
	const bool is_early = stages > now;

	if ((stages & now) != 0)
		return ST_OK;
	if (now == IN(DRAFT) || stages == IN(DRAFT))
		return is_early ? fault_set(fault, ST_PHASE, "the election has not started yet") :
		                  fault_set(fault, ST_PHASE, "the election has already started");
	if (is_early && embargo_check_announced(&c->o->dir, fault) != ST_OK)
		return ST_PHASE;
	if (c->order->waits == PENDING_LOT)
		return fault_set(fault, ST_PHASE, "there is no tie to settle");
	if (is_early)
		return (stages & IN(VOTING)) != 0 ?
		       fault_set(fault, ST_PHASE, "voting has not opened yet") :
		       fault_set(fault, ST_PHASE, "the election is not over yet");
	return now == IN(VOTING) ? fault_set(fault, ST_PHASE, "voting has already opened") :
	       stages < IN(COUNTING) ? fault_set(fault, ST_PHASE, "voting has closed") :
	                               fault_set(fault, ST_PHASE, "the election is already over");
}

static enum status read_facts(struct order_call *c, unsigned int stages, struct fault *fault)
{
	c->facts = facts_load(&c->o->dir);
	return api_state_is_deleted(c->api) ?
	       fault_set(fault, ST_PHASE, "the election is already over") :
	       order_check_stage(c, stages, fault);
}

enum status order_check_reason(struct order_call *c, const char *text, struct fault *fault)
{
	const enum status st = api_blame(c->api, "/reason",
	                                 text_check(text, strlen(text), LIMIT_REPORT_TEXT));

	return st == ST_OK ? ST_OK : st == ST_LIMIT ? fault_set(fault, st, "the reason is too long") :
	       fault_set(fault, st, "the answer contains a control character");
}

enum status order_find_member(struct order_call *c, size_t *index, const char *key,
                              struct fault *fault)
{
	*index = (size_t)api_number(c->keys, key) - 1;
	return *index < c->members.delivery.members.count ? ST_OK :
	       api_blame(c->api, FORMAT("/%s", key),
	                 fault_set(fault, ST_NOT_FOUND, "there is no such member"));
}

bool order_flag(const struct order_call *c, const char *key)
{
	return json_is_true(json_object_get(c->keys, key));
}

/* --- giving an order -------------------------------------------------------------------------- */

enum status order_begin(struct order_call *c, const struct order *order, enum order_role role,
                        struct api *a, struct fault *fault)
{
	*c = (struct order_call){ .order = order, .role = role, .api = a, .o = a->o, .keys = a->body,
	                          .lock = -1, .receipt = json_pack("{ss sn}", "what", "", "due") };
	if ((order->roles & role) == 0)
		return fault_set(fault, ST_ROLE, "only an organiser can do this");
	return read_facts(c, role == BY_TERMINAL || (order->stages & IN(DRAFT)) != 0 ? order->stages :
	                     AFTER_START, fault);
}

static enum status read_pile(struct order_call *c, struct fault *fault)
{
	if (!json_is_object(json_object_get(c->api->draft, "paper")))
		return fault_set(fault, ST_PHASE, "this election has no paper ballots");
	if ((c->pile = pile_read(&c->o->dir)) == NULL)
		return fault_set(fault, ST_PHASE, "voting has not opened yet");
	return pile_is_open(c->pile) ? ST_OK :
	       fault_set(fault, ST_PHASE, "the time for paper ballots is over");
}

/* Verifying the chain is slow, so orders about members do it before taking the lock. Amendments
 * cannot: the service might move one from the list to the chain in between. */
enum status order_lock(struct order_call *c, struct fault *fault)
{
	const enum order_access access = c->order->access;
	const struct dir *work = &c->o->dir.work;
	enum status st = order_check_stage(c, c->order->stages, fault);
	int lock;

	if (st == ST_OK && access == ORDER_MEMBERS && c->members.o == NULL)
		st = reissue_begin(&c->members, c->o, fault);
	if (st != ST_OK || access == ORDER_UNLOCKED ||
	    (st = home_lock(&c->o->dir, &lock, fault)) != ST_OK)
		return st;
	c->lock = lock;
	if ((st = read_facts(c, c->order->stages, fault)) != ST_OK ||
	    (c->facts.stage != STAGE_DRAFT &&
	     (st = dir_mark(work, fault, STATE_ORDERED)) != ST_OK))
		return st;
	return access == ORDER_MEMBERS ? reissue_refresh(&c->members, fault) :
	       access == ORDER_CHAIN ? online_verify(&c->chain, c->o, fault) :
	       access == ORDER_PILE ? read_pile(c, fault) : ST_OK;
}

enum status order_give(struct order_call *c, struct fault *fault)
{
	const struct order *order = c->order;
	bool needs_member = false;
	enum status st;

	for (size_t i = 0; i < sizeof(order->needs) / sizeof(order->needs[0]); i++) {
		const char *key = order->needs[i];

		if (key != NULL && order->access == ORDER_MEMBERS && strcmp(key, "member") == 0)
			needs_member = true;
		else if (key != NULL && json_object_get(c->keys, key) == NULL)
			return api_blame(c->api, FORMAT("/%s", key),
			                 fault_set(fault, ST_FORMAT, "the key \"%s\" is missing", key));
	}
	if ((order->check != NULL && (st = order->check(c, fault)) != ST_OK) ||
	    (st = order_lock(c, fault)) != ST_OK ||
	    (needs_member && (st = order_find_member(c, &c->member, "member", fault)) != ST_OK))
		return st;
	c->conflict = pending_conflict(pending_read(&c->o->dir, c->member + 1), order->waits);
	if (c->conflict == NULL || c->conflict->outcome != PENDING_REFUSED)
		return order->handle(c, fault);
	st = fault_set(fault, c->conflict->refusal, "%s", fault_word(c->conflict->what));
	return order->access == ORDER_MEMBERS ? api_blame(c->api, "/member", st) : st;
}

void order_end(struct order_call *c)
{
	if (c->lock >= 0)
		file_unlock(c->lock);
	reissue_close(&c->members);
	audit_free(&c->chain);
	json_decref(c->pile);
	json_decref(c->receipt);
}

enum status order_in_terminal(struct order_call *c, struct fault *fault)
{
	return fault_set(fault, ST_USAGE, "\"%s\" is not one of the commands", c->order->name);
}

enum status order_steps(struct online *o, struct fault *fault)
{
	enum status st = ST_OK;

	for (const struct order *order = ORDERS; order->name != NULL; order++) {
		struct fault later;
		const enum status own = order->step == NULL ? ST_OK :
		                        order->step(o, st == ST_OK ? fault : &later);

		st = st == ST_OK ? own : st;
	}
	return st;
}

/* --- the receipt ------------------------------------------------------------------------------ */

enum status order_confirm(struct order_call *c, enum status st, const char *what)
{
	const char *before = json_text(c->receipt, "what");

	json_put(c->receipt, "what", json_sprintf("%s%s%s", before, before[0] == '\0' ? "" : " ",
	                                          words_in(c->api->language, what)));
	return st;
}

enum status order_confirm_request(struct order_call *c, enum status st, const char *alone)
{
	c->needs_approval = true;
	return order_confirm(c, st,
		online_has_people(c->o) ? WORDS("The trustees are being asked by email to agree.") :
		online_has_partners(c->o) ? WORDS("The partners are being asked to agree.") : alone);
}

enum status order_post(struct api *a, struct fault *fault)
{
	const bool is_teller = api_is(a->request.head, "role", "teller");
	const struct order *order = ORDERS;
	struct order_call c;
	enum status st;

	while (order->name != NULL && !api_is(a->body, "order", order->name))
		order++;
	if (order->name == NULL || order->roles == BY_TERMINAL)
		return api_blame(a, "/order", fault_set(fault, ST_FORMAT,
		                                        "this value is not allowed here"));
	if ((st = order_begin(&c, order, is_teller ? BY_TELLER : BY_ORGANISER, a, fault)) == ST_OK &&
	    (st = order_give(&c, fault)) == ST_OK && c.conflict != NULL) {
		json_put(c.receipt, "replaces", json_boolean(c.conflict->outcome == PENDING_REPLACES));
		st = order_confirm(&c, st, c.conflict->what);
	}
	if (st == ST_OK)
		st = api_reply(a, API_ACCEPTED, json_incref(c.receipt), fault);
	order_end(&c);
	return st;
}
