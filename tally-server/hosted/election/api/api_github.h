/*
 * api_github.h: turns the GitHub usernames of a member list or an order into account IDs
 * (docs/spec/sign-in.md §6).
 *
 * The API process has no network. It names unknown usernames under `usernames` in the head of its
 * response, and the supervisor repeats the request once, with GitHub's answers under `lookup`
 * (tally-server/hosted/signin/github.h).
 *
 * Invariant: a list has no members while one of its usernames has not been looked up.
 */
#ifndef KALPIS_HOST_API_API_GITHUB_H
#define KALPIS_HOST_API_API_GITHUB_H

#include "tally-server/hosted/election/api/api_rows.h"

/* Like api_reader_run with api_rows_read, for a rule with is_github. It also reads Elekto's lists,
 * and adds `lookup` to the Findings. */
MUST_USE enum status api_github_read_list(json_t **answer, struct api *a, struct api_rows_input *in,
                                          struct fault *fault);
/* For a new list: forgets usernames that did not exist, and all answers if they are a day old. */
MUST_USE enum status api_github_forget(const struct api *a, struct fault *fault);
/* If members sign in with GitHub, replaces the `identifier` in an order's body by its stored form.
 * `current` is the member's present one, or "". */
MUST_USE enum status api_github_resolve(struct api *a, const char *current, struct fault *fault);

#endif
