/*
 * api_paper.h: the console's requests about paper ballots (docs/spec/paper.md).
 */
#ifndef KALPIS_HOST_API_API_PAPER_H
#define KALPIS_HOST_API_API_PAPER_H

#include "tally-server/hosted/election/api/api_ballot.h"
#include "tally-server/hosted/election/state/members.h"

/* Checks the draft's key `paper`, after the times and the trustees.  Sets a->o->paper if it is
 * valid, and adds problems if not. */
void api_paper_check_draft(struct api *a);
/* Warns where an invalid answer cannot become blank, or where a blank affects a majority. */
void api_paper_warn_of_blanks(struct api *a, const struct api_ballot *b);
/* Adds `paper` to the state of an election that has opened with paper ballots, and its problems. */
void api_paper_describe(json_t *state, struct api *a);
/* Parses the end of typing, which must be within four weeks after `closes`, unless that is 0. */
MUST_USE enum status api_paper_check_end(uint32_t *until, const struct api *a, const char *text,
                                         uint64_t closes, struct fault *fault);
/* A member's number and name. A teller gets the address only if the name is missing or shared. */
json_t *api_paper_member(const struct api *a, const struct members *m, size_t member);

bool api_paper_has_ballot(const struct api *a);   /* can a blank ballot be printed now? */
/* Makes the blank ballot the response's body. */
api_handler api_paper_print;

#endif
