/*
 * api_sign_in.h: the API's part of sign-in (docs/spec/sign-in.md): a draft's provider, and the
 * cells of the member list by which the provider knows the members.
 *
 * Invariant: the stored list was read with the stored provider (sign_in.h), and the election
 * starts only if that is the draft's provider as the operator offers it now.
 */
#ifndef KALPIS_HOST_API_API_SIGN_IN_H
#define KALPIS_HOST_API_API_SIGN_IN_H

#include "common/table/table.h"
#include "tally-server/hosted/election/accounts/identifier.h"
#include "tally-server/hosted/election/api/api.h"
#include "tally-server/officer/register/voters.h"

/* Stores the draft's provider, and reads the member list again, if the provider has changed. */
MUST_USE enum status api_sign_in_follow(struct api *a, struct fault *fault);
/* Adds the problems that keep a draft with sign-in from starting. */
void api_sign_in_check(struct api *a);
/* Returns the SignIn object (openapi.yaml), or NULL if the election has no sign-in. */
json_t *api_sign_in_describe(const struct api *a);

/* Reads a cell, and opens no file. ST_FORMAT: it is invalid, or a spreadsheet has changed it.
 * ST_AGAIN: see identifier_check. Otherwise out is "" if the cell is empty or has an address
 * outside the provider's domains. */
MUST_USE enum status api_sign_in_read_cell(char out[static IDENTIFIER_BYTES],
                                           const struct identifier_rule *rule,
                                           const struct table *t, size_t row, uint32_t column,
                                           struct fault *fault);

/* These are for the column with GitHub accounts. */

/* Whether it has no usernames, so that its numbers must be account IDs. */
bool api_sign_in_has_ids(const struct voters *v, uint32_t column);
/* A heading like "username" is also somebody's username. If the first member has such a one, or if
 * a member was taken for the heading, writes the right columns_config.heading and returns true. */
bool api_sign_in_find_heading(char out[static 16], const struct voters *v, uint32_t column);

#endif
