/*
 * identifier.h: the text by which an identity provider knows a member, such as an email address or
 * a national number (docs/spec/sign-in.md §3).
 *
 * The member list and the provider's claim both pass through identifier_check, and their keys are
 * then compared byte by byte. Nothing here opens a file.
 */
#ifndef KALPIS_HOST_ACCOUNTS_IDENTIFIER_H
#define KALPIS_HOST_ACCOUNTS_IDENTIFIER_H

#include "common/base/fault.h"
#include "tally-server/hosted/election/base/json.h"

#include <jansson.h>
#include <regex.h>
#include <stdbool.h>

enum { IDENTIFIER_BYTES = 256 };

struct identifier_rule {
	json_t *provider;   /* the API's Provider object; NULL: the election has no sign-in */
	bool is_email, is_github, has_pattern;
	regex_t pattern;
	/* For GitHub, the caller may set these. The keys of both objects are lower-case usernames. */
	const json_t *accounts;   /* each one's account ID; 0: there is no such person */
	json_t *unknown;          /* collects those that `accounts` lacks */
	bool are_numbers_ids;     /* otherwise a bare number is refused, as it may be a username */
};

/* Keeps a reference to the provider. ST_FORMAT: its pattern is invalid. Call identifier_rule_free
 * afterwards, also after a failure. */
MUST_USE enum status identifier_rule_init(struct identifier_rule *out, json_t *provider,
                                          struct fault *fault);
void identifier_rule_free(struct identifier_rule *rule);

/*
 * Checks an identifier, and copies it. In an email address, or if the provider ignores case, ASCII
 * letters become lower case. For GitHub, see github_account.h. ST_NOT_FOUND: it is an address
 * outside the provider's domains. ST_AGAIN: it is a username that has not been looked up.
 * ST_FORMAT: it is invalid. After a failure, out is "".
 */
MUST_USE enum status identifier_check(char out[static IDENTIFIER_BYTES],
                                      const struct identifier_rule *rule, const char *text,
                                      struct fault *fault);

/* Returns the part of a checked identifier by which accounts are compared. */
const char *identifier_key(const struct identifier_rule *rule, const char *identifier);
/* Turns ASCII letters into lower case. */
void identifier_fold(char *text);

/* Whether `word` is one of the space-separated words of `list`. */
bool identifier_is_among(const char *list, const char *word);

#endif
