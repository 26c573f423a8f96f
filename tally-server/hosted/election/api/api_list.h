/*
 * api_list.h: the API's handlers for a draft's member list. Parsing a list may raise questions for
 * the organiser ("doubts"), who answers them with "decisions".
 *
 * Invariant: the files `members` and `listed` exist only while no doubt is open, and are made from
 * the current upload, decisions and ballot.
 */
#ifndef KALPIS_HOST_API_API_LIST_H
#define KALPIS_HOST_API_API_LIST_H

#include "tally-server/hosted/election/api/api_rows.h"
#include "tally-server/hosted/election/state/members.h"

api_handler api_list_upload, api_list_findings, api_list_decide, api_list_rows;

/* Parses and stores a list, and responds with the Findings object (openapi.yaml). The caller need
 * not set in->manifest or in->rule. */
MUST_USE enum status api_list_take(struct api *a, struct api_rows_input *in, struct fault *fault);
/* Parses the stored member list again, if there is one, because the ballot's styles or the
 * provider have changed. A list that no longer parses is not an error, but gets a doubt. */
MUST_USE enum status api_list_refresh(struct api *a, struct fault *fault);
/* Does so if an earlier release read the list with fewer checks. Call it before responding. */
MUST_USE enum status api_list_renew(struct api *a, struct fault *fault);
/*
 * Reads a meeting's members. The weights are integers, scaled by 10 to the power of *decimals.
 * Returns ST_NOT_FOUND if there is no list, and ST_INCOMPLETE if a doubt is open. Call members_free
 * afterwards, also after a failure.
 */
MUST_USE enum status api_list_members(struct members *out, unsigned int *decimals,
                                      const struct dir *home, struct fault *fault);

/* In the sandboxed child: runs `job`, which answers as api_rows_read does, and adds the doubt about
 * the encoding, if any. While that doubt is open, the job does not run and there are no rows. */
json_t *api_list_parse(struct api *a, const struct api_rows_input *list, api_reader_job *job);

#endif
