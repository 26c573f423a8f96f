/*
 * visit.c: reads a request to the sign-in front, and builds its response.
 */
#include "tally-server/hosted/signin/visit.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/accounts/identifier.h"
#include "tally-server/hosted/signin/page.h"

#include <stdlib.h>
#include <string.h>

enum { PAGE_BYTES = 32 << 10, COOKIE_BYTES = 512 };

static const char POLICY[] =
	"default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";
static const char START[] = "/start/", CALLBACK[] = "/callback/";

/* The prefix keeps the elections' host names from setting this cookie. It needs HTTPS. */
static const char *cookie_name(const struct visit *v)
{
	return v->is_local ? "kalpis-signin" : "__Host-kalpis-signin";
}

/* --- the request ------------------------------------------------------------------------------ */

static const char *value_of(const struct peer *c, enum MHD_ValueKind kind, const char *key)
{
	const char *value = MHD_lookup_connection_value(c->connection, kind, key);

	return value == NULL ? "" : value;
}

static const char *argument(const struct peer *c, const char *key)
{
	return value_of(c, MHD_GET_ARGUMENT_KIND, key);
}

/* Returns what a worker needs, or NULL if the callback is refused. A callback that does not match
 * the cookie leaves it alone, so that another website cannot interrupt a sign-in. */
static json_t *read_callback(struct visit *v, const struct peer *c, const char *provider)
{
	const char *state = argument(c, "state"), *issuer = argument(c, "iss");
	const char *error = argument(c, "error");
	json_t *callback = NULL;
	struct attempt a;

	v->outcome = attempt_resume(&a, value_of(c, MHD_COOKIE_KIND, cookie_name(v)), state,
	                            clock_unix_s());
	v->ends_attempt = v->outcome == OUTCOME_OK || v->outcome == OUTCOME_PAGE_EXPIRED;
	if (!attempt_read_name(v->name, state, '.'))
		memcpy(v->name, a.name, sizeof(v->name));
	if (v->outcome == OUTCOME_OK)
		(void)snprintf(v->error, sizeof(v->error), "%.*s",
		               (int)strspn(error, "abcdefghijklmnopqrstuvwxyz_"), error);
	if (v->outcome == OUTCOME_OK && !attempt_read_name(v->provider, provider, '\0'))
		v->outcome = OUTCOME_OTHER_PROVIDER;
	if (v->outcome == OUTCOME_OK &&
	    (callback = json_pack("{ss ss* ss ss ss ss sI}", "code", argument(c, "code"), "iss",
	                          issuer[0] == '\0' ? NULL : issuer, "error", error, "description",
	                          argument(c, "error_description"), "nonce", a.nonce, "verifier",
	                          a.verifier, "began", (json_int_t)a.began_s)) == NULL)
		v->outcome = OUTCOME_MALFORMED;
	mem_wipe(&a, sizeof(a));
	return callback;
}

/* People type the announced address, so it may have capitals or a final slash. */
static void read_typed_name(struct visit *v, const char *typed)
{
	char lower[ATTEMPT_NAME_BYTES + 1] = "";

	for (size_t i = 0; i + 1 < sizeof(lower) && typed[i] != '\0' &&
	     strcmp(typed + i, "/") != 0; i++)
		lower[i] = (char)(typed[i] >= 'A' && typed[i] <= 'Z' ? typed[i] - 'A' + 'a' : typed[i]);
	(void)attempt_read_name(v->name, lower, '\0');
}

/* A link from another website to /start/ would replace the cookie, so it gets the welcome page. */
void visit_read(struct visit *out, const struct peer *c, const char *path)
{
	const char *host = value_of(c, MHD_HEADER_KIND, "Host");
	json_t *callback = NULL;

	*out = (struct visit){ .outcome = OUTCOME_OK };
	forward_client(out->client, c);
	out->is_local = strcmp(host, "signin.localhost") == 0 ||
	                strncmp(host, "signin.localhost:", strlen("signin.localhost:")) == 0;
	if (strncmp(path, CALLBACK, strlen(CALLBACK)) == 0 && path[strlen(CALLBACK)] != '\0') {
		out->kind = VISIT_CALLBACK;
		callback = read_callback(out, c, path + strlen(CALLBACK));
	} else if (strncmp(path, START, strlen(START)) == 0 && path[strlen(START)] != '\0') {
		out->kind = strcmp(value_of(c, MHD_HEADER_KIND, "Sec-Fetch-Site"), "cross-site") == 0 ?
		            VISIT_WELCOME : VISIT_START;
		(void)attempt_read_name(out->name, path + strlen(START), '\0');
	} else if (path[0] == '/') {
		read_typed_name(out, path + 1);
	}
	if (out->name[0] == '\0') {
		out->outcome = out->outcome == OUTCOME_OK ? OUTCOME_NO_ELECTION : out->outcome;
		return;
	}
	(void)envelope_reply(&out->request, MHD_HTTP_OK, callback);
	(void)json_object_update_new(out->request.head, json_pack(
		"{ss ss+ ss}", "method", callback != NULL ? "POST" : "GET", "path", "/signin/", out->name,
		"provider", out->provider));
}

/* --- the response ----------------------------------------------------------------------------- */

static void free_text(void *text)
{
	mem_wipe(text, PAGE_BYTES);
	free(text);
}

/* Returns an unbuffered stream into a new text of PAGE_BYTES, so that there is no other copy. */
static FILE *open_text(char **text)
{
	FILE *f = (*text = alloc_zero(PAGE_BYTES, 1)) == NULL ? NULL :
	          fmemopen(*text, PAGE_BYTES - 1, "w");

	if (f == NULL)
		free(*text);
	else
		(void)setvbuf(f, NULL, _IONBF, 0);
	return f;
}

/* cookie is NULL to leave it, and "" to delete it. */
static enum MHD_Result send_response(const struct visit *v, struct peer *c, unsigned int status,
                                     struct MHD_Response *response, const char *cookie)
{
	char header[COOKIE_BYTES];
	enum MHD_Result result;

	if (cookie != NULL)
		(void)snprintf(header, sizeof(header), "%s=%s; Path=/; Max-Age=%d; HttpOnly; "
		               "SameSite=Lax%s", cookie_name(v), cookie, cookie[0] == '\0' ? 0 : ATTEMPT_S,
		               v->is_local ? "" : "; Secure");
	result = peers_respond(c, status, response, "text/html; charset=utf-8", POLICY,
	                       (struct peers_header){ "Set-Cookie", cookie == NULL ? NULL : header });
	mem_wipe(header, sizeof(header));
	return result;
}

static enum MHD_Result redirect(const struct visit *v, struct peer *c, const char *url,
                                const char *cookie)
{
	struct MHD_Response *response = peers_constant("", 0);

	if (response != NULL && MHD_add_response_header(response, "Location", url) != MHD_YES) {
		MHD_destroy_response(response);
		return MHD_NO;
	}
	return send_response(v, c, MHD_HTTP_SEE_OTHER, response, cookie);
}

static enum MHD_Result start(const struct visit *v, struct peer *c, const json_t *provider)
{
	const char *endpoint = json_text(provider, "endpoint"), *key;
	json_t *query = json_object_get(provider, "query"), *value;
	enum MHD_Result result;
	struct attempt a;
	char *url;
	FILE *f;

	if (!attempt_begin(&a, v->name, clock_unix_s()) || (f = open_text(&url)) == NULL)
		return MHD_NO;
	(void)fprintf(f, "%s%cstate=%s", endpoint, strchr(endpoint, '?') == NULL ? '?' : '&', a.state);
	attempt_put_parameter(f, "nonce", a.nonce);
	if (strcmp(json_text(provider, "pkce"), "yes") == 0) {
		attempt_put_parameter(f, "code_challenge", a.challenge);
		attempt_put_parameter(f, "code_challenge_method", "S256");
	}
	json_object_foreach(query, key, value)
		attempt_put_parameter(f, key, json_text(query, key));
	result = fclose(f) == 0 ? redirect(v, c, url, a.cookie) : MHD_NO;
	free_text(url);
	mem_wipe(&a, sizeof(a));
	return result;
}

static unsigned int status_of(enum outcome outcome)
{
	if (outcome == OUTCOME_OK || outcome == OUTCOME_TESTED)
		return MHD_HTTP_OK;
	if (outcome == OUTCOME_NO_ELECTION)
		return MHD_HTTP_NOT_FOUND;
	return outcome == OUTCOME_FAILED || outcome == OUTCOME_BUSY ||
	       outcome == OUTCOME_PROVIDER_DOWN ? MHD_HTTP_SERVICE_UNAVAILABLE : MHD_HTTP_FORBIDDEN;
}

/* After OUTCOME_BUSY the cookie stays, so that reloading the page continues the sign-in. */
static enum MHD_Result send_page(const struct visit *v, struct peer *c, const struct page *p)
{
	struct MHD_Response *response;
	char *text;
	FILE *f = open_text(&text);

	if (f == NULL)
		return MHD_NO;
	if (v->kind != VISIT_CALLBACK && v->outcome == OUTCOME_OK)
		page_put_welcome(f, p);
	else
		page_put_outcome(f, p, v->outcome);
	(void)fclose(f);   /* the limits on its texts keep a page below PAGE_BYTES */
	response = MHD_create_response_from_buffer_with_free_callback(strlen(text), text, free_text);
	if (response == NULL)
		free_text(text);
	return send_response(v, c, status_of(v->outcome), response,
	                     v->ends_attempt && v->outcome != OUTCOME_BUSY ? "" : NULL);
}

static enum outcome decide(const struct visit *v, const struct envelope *answer,
                           const json_t *result)
{
	const json_t *provider = json_object_get(answer->head, "provider");

	if (envelope_number(answer, "status") != MHD_HTTP_OK)
		return v->outcome == OUTCOME_BUSY || v->name[0] == '\0' ? v->outcome : OUTCOME_FAILED;
	if (json_object_get(answer->head, "election") == NULL)
		return OUTCOME_NO_ELECTION;
	if (provider == NULL)
		return OUTCOME_NO_PROVIDER;
	if (v->kind != VISIT_CALLBACK || v->outcome != OUTCOME_OK)
		return v->outcome;
	return strcmp(json_text(provider, "name"), v->provider) != 0 ? OUTCOME_OTHER_PROVIDER :
	       outcome_named(json_text(result, "outcome"));
}

/* An election without sign-in, or whose personal data has been deleted, has only its own pages. */
enum MHD_Result visit_respond(struct visit *v, struct peer *c, const struct envelope *answer)
{
	const json_t *provider = json_object_get(answer->head, "provider");
	json_t *election = json_loads(envelope_text(answer, "election"), 0, NULL);
	json_t *result = answer->len == 0 ? NULL :
	                 json_loadb((const char *)answer->body, answer->len, 0, NULL);
	const char *language = json_text(election, "language");
	struct page p = {
		.language = forward_language(c), .name = v->name, .origin = envelope_text(answer, "origin"),
		.provider = json_text(provider, "label"), .error = v->error, .election = election,
		.answer = result
	};
	enum MHD_Result queued;

	for (size_t i = 0; words_language(i) != NULL; i++)
		if (strncmp(language, words_language(i), 2) == 0)
			p.language = words_language(i);
	v->outcome = decide(v, answer, result);
	if (v->outcome == OUTCOME_NO_ELECTION && p.origin[0] != '\0')
		queued = redirect(v, c, p.origin, NULL);
	else if (v->kind == VISIT_START && v->outcome == OUTCOME_OK &&
	         identifier_is_among("open closed test", json_text(election, "phase")))
		queued = start(v, c, provider);
	else
		queued = send_page(v, c, &p);
	json_decref(result);
	json_decref(election);
	if (v->request.body != NULL)
		mem_wipe(v->request.body, v->request.len);
	envelope_free(&v->request);
	return queued;
}
