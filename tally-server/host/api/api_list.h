/*
 * api_list.h: the member list of a draft: its upload, the decisions about it, and its rows.
 *
 * Invariant: the files `members` and `listed` exist only while the list has no open doubt, and are
 * made from the current upload, decisions and ballot.
 */
#ifndef KALPIS_HOST_API_API_LIST_H
#define KALPIS_HOST_API_API_LIST_H

#include "tally-server/host/api/api_rows.h"
#include "tally-server/host/online/members.h"

api_handler api_list_upload, api_list_findings, api_list_decide, api_list_rows;

/* Reads and stores a list, and answers with the Findings.  It sets in->manifest itself. */
MUST_USE enum status api_list_take(struct api *a, struct api_rows_input *in, struct fault *fault);
/* Reads the stored list again, if there is one, because the ballot's styles may have changed. */
MUST_USE enum status api_list_refresh(struct api *a, struct fault *fault);
/*
 * For a meeting.  Each weight has been multiplied by ten for each decimal.  ST_NOT_FOUND: there is
 * no list; ST_INCOMPLETE: a doubt is open.  Call members_free afterwards, also after a failure.
 */
MUST_USE enum status api_list_members(struct members *out, unsigned int *decimals,
                                      const struct dir *home, struct fault *fault);

#endif
