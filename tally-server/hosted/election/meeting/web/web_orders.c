/*
 * web_orders.c: carries out the commands ("orders") that the chair sends from a browser, after
 * checking their JSON keys and that the meeting's current stage allows them.
 *
 * Each handler returns ST_FORMAT without a message if a value is missing or out of range, and
 * ST_AGAIN if it refuses the order.
 */
#include "tally-server/hosted/election/meeting/web/web_orders.h"

#include "common/base/clock.h"
#include "tally-server/hosted/election/api/api.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/actions/acceptance.h"
#include "tally-server/hosted/election/meeting/actions/attendance.h"
#include "tally-server/hosted/election/meeting/actions/finish.h"
#include "tally-server/hosted/election/meeting/actions/hands.h"
#include "tally-server/hosted/election/meeting/actions/undo.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/agenda_file.h"
#include "tally-server/hosted/election/meeting/agenda/amendments.h"
#include "tally-server/hosted/election/meeting/agenda/doubts.h"
#include "tally-server/hosted/election/meeting/agenda/seats.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/documents/projector.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/hosted/election/meeting/round/abandon.h"
#include "tally-server/hosted/election/meeting/round/cards.h"
#include "tally-server/hosted/election/meeting/round/phone_trustees.h"
#include "tally-server/hosted/election/meeting/round/trustees.h"
#include "tally-server/hosted/election/meeting/round/voting.h"
#include "tally-server/hosted/election/meeting/web/web_item.h"
#include "tally-server/hosted/election/meeting/web/web_mail.h"

#include <stdlib.h>
#include <string.h>

enum { PASTED_BYTES = 1 << 16 };

/* --- values ---------------------------------------------------------------------------------- */

static bool read_number(unsigned int *out, const json_t *value, unsigned int least,
                        unsigned int most)
{
	*out = (unsigned int)json_integer_value(value);
	return json_is_integer(value) && json_integer_value(value) >= least &&
	       json_integer_value(value) <= most;
}

static const json_t *get(const struct web_chair *c, const char *key)
{
	return json_object_get(c->order, key);
}

/* Sets is_named[n - 1] for each number n in a JSON array. A missing array counts as empty. */
static bool read_set(bool *is_named, const json_t *list, unsigned int most)
{
	unsigned int number;

	for (size_t i = 0; i < json_array_size(list); i++) {
		if (!read_number(&number, json_array_get(list, i), 1, most))
			return false;
		is_named[number - 1] = true;
	}
	return list == NULL || json_is_array(list);
}

static struct meeting_question *find_question(const struct web_chair *c, const char *key)
{
	unsigned int number;

	return read_number(&number, get(c, key), 1, c->h->questions) ? &c->h->question[number - 1] :
	       NULL;
}

static bool read_card(unsigned int *card, const struct web_chair *c)
{
	const bool is_valid = read_number(card, get(c, "member"), 1, c->h->members);

	--*card;
	return is_valid;
}

static enum status refuse_outdated(struct fault *fault)
{
	return chair_refuse(fault, "This has already been done, or is no longer possible.");
}

/* --- the agenda ------------------------------------------------------------------------------ */

static enum status read_item(struct meeting_question *q, const struct web_chair *c,
                             struct fault *fault)
{
	json_t *item = json_object_get(c->order, "item");
	const enum status st = web_item_read(q, item, fault);

	return st != ST_OK || json_object_get(item, "count") != NULL ?
	           st :
	           meeting_check_unsaid_count(c->h, q, fault);
}

static enum status add(struct web_chair *c, struct fault *fault)
{
	static struct meeting_question q;
	enum status st;

	q = (struct meeting_question){ .state = MEETING_READY };
	if ((st = read_item(&q, c, fault)) == ST_OK &&
	    (st = meeting_add_question(c->h, &q, fault)) == ST_OK)
		meeting_warn_about(c->h, &q);
	return st;
}

static enum status paste(struct web_chair *c, struct fault *fault)
{
	const char *given = json_string_value(get(c, "text"));
	char *text = given == NULL || strlen(given) > PASTED_BYTES ? NULL : strdup(given);
	const enum status st = text == NULL ? ST_FORMAT : meeting_paste_agenda(c->h, text, fault);

	free(text);
	return st;
}

static enum status change(struct web_chair *c, struct fault *fault)
{
	static struct meeting_question changed;
	struct meeting_question *q = find_question(c, "question");
	enum status st;

	if (q == NULL || q->state != MEETING_READY)
		return q == NULL ? ST_FORMAT : refuse_outdated(fault);
	changed = *q;
	if ((st = read_item(&changed, c, fault)) == ST_OK &&
	    (st = meeting_change_question(c->h, q, &changed, fault)) == ST_OK)
		meeting_warn_about(c->h, q);
	return st;
}

static enum status drop(struct web_chair *c, struct fault *fault)
{
	struct meeting_question *q = find_question(c, "question");

	return q == NULL ? ST_FORMAT : q->state != MEETING_READY ? refuse_outdated(fault) :
	       meeting_drop_question(c->h, q, fault);
}

static enum status swap(struct web_chair *c, struct fault *fault)
{
	struct meeting_question *a = find_question(c, "question"), *b = find_question(c, "with");

	return a == NULL || b == NULL ? ST_FORMAT : meeting_swap_questions(c->h, a, b, fault);
}

static enum status amend(struct web_chair *c, struct fault *fault)
{
	const struct meeting_question *q = find_question(c, "question");
	const json_t *body = get(c, "description");

	if (q == NULL || (body != NULL && !json_is_string(body)))
		return ST_FORMAT;
	return meeting_add_amendment(c->h, q, json_text(c->order, "text"),
	                             body == NULL ? q->rules.body : json_string_value(body), fault);
}

static enum status repeat(struct web_chair *c, struct fault *fault)
{
	const struct meeting_question *q = find_question(c, "question");

	return q == NULL ? ST_FORMAT : meeting_repeat_question(c->h, q, fault);
}

static enum status exclude(struct web_chair *c, struct fault *fault)
{
	struct meeting_question *q = find_question(c, "question");
	bool is_named[MEETING_MEMBERS] = { false };

	if (q == NULL || !read_set(is_named, get(c, "members"), c->h->members))
		return ST_FORMAT;
	if (q->state != MEETING_READY)
		return refuse_outdated(fault);
	memcpy(q->excluded, is_named, sizeof(is_named));
	return meeting_save(c->h, fault);
}

static enum status show(struct web_chair *c, struct fault *fault)
{
	const struct meeting_question *q = find_question(c, "question");
	unsigned int page = 1;

	if (q == NULL || (get(c, "page") != NULL &&
	                  !read_number(&page, get(c, "page"), 1, meeting_count_pages(q))))
		return ST_FORMAT;
	if (!c->h->is_open)
		meeting_project_item(c->h, q, page);
	else if (q->state == MEETING_OPEN)
		c->h->debated_page = page;   /* it is shown with the turnout */
	else
		return chair_refuse(fault, "During a vote, the projector shows only that vote.");
	return ST_OK;
}

/* --- members --------------------------------------------------------------------------------- */

/* Emails the link of a card that was replaced, unless a proxy holds it. */
static enum status mail_new_card(struct web_chair *c, unsigned int card, struct fault *fault)
{
	const enum status st = c->h->member[card].holder[0] != '\0' ? ST_OK :
	                       web_mail_again(c, card, fault);

	return st == ST_NOT_FOUND ? ST_OK : st;
}

static enum status set_absent(struct web_chair *c, struct fault *fault)
{
	const bool is_absent = api_is(c->order, "order", "absent");
	bool is_named[MEETING_MEMBERS] = { false }, was_revoked[MEETING_MEMBERS] = { false };
	enum status st;

	if (!read_set(is_named, get(c, "members"), c->h->members))
		return ST_FORMAT;
	for (unsigned int i = 0; i < c->h->members; i++)
		was_revoked[i] = c->h->member[i].is_revoked;
	st = json_is_true(get(c, "is_partial")) ?
	         meeting_set_absent(c->h, is_named, is_absent, fault) :
	         meeting_state_attendance(c->h, is_named, is_absent, fault);
	for (unsigned int i = 0; i < c->h->members && st == ST_OK; i++)
		if (was_revoked[i] && !c->h->member[i].is_revoked)
			st = mail_new_card(c, i, fault);
	return st;
}

static enum status set_proxy(struct web_chair *c, struct fault *fault)
{
	struct meeting_holder holder = { 0, json_string_value(get(c, "text")) };
	const unsigned int reserves = c->h->reserves;
	unsigned int card;
	enum status st;

	if (!read_card(&card, c) ||
	    (holder.name != NULL ? get(c, "holder") != NULL :
	                           !read_number(&holder.card, get(c, "holder"), 1, c->h->members)))
		return ST_FORMAT;
	if (holder.name != NULL && holder.name[0] != '\0' &&
	    chair_check_text(holder.name, MEETING_NAME - 1, fault) != ST_OK)
		return ST_AGAIN;
	st = meeting_set_proxy(c->h, card, holder, fault);
	return st == ST_OK && c->h->reserves != reserves ? mail_new_card(c, card, fault) : st;
}

static enum status limit_proxies(struct web_chair *c, struct fault *fault)
{
	unsigned int most;

	return read_number(&most, get(c, "limit"), 0, MEETING_MEMBERS) ?
	       meeting_limit_proxies(c->h, most, fault) : ST_FORMAT;
}

static enum status replace_card(struct web_chair *c, struct fault *fault)
{
	unsigned int card;
	enum status st = read_card(&card, c) ? meeting_replace_card(c->h, card, fault) : ST_FORMAT;

	return st == ST_OK ? mail_new_card(c, card, fault) : st;
}

static enum status admit(struct web_chair *c, struct fault *fault)
{
	const char *name = json_text(c->order, "text");
	uint32_t shares = 1;

	if (chair_check_text(name, MEETING_NAME - 1, fault) != ST_OK ||
	    (meeting_has_shares(c->h) &&
	     meeting_parse_shares(&shares, c->h, json_text(c->order, "shares"), fault) != ST_OK))
		return ST_AGAIN;
	return meeting_admit_member(c->h, name, shares, fault);
}

static enum status mail(struct web_chair *c, struct fault *fault)
{
	unsigned int card;
	const enum status st = read_card(&card, c) ? web_mail_again(c, card, fault) : ST_FORMAT;

	return st == ST_NOT_FOUND ? chair_refuse(fault, "This member gets no link by email.") : st;
}

/* --- votes ----------------------------------------------------------------------------------- */

static enum status check_keys(const struct meeting *h, struct fault *fault)
{
	if (!h->has_phone_trustees || meeting_has_phone_keys(h))
		return ST_OK;
	return chair_refuse(fault, "First set up the phones of the three trustees.");
}

static enum status begin(struct web_chair *c, struct fault *fault)
{
	if (check_keys(c->h, fault) != ST_OK)
		return ST_AGAIN;
	c->h->begun_min = clock_unix_min();
	for (unsigned int i = 0; i < c->h->questions && c->h->debated == 0; i++)
		meeting_project_item(c->h, &c->h->question[i], 1);
	return meeting_save(c->h, fault);
}

static enum status open_vote(struct web_chair *c, struct fault *fault)
{
	struct meeting_selection s = { .question = { false } };

	if (json_array_size(get(c, "questions")) == 0 ||
	    !read_set(s.question, get(c, "questions"), c->h->questions) ||
	    !read_set(s.excluded, get(c, "without"), c->h->members))
		return ST_FORMAT;
	if (check_keys(c->h, fault) != ST_OK || meeting_select(c->h, &s, false, fault) != ST_OK)
		return ST_AGAIN;
	c->ballots = 0;
	c->is_closed = false;
	return meeting_begin_vote(c->h, fault);
}

/* Counts or cancels the open vote, continuing from the stage that any interrupted attempt
 * reached. */
static enum status end_vote(struct web_chair *c, struct fault *fault)
{
	static const bool ALL[MEETING_TRUSTEES] = { true, true, true };
	struct meeting *h = c->h;
	const enum meeting_stage stage = meeting_stage(h);
	const bool cancels = stage == ROUND_CANCELLED ||
	                     api_is(c->order, "order", "stop");
	unsigned int round;
	enum status st;

	if (!read_number(&round, get(c, "round"), 1, MEETING_ROUNDS))
		return ST_FORMAT;
	if (round != h->round || (cancels && !meeting_may_cancel(h, stage)))
		return refuse_outdated(fault);
	if (stage == ROUND_UNKNOWN)
		return chair_refuse(fault, "The ballot box does not answer. Try again, or abandon this "
		                    "vote.");
	if (!cancels && stage == ROUND_OPEN && (st = meeting_may_close(h, fault)) != ST_OK)
		return st;
	if (cancels)
		chair_wait(h->has_phone_trustees ?
		           talk_word("Two trustees must agree to this on their phones.") :
		           talk_word("Please wait a moment."));
	st = meeting_end_vote(h, cancels ? MEETING_CANCEL : MEETING_COUNT, ALL, fault);
	if (st != ST_OK && h->progress != PROGRESS_SHOWN)
		fault_next(fault, "No ballot is lost. Try again, or abandon this vote.");
	if (h->is_open)
		c->is_closed = meeting_is_closed(h);
	else
		meeting_kill_nodes(h);
	return st;
}

/* Reads the shares that voted for each option, and then those that abstained. */
static enum status read_shares(struct meeting_figures *f, const struct web_chair *c,
                               const struct meeting_question *q, struct fault *fault)
{
	const json_t *given = get(c, "weights");

	if (q->count_by == MEETING_HEADS)
		return given == NULL ? ST_OK : ST_FORMAT;
	if (json_array_size(given) != q->names + 1)
		return chair_refuse(fault, "This question is counted by shares, so a show of hands needs "
		                    "them too.");
	for (unsigned int i = 0; i <= q->names; i++) {
		const char *text = json_string_value(json_array_get(given, i));
		uint64_t *sum = i < q->names ? &f->votes[i] : &f->blank;

		if (text == NULL || meeting_parse_sum(sum, c->h, text, fault) != ST_OK)
			return text == NULL ? ST_FORMAT : ST_AGAIN;
		f->all += *sum;
	}
	return ST_OK;
}

static enum status count_hands(struct web_chair *c, struct fault *fault)
{
	struct meeting_question *q = find_question(c, "question");
	struct meeting_selection s = { .question = { false } };
	struct meeting_figures f = { .all = 0 }, shares = f;
	unsigned int n;
	enum status st;

	if (q == NULL || json_array_size(get(c, "votes")) != q->names ||
	    !read_set(s.excluded, get(c, "without"), c->h->members) ||
	    !read_number(&n, get(c, "blank"), 0, MEETING_MEMBERS))
		return ST_FORMAT;
	f.all = f.blank = n;
	for (unsigned int i = 0; i < q->names; i++) {
		if (!read_number(&n, json_array_get(get(c, "votes"), i), 0, MEETING_MEMBERS))
			return ST_FORMAT;
		f.all += f.votes[i] = n;
	}
	if (q->seats > 1 && !read_number(&n, get(c, "voters"), 0, MEETING_MEMBERS))
		return ST_FORMAT;
	f.all = q->seats > 1 ? n : f.all;
	if (q->state == MEETING_DONE && !json_is_true(get(c, "confirmed"))) {
		c->needs_confirmation = true;
		chair_say(TALK_PLAIN, "You are correcting this result: %s", q->outcome);
		return ST_AGAIN;
	}
	s.question[q - c->h->question] = true;
	if (meeting_select(c->h, &s, true, fault) != ST_OK ||
	    meeting_check_hands_allowed(q, fault) != ST_OK)
		return ST_AGAIN;
	st = read_shares(&shares, c, q, fault);
	return st == ST_OK ? meeting_enter_hands(c->h, q, &f, &shares, fault) : st;
}

static enum status answer_election(struct web_chair *c, struct fault *fault)
{
	const bool accepts = api_is(c->order, "order", "accept");
	struct meeting_question *q = find_question(c, "question");
	unsigned int name;

	if (q == NULL || !read_number(&name, get(c, "name"), 0, q->names - 1))
		return ST_FORMAT;
	if (((accepts ? meeting_seat_holders(q) : meeting_may_decline(q)) >> name & 1) == 0)
		return refuse_outdated(fault);
	return accepts ? meeting_accept(c->h, q, 1u << name, fault) :
	                 meeting_decline(c->h, q, name, fault);
}

static enum status undo(struct web_chair *c, struct fault *fault)
{
	char *before = c->undo_state;

	if (before == NULL)
		return refuse_outdated(fault);
	c->undo_state = NULL;
	chair_say(TALK_OK, "The last change was taken back.");
	return meeting_restore(c->h, before, fault);
}

/* --- trustees and the end -------------------------------------------------------------------- */

static enum status use_server_key(struct meeting *h, struct fault *fault)
{
	enum status st;

	if (!h->has_phone_trustees)
		return refuse_outdated(fault);
	chair_wait(talk_word("Please wait a moment."));
	if ((st = meeting_forget_trustees(h, true, fault)) == ST_OK &&
	    (st = meeting_request_approval(h, fault)) == ST_OK)
		chair_say(TALK_OK, "%s", meeting_trust_sentence(h, 0));
	return st;
}

static enum status name_trustees(struct web_chair *c, struct fault *fault)
{
	const json_t *names = get(c, "names");
	struct meeting *h = c->h;
	const char *name[MEETING_TRUSTEES];
	enum status st;

	if (json_is_array(names) && json_array_size(names) == 0)
		return use_server_key(h, fault);
	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++) {
		if ((name[i] = json_string_value(json_array_get(names, i))) == NULL ||
		    json_array_size(names) != MEETING_TRUSTEES)
			return ST_FORMAT;
		if (chair_check_text(name[i], MEETING_NAME - 1, fault) != ST_OK ||
		    meeting_check_trustee_name(name, i, fault) != ST_OK)
			return ST_AGAIN;
	}
	chair_wait(talk_word("Please wait a moment."));
	if (!h->has_phone_trustees && meeting_first_vote(h) != NULL)
		meeting_note(h, "Until here, the server held the key.");
	h->has_phone_trustees = true;
	if ((st = meeting_forget_trustees(h, false, fault)) != ST_OK)
		return st;
	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
		memcpy(h->trustee[i], name[i], strlen(name[i]) + 1);
	return meeting_enrol_phones(h, fault);
}

static enum status finish(struct web_chair *c, struct fault *fault)
{
	bool is_over;

	chair_wait(talk_word("The minutes and the result pages are being written."));
	c->h->ended_min = clock_unix_min();
	if (c->h->begun_min == 0)
		c->h->begun_min = c->h->ended_min;
	web_chair_publish(c);
	return meeting_finish(c->h, &is_over, fault);
}

/* --- the table of orders --------------------------------------------------------------------- */

/* When an order is allowed: in a draft, before the chair begins, between votes, or during one. */
enum moment { DRAFT = 1, READY = 2, BETWEEN = 4, VOTING = 8, STARTED = READY | BETWEEN | VOTING };

static const struct order {
	const char *name, *keys;   /* keys: the allowed JSON keys, between spaces */
	unsigned int moments;
	enum status (*run)(struct web_chair *c, struct fault *fault);
} ORDERS[] = {
	{ "add", " item ", DRAFT | STARTED, add },
	{ "agenda", " text ", DRAFT | STARTED, paste },
	{ "change", " question item ", DRAFT | STARTED, change },
	{ "drop", " question ", DRAFT | STARTED, drop },
	{ "swap", " question with ", DRAFT | STARTED, swap },
	{ "amend", " question text description ", STARTED, amend },
	{ "repeat", " question ", STARTED, repeat },
	{ "exclude", " question members ", STARTED, exclude },
	{ "show", " question page ", BETWEEN | VOTING, show },
	{ "present", " members is_partial ", STARTED, set_absent },
	{ "absent", " members is_partial ", STARTED, set_absent },
	{ "proxy", " member text holder ", STARTED, set_proxy },
	{ "proxy-limit", " limit ", STARTED, limit_proxies },
	{ "lost", " member ", STARTED, replace_card },
	{ "member", " text shares ", STARTED, admit },
	{ "mail", " member ", STARTED, mail },
	{ "begin", "", READY, begin },
	{ "open", " questions without ", BETWEEN, open_vote },
	{ "close", " round ", VOTING, end_vote },
	{ "stop", " round ", VOTING, end_vote },
	{ "hands", " question votes blank voters weights without ", BETWEEN, count_hands },
	{ "accept", " question name ", BETWEEN | VOTING, answer_election },
	{ "decline", " question name ", BETWEEN, answer_election },
	{ "undo", "", STARTED, undo },
	{ "trustees", " names ", READY | BETWEEN, name_trustees },
	{ "finish", "", READY | BETWEEN, finish },
	{ "answer", " prompt answer name ", 0, NULL }, /* valid only while another order runs */
	{ "help", "", 0, NULL },
	/* The API process handles these. */
	{ "start", " started_before without_backup accept ", 0, NULL },
	{ "delete", "", 0, NULL },
	{ "abandon", " round ", 0, NULL },
};

static const struct order *find_order(json_t *order)
{
	const struct order *found = NULL;
	const char *key;
	json_t *value;

	for (size_t i = 0; i < sizeof(ORDERS) / sizeof(ORDERS[0]); i++)
		if (strcmp(ORDERS[i].name, json_text(order, "order")) == 0)
			found = &ORDERS[i];
	json_object_foreach(order, key, value)
		if (found == NULL || strchr(key, ' ') != NULL ||
		    (strcmp(key, "order") != 0 && (strcmp(key, "confirmed") != 0 || !json_is_boolean(value))
		     && strstr(found->keys, FORMAT(" %s ", key)) == NULL))
			return NULL;
	return found;
}

static enum status run(struct web_chair *c, const struct order *order, struct fault *fault)
{
	struct meeting *h = c->h;
	const enum moment now = c->listener < 0 ? DRAFT : h->begun_min == 0 ? READY :
	                        h->is_open ? VOTING : BETWEEN;

	/* The last condition asks whether the order is allowed at a later moment. */
	if ((order->moments & now) == 0 && now < BETWEEN && (order->moments & ~(now * 2 - 1)) != 0)
		return chair_refuse(fault, "The meeting has not begun yet.");
	if ((order->moments & now) == 0)
		return now == VOTING && order->run != open_vote && (order->moments & BETWEEN) != 0 ?
		       chair_refuse(fault, "Close or stop the open vote first.") : refuse_outdated(fault);
	if (meeting_record_is_full(h) && order->run != finish && order->run != end_vote)
		return chair_refuse(fault, "The record of this meeting is full. Finish it, and start "
		                    "another meeting.");
	return order->run(c, fault);
}

/* Only these orders need an undo. It is not offered after a change to a card or a chain. */
static bool may_undo(const struct web_chair *c, const struct order *order)
{
	return !c->h->is_committed &&
	       (order->run == drop || order->run == count_hands || order->run == answer_election);
}

enum status web_orders_run(struct web_chair *c, struct envelope *response, json_t *order)
{
	const struct order *found = find_order(order);
	struct fault fault = { 0 };
	char *before, *after;
	bool is_same;
	enum status st;

	if (!c->h->is_open)
		meeting_reset_roll(c->h);
	web_chair_begin(c, order);
	before = meeting_snapshot(c->h);
	st = found == NULL ? ST_FORMAT : run(c, found, &fault);
	if (!c->h->is_open)
		meeting_reset_roll(c->h);
	meeting_update_projector(c->h);
	after = meeting_state_text(c->h);
	is_same = before != NULL && after != NULL && strcmp(before, after) == 0;
	if (st == ST_OK && !is_same && may_undo(c, found)) {
		web_chair_offer_undo(c, before, find_question(c, "question"));
		before = NULL;
	} else if (!is_same || c->h->is_committed) {
		web_chair_offer_undo(c, NULL, NULL);
	}
	if (chair_explain(st, &fault) != ST_OK && fault.what[0] != '\0')
		chair_report(&fault);
	free(before);
	free(after);
	web_chair_end(c, response, st);
	return st;
}
