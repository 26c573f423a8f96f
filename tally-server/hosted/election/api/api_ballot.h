/*
 * api_ballot.h: turns the draft's questions, or the uploaded form, into an election's definition.
 *
 * The code that compiles definitions decides what is valid. This module only finds the draft field
 * that an error concerns, and adds advice on how to correct it.
 */
#ifndef KALPIS_HOST_API_API_BALLOT_H
#define KALPIS_HOST_API_API_BALLOT_H

#include "tally-server/hosted/election/api/api.h"

struct api_ballot {
	char *definition;
	struct manifest *manifest;   /* with placeholder keys; NULL if the definition is invalid */
	bool is_whole;               /* false: faulty parts were omitted or replaced */
	bool lacks_vote;             /* its only contest is a placeholder */
	bool stands_twice;           /* somebody seems to stand for several posts, */
	struct fault one_post;       /* which raises this doubt */
	json_t *slate;               /* Plan.slate, or NULL */
};

/* Builds the definition from the draft and the settings in a->o, and adds any problems to
 * a->problems. Call api_ballot_free afterwards, also after a failure. */
MUST_USE enum status api_ballot_make(struct api_ballot *out, struct api *a, bool is_test,
                                     struct fault *fault);
void api_ballot_free(struct api_ballot *b);
/* Refuses a call for nominations while a doubt about one of its posts is open. */
api_handler api_ballot_check_call;
/* Shuffles the options of each question whose order is "drawn". Returns whether there is one. */
bool api_ballot_draw_order(json_t *draft);
/* Fails if the file is not an election form at all. Mistakes within a form do not fail here; they
 * are reported later as problems of the draft. */
MUST_USE enum status api_ballot_check_form(struct api *a, const char *name, const uint8_t *bytes,
                                           size_t len, struct fault *fault);

/* Returns the questions and their options as JSON, for the field Election.ballot in
 * openapi.yaml. */
json_t *api_ballot_questions(const struct api_ballot *b);
/* The index in the draft of one of the manifest's contests, which omit the posts without a vote. */
size_t api_ballot_question(const struct api_ballot *b, size_t contest);
/* Returns Plan.consequences, for a ballot that is whole and typed. */
json_t *api_ballot_consequences(const struct api_ballot *b, const struct api *a);
/* Returns a JSON array of text lines that describe the ballot and its rules. */
json_t *api_ballot_lines(const struct manifest *m, const char *language);

#endif
