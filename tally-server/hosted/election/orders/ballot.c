/*
 * ballot.c: the orders that withdraw a candidate, publish a correction, and record who won a lot
 * or a run-off.
 */
#include "tally-server/hosted/election/orders/order.h"

#include "common/define/names.h"
#include "common/ledger/amend.h"
#include "common/text/bounded.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/online/service/amendments.h"

#include <string.h>

_Static_assert(LIMIT_NOTICES / 2 <= AMENDMENTS_MAX, "corrections fit into the list");

static struct amendment amendment_of(const struct order_call *c, enum tx_type type,
                                     const char *text)
{
	struct amendment a = { .type = type, .contest = (uint16_t)api_number(c->keys, "question"),
	                       .option = json_object_get(c->keys, "option") == NULL ? AMEND_WHOLE :
	                                 (uint16_t)api_number(c->keys, "option"),
	                       .asked = clock_unix_min() };

	(void)snprintf(a.text, sizeof(a.text), "%s", text);
	return a;
}

static const char *reason_of(const struct order_call *c, const char *usual)
{
	return api_is(c->keys, "reason", "") ? words_in(c->o->language, usual) :
	                                       json_text(c->keys, "reason");
}

static enum status add(struct amendments *list, const struct manifest *m, struct amendment a,
                       struct fault *fault)
{
	if (!amendments_is_on_ballot(m, &a))
		return fault_set(fault, ST_NOT_FOUND, "there is no such candidate on the ballot");
	for (size_t i = 0; i < list->count; i++)
		if (list->at[i].type == a.type && list->at[i].contest == a.contest &&
		    list->at[i].option == a.option && list->at[i].kind == AMENDMENT_PLAIN)
			return fault_set(fault, ST_DUPLICATE, "this was already requested for %s",
			                 m->contests[a.contest].options[a.option].name.in[0]);
	if (list->count == AMENDMENTS_MAX)
		return fault_set(fault, ST_QUOTA, "too many requests are waiting for approval");
	list->at[list->count++] = a;
	return ST_OK;
}

static enum status withdraw(const struct order_call *c, struct amendment a, struct fault *fault)
{
	const struct manifest_contest *contest;
	bool is_out[LIMIT_OPTIONS];
	struct amendments list;
	enum status st;

	amendments_read(&list, &c->o->dir);
	if ((st = add(&list, c->chain.manifest, a, fault)) != ST_OK)
		return st;
	contest = &c->chain.manifest->contests[a.contest];
	if (contest->outcome.has_reopen && contest->outcome.reopen == a.option)
		return fault_set(fault, ST_FORMAT, "the option to re-open nominations is part of the "
		                 "signed rules, and cannot be withdrawn");
	election_passed_over(c->chain.election, a.contest, is_out);   /* withdrawn or unnamed */
	if (is_out[a.option])
		return fault_set(fault, ST_DUPLICATE, "%s has already withdrawn",
		                 contest->options[a.option].name.in[0]);
	return amendments_write(&list, &c->o->dir, fault);
}

enum status order_withdraw_check(struct order_call *c, struct fault *fault)
{
	return api_is(c->keys, "reason", "") ? ST_OK :
	       order_check_reason(c, json_text(c->keys, "reason"), fault);
}

enum status order_withdraw(struct order_call *c, struct fault *fault)
{
	const char *reason = reason_of(c, WORDS("This candidate can no longer be elected."));
	enum status st = withdraw(c, amendment_of(c, TX_NOTICE, reason), fault);

	st = api_blame(c->api, st == ST_FORMAT || st == ST_LIMIT ? "/reason" : "/option", st);
	return order_confirm_request(c, st, WORDS("The candidate is being marked as withdrawn."));
}

/* Voters are shown only LIMIT_NOTICES notices, and half of them are kept for withdrawals. */
static enum status correct(const struct order_call *c, const char *text, struct fault *fault)
{
	struct amendment a = amendment_of(c, TX_NOTICE, text);
	struct election_day day;
	struct amendments list;

	a.kind = AMENDMENT_CORRECTION;
	amendments_read(&list, &c->o->dir);
	election_day(c->chain.election, &day);
	if (!amendments_is_on_ballot(c->chain.manifest, &a))
		return fault_set(fault, ST_NOT_FOUND, "there is no such candidate on the ballot");
	if (amendments_find(c->chain.election, &a) != 0)
		return fault_set(fault, ST_DUPLICATE, "this correction has already been published");
	if (day.notices + list.count >= LIMIT_NOTICES / 2)
		return fault_set(fault, ST_QUOTA, "this election cannot have any more corrections");
	list.at[list.count++] = a;
	return amendments_write(&list, &c->o->dir, fault);
}

enum status order_correct_check(struct order_call *c, struct fault *fault)
{
	const char *text = json_text(c->keys, "text");

	if (!names_is_blank(text) && text_check(text, strlen(text), LIMIT_REPORT_TEXT) == ST_OK)
		return ST_OK;
	return api_blame(c->api, "/text",
	                 fault_set(fault, ST_FORMAT, "write the correction as one short paragraph"));
}

enum status order_correct(struct order_call *c, struct fault *fault)
{
	const enum status st = correct(c, json_text(c->keys, "text"), fault);

	return order_confirm_request(c, api_blame(c->api, st == ST_NOT_FOUND ? "/option" : "/text", st),
	                             WORDS("The correction is being published."));
}

/* Applies the pending tie decisions to c. Of the new ones, from index `first`, it drops those whose
 * option is already elected, and fails if an option can no longer win. */
static enum status try_winners(struct amendments *list, size_t first, struct result_contest *c,
                               struct fault *fault)
{
	const size_t count = list->count;

	list->count = first;
	for (size_t i = 0; i < count; i++) {
		const struct amendment a = list->at[i];

		if (!amendment_is_lot(&a) || a.contest != c->index || a.option >= c->contest->options_len)
			continue;
		if (i >= first && c->option[a.option].status == RESULT_TIED) {
			list->at[list->count++] = a;
		} else if (i >= first && c->option[a.option].status != RESULT_ELECTED) {
			(void)fault_set(fault, ST_QUOTA, "after the other winners, no seat is left that %s can "
			                "take", c->contest->options[a.option].name.in[0]);
			fault_next(fault, "Check the number of winners, and the limits of their categories.");
			return ST_QUOTA;
		}
		result_apply_lot(c, a.option);
	}
	return ST_OK;
}

static enum status settle(const struct order_call *c, struct amendment a, struct fault *fault)
{
	const json_t *winners = json_object_get(c->keys, "winners");
	const size_t count = json_array_size(winners);
	struct amendments list;
	struct result *r;
	enum status st;

	if ((st = result_new(&r, c->chain.election, false)) != ST_OK)
		return fault_set(fault, st, "not enough memory");
	amendments_read(&list, &c->o->dir);
	for (size_t i = 0; st == ST_OK && i < count; i++) {
		a.option = (uint16_t)json_integer_value(json_array_get(winners, i));
		if ((st = add(&list, r->manifest, a, fault)) == ST_OK &&
		    !amendments_is_tied(r, a.contest, a.option))
			st = fault_set(fault, ST_PHASE, "%s is not tied with anybody",
			               r->manifest->contests[a.contest].options[a.option].name.in[0]);
	}
	if (st == ST_OK)
		st = try_winners(&list, list.count - count, &r->contests[a.contest], fault);
	result_free(r);
	return st == ST_OK ? amendments_write(&list, &c->o->dir, fault) : st;
}

static enum status check_seat(const struct amendments *list, const struct result_contest *c,
                              uint16_t option, struct fault *fault)
{
	uint32_t waiting = 0;
	bool is_named = amendments_is_winner(c, option);

	for (const struct amendment *a = list->at; a < list->at + list->count; a++)
		if (a->kind == AMENDMENT_WINNER && a->contest == c->index) {
			waiting += !amendments_is_winner(c, a->option);
			is_named |= a->option == option;
		}
	if (amendments_open_seats(c) <= waiting)
		return fault_set(fault, ST_PHASE, "this question has no further open seat");
	if (option >= c->contest->sure_len || c->option[option].status != RESULT_NOT_ELECTED ||
	    outcome_is_reopen(&c->contest->outcome, option) || is_named)
		return fault_set(fault, ST_FORMAT, "choose a candidate who can still be elected");
	return list->count < AMENDMENTS_MAX ?
	           ST_OK :
	           fault_set(fault, ST_QUOTA, "too many requests are waiting for approval");
}

/* No decision elects somebody who missed the majority (protocol.md 8.10), so this publishes a
 * ruling for each winner. */
static enum status fill_seats(const struct order_call *c, struct amendment a, struct fault *fault)
{
	const json_t *winners = json_object_get(c->keys, "winners");
	struct amendments list;
	struct result *r;
	enum status st = ST_OK;

	if (a.contest >= c->chain.manifest->contests_len)
		return fault_set(fault, ST_NOT_FOUND, "there is no such candidate on the ballot");
	if (online_has_partners(c->o) && !c->chain.manifest->counts_again)
		return fault_set(fault, ST_PHASE,
		                 "the partners' servers stop after the result, so this "
		                 "cannot be added to it");
	if (result_new(&r, c->chain.election, false) != ST_OK)
		return api_no_memory(fault);
	amendments_read(&list, &c->o->dir);
	a.kind = AMENDMENT_WINNER;
	for (size_t i = 0; st == ST_OK && i < json_array_size(winners); i++) {
		a.option = (uint16_t)json_integer_value(json_array_get(winners, i));
		if ((st = check_seat(&list, &r->contests[a.contest], a.option, fault)) == ST_OK)
			list.at[list.count++] = a;
	}
	result_free(r);
	return st == ST_OK ? amendments_write(&list, &c->o->dir, fault) : st;
}

enum status order_lot_check(struct order_call *c, struct fault *fault)
{
	return json_array_size(json_object_get(c->keys, "winners")) > 0 ? ST_OK :
	       api_blame(c->api, "/winners", fault_set(fault, ST_USAGE, "nothing was changed, because "
	                                               "an answer is missing"));
}

enum status order_lot(struct order_call *c, struct fault *fault)
{
	const bool is_run_off = strcmp(c->order->name, "run-off") == 0;
	const bool is_seat = order_flag(c, "open_seat");
	char reason[2 * LIMIT_REPORT_TEXT] = "";
	enum status st;

	/* A ruling has no meaning but its text, so that must say who won. */
	if (is_seat)
		bounded_append(reason, sizeof(reason), " ", "%s",
		               is_run_off ? words_in(c->o->language, "Won the run-off.") :
		                            words_in(c->o->language, "Won by lot."));
	if (!is_seat || !api_is(c->keys, "reason", ""))
		bounded_append(reason, sizeof(reason), " ", "%s",
		               reason_of(c, is_run_off ? WORDS("A run-off was held.") :
		                                         WORDS("Lots were drawn.")));
	if ((st = order_check_reason(c, reason, fault)) == ST_OK)
		st = (is_seat ? fill_seats : settle)(c, amendment_of(c, TX_DECISION, reason), fault);
	st = api_blame(c->api, "/winners", st == ST_QUOTA ? ST_LIMIT : st);
	return order_confirm_request(c, st, is_run_off ?
	                             WORDS("The run-off is being recorded in the result.") :
	                             WORDS("The lot is being recorded in the result."));
}
