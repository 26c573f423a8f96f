/*
 * web_api.h: the API's requests about a meeting (docs/spec/openapi.yaml), in the process
 * `kalpis-host api`.  The requests about its member list are those of an online election.
 */
#ifndef KALPIS_HOST_MEETING_WEB_WEB_API_H
#define KALPIS_HOST_MEETING_WEB_WEB_API_H

#include "common/http/envelope.h"
#include "tally-server/hosted/election/base/dir.h"

/* Answers a request (election/api_request.h). If the request returns or changes the meeting's
 * state, the response's head includes "facts", the summary of that state that the supervisor
 * stores. */
void web_api_answer(struct envelope *response, const struct envelope *request,
                    const struct dir *home, const struct dir *hosted);
/* Adds "facts" to the response after another handler, such as the member list's, made a change. */
void web_api_add_facts(struct envelope *response, const struct envelope *request,
                       const struct dir *home);
bool web_api_is_draft(const struct dir *home);

#endif
