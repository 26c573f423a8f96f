/*
 * api_draft.h: the draft of an election, its problems, and its start.
 *
 * The draft is stored as it was sent, however unfinished.  Its values become answers (online.h) in
 * memory only, until the start saves them.
 */
#ifndef KALPIS_HOST_API_API_DRAFT_H
#define KALPIS_HOST_API_API_DRAFT_H

#include "tally-server/host/api/api_ballot.h"

api_handler api_draft_put, api_draft_put_form, api_draft_remove_form, api_draft_preview;
/* These are orders, and set no response. */
api_handler api_draft_start, api_draft_test;

/* Sets a->draft, and after the start a->record. */
void api_draft_load(struct api *a);
/* Stores a->draft. */
MUST_USE enum status api_draft_save(struct api *a, struct fault *fault);
/* Sets the answers in a->o that are valid, and adds a problem for each of the others. */
void api_draft_answer(struct api *a);
/* Adds all problems.  *out gets the keys of the API's Election that follow from the draft. */
MUST_USE enum status api_draft_describe(json_t **out, struct api *a, struct fault *fault);
/* Stores a form that api_ballot_check_form has accepted. */
MUST_USE enum status api_draft_keep_form(struct api *a, const char *name, const uint8_t *bytes,
                                         size_t len, struct fault *fault);
/* The name of the file in the request, for messages.  Static. */
const char *api_draft_file_name(const struct api *a);

#endif
