/*
 * api_state.h: the API's Election, and the facts that the supervisor keeps (request.h).
 *
 * After the start everything comes from files that the service has written, so it may be a few
 * seconds old.
 */
#ifndef KALPIS_HOST_API_API_STATE_H
#define KALPIS_HOST_API_API_STATE_H

#include "tally-server/host/api/api.h"

/* Answers with the Election, and adds the facts. */
api_handler api_state_get;
/* Only adds the facts. */
api_handler api_state_add_facts;
api_handler api_state_search;

/* The API's Result; NULL until the votes are counted.  The caller releases it. */
json_t *api_state_result(const struct api *a);
bool api_state_is_deleted(const struct api *a);

#endif
