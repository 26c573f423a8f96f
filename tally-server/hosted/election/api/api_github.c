/*
 * api_github.c: keeps GitHub's answers about usernames, and asks the supervisor for missing ones.
 */
#include "tally-server/hosted/election/api/api_github.h"

#include "common/base/clock.h"
#include "common/table/encoding.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/accounts/elekto.h"
#include "tally-server/hosted/election/accounts/github_account.h"
#include "tally-server/hosted/election/api/api_list.h"
#include "tally-server/hosted/election/online/members/sign_in.h"

#include <string.h>

enum { BATCH_MAX = 200, KEPT_S = 24 * 3600 };

static const json_t *lookup_of(const struct api *a)
{
	return json_object_get(a->request.head, "lookup");
}

/* Says what to do about usernames that are still unknown. */
static void advise(const struct api *a, struct fault *fault)
{
	const unsigned int minutes = (api_number(lookup_of(a), "wait_s") + 59) / 60;

	if (api_is(lookup_of(a), "outcome", "client-refused"))
		fault_next(fault, "GitHub does not accept this server's client ID and secret. Tell the "
		           "server's operator.");
	else if (api_is(lookup_of(a), "outcome", "provider-down"))
		fault_next(fault, "GitHub does not answer. If this lasts, tell the server's operator.");
	else if (minutes > 0)
		fault_next(fault, words_count(a->language, "GitHub allows more requests in %u minute.",
		           "GitHub allows more requests in %u minutes.", minutes), minutes);
}

static void ask_supervisor(struct api *a, json_t *unknown)
{
	json_t *names = json_array(), *value;
	const char *name;

	json_object_foreach(unknown, name, value)
		if (json_array_size(names) < BATCH_MAX && github_account_is_username(name))
			json_append(names, json_string(name));
	json_put(a->response.head, "usernames", names);
}

/* --- in the sandboxed reader, which frees nothing --------------------------------------------- */

/* The converted list has only one column, so nothing is asked about columns. */
static json_t *read_elekto(struct api *a, struct api_rows_input in, const char *text, size_t len)
{
	struct fault fault = { 0 };
	struct draft csv;
	json_t *answer;

	if (draft_open(&csv, &fault) != ST_OK || elekto_to_csv(csv.f, text, len, &fault) != ST_OK ||
	    fclose(csv.f) != 0)
		return json_pack("{so}", "refusal", api_explain(&fault));
	in.encoding = NULL;
	in.bytes = (const uint8_t *)csv.text;
	in.len = csv.len;
	in.decisions = json_pack("{si s{si sn sn sn} sO*}", "heading_row", 1, "columns", "identifier",
	                         0, "name", "email", "number", "rows",
	                         json_object_get(in.decisions, "rows"));
	answer = api_rows_read(a, &in);
	(void)json_array_remove(json_object_get(json_object_get(answer, "findings"), "doubts"), 0);
	return answer;
}

static json_t *read_rows(struct api *a, const void *argument)
{
	struct api_rows_input in = *(const struct api_rows_input *)argument;
	json_t *answer;
	char *text;
	size_t len;

	in.rule.unknown = json_object();
	if (encoding_convert(&text, &len, in.name, in.bytes, in.len, in.encoding, NULL) == ST_OK &&
	    text != NULL && elekto_is_list(text))
		answer = read_elekto(a, in, text, len);
	else
		answer = api_rows_read(a, &in);
	json_put(answer, "unknown", in.rule.unknown);
	return answer;
}

static json_t *read_upload(struct api *a, const void *argument)
{
	return api_list_parse(a, argument, read_rows);
}

/* --- lists ------------------------------------------------------------------------------------ */

static void note_unknown(json_t *findings, const struct api *a, size_t count)
{
	struct fault fault;
	json_t *doubt;

	(void)fault_set(&fault, ST_AGAIN, words_count(a->language, "%zu username still has to be "
	                "looked up at GitHub", "%zu usernames still have to be looked up at GitHub",
	                count), count);
	advise(a, &fault);
	doubt = api_explain(&fault);
	(void)json_object_update_new(doubt, json_pack("{ss sb}", "topic", "error", "is_open", true));
	json_append(json_object_get(findings, "doubts"), doubt);
	json_put(findings, "lookup", json_pack("{so so}", "left", api_integer(count), "wait_s",
	                                       api_integer(api_number(lookup_of(a), "wait_s"))));
}

enum status api_github_read_list(json_t **answer, struct api *a, struct api_rows_input *in,
                                 struct fault *fault)
{
	json_t *kept = json_read(&a->o->dir.work, SIGN_IN_USERNAMES), *unknown;
	enum status st = ST_OK;

	if (kept == NULL)
		kept = json_pack("{so s{}}", "since", api_integer(clock_unix_s()), "accounts");
	if (json_object_update(json_object_get(kept, "accounts"),
	                       json_object_get(lookup_of(a), "accounts")) == 0)
		st = json_save(&a->o->dir.work, SIGN_IN_USERNAMES, kept, fault);
	in->rule.accounts = json_object_get(kept, "accounts");
	elekto_prepare();
	if (st == ST_OK)
		st = api_reader_run(answer, a, read_upload, in, json_text(in->decisions, "encoding"),
		                    fault);
	json_decref(kept);
	if (st == ST_OK && json_object_size(unknown = json_object_get(*answer, "unknown")) > 0) {
		json_t *findings = json_object_get(*answer, "findings");

		note_unknown(findings, a, json_object_size(unknown));
		if (api_number(findings, "voters") + json_object_size(unknown) <=
		    api_number(a->request.head, "members_max"))
			ask_supervisor(a, unknown);
		else
			st = api_refuse_members(a, fault);
	}
	return st;
}

enum status api_github_forget(const struct api *a, struct fault *fault)
{
	json_t *kept = json_read(&a->o->dir.work, SIGN_IN_USERNAMES), *id;
	json_t *accounts = json_object_get(kept, "accounts");
	enum status st = ST_OK;
	const char *name;
	void *next;

	json_object_foreach_safe(accounts, next, name, id)
		if (json_integer_value(id) == 0)
			(void)json_object_del(accounts, name);
	if (clock_unix_s() - api_number(kept, "since") < KEPT_S)
		st = json_save(&a->o->dir.work, SIGN_IN_USERNAMES, kept, fault);
	else if (kept != NULL)
		(void)dir_remove(&a->o->dir.work, SIGN_IN_USERNAMES);
	json_decref(kept);
	return st;
}

/* --- orders ----------------------------------------------------------------------------------- */

/* An organiser who edited only the username of a stored identifier would keep the old account. */
static enum status resolve(struct api *a, struct identifier_rule *rule, const char *typed,
                           struct fault *fault)
{
	char identifier[IDENTIFIER_BYTES];
	enum status st;

	rule->accounts = json_object_get(lookup_of(a), "accounts");
	rule->unknown = json_object();
	if ((st = sign_in_read_identifier(identifier, rule, typed, fault)) == ST_AGAIN) {
		fault_next(fault, "Try again in a minute.");
		advise(a, fault);
		ask_supervisor(a, rule->unknown);
		st = ST_FORMAT;
	} else if (st == ST_OK && strcasestr(typed, GITHUB_ACCOUNT_ID) != NULL &&
	           identifier_key(rule, identifier) != identifier) {
		st = fault_set(fault, ST_FORMAT, "give either the username or the account ID, not both");
	} else if (st == ST_OK) {
		json_put(a->body, "identifier", json_string(identifier));
	}
	json_decref(rule->unknown);
	return st;
}

enum status api_github_resolve(struct api *a, const char *current, struct fault *fault)
{
	const char *typed = json_text(a->body, "identifier");
	struct identifier_rule rule;
	enum status st = sign_in_load_rule(&rule, &a->o->dir, fault);

	if (st == ST_OK && rule.is_github && typed[0] != '\0' && strcmp(typed, current) != 0)
		st = resolve(a, &rule, typed, fault);
	identifier_rule_free(&rule);
	return st;
}
