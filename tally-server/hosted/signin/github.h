/*
 * github.h: interprets GitHub's answers, and looks up usernames (docs/spec/sign-in.md §6).
 */
#ifndef KALPIS_SIGNIN_GITHUB_H
#define KALPIS_SIGNIN_GITHUB_H

#include "common/base/fault.h"
#include "tally-server/hosted/signin/outcome.h"

#include <jansson.h>

/* Checks the token endpoint's answer, which has the status 200 even for an error. */
enum outcome github_check_tokens(char detail[static FAULT_TEXT_BYTES], unsigned int status,
                                 const json_t *tokens);
/* Returns the ID in a description of an account: 0 for an organisation or a bot, and -1 if it is no
 * such description. */
json_int_t github_person_id(const json_t *user);

/*
 * `kalpis-signin lookup`: reads an envelope whose head has `provider` and `usernames`, and writes
 * one whose head has:
 *
 *	accounts   the ID of each username that GitHub answered for; 0: there is no such person
 *	wait_s     how long no further request may be made
 *	outcome    after a failure: client-refused or provider-down
 */
MUST_USE enum status github_run_lookup(void);

#endif
