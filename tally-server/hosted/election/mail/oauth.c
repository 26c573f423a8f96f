/*
 * oauth.c: asks the token endpoint for a token, and explains its refusals.
 */
#include "tally-server/hosted/election/mail/oauth.h"

#include "common/base/clock.h"
#include "common/base/limits.h"
#include "common/http/https.h"
#include "common/text/text.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/json.h"

#include <stdlib.h>
#include <string.h>

#define HOST_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789.-"
#define UNRESERVED      HOST_CHARACTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZ_~"

enum { TIMEOUT_MS = 60000, RESPONSE_BYTES = 64 << 10, DESCRIPTION_BYTES = 240 };
enum { URL_BYTES = 2 * LIMIT_TEXT_BYTES, FORM_BYTES = 10 * LIMIT_TEXT_BYTES };
enum { ASSUMED_LIFETIME_S = 300, LIFETIME_MAX_S = 24 * 60 * 60 };

bool oauth_is_used(const struct oauth_client *client)
{
	return client->tenant != NULL && client->tenant[0] != '\0';
}

bool oauth_is_tenant(const char *text)
{
	const char *host = strstr(text, "://");

	if (host == NULL)
		return text[strspn(text, UNRESERVED)] == '\0';
	host += strlen("://");
	return (strstr(text, "https://") == text || strstr(text, "http://127.0.0.1:") == text) &&
	       host[0] != '/' && host[strspn(host, HOST_CHARACTERS ":")] == '/';
}

bool oauth_is_fresh(const struct oauth_token *token)
{
	const uint64_t now_s = clock_unix_s();

	return now_s >= token->fetched_s && now_s - token->fetched_s < token->lifetime_s * 9 / 10;
}

/* Every byte is escaped, so nothing branches on the characters of the secret. */
static void add_field(char form[static FORM_BYTES], const char *name, const char *value)
{
	size_t len = strlen(form);

	len += (size_t)snprintf(form + len, FORM_BYTES - len, "&%s=", name);
	for (size_t i = 0; value[i] != '\0' && i < LIMIT_TEXT_BYTES; i++)
		len += (size_t)snprintf(form + len, FORM_BYTES - len, "%%%02X", (unsigned char)value[i]);
}

/* Microsoft's codes are the first word of the description. */
static enum status explain(const struct https_request *r, const json_t *answer, const char *host,
                           const char *secret, struct fault *fault)
{
	const char *said = json_text(answer, "error_description");
	char quoted[DESCRIPTION_BYTES];

	if (strstr(said, "AADSTS7000222") != NULL ||
	    (strcasestr(said, "secret") != NULL && strcasestr(said, "expired") != NULL &&
	     strstr(said, "AADSTS") == NULL))
		return fault_set(fault, ST_AGAIN, "the OAuth client secret has expired. Create a new one, "
		                 "and enter it in the setup");
	if (strstr(said, "AADSTS7000215") != NULL)
		return fault_set(fault, ST_AGAIN, "the OAuth client secret is wrong. Enter the secret's "
		                 "value in the setup, not its ID");
	if (said[0] == '\0' || strstr(said, secret) != NULL)
		said = json_text(answer, "error");
	(void)snprintf(quoted, sizeof(quoted), "%.*s",
	               (int)text_fit(said, strcspn(said, "\r\n"), sizeof(quoted) - 1), said);
	text_mask(quoted);
	return fault_set(fault, ST_AGAIN, "%s gave no OAuth token: %s", host,
	                 quoted[0] != '\0' ? quoted : FORMAT("HTTP %u", r->status));
}

/* A token with other characters than RFC 6750 allows could break out of the login command. */
static bool take_token(struct oauth_token *out, const json_t *answer)
{
	const char *text = json_text(answer, "access_token");
	const size_t len = strspn(text, UNRESERVED "+/=");
	const uint64_t lifetime_s = json_is_integer(json_object_get(answer, "expires_in")) ?
		json_uint(answer, "expires_in") : strtoull(json_text(answer, "expires_in"), NULL, 10);

	if (len == 0 || len >= sizeof(out->text) || text[len] != '\0')
		return false;
	memcpy(out->text, text, len + 1);
	out->fetched_s = clock_unix_s();
	out->lifetime_s = lifetime_s == 0 ? ASSUMED_LIFETIME_S :
	                  lifetime_s < LIFETIME_MAX_S ? lifetime_s : LIFETIME_MAX_S;
	return true;
}

enum status oauth_fetch(struct oauth_token *out, const struct oauth_client *client,
                        struct fault *fault)
{
	char url[URL_BYTES], host[URL_BYTES], form[FORM_BYTES] = "grant_type=client_credentials";
	struct https_request r = { .url = url, .body = form, .max_bytes = RESPONSE_BYTES,
	                           .timeout_ms = TIMEOUT_MS };
	const struct https_policy policy = { .hosts = host, .exceptions = "", .is_users_choice = true };
	const char *name;
	json_t *answer = NULL;
	enum status st = ST_OK;

	mem_wipe(out, sizeof(*out));
	if (client->id[0] == '\0' || client->secret[0] == '\0')
		return fault_set(fault, ST_AGAIN, "OAuth needs a client ID and a client secret");
	if (strstr(client->tenant, "://") != NULL)
		(void)snprintf(url, sizeof(url), "%s", client->tenant);
	else
		(void)snprintf(url, sizeof(url), "https://login.microsoftonline.com/%s/oauth2/v2.0/token",
		               client->tenant);
	name = url + strcspn(url, "/") + strlen("//");
	(void)snprintf(host, sizeof(host), "%.*s", (int)strcspn(name, "/"), name);
	add_field(form, "client_id", client->id);
	add_field(form, "client_secret", client->secret);
	if (client->scope[0] != '\0')
		add_field(form, "scope", client->scope);
	if (https_fetch(&policy, &r) != ST_OK)
		st = fault_set(fault, ST_AGAIN, "%s gave no OAuth token: %s", host, r.fault.what);
	else if (!take_token(out, answer = json_loadb(r.response, r.len, 0, NULL)))
		st = explain(&r, answer, host, client->secret, fault);
	json_decref(answer);
	https_release(&r);
	mem_wipe(form, sizeof(form));
	return st;
}
