/*
 * api_draft.h: edits, validates and starts a draft election in the web console.
 *
 * The draft is stored as it was sent, even if it is incomplete. Its values become the election's
 * settings ("answers" in online.h) in memory only, and are saved as such when the election starts.
 */
#ifndef KALPIS_HOST_API_API_DRAFT_H
#define KALPIS_HOST_API_API_DRAFT_H

#include "tally-server/hosted/election/api/api.h"
#include "tally-server/hosted/election/api/api_ballot.h"

api_handler api_draft_put, api_draft_put_form, api_draft_remove_form, api_draft_preview;
/* These carry out the commands `start` and `test`. They leave it to the caller to set the
 * response. */
api_handler api_draft_start, api_draft_test;

/* Loads a->draft and, if the election has started, a->record. */
void api_draft_load(struct api *a);
MUST_USE enum status api_draft_save(struct api *a, struct fault *fault);
/* Copies the draft's valid settings into a->o, and adds a problem to a->problems for each invalid
 * one. */
void api_draft_answer(struct api *a);
/* Validates the whole draft, and adds its problems to a->problems. *out receives those keys of the
 * Election object (openapi.yaml) that are derived from the draft. */
MUST_USE enum status api_draft_describe(json_t **out, struct api *a, struct fault *fault);
/* Stores a form that api_ballot_check_form has accepted. */
MUST_USE enum status api_draft_keep_form(struct api *a, const char *name, const uint8_t *bytes,
                                         size_t len, struct fault *fault);
/* Changes a partner in the stored draft and record, after action_replace_partner. */
MUST_USE enum status api_draft_replace_partner(struct api *a, const char *old, const char *with,
                                               struct fault *fault);
/* Returns the uploaded file's name, or "". The next call may overwrite the string. */
const char *api_draft_file_name(const struct api *a);

/* ST_FORMAT if this partner is too old for the election that has started. */
MUST_USE enum status api_partners_check_replacement(const struct api *a, const char *host,
                                                    struct fault *fault);

#endif
