/*
 * worker.c: redeems an authorisation code at the provider, checks the ID token or asks GitHub for
 * the account, and releases the member's voting code.
 */
#include "tally-server/hosted/signin/worker.h"

#include "common/base/clock.h"
#include "common/http/envelope.h"
#include "common/text/text.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/accounts/code_store.h"
#include "tally-server/hosted/election/accounts/github_account.h"
#include "tally-server/hosted/signin/attempt.h"
#include "tally-server/hosted/signin/github.h"
#include "tally-server/hosted/signin/provider_client.h"
#include "tally-server/hosted/signin/token.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

enum { ANSWER_BYTES = 512 << 10, KEYS_KEPT_S = 300 };

static const char KEYS[] = CODE_STORE_WORKER "/keys";

struct worker {
	const json_t *provider;
	json_t *callback, *election, *tokens, *claims, *answer;
	struct identifier_rule rule;
	struct dir folder;
	struct https *client;
	uint64_t began_s;
	bool is_test;
	char identifier[IDENTIFIER_BYTES];
	char detail[FAULT_TEXT_BYTES];   /* for the operator's test */
};

static const char *setting(const struct worker *w, const char *key)
{
	return json_text(w->provider, key);
}

/* --- requests to the provider ----------------------------------------------------------------- */

/* Returns OUTCOME_OK for any answer that is not a sign of overload. authorization and form may be
 * NULL. Call https_release afterwards. */
static enum outcome fetch(struct worker *w, struct https_request *r, const char *endpoint,
                          const json_t *authorization, const char *form)
{
	const char *const headers[] = { w->rule.is_github ? "Accept: application/json" : "Accept: */*",
	                                json_string_value(authorization), NULL };

	*r = (struct https_request){ .url = setting(w, endpoint), .headers = headers, .body = form,
	                             .max_bytes = ANSWER_BYTES, .timeout_ms = WORKER_REQUEST_MS };
	https_start(w->client, r);
	while (!https_wait(w->client, WORKER_REQUEST_MS))
		continue;
	r->headers = NULL;
	if (r->st != ST_OK)
		memcpy(w->detail, r->fault.what, sizeof(w->detail));
	else if (r->status != 200)
		(void)snprintf(w->detail, sizeof(w->detail), "%s: HTTP %u %.400s", endpoint, r->status,
		               r->response);
	return r->st != ST_OK || r->status >= 500 || r->status == 429 ? OUTCOME_PROVIDER_DOWN :
	                                                                OUTCOME_OK;
}

static json_t *parse(const struct https_request *r)
{
	return r->response == NULL ? NULL :
	       json_loadb(r->response, r->len, JSON_REJECT_DUPLICATES, NULL);
}

/* Adds the client's credentials to the form, or sets *header. */
static bool authenticate(FILE *form, json_t **header, struct worker *w)
{
	json_t *assertion;

	if (strcmp(setting(w, "auth"), "client_secret_basic") == 0)
		return (*header = provider_client_basic_header(w->provider)) != NULL;
	attempt_put_parameter(form, "client_id", setting(w, "client-id"));
	if (strcmp(setting(w, "auth"), "client_secret_post") == 0) {
		attempt_put_parameter(form, "client_secret", setting(w, "secret"));
		return true;
	}
	if ((assertion = token_assert_client(w->provider, clock_unix_s())) == NULL) {
		(void)snprintf(w->detail, sizeof(w->detail), "--key: RSA, 2048 to 8192 bits, PEM");
		return false;
	}
	attempt_put_parameter(form, "client_assertion_type",
	                      "urn:ietf:params:oauth:client-assertion-type:jwt-bearer");
	attempt_put_parameter(form, "client_assertion", json_string_value(assertion));
	json_decref(assertion);
	return true;
}

/* login.gov describes an expired code in a sentence, and not as invalid_grant. */
static enum outcome redeem(struct worker *w)
{
	struct https_request r = { .url = NULL };
	enum outcome outcome = OUTCOME_CLIENT_REFUSED;
	json_t *header = NULL;
	struct draft form;
	bool is_ready;

	if (draft_open(&form, NULL) != ST_OK)
		return OUTCOME_FAILED;
	(void)fputs("grant_type=authorization_code", form.f);
	attempt_put_parameter(form.f, "code", json_text(w->callback, "code"));
	attempt_put_parameter(form.f, "redirect_uri", setting(w, "redirect"));
	if (strcmp(setting(w, "pkce"), "yes") == 0)
		attempt_put_parameter(form.f, "code_verifier", json_text(w->callback, "verifier"));
	is_ready = authenticate(form.f, &header, w);
	if (fclose(form.f) == 0 && is_ready)
		outcome = fetch(w, &r, "token_endpoint", header, form.text);
	w->tokens = parse(&r);
	if (outcome == OUTCOME_OK && w->rule.is_github)
		outcome = github_check_tokens(w->detail, r.status, w->tokens);
	else if (outcome == OUTCOME_OK && r.status != 200)
		outcome = r.status != 400 || identifier_is_among("invalid_client unauthorized_client",
		                                                 json_text(w->tokens, "error")) ?
		          OUTCOME_CLIENT_REFUSED : OUTCOME_CODE_REFUSED;
	https_release(&r);
	json_decref(header);
	free(form.text);
	return outcome;
}

/* The provider's keys are kept for a few minutes, and fetched again whenever they do not verify a
 * token. Tokens come only from the provider, so nobody else can cause these requests. */
static enum outcome verify(json_t **claims, struct worker *w, const char *token)
{
	json_t *kept = json_read(&w->folder, KEYS);
	const uint64_t fetched = (uint64_t)json_integer_value(json_object_get(kept, "fetched"));
	enum outcome outcome = token_verify(claims, token, clock_unix_s() - fetched < KEYS_KEPT_S ?
	                                    kept : NULL, w->provider);
	struct https_request r;

	json_decref(kept);
	if (outcome != OUTCOME_WRONG_SIGNATURE)
		return outcome;
	outcome = fetch(w, &r, "jwks_uri", NULL, NULL);
	kept = r.status == 200 ? parse(&r) : NULL;
	https_release(&r);
	if (outcome == OUTCOME_OK)
		outcome = json_is_array(json_object_get(kept, "keys")) ?
		          token_verify(claims, token, kept, w->provider) : OUTCOME_PROVIDER_DOWN;
	if (outcome == OUTCOME_OK &&
	    json_object_set_new(kept, "fetched", json_integer((json_int_t)clock_unix_s())) == 0 &&
	    json_save(&w->folder, KEYS, kept, NULL) != ST_OK)
		(void)dir_remove(&w->folder, KEYS);   /* the old ones may have been withdrawn */
	json_decref(kept);
	return outcome;
}

/* An address and its verification must come from the same source, so both are replaced. */
static enum outcome add_user_info(struct worker *w)
{
	json_t *header = json_sprintf("Authorization: Bearer %s",
	                              json_text(w->tokens, "access_token")), *info = NULL;
	struct https_request r = { .url = NULL };
	enum outcome outcome = strcasecmp(json_text(w->tokens, "token_type"), "Bearer") != 0 ?
	                       OUTCOME_MALFORMED : fetch(w, &r, "userinfo_endpoint", header, NULL);

	if (outcome == OUTCOME_OK && r.status != 200)
		outcome = OUTCOME_MISSING_CLAIM;
	if (outcome == OUTCOME_OK && strcmp(r.type, "application/jwt") != 0)
		outcome = json_is_object(info = parse(&r)) ? OUTCOME_OK : OUTCOME_MALFORMED;
	else if (outcome == OUTCOME_OK && (outcome = verify(&info, w, r.response)) == OUTCOME_OK)
		outcome = token_check_parties(info, w->provider);
	if (outcome == OUTCOME_OK &&
	    !json_equal(json_object_get(info, "sub"), json_object_get(w->claims, "sub")))
		outcome = OUTCOME_WRONG_SUBJECT;
	if (outcome == OUTCOME_OK) {
		if (w->rule.is_email && json_object_get(info, "email") == NULL)
			(void)json_object_del(info, "email_verified");
		else
			(void)json_object_del(w->claims, setting(w, "claim"));
		(void)json_object_del(w->claims, "email_verified");
		if (json_object_update_missing(w->claims, info) != 0)
			outcome = OUTCOME_FAILED;
	}
	https_release(&r);
	json_decref(info);
	json_decref(header);
	return outcome;
}

/* --- the member ------------------------------------------------------------------------------- */

/* Sets the account name that the member sees, adding the user name to an opaque identifier. */
static void name_account(const struct worker *w, const char *identifier)
{
	const char *user = json_text(w->claims, "preferred_username");
	char text[2 * IDENTIFIER_BYTES + 4];

	if (user[0] == '\0')
		user = json_text(w->claims, "email");
	if (user[0] == '\0' || identifier[0] == '\0' || w->rule.is_email ||
	    strcmp(user, identifier) == 0)
		(void)snprintf(text, sizeof(text), "%s", identifier[0] != '\0' ? identifier : user);
	else
		(void)snprintf(text, sizeof(text), "%.255s (%.255s)", user, identifier);
	text_mask(text);
	(void)json_object_set_new(w->answer, "account", json_string(text));
}

static enum outcome identify(struct worker *w)
{
	const char *claim = setting(w, "claim"), *text;
	enum outcome outcome;
	struct fault fault;
	char number[32];

	if ((json_object_get(w->claims, claim) == NULL ||
	     (w->rule.is_email && json_object_get(w->claims, "email_verified") == NULL)) &&
	    setting(w, "userinfo_endpoint")[0] != '\0' && (outcome = add_user_info(w)) != OUTCOME_OK)
		return outcome;
	(void)snprintf(number, sizeof(number), "%lld",
	               json_integer_value(json_object_get(w->claims, claim)));
	text = json_is_integer(json_object_get(w->claims, claim)) ? number :
	       json_text(w->claims, claim);
	name_account(w, text);
	if (text[0] == '\0')
		return OUTCOME_MISSING_CLAIM;
	if (w->rule.is_email && !json_is_true(json_object_get(w->claims, "email_verified")))
		return OUTCOME_UNVERIFIED;
	if (identifier_check(w->identifier, &w->rule, text, &fault) == ST_OK)
		return OUTCOME_OK;
	memcpy(w->detail, fault.what, sizeof(w->detail));
	return OUTCOME_NOT_LISTED;
}

/* Only the account's ID and username are kept, as the claims of a test sign-in. */
static enum outcome identify_at_github(struct worker *w)
{
	json_t *header = json_sprintf("Authorization: Bearer %s", json_text(w->tokens, "access_token"));
	struct https_request r;
	enum outcome outcome = fetch(w, &r, "userinfo_endpoint", header, NULL);
	json_t *user = parse(&r);

	if (outcome == OUTCOME_OK && (r.status != 200 || github_person_id(user) <= 0))
		outcome = r.status == 403 ? OUTCOME_PROVIDER_DOWN : OUTCOME_MALFORMED;
	if (outcome == OUTCOME_OK) {
		(void)snprintf(w->identifier, sizeof(w->identifier), GITHUB_ACCOUNT_ID "%lld",
		               github_person_id(user));
		w->claims = json_pack("{ss ss}", "sub", w->identifier, "preferred_username",
		                      json_text(user, "login"));
		name_account(w, w->identifier);
		outcome = w->claims == NULL ? OUTCOME_FAILED : OUTCOME_OK;
	}
	https_release(&r);
	json_decref(user);
	json_decref(header);
	return outcome;
}

static enum outcome identify_by_token(struct worker *w)
{
	enum outcome outcome = verify(&w->claims, w, json_text(w->tokens, "id_token"));

	if (outcome == OUTCOME_OK)
		outcome = token_check_claims(w->claims, w->provider, json_text(w->callback, "nonce"),
		                             w->began_s, clock_unix_s());
	if (outcome == OUTCOME_WRONG_CLAIM)
		name_account(w, "");
	return outcome == OUTCOME_OK ? identify(w) : outcome;
}

/* The service has written each gateway's link without a code, which belongs after the "#". */
static void put_links(const struct worker *w, const struct stored_code *stored)
{
	char code[CREDENTIAL_CODE_TEXT] = "";
	json_t *links = json_array(), *link;
	size_t i, len = 0;

	for (i = 0; i + 1 < sizeof(code); i++)
		if (stored->code[i] != '-')
			code[len++] = stored->code[i];
	json_array_foreach(json_object_get(w->election, "links"), i, link) {
		const char *text = json_string_value(link), *end = text == NULL ? NULL : strchr(text, '#');

		if (end != NULL)
			(void)json_array_append_new(links, json_sprintf("%.*s#%s%s", (int)(end - text), text,
			                                                code, end + 1));
	}
	mem_wipe(code, sizeof(code));
	(void)json_object_set_new(w->answer, "links", links);
	(void)json_object_set_new(w->answer, "print",
	                          json_sprintf("%.*s", (int)sizeof(stored->print), stored->print));
}

static enum outcome release(const struct worker *w)
{
	const struct code_store_login login = {
		.identifier = w->identifier, .subject = json_text(w->claims, "sub"),
		.nonce = json_text(w->callback, "nonce"), .began_s = w->began_s
	};
	struct stored_code code;
	const enum status st = code_store_release(&code, &w->folder, &login);

	if (st == ST_OK)
		put_links(w, &code);
	mem_wipe(&code, sizeof(code));
	return st == ST_OK ? OUTCOME_OK : st == ST_NOT_FOUND ? OUTCOME_NOT_LISTED :
	       st == ST_DUPLICATE ? OUTCOME_SECOND_ACCOUNT : st == ST_CONFLICT ? OUTCOME_SECOND_MEMBER :
	       st == ST_DENIED ? OUTCOME_REPLAYED : OUTCOME_FAILED;
}

/* --- the whole sign-in ------------------------------------------------------------------------ */

/* RFC 9207: a callback's issuer must be right, and must be there if the provider promises it. */
static bool is_from_provider(const struct worker *w)
{
	if (json_object_get(w->callback, "iss") == NULL)
		return strcmp(setting(w, "sends-issuer"), "yes") != 0;
	return strcmp(json_text(w->callback, "iss"), setting(w, "issuer")) == 0;
}

/* TARA, Estonia's login service, reports a cancellation as user_cancel. */
static enum outcome read_error(struct worker *w)
{
	const char *error = json_text(w->callback, "error");

	if (error[0] == '\0' && json_text(w->callback, "code")[0] != '\0')
		return OUTCOME_OK;
	(void)snprintf(w->detail, sizeof(w->detail), "%.60s: %.400s", error,
	               json_text(w->callback, "description"));
	if (identifier_is_among("access_denied user_cancel", error))
		return OUTCOME_CANCELLED;
	return identifier_is_among("server_error temporarily_unavailable", error) ?
	       OUTCOME_PROVIDER_DOWN : OUTCOME_PROVIDER_ERROR;
}

static enum outcome sign_in(struct worker *w)
{
	enum outcome outcome;

	if (!w->is_test && !identifier_is_among("open closed", json_text(w->election, "phase")))
		return OUTCOME_NOT_OPEN;
	if (!is_from_provider(w))
		return OUTCOME_OTHER_PROVIDER;
	if ((outcome = read_error(w)) != OUTCOME_OK || (outcome = redeem(w)) != OUTCOME_OK ||
	    (outcome = w->rule.is_github ? identify_at_github(w) : identify_by_token(w)) != OUTCOME_OK)
		return outcome;
	return w->is_test ? OUTCOME_TESTED : release(w);
}

static enum status report_test(struct worker *w)
{
	json_t *result;
	enum status st;

	text_mask(w->detail);
	result = json_pack("{ss ss ss sO*}", "outcome", json_text(w->answer, "outcome"),
	                   "identifier", w->identifier, "detail", w->detail, "claims", w->claims);
	st = json_save(&w->folder, WORKER_TEST_RESULT, result, NULL);
	json_decref(result);
	return st;
}

/* The process ends after one sign-in, so nothing is freed. */
enum status worker_run(void)
{
	static struct envelope request, response;
	static struct worker w;
	enum status st = envelope_read(&request, STDIN_FILENO, ENVELOPE_JSON_BYTES, 0);

	if (st != ST_OK ||
	    (st = dir_open(&w.folder, envelope_text(&request, "folder"), NULL)) != ST_OK ||
	    (st = identifier_rule_init(&w.rule, json_object_get(request.head, "rule"), NULL)) != ST_OK)
		return st;
	w.provider = json_object_get(request.head, "provider");
	w.is_test = json_is_true(json_object_get(request.head, "is_test"));
	w.callback = json_loadb((const char *)request.body, request.len, 0, NULL);
	w.began_s = (uint64_t)json_integer_value(json_object_get(w.callback, "began"));
	w.election = json_read(&w.folder, CODE_STORE_ELECTION);
	w.answer = json_object();
	w.client = provider_client_new(w.provider);
	if (w.client == NULL ||
	    json_object_set_new(w.answer, "outcome", json_string(outcome_name(sign_in(&w)))) != 0)
		return ST_NO_MEMORY;
	if (w.is_test && (st = report_test(&w)) != ST_OK)
		return st;
	(void)envelope_reply(&response, 200, json_incref(w.answer));
	return envelope_write(&response, STDOUT_FILENO, 0);
}
