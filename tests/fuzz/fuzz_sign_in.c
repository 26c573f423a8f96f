/*
 * fuzz_sign_in.c: any three lines as a sign-in's cookie and state, and as an identifier or the
 * claims and text of a token. Only the state that belongs to the cookie is accepted, an accepted
 * identifier differs from its input only in the case of ASCII letters, and no token is accepted
 * without a key.
 */
#include "tally-server/hosted/election/accounts/identifier.h"
#include "tally-server/hosted/signin/attempt.h"
#include "tally-server/hosted/signin/token.h"
#include "tests/unit/lib/must.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { NOW_S = 1800000000 };

static void try_cookie(const char *cookie, const char *state)
{
	struct attempt a, again;
	const enum outcome outcome = attempt_resume(&a, cookie, state, NOW_S);

	if (outcome == OUTCOME_NO_COOKIE)
		return;
	must(strcmp(a.cookie, cookie) == 0);
	must(outcome != OUTCOME_OK || strcmp(a.state, state) == 0);
	must(attempt_resume(&again, cookie, a.state, a.began_s) == OUTCOME_OK);
	must(attempt_resume(&again, cookie, a.state, a.began_s + ATTEMPT_S) == OUTCOME_PAGE_EXPIRED);
}

static void try_claims(const char *text)
{
	json_t *provider = json_pack("{ss ss ss ss ss ss s{ss}}", "issuer", "i", "client-id", "c",
	                             "algorithm", "RS256", "acr", "high", "matches", "email", "domains",
	                             "example.org", "required", "groups", "staff");
	json_t *claims = json_loads(text, 0, NULL), *verified;
	char identifier[IDENTIFIER_BYTES];
	struct identifier_rule rule;

	must(identifier_rule_init(&rule, provider, NULL) == ST_OK);
	if (identifier_check(identifier, &rule, text, NULL) == ST_OK)
		must(strcasecmp(identifier, text) == 0 &&
		     strcmp(strchr(identifier, '@'), "@example.org") == 0);
	if (token_check_claims(claims, provider, "n", NOW_S, NOW_S) == OUTCOME_OK)
		must(strcmp(json_text(claims, "iss"), "i") == 0 &&
		     strcmp(json_text(claims, "nonce"), "n") == 0 &&
		     strcmp(json_text(claims, "acr"), "high") == 0);
	must(token_verify(&verified, text, NULL, provider) != OUTCOME_OK && verified == NULL);
	identifier_rule_free(&rule);
	json_decref(claims);
	json_decref(provider);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	char *text = strndup(len == 0 ? "" : (const char *)data, len), *rest = text;
	const char *cookie = strsep(&rest, "\n"), *state = strsep(&rest, "\n");

	must(text != NULL);
	try_cookie(cookie, state == NULL ? "" : state);
	try_claims(rest == NULL ? "" : rest);
	free(text);
	return 0;
}
