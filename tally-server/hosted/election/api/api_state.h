/*
 * api_state.h: the API's handlers that describe an election's current state and search its members.
 *
 * Once the election has started, most of the state comes from files that its service writes, so it
 * may be a few seconds old.
 */
#ifndef KALPIS_HOST_API_API_STATE_H
#define KALPIS_HOST_API_API_STATE_H

#include "tally-server/hosted/election/api/api.h"

/* Responds with the Election object (openapi.yaml), and does what api_state_add_facts does. */
api_handler api_state_get;
/* Adds the key "facts" to the response's head, and leaves the body alone. That key gives the
 * supervisor process a summary of the election to store, and says when the election's service must
 * run (api_request.h). */
api_handler api_state_add_facts;
api_handler api_state_search;

/* Returns the Result object (openapi.yaml), or NULL until the votes are counted. The caller
 * releases it. */
json_t *api_state_result(const struct api *a);
bool api_state_is_deleted(const struct api *a);   /* is the personal data gone, or being deleted? */

#endif
