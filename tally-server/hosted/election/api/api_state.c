/*
 * api_state.c: describes an election for the web console, from the record that was saved when it
 * started and from the service's status file. It also searches the member list.
 */
#include "tally-server/hosted/election/api/api_state.h"

#include "common/text/hex.h"
#include "common/text/search.h"
#include "common/text/wordlist.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/api/api_disclosure.h"
#include "tally-server/hosted/election/api/api_draft.h"
#include "tally-server/hosted/election/api/api_files.h"
#include "tally-server/hosted/election/api/api_paper.h"
#include "tally-server/hosted/election/api/api_sign_in.h"
#include "tally-server/hosted/election/api/run_off/link.h"
#include "tally-server/hosted/election/online/service/notices.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/online/joint/awaited.h"
#include "tally-server/hosted/election/online/members/bounces.h"
#include "tally-server/hosted/election/online/members/sign_in.h"
#include "tally-server/hosted/election/state/delivery.h"

#include <stdlib.h>
#include <string.h>

enum { MEMBERS_SHOWN = 50 };

bool api_state_is_deleted(const struct api *a)
{
	return a->record != NULL && (!facts_is(&a->o->dir.work, FACT_STARTED) ||
	                             facts_is(&a->o->dir.work, FACT_DELETING));
}

json_t *api_state_result(const struct api *a)
{
	json_t *all = json_read(&a->o->dir.home, API_RESULT);
	json_t *result = json_incref(json_object_get(all, a->language));

	json_decref(all);
	json_put(result, "url", json_sprintf("%s/result/", a->o->answer[ANSWER_ADDRESS]));
	return result;
}

/* --- problems --------------------------------------------------------------------------------- */

static void add_problem(struct api *a, const char *code, const char *what, const char *next)
{
	struct fault fault;

	(void)fault_set(&fault, ST_FORMAT, "%s", what);
	fault_next(&fault, "%s", next);
	api_add_problem(a, code, "", false, &fault);
}

static void add_trustee_problems(struct api *a, const json_t *trustees, bool is_objection)
{
	char what[2 * TALK_LINE];
	const json_t *t;
	size_t i;

	json_array_foreach(trustees, i, t) {
		if (api_is(t, "objection", "") == is_objection || api_is(t, "task", "done") ||
		    (!is_objection && api_is(t, "task", "wait")))
			continue;
		(void)snprintf(what, sizeof(what), is_objection ?
		               fault_word("%s does not agree, or cannot go on") :
		               fault_word("it is %s's turn as a trustee"), json_text(t, "name"));
		add_problem(a, is_objection ? "objection" : "waiting", what, is_objection ?
		            fault_word("The details are in an email to you. Please get in touch.") :
		            fault_word("Trustees are asked by email. If it takes long, get in touch."));
	}
}

/* Adds a problem for each of the election's servers that needs a person's attention. */
static void add_server_problems(struct api *a, const json_t *status, const struct problems *list)
{
	const bool can_replace = !facts_is(&a->o->dir.work, FACT_OPENED);
	const uint64_t since = list->of[PROBLEM_PARTNER].since;
	const json_t *server;
	size_t i;

	if (api_is(status, "phase", "final") || api_is(status, "phase", "cancelled") ||
	    api_is(status, "phase", "failed"))
		return;
	json_array_foreach(json_object_get(status, "servers"), i, server)
		if (!api_is(server, "state", "ready") && !api_is(server, "state", "working") &&
		    (!api_is(server, "state", "offered") || since != 0))
			json_append(a->problems, json_pack(
				"{ss ss so* ss ss}", "code", "partner", "actor", problem_actor(PROBLEM_PARTNER),
				"since", since == 0 ? NULL : api_time(60 * since),
				"what", json_text(server, "text"), "next",
				!can_replace || i == 0 ? fault_word("If this lasts, tell the server's operator.") :
				api_is(server, "state", "withdrawn") || api_is(server, "state", "no-key") ?
				fault_word("Replace this partner, so that voting can open.") :
				fault_word("You can wait, or replace this partner.")));
}

/* Partners and their questions are left to add_server_problems, which names each server. */
static void add_saved_problems(struct api *a, const json_t *status)
{
	struct problems list = { 0 };

	problems_load(&list, &a->o->dir.work);
	if (hosted_need(&a->o->dir) == HOSTED_ALWAYS)
		problems_load(&list, &a->o->hosted->folder);
	for (enum problem_kind k = 0; k < PROBLEM_KINDS; k++)
		if (list.of[k].since != 0 && k != PROBLEM_PARTNER &&
		    (k != PROBLEM_QUESTION || !online_has_partners(a->o)))
			json_append(a->problems, api_problem(&list, k, a->language));
	add_server_problems(a, status, &list);
}

static void add_problems(struct api *a, const json_t *status, const json_t *state)
{
	const uint32_t refused = api_number(json_object_get(state, "mail"), "refused");
	const uint32_t letters = api_number(state, "letters");
	const bool is_open = api_is(status, "phase", "open");
	char what[TALK_LINE];

	add_saved_problems(a, status);
	add_trustee_problems(a, json_object_get(state, "trustees"), true);
	(void)snprintf(what, sizeof(what), words_count(a->language, "%u member did not get the email",
	               "%u members did not get the email", refused), refused);
	if (is_open && refused > 0)
		add_problem(a, "mail-refused", what,
		            fault_word("Correct the address, or send a letter instead."));
	(void)snprintf(what, sizeof(what), words_count(a->language, "%u member is waiting for a letter",
	               "%u members are waiting for a letter", letters), letters);
	if (is_open && letters > 0)
		add_problem(a, "letters", what, fault_word("Print the letters, and post them."));
	if (json_is_true(json_object_get(status, "tied")) && json_object_get(state, "proposal") == NULL)
		add_problem(a, "tie", fault_word("there is a tie"),
		            fault_word("Settle it as your rules say: by a run-off, or by lot."));
	add_trustee_problems(a, json_object_get(state, "trustees"), false);
}

/* --- the state -------------------------------------------------------------------------------- */

static void copy_keys(json_t *to, const json_t *from, const char *const keys[])
{
	for (; *keys != NULL; keys++)
		if (json_object_get(from, *keys) != NULL)
			json_put(to, *keys, json_incref(json_object_get(from, *keys)));
}

static json_t *time_in(const json_t *status, const char *key)
{
	return api_time(json_uint(status, key));
}

/* The status is not renewed once the nodes are off, but a run-off can still postpone this. */
static json_t *deletion_time(const struct api *a, const json_t *status)
{
	const struct dir *work = &a->o->dir.work;

	return dir_number(work, STATE_RUN_OFF_HOLD) != 0 ? api_time(60 * notices_deletion_time(a->o)) :
	                                                   time_in(status, "deletion");
}

/* Returns the turnout over time as [time, ballots] pairs. It reads the lines "MINUTES BALLOTS" of
 * the file `turnout`, and keeps the first line and the last line of each hour. */
static json_t *turnout_of(const struct api *a)
{
	json_t *points = json_array();
	uint64_t hour = 0;
	uint8_t *text;
	size_t len;

	if (dir_read(&a->o->dir.home, STATE_TURNOUT, &text, &len, API_FILE_BYTES) != ST_OK)
		return points;
	for (char *rest = (char *)text, *line; (line = strsep(&rest, "\n")) != NULL && rest != NULL;) {
		const uint64_t minutes = strtoull(line, &line, 10);

		if (minutes / HOUR_MIN == hour && json_array_size(points) > 1)
			(void)json_array_remove(points, json_array_size(points) - 1);
		hour = minutes / HOUR_MIN;
		json_append(points, json_pack("[oo]", api_integer(60 * minutes),
		                              api_integer(strtoull(line, NULL, 10))));
	}
	free(text);
	return points;
}

/* Adds the counts of members by delivery state. They are read from the work folder, not from the
 * status file, so that the organiser's latest command shows at once. */
static void put_members(json_t *state, const struct api *a)
{
	const struct dir *work = &a->o->dir.work;
	const uint64_t enrolled = dir_number(work, STATE_ENROLLED);
	struct delivery d;

	if (delivery_read(&d, &a->o->dir, NULL) == ST_OK) {
		json_t *mail = json_object();

		for (enum delivery_state s = 0; s <= DELIVERY_SIGN_IN; s++)
			if (s != DELIVERY_SIGN_IN || sign_in_is_used(&a->o->dir))
				json_put(mail, delivery_state_name(s), api_integer(d.total[s]));
		json_put(state, "mail", mail);
		json_put(state, "letters", api_integer(d.letters));
		json_put(state, "vacant", api_integer(dir_number(work, STATE_VACANT) -
		                                      (enrolled == 0 ? 0 : d.members.count - enrolled)));
	}
	delivery_free(&d);
}

static void put_trustees(json_t *state, const json_t *status)
{
	const json_t *request = json_array_get(json_object_get(status, "requests"), 0), *t;
	json_t *trustees = api_is(status, "key_holders", "people") ?
	                   json_incref(json_object_get(status, "trustees")) : json_array();
	const size_t threshold = api_number(status, "threshold"), count = json_array_size(trustees);
	json_t *waiting, *proposal;
	size_t i, agreed;

	json_put(state, "trustees", json_incref(trustees));
	if (request != NULL) {
		waiting = json_array();
		json_array_foreach(trustees, i, t)
			if (api_is(t, "task", "approve"))
				json_append(waiting, json_string(json_text(t, "name")));
		agreed = json_array_size(waiting) == 0 ? 0 : count - json_array_size(waiting);
		json_array_foreach(json_object_get(status, "servers"), i, t)
			if (!api_is(t, "state", "ready"))
				json_append(waiting, json_string(json_text(t, "host")));
		proposal = json_pack("{ss so so}", "kind", json_text(request, "kind"), "needed",
		                     api_integer(count > 0 && agreed < threshold ? threshold - agreed : 0),
		                     "waiting_for", waiting);
		json_put(state, "proposal", proposal);
	}
	json_decref(trustees);
}

static void put_fingerprint_words(json_t *state)
{
	const char *digits = json_text(state, "fingerprint");
	char words[WORDLIST_TEXT];
	uint8_t fingerprint[32];

	if (hex_decode(fingerprint, sizeof(fingerprint), digits, strlen(digits)) != ST_OK)
		return;
	wordlist_text(words, fingerprint);
	json_put(state, "words", json_string(words));
}

static json_t *state_of(const struct api *a, const json_t *status)
{
	const json_int_t reminded = json_integer_value(json_object_get(status, "reminded"));
	json_t *state = json_pack(
		"{so so so so so sb}", "next_batch", time_in(status, "next_batch"), "next_reminder",
		time_in(status, "next_reminder"), "backup", time_in(status, "backup"), "reminded",
		reminded == 0 ? json_array() : json_pack("[I]", reminded), "turnout", turnout_of(a),
		"is_mail_paused", json_is_true(json_object_get(status, "mail_paused")));

	copy_keys(state, status, ARGV("fingerprint", "threshold", "withdrawn", "servers",
	                              "corrections", "schedule"));
	copy_keys(state, a->request.head, ARGV("sees_bounces"));
	put_fingerprint_words(state);
	json_put(state, "replacements_left", api_integer(api_number(status, "replacements_left")));
	put_trustees(state, status);
	if (!api_state_is_deleted(a))
		put_members(state, a);
	return state;
}

static json_t *result_urls(const json_t *servers)
{
	json_t *urls = json_array();
	const json_t *server;
	size_t i;

	json_array_foreach(servers, i, server)
		json_append(urls, json_sprintf("%s/result/", json_text(server, "origin")));
	return urls;
}

/* The service describes the servers in the election's language. */
static void translate_servers(json_t *servers, const char *language)
{
	char text[TALK_LINE];
	json_t *server;
	size_t i;

	json_array_foreach(servers, i, server) {
		awaited_sentence(text, language, json_text(server, "host"), json_text(server, "state"),
		                 json_text(server, "clause"));
		json_put(server, "text", api_sentence(text));
	}
}

static json_t *describe_started(struct api *a)
{
	const struct election_dir *dir = &a->o->dir;
	json_t *status = facts_load_status(dir), *out = json_object(), *state, *result;

	translate_servers(json_object_get(status, "servers"), a->language);
	state = state_of(a, status);
	copy_keys(out, a->record, ARGV("title", "organisation", "phase", "zone", "opens", "closes",
	                               "members", "ballots", "plan", "ballot", "form",
	                               "nominations"));
	copy_keys(out, status, ARGV("phase", "closes", "ballots"));
	copy_keys(out, json_object_get(status, "schedule"), ARGV("stage"));
	if (json_object_get(status, "voters") != NULL)
		json_put(out, "members", api_integer(api_number(status, "voters")));
	if (facts_is(&dir->work, FACT_OPENED))
		json_put(out, "opens", api_time(60 * facts_since(&dir->work, FACT_OPENED)));
	if (api_is(out, "phase", "final") && (result = api_state_result(a)) != NULL)
		json_put(out, "result", result);
	else if (api_is(out, "phase", "final"))
		json_put(out, "phase", json_string("counting"));   /* until the result is published */
	if (json_array_size(json_object_get(state, "servers")) > 0)
		json_put(json_object_get(out, "result"), "urls",
		          result_urls(json_object_get(state, "servers")));
	api_disclosure_describe(a, json_object_get(out, "result"));
	json_put(out, "deletes", deletion_time(a, status));
	json_put(out, "is_deleted", json_boolean(api_state_is_deleted(a)));
	api_paper_describe(state, a);
	add_problems(a, status, state);
	json_put(out, "state", state);
	json_decref(status);
	return out;
}

static enum status describe(json_t **out, struct api *a, struct fault *fault)
{
	static const char *const NEEDS[] = { [HOSTED_NEVER] = "never", [HOSTED_DAILY] = "daily",
	                                     [HOSTED_ALWAYS] = "always" };
	json_t *summary;
	enum status st = ST_OK;

	(void)json_array_clear(a->problems);
	if (a->record != NULL)
		*out = describe_started(a);
	else if ((st = api_draft_describe(out, a, fault)) != ST_OK)
		return st;
	if (json_array_size(a->problems) > 0)
		json_put(*out, "problem", json_incref(json_array_get(a->problems, 0)));
	summary = json_object();
	copy_keys(summary, *out, ARGV("title", "organisation", "phase", "zone", "opens", "closes",
	                              "members", "ballots", "deletes", "is_deleted", "problem",
	                              "stage"));
	json_put(a->response.head, "facts",
	         json_pack("{so ss sb}", "summary", summary, "service", NEEDS[hosted_need(&a->o->dir)],
	                   "keeps_ports", hosted_needs_ports(&a->o->dir)));
	return st;
}

enum status api_state_add_facts(struct api *a, struct fault *fault)
{
	json_t *election = NULL;
	const enum status st = describe(&election, a, fault);

	json_decref(election);
	return st;
}

enum status api_state_get(struct api *a, struct fault *fault)
{
	json_t *election = NULL;
	const enum status st = describe(&election, a, fault);

	if (st != ST_OK)
		return st;
	json_put(election, "draft", json_incref(a->draft));
	json_put(election, "problems", json_incref(a->problems));
	json_put(election, "sign_in", api_sign_in_describe(a));
	json_put(election, "run_off_of", run_off_link_describe(a, json_object_get(election, "result")));
	copy_keys(election, json_object_get(a->request.head, "lookup"), ARGV("run_offs"));
	json_put(election, "downloads", api_files_list(a));
	return api_reply(a, API_OK, election, fault);
}

/* --- searching -------------------------------------------------------------------------------- */

/* Returns whether each word of the search occurs somewhere in the member's details. */
static bool matches(const struct member *who, const char *words)
{
	char word[FOLD_BYTES];

	for (size_t len; *(words += strspn(words, " ,")) != '\0'; words += len) {
		memcpy(word, words, len = strcspn(words, " ,"));
		word[len] = '\0';
		if (!search_contains(who->address, word) && !search_contains(who->label, word) &&
		    !search_contains(who->name, word) && !search_contains(who->identifier, word))
			return false;
	}
	return true;
}

static json_t *member_of(const struct api *a, const struct delivery *d, size_t i)
{
	const struct member *who = &d->members.at[i];
	struct queue_failure failure = { .tries = 0 };
	const bool has_bounced = d->state[i] == DELIVERY_REFUSED &&
	                         bounces_explain(failure.reason, &a->o->dir, i + 1, a->language);

	if (d->state[i] == DELIVERY_REFUSED && !has_bounced)
		queue_failure_get(&failure, &a->o->dir, FORMAT("code-%zu", i + 1));
	return json_pack("{so so so so ss so* so* so* so* so*}", "member", api_integer(i + 1), "name",
	                 api_string(who->name), "address", api_string(who->address), "label",
	                 api_string(who->label), "delivery", delivery_state_name(d->state[i]), "reason",
	                 failure.tries > 0 || has_bounced ? api_string(failure.reason) : NULL,
	                 "has_bounced", has_bounced ? json_true() : NULL, "identifier",
	                 members_signs_in(who) ? api_string(who->identifier) : NULL, "postal",
	                 who->postal[0] != '\0' ? api_string(who->postal) : NULL, "is_leaving",
	                 d->state[i] != DELIVERY_REMOVED && delivery_ends(d, i) ? json_true() : NULL);
}

/* Returns one page of the matching members. It never says who has voted. */
static json_t *search(const struct api *a, const struct delivery *d, size_t offset)
{
	const char *state = api_query(a, "delivery"), *typed = api_query(a, "q");
	json_t *members = json_array();
	char q[FOLD_BYTES];
	size_t total = 0;

	(void)snprintf(q, sizeof(q), "%s", typed + strspn(typed, " "));
	for (size_t i = 0; i < d->members.count; i++) {
		const struct member *who = &d->members.at[i];

		if ((state[0] != '\0' && strcmp(state, delivery_state_name(d->state[i])) != 0) ||
		    !matches(who, q))
			continue;
		if (total++ >= offset && json_array_size(members) < MEMBERS_SHOWN)
			json_append(members, member_of(a, d, i));
	}
	return json_pack("{so so}", "total", api_integer(total), "members", members);
}

enum status api_state_search(struct api *a, struct fault *fault)
{
	struct delivery d = { .state = NULL };
	size_t offset = 0;
	enum status st = api_query_number(&offset, a, "offset", fault);

	if (st == ST_OK && facts_is(&a->o->dir.work, FACT_MEMBERS))
		st = delivery_read(&d, &a->o->dir, fault);
	if (st == ST_OK)
		st = api_reply(a, API_OK, search(a, &d, offset), fault);
	delivery_free(&d);
	return st;
}
