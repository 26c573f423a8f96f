/*
 * ballot.c: the orders that withdraw a candidate, publish a correction, and record who won a lot
 * or a run-off.
 */
#include "tally-server/hosted/election/orders/order.h"

#include "common/audit/succession/result_run_off.h"
#include "common/define/names.h"
#include "common/ledger/amend.h"
#include "common/text/bounded.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/online/joint/partners.h"
#include "tally-server/hosted/election/online/service/amendments.h"
#include "tally-server/hosted/election/online/service/statements.h"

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
		    list->at[i].option == a.option &&
		    (list->at[i].kind == AMENDMENT_PLAIN || list->at[i].kind == AMENDMENT_RUN_OFF))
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

/* Applies the pending lots and run-offs to r. Of the new ones, from index `first`, it drops those
 * whose option is already elected, and fails if an option can no longer win. */
static enum status try_winners(struct amendments *list, size_t first, struct result *r,
                               struct fault *fault)
{
	const size_t count = list->count;

	list->count = first;
	for (size_t i = 0; i < count; i++) {
		const struct amendment a = list->at[i];
		const bool is_lot = amendment_is_lot(&a);

		if (!is_lot && a.kind != AMENDMENT_RUN_OFF)
			continue;
		if (amendments_can_win(r, &a)) {
			if (i >= first)
				list->at[list->count++] = a;
			if (result_decide(r, is_lot ? DECISION_LOT : DECISION_RUN_OFF, a.contest, a.option) !=
			    ST_OK)
				return api_no_memory(fault);
		} else if (i >= first && r->contests[a.contest].option[a.option].status != RESULT_ELECTED) {
			(void)fault_set(fault, ST_QUOTA, "after the other winners, no seat is left that %s can "
			                "take", r->manifest->contests[a.contest].options[a.option].name.in[0]);
			fault_next(fault, "Check the number of winners, and the limits of their categories.");
			return ST_QUOTA;
		}
	}
	return ST_OK;
}

static enum status refuse_winner(const struct result *r, const struct amendment *a,
                                 struct fault *fault)
{
	const struct manifest_contest *c = &r->manifest->contests[a->contest];

	if (a->kind != AMENDMENT_RUN_OFF)
		return fault_set(fault, ST_PHASE, "%s is not tied with anybody",
		                 c->options[a->option].name.in[0]);
	return result_open_seats(&r->contests[a->contest]) == 0 ?
	       fault_set(fault, ST_PHASE, "this question has no further open seat") :
	       fault_set(fault, ST_FORMAT, "choose a candidate who can still be elected");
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
		if ((st = add(&list, r->manifest, a, fault)) == ST_OK && !amendments_can_win(r, &a))
			st = refuse_winner(r, &a, fault);
	}
	if (st == ST_OK)
		st = try_winners(&list, list.count - count, r, fault);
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

/* Before format 10, no decision elects somebody who missed the majority, so this publishes a ruling
 * for each winner. */
static enum status fill_seats(const struct order_call *c, struct amendment a, struct fault *fault)
{
	const json_t *winners = json_object_get(c->keys, "winners");
	struct amendments list;
	struct result *r;
	enum status st = ST_OK;

	if (a.contest >= c->chain.manifest->contests_len)
		return fault_set(fault, ST_NOT_FOUND, "there is no such candidate on the ballot");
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

/* --- this server's own run-offs (api.md 3.4) -------------------------------------------------- */

static const json_t *run_offs_of(const struct order_call *c)
{
	return json_object_get(json_object_get(c->api->request.head, "lookup"), "run_offs");
}

/* Returns what a run-off says about this question, or NULL if it does not have it. */
static const json_t *question_in(const json_t *run_off, uint16_t contest)
{
	const json_t *question;
	size_t i;

	json_array_foreach(json_object_get(run_off, "questions"), i, question)
		if (api_number(question, "question") == contest)
			return question;
	return NULL;
}

/* Returns those of a run-off's winners for this question who have not got their seat yet, or NULL
 * if it has no result for it. The caller releases the list. */
static json_t *new_winners(const json_t *run_off, const struct result *r, uint16_t contest)
{
	const json_t *winners = json_object_get(question_in(run_off, contest), "winners"), *winner;
	struct amendment a = { .kind = AMENDMENT_RUN_OFF, .contest = contest };
	json_t *found = winners != NULL ? json_array() : NULL;
	size_t i;

	json_array_foreach(winners, i, winner) {
		a.option = (uint16_t)json_integer_value(winner);
		if (amendments_can_win(r, &a))
			json_append(found, api_integer(a.option));
	}
	return found;
}

static bool is_in_doubt(const json_t *run_off, uint16_t contest)
{
	return !api_is(question_in(run_off, contest), "doubt", "");
}

/* The first run-off that elected somebody decides, whoever the order names. Once one has been
 * counted, no winner is taken on the organiser's word. Sets *own to it, if it is to be recorded. */
static enum status check_own_run_offs(const json_t **own, struct order_call *c, bool is_run_off,
                                      const struct result *r, struct fault *fault)
{
	const uint16_t contest = (uint16_t)api_number(c->keys, "question");
	json_t *winners = NULL, *run_off;
	bool is_counted = false, is_same;
	size_t i;

	json_array_foreach(run_offs_of(c), i, run_off) {
		if (json_array_size(winners) > 0)
			break;
		json_decref(winners);
		winners = new_winners(run_off, r, contest);
		if (winners == NULL && question_in(run_off, contest) != NULL &&
		    api_is(run_off, "phase", "final")) {
			(void)fault_set(fault, ST_PHASE, "“%s” has already decided this",
			                json_text(run_off, "title"));
			fault_next(fault, "Announce the result first.");
			return ST_PHASE;
		}
		is_counted |= winners != NULL;
		*own = json_array_size(winners) > 0 ? run_off : NULL;
	}
	is_same = json_equal(winners, json_object_get(c->keys, "winners"));
	json_decref(winners);
	if (*own != NULL ? is_run_off && is_same : !is_run_off || !is_counted)
		return ST_OK;
	if (*own != NULL) {
		(void)fault_set(fault, ST_PHASE, "“%s” has already decided this", json_text(*own, "title"));
		fault_next(fault, "Confirm its winners instead.");
	} else {
		(void)fault_set(fault, ST_PHASE, "the run-off on this server elected nobody else");
		fault_next(fault, "Settle its tie first, or set up another run-off.");
	}
	return ST_PHASE;
}

/* Writes the decision's text, and makes it one of the kind run-off where the format has that. */
static enum status describe(struct amendment *a, bool *is_ruling, struct order_call *c,
                            const struct result *r, struct fault *fault)
{
	const bool is_run_off = strcmp(c->order->name, "run-off") == 0;
	const bool takes_seat = a->contest < r->contests_len && r->contests[a->contest].rule.is_format10
	                        && manifest_allows_run_off(&r->manifest->contests[a->contest]);
	char text[2 * LIMIT_REPORT_TEXT] = "";
	const json_t *own = NULL;
	enum status st = check_own_run_offs(&own, c, is_run_off, r, fault);

	/* A ruling has no meaning but its text, so that must say who won. */
	if ((*is_ruling = !takes_seat && order_flag(c, "open_seat")))
		bounded_append(text, sizeof(text), " ", "%s",
		               is_run_off ? words_in(c->o->language, "Won the run-off.") :
		                            words_in(c->o->language, "Won by lot."));
	if (own != NULL)
		bounded_append(text, sizeof(text), " ",
		               words_in(c->o->language, "The result of the run-off: %s"),
		               json_text(own, "url"));
	if (is_in_doubt(own, a->contest))
		bounded_append(text, sizeof(text), " ", "%s",
		               words_in(c->o->language, "That result is in doubt."));
	if (text[0] == '\0' || !api_is(c->keys, "reason", ""))
		bounded_append(text, sizeof(text), " ", "%s",
		               reason_of(c, is_run_off ? WORDS("A run-off was held.") :
		                                         WORDS("Lots were drawn.")));
	if (st != ST_OK || (st = order_check_reason(c, text, fault)) != ST_OK)
		return st;
	if (is_in_doubt(own, a->contest) &&
	    (st = statements_doubt_run_off(c->o, a->contest, fault)) != ST_OK)
		return st;
	*a = amendment_of(c, TX_DECISION, text);
	a->kind = takes_seat && is_run_off ? AMENDMENT_RUN_OFF : AMENDMENT_PLAIN;
	(void)snprintf(a->run_off, sizeof(a->run_off), "%s", json_text(own, "fingerprint"));
	return ST_OK;
}

enum status order_lot(struct order_call *c, struct fault *fault)
{
	struct amendment a = amendment_of(c, TX_DECISION, "");
	bool is_ruling = false;
	struct result *r;
	enum status st;

	if (online_has_partners(c->o) && !facts_is(&c->o->dir.work, FACT_TIED) &&
	    !partners_await_decision(c->chain.election))
		return fault_set(fault, ST_PHASE,
		                 "the partners' servers stop after the result, so this "
		                 "cannot be added to it");
	if (result_new(&r, c->chain.election, false) != ST_OK)
		return api_no_memory(fault);
	st = describe(&a, &is_ruling, c, r, fault);
	result_free(r);
	if (st == ST_OK)
		st = (is_ruling ? fill_seats : settle)(c, a, fault);
	st = api_blame(c->api, "/winners", st == ST_QUOTA ? ST_LIMIT : st);
	return order_confirm_request(c, st, strcmp(c->order->name, "run-off") == 0 ?
	                             WORDS("The run-off is being recorded in the result.") :
	                             WORDS("The lot is being recorded in the result."));
}
