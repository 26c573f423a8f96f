/*
 * github_account.c: reads a GitHub username or account ID as organisers write it.
 */
#include "tally-server/hosted/election/accounts/github_account.h"

#include <string.h>
#include <strings.h>

enum { USERNAME_MAX = 39, DIGITS_MAX = 15 };

/* Accounts that an enterprise manages have an underscore. */
bool github_account_is_username(const char *text)
{
	const size_t len = strspn(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
	                                "0123456789-_");

	return len >= 1 && len <= USERNAME_MAX && text[len] == '\0';
}

bool github_account_is_number(const char *text)
{
	const size_t len = strspn(text, "0123456789");

	return len >= 1 && len <= DIGITS_MAX && text[len] == '\0' && text[0] != '0';
}

static const char *skip(const char *text, const char *prefix)
{
	return strncasecmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : text;
}

static enum status refuse(const char *text, struct fault *fault)
{
	return fault_set(fault, ST_FORMAT, "\"%s\" is neither a GitHub username like octocat nor an "
	                 "account ID like id:583231", text);
}

/* `mark` points to GITHUB_ACCOUNT_ID in the text. */
static enum status read_id(char out[static IDENTIFIER_BYTES], const char *text, const char *mark,
                           struct fault *fault)
{
	const char *number = skip(skip(mark, GITHUB_ACCOUNT_ID), " ");
	const int len = (int)(mark - text);
	char name[IDENTIFIER_BYTES];

	(void)snprintf(name, sizeof(name), "%.*s", len > 0 ? len - 1 : 0, text);
	if (!github_account_is_number(number) ||
	    (len > 0 && (mark[-1] != ' ' || !github_account_is_username(name))))
		return refuse(text, fault);
	(void)snprintf(out, IDENTIFIER_BYTES, "%.*s" GITHUB_ACCOUNT_ID "%s", len, text, number);
	return ST_OK;
}

static enum status read_username(char out[static IDENTIFIER_BYTES],
                                 const struct identifier_rule *rule, const char *text,
                                 struct fault *fault)
{
	const char *host = skip(skip(skip(text, "https://"), "http://"), "www.");
	const char *path = skip(host, "github.com/"), *name = path != host ? path : skip(text, "@");
	const size_t len = strcspn(name, "/");
	char key[IDENTIFIER_BYTES];
	const json_t *id;

	(void)snprintf(key, sizeof(key), "%.*s", (int)len, name);
	if (!github_account_is_username(key) || skip(name + len, "/")[0] != '\0')
		return refuse(text, fault);
	identifier_fold(key);
	if ((id = json_object_get(rule->accounts, key)) == NULL) {
		(void)json_object_set_new(rule->unknown, key, json_true());
		return fault_set(fault, ST_AGAIN, "%s could not be looked up at GitHub", key);
	}
	if (json_integer_value(id) <= 0)
		return fault_set(fault, ST_FORMAT, "GitHub shows no person with the username %s. Check the "
		                 "spelling, or ask the member for their current username or account ID",
		                 key);
	(void)snprintf(out, IDENTIFIER_BYTES, "%.*s " GITHUB_ACCOUNT_ID "%lld", (int)len, name,
	               json_integer_value(id));
	return ST_OK;
}

enum status github_account_check(char out[static IDENTIFIER_BYTES],
                                 const struct identifier_rule *rule, const char *text,
                                 struct fault *fault)
{
	const char *mark = strcasestr(text, GITHUB_ACCOUNT_ID);

	if (mark != NULL)
		return read_id(out, text, mark, fault);
	if (!github_account_is_number(text))
		return read_username(out, rule, text, fault);
	if (!rule->are_numbers_ids)
		return fault_set(fault, ST_FORMAT, "write @%s if this is a username, or id:%s if it is an "
		                 "account ID", text, text);
	(void)snprintf(out, IDENTIFIER_BYTES, GITHUB_ACCOUNT_ID "%s", text);
	return ST_OK;
}
