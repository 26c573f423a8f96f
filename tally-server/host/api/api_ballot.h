/*
 * api_ballot.h: turns the draft's questions, or the uploaded form, into an election's definition.
 *
 * The plan and the manifest decide what is valid.  This module only finds the field that their
 * refusal concerns, and adds a remedy.
 */
#ifndef KALPIS_HOST_API_API_BALLOT_H
#define KALPIS_HOST_API_API_BALLOT_H

#include "tally-server/host/api/api.h"

struct api_ballot {
	char *definition;
	struct manifest *manifest;   /* with stand-in cards; NULL if there is no valid definition */
	bool is_whole;               /* otherwise it leaves out, or stands in for, what has a problem */
};

/* Uses the answers in a->o, and adds problems.  Call api_ballot_free afterwards, also after a
 * failure. */
MUST_USE enum status api_ballot_make(struct api_ballot *out, struct api *a, bool is_test,
                                     struct fault *fault);
void api_ballot_free(struct api_ballot *b);
/* Refuses a file that is no form at all.  Mistakes in a form are problems of the draft. */
MUST_USE enum status api_ballot_check_form(struct api *a, const char *name, const uint8_t *bytes,
                                           size_t len, struct fault *fault);

/* The API's Election.ballot. */
json_t *api_ballot_questions(const struct manifest *m);
/* The ballot and its rules in sentences. */
json_t *api_ballot_lines(const struct manifest *m, const char *language);

#endif
