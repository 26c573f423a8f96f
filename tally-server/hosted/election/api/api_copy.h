/*
 * api_copy.h: new drafts, and copies of an election (api_request.h: CREATE, EXPORT and IMPORT).
 *
 * A copy has the questions, the rules and, unless they have been deleted, the members. It has no
 * trustees or dates. It passes through the same checks as an organiser's own input.
 */
#ifndef KALPIS_HOST_API_API_COPY_H
#define KALPIS_HOST_API_API_COPY_H

#include "tally-server/hosted/election/api/api.h"

api_handler api_copy_create, api_copy_export, api_copy_import;
/* For a meeting: the first adds the member list to an EXPORT response, and the second imports the
 * list from a CREATE request. */
api_handler api_copy_export_list, api_copy_create_list;

#endif
