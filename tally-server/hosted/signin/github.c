/*
 * github.c: GitHub's token errors and accounts, and requests to its API within its rate limits.
 */
#include "tally-server/hosted/signin/github.h"

#include "common/base/clock.h"
#include "common/http/envelope.h"
#include "tally-server/hosted/election/accounts/github_account.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/signin/provider_client.h"
#include "tally-server/hosted/signin/worker.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

/* SPACING_MS keeps below GitHub's 900 requests a minute. */
enum { SPACING_MS = 70, PAUSE_S = 60, ANSWER_BYTES = 64 << 10 };

enum outcome github_check_tokens(char detail[static FAULT_TEXT_BYTES], unsigned int status,
                                 const json_t *tokens)
{
	const char *error = json_text(tokens, "error");

	if (json_object_get(tokens, "error") == NULL) {
		if (status != 200)
			return status == 403 ? OUTCOME_PROVIDER_DOWN : OUTCOME_CLIENT_REFUSED;
		return json_text(tokens, "access_token")[0] != '\0' ? OUTCOME_OK : OUTCOME_MALFORMED;
	}
	(void)snprintf(detail, FAULT_TEXT_BYTES, "%.60s: %.400s", error,
	               json_text(tokens, "error_description"));
	if (identifier_is_among("incorrect_client_credentials redirect_uri_mismatch", error))
		return OUTCOME_CLIENT_REFUSED;
	if (identifier_is_among("bad_verification_code invalid_grant", error))
		return OUTCOME_CODE_REFUSED;
	return strcmp(error, "unverified_user_email") == 0 ? OUTCOME_UNVERIFIED :
	                                                     OUTCOME_PROVIDER_ERROR;
}

json_int_t github_person_id(const json_t *user)
{
	const json_int_t id = json_integer_value(json_object_get(user, "id"));

	if (id <= 0 || json_text(user, "type")[0] == '\0')
		return -1;
	return strcmp(json_text(user, "type"), "User") == 0 ? id : 0;
}

/* --- looking up usernames --------------------------------------------------------------------- */

struct lookup {
	const json_t *provider;
	struct https *client;
	json_t *authorization, *answer;
	uint64_t remaining, reset_s, retry_s;   /* from the latest response's headers */
};

static void read_header(uint64_t *out, const char *line, const char *name)
{
	if (strncasecmp(line, name, strlen(name)) == 0)
		*out = strtoull(line + strlen(name), NULL, 10);
}

static void on_header(void *context, const char *bytes, size_t len)
{
	const char *line = FORMAT("%.*s", (int)len, bytes);
	struct lookup *l = context;

	read_header(&l->remaining, line, "x-ratelimit-remaining:");
	read_header(&l->reset_s, line, "x-ratelimit-reset:");
	read_header(&l->retry_s, line, "retry-after:");
}

static uint64_t seconds_to_wait(const struct lookup *l)
{
	uint64_t wait_s = l->retry_s > PAUSE_S ? l->retry_s : PAUSE_S;
	const uint64_t now_s = clock_unix_s();

	if (l->remaining == 0 && l->reset_s > now_s && l->reset_s - now_s > wait_s)
		wait_s = l->reset_s - now_s;
	return wait_s < WORKER_WAIT_MAX_S ? wait_s : WORKER_WAIT_MAX_S;
}

/* Returns whether another request may follow. */
static bool look_up(struct lookup *l, const char *name)
{
	const char *const headers[] = { "Accept: application/vnd.github+json",
	                                json_string_value(l->authorization), NULL };
	struct https_request r = {
		.url = FORMAT("%s/%s", json_text(l->provider, "users_endpoint"), name), .headers = headers,
		.on_header = on_header, .context = l, .max_bytes = ANSWER_BYTES,
		.timeout_ms = WORKER_BATCH_MS
	};
	json_int_t id;
	json_t *user;

	https_start(l->client, &r);
	while (!https_wait(l->client, WORKER_BATCH_MS))
		continue;
	user = r.status == 200 ? json_loadb(r.response, r.len, JSON_REJECT_DUPLICATES, NULL) : NULL;
	/* A username that has moved for good must not hold up the rest of the list. */
	id = r.status == 404 || r.status == 301 ? 0 : github_person_id(user);
	if (id > 0 && strcasecmp(json_text(user, "login"), name) != 0)
		id = 0;
	json_decref(user);
	https_release(&r);
	if (id >= 0)
		(void)json_object_set_new(json_object_get(l->answer, "accounts"), name, json_integer(id));
	else if (r.status != 403 && r.status != 429)
		(void)json_object_set_new(l->answer, "outcome", json_string(outcome_name(
			r.status == 401 ? OUTCOME_CLIENT_REFUSED : OUTCOME_PROVIDER_DOWN)));
	if (id >= 0 && l->remaining > 0)
		return true;
	(void)json_object_set_new(l->answer, "wait_s", json_integer((json_int_t)seconds_to_wait(l)));
	return false;
}

/* The process ends afterwards, so nothing is freed. */
enum status github_run_lookup(void)
{
	static struct lookup l = { .remaining = UINT64_MAX };
	static struct envelope request;
	const enum status st = envelope_read(&request, STDIN_FILENO, 0, 0);
	const json_t *names = json_object_get(request.head, "usernames");
	uint64_t deadline_ms;

	if (st != ST_OK)
		return st;
	l.provider = json_object_get(request.head, "provider");
	if ((l.client = provider_client_new(l.provider)) == NULL ||
	    (l.authorization = provider_client_basic_header(l.provider)) == NULL ||
	    (l.answer = json_pack("{s{}}", "accounts")) == NULL)
		return ST_NO_MEMORY;
	deadline_ms = clock_mono_ms() + WORKER_BATCH_MS;
	for (size_t i = 0; i < json_array_size(names) && clock_mono_ms() < deadline_ms; i++) {
		const char *name = json_string_value(json_array_get(names, i));
		const uint64_t began_ms = clock_mono_ms();
		uint64_t took_ms;

		if (name == NULL || !github_account_is_username(name) || !look_up(&l, name))
			break;
		if ((took_ms = clock_mono_ms() - began_ms) < SPACING_MS)
			(void)usleep((useconds_t)(SPACING_MS - took_ms) * 1000);
	}
	return envelope_write(&(struct envelope){ .head = l.answer }, STDOUT_FILENO, 0);
}
