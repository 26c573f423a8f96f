/*
 * github_account.h: GitHub accounts in member lists (docs/spec/sign-in.md §6).
 *
 * A stored identifier is "id:NUMBER" or "USERNAME id:NUMBER". Only its last word is ever compared,
 * because a username can pass to somebody else. Nothing here opens a file or a socket.
 */
#ifndef KALPIS_HOST_ACCOUNTS_GITHUB_ACCOUNT_H
#define KALPIS_HOST_ACCOUNTS_GITHUB_ACCOUNT_H

#include "tally-server/hosted/election/accounts/identifier.h"

#define GITHUB_ACCOUNT_PROFILE "github"
#define GITHUB_ACCOUNT_ID      "id:"

bool github_account_is_username(const char *text);
bool github_account_is_number(const char *text);
/* identifier_check for a rule with is_github. */
MUST_USE enum status github_account_check(char out[static IDENTIFIER_BYTES],
                                          const struct identifier_rule *rule, const char *text,
                                          struct fault *fault);

#endif
