/*
 * web_draft.c: loads a meeting that has not started yet from its settings and member list, lists
 * the problems that prevent its start, and starts it.
 */
#include "tally-server/hosted/election/meeting/web/web_draft.h"

#include "common/text/clean.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/api/api_list.h"
#include "tally-server/hosted/election/api/questions/start_doubts.h"
#include "tally-server/hosted/election/backup/gaps.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/web/web_folder.h"
#include "tally-server/hosted/election/meeting/web/web_item.h"
#include "tally-server/hosted/election/meeting/web/web_orders.h"
#include "tally-server/hosted/election/system/zone.h"

#include <stdlib.h>
#include <string.h>

json_t *web_draft_settings(json_t *given, const char *language)
{
	const char *title = "", *place = "", *chair = "", *zone = "UTC", *holder = NULL;
	int sends_links = 1, checks = 0, rules = 0, minimum = MINIMUM_LEAST;

	if (json_unpack(given, "{s?s, s?s, s?s, s?s, s?s, s?s, s?b, s?i, s?i, s?i !}", "title", &title,
	                "place", &place, "chair", &chair, "language", &language, "zone", &zone,
	                "holder", &holder, "sends_links", &sends_links, "list_checks", &checks,
	                "counting_rules", &rules, "minimum", &minimum) != 0 ||
	    minimum < MINIMUM_SMALL || minimum > MEETING_MEMBERS || checks < 0 || checks > 2 ||
	    rules < 0 || rules > MANIFEST_FORMAT_NEWEST || strlen(language) != 2 ||
	    !words_has(language) || !zone_is_known(zone) ||
	    (holder != NULL && strcmp(holder, "server") != 0 && strcmp(holder, "phones") != 0) ||
	    strlen(title) > LIMIT_TEXT_BYTES || strlen(place) > LIMIT_TEXT_BYTES ||
	    strlen(chair) > LIMIT_TEXT_BYTES)
		return NULL;
	return json_pack("{s:s, s:s, s:s, s:s, s:s, s:s*, s:b, s:O*, s:O*}", "title", title, "place",
	                 place, "chair", chair, "language", language, "zone", zone, "holder", holder,
	                 "sends_links", sends_links, "list_checks",
	                 json_object_get(given, "list_checks"), "minimum",
	                 json_object_get(given, "minimum"));
}

/* --- loading --------------------------------------------------------------------------------- */

static void add_problem(struct web_draft *d, const char *code, const char *field, const char *what)
{
	json_append(d->problems, json_pack("{s:s, s:s, s:s, s:b}", "code", code, "field", field, "what",
	                                   what, "blocks", 1));
}

static void take_text(struct web_draft *d, char out[static MEETING_NAME], const char *key)
{
	char *text = clean_copy(json_text(d->settings, key));
	const bool is_valid = text != NULL && text_check(text, strlen(text), MEETING_NAME - 1) == ST_OK;

	(void)snprintf(out, MEETING_NAME, "%s", is_valid ? text : "");
	free(text);
	if (!is_valid)
		add_problem(d, "invalid", FORMAT("/%s", key),
		            FORMAT(talk_word("Please type ordinary text of at most %zu characters."),
		                   (size_t)MEETING_NAME - 1));
}

static void take_proxies(struct meeting *h)
{
	const struct dir work = dir_child(&h->dir.home, LAYOUT_WORK);
	json_t *findings = json_read(&work, API_FINDINGS);
	const json_t *one;
	size_t i;

	json_array_foreach(json_object_get(findings, "proxies"), i, one)
		meeting_enter_proxy(h, json_uint(one, "member"), json_uint(one, "holder"),
		                    json_text(one, "name"));
	json_decref(findings);
}

static void take_members(struct web_draft *d, struct meeting *h)
{
	const bool sends_links = json_is_true(json_object_get(d->settings, "sends_links"));
	struct members list = { .count = 0 };
	struct fault fault;
	const enum status st = api_list_members(&list, &h->decimals, &h->dir.home, &fault);
	char what[MEETING_TEXT] = "";

	h->members = 0;
	for (size_t i = 0; st == ST_OK && list.count <= MEETING_MEMBERS && i < list.count; i++) {
		const struct member *m = &list.at[i];
		const bool is_unnamed = m->name[0] == '\0' && m->label[0] == '\0';

		(void)meeting_enter_member(h, is_unnamed ? m->address : m->name, m->label,
		                           (unsigned int)strtoul(m->weight, NULL, 10));
		json_append(d->addresses, json_string(sends_links ? m->address : ""));
	}
	if (st != ST_OK)
		(void)snprintf(what, sizeof(what), "%s", st == ST_INCOMPLETE ?
		               talk_word("Answer the open questions about the member list.") :
		               talk_word("Add the list of members."));
	else if (list.count > MEETING_MEMBERS)
		(void)snprintf(what, sizeof(what), talk_word("A meeting can have at most %d members."),
		               MEETING_MEMBERS);
	else if (list.count < meeting_fewest_voters(h))
		(void)snprintf(what, sizeof(what), talk_word("This list has fewer than %d members."),
		               (int)meeting_fewest_voters(h));
	if (what[0] != '\0')
		add_problem(d, "no-members", "/members", what);
	members_free(&list);
}

/* The language and the member list may have changed since a question was added. */
static void review_agenda(struct web_draft *d, struct meeting *h)
{
	struct fault fault;
	json_t *doubts;

	for (struct meeting_question *q = h->question; q < h->question + h->questions; q++) {
		if (q->is_motion)
			meeting_make_motion(q);
		if ((q->count_by != MEETING_HEADS || q->quorum_rule.is_shares) &&
		    meeting_check_question(h, q, &fault) != ST_OK)
			add_problem(d, "invalid", "/agenda", fault.what);
		doubts = web_item_doubts(h, q);
		(void)json_array_extend(d->problems, doubts);
		json_decref(doubts);
	}
}

/* The supervisor takes the answer from the order `start`. */
static void ask_about_gap(struct web_draft *d, const struct meeting *h)
{
	const struct dir work = dir_child(&h->folder, LAYOUT_WORK);
	struct gaps g;

	gaps_read(&g, &work);
	if (gaps_extent(&g, PRESENCE_DRAFT).is_open)
		json_append(d->problems,
		            json_pack("{ss ss}", "code", "started-before", "what",
		                      talk_word("The server was interrupted, so it cannot tell whether "
		                                "this election was started before.")));
}

enum status web_draft_open(struct web_draft *d, struct meeting *h, json_t *settings,
                           struct fault *fault)
{
	const enum status st = web_folder_load(h, fault);

	*d = (struct web_draft){ .settings = settings, .problems = json_array(),
	                         .addresses = json_array() };
	web_chair_use(&d->chair, h, -1);
	if (st != ST_OK && st != ST_NOT_FOUND)
		return st;
	h->is_hosted = true;
	h->stated_minimum = api_number(settings, "minimum");
	h->minimum = 0;
	h->has_phone_trustees = api_is(settings, "holder", "phones");
	if (json_text(settings, "title")[0] == '\0')
		add_problem(d, "missing", "/title", talk_word("Give the meeting a name."));
	take_text(d, h->title, "title");
	take_text(d, h->place, "place");
	take_text(d, h->chair, "chair");
	if (h->title[0] == '\0')   /* checking rules needs a manifest, which needs a title */
		(void)snprintf(h->title, MEETING_NAME, "?");
	take_members(d, h);
	take_proxies(h);
	review_agenda(d, h);
	if (api_is(settings, "holder", ""))
		add_problem(d, "missing", "/holder", talk_word("Choose who holds the key."));
	if (meeting_has_shares(h))
		start_doubts_add_weights(d->problems, &h->dir.home);
	ask_about_gap(d, h);
	return ST_OK;
}

void web_draft_close(struct web_draft *d)
{
	web_chair_free(&d->chair);
	json_decref(d->problems);
	json_decref(d->addresses);
}

/* --- orders ---------------------------------------------------------------------------------- */

/* Removes dropped questions and recorded events, so that edits to a draft stay out of the
 * minutes. */
static void forget_history(struct meeting *h)
{
	unsigned int kept = 0;

	for (unsigned int i = 0; i < h->questions; i++)
		if (h->question[i].state != MEETING_DROPPED && kept++ != i)
			h->question[kept - 1] = h->question[i];
	h->questions = kept;
	h->events = 0;
}

/* Starts the meeting. WEB_VIEW is written last, because its existence marks the meeting as
 * started. */
static enum status start(struct web_draft *d, struct fault *fault)
{
	const struct meeting *h = d->chair.h;
	json_t *view = web_chair_describe(&d->chair);
	enum status st;

	if ((st = meeting_save(h, fault)) == ST_OK &&
	    (st = json_save(&h->dir.home, WEB_ADDRESSES, d->addresses, fault)) == ST_OK)
		st = json_save(&h->dir.home, WEB_VIEW, view, fault);
	json_decref(view);
	return st;
}

/* Would the agenda ignore the list's shares?  It may have been written before there was a list. */
static bool ignores_shares(const struct meeting *h)
{
	bool could_use = false;

	for (const struct meeting_question *q = h->question; q < h->question + h->questions; q++) {
		if (q->count_by != MEETING_HEADS)
			return false;
		could_use = could_use || q->ranked == NULL;
	}
	return could_use && meeting_has_shares(h);
}

void web_draft_order(struct web_draft *d, struct envelope *response, json_t *order)
{
	const json_t *problem = start_doubts_obstacle(d->problems, order);
	const bool is_confirmed = json_is_true(json_object_get(order, "confirmed"));
	struct fault fault = { 0 };
	enum status st = ST_OK;

	if (api_is(order, "order", "start")) { /* the supervisor has taken the last two answers */
		(void)json_object_del(order, "confirmed");
		(void)json_object_del(order, "accept");
		(void)json_object_del(order, "started_before");
		(void)json_object_del(order, "without_backup");
	}
	if (!api_is(order, "order", "start") || json_object_size(order) > 1) {
		if (web_orders_run(&d->chair, response, order) == ST_OK) {
			forget_history(d->chair.h);
			st = meeting_save(d->chair.h, &fault);
		}
	} else if (problem != NULL) {
		const char *advice = start_doubts_advice(problem);

		(void)envelope_refuse(response, 422, json_text(problem, "code"), json_text(problem, "what"),
		                      advice[0] != '\0' ? advice : NULL, json_text(problem, "field"));
	} else if (ignores_shares(d->chair.h) && !is_confirmed) {
		(void)envelope_refuse(response, 409, "confirm",
		                      talk_word("The members have different shares. Check how these "
		                                "questions count."),
		                      NULL, "/agenda");
	} else if ((st = start(d, &fault)) == ST_OK) {
		(void)envelope_reply(response, 202, json_pack("{s:s}", "what", ""));
	}
	if (st != ST_OK)
		web_folder_fail(response, &fault);
}
