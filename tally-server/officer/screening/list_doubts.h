/*
 * list_doubts.h: the doubts about a member list as a whole.  For its rows, see screening.h.
 *
 * Each function returns true, with the doubt in `fault`, if the organiser must be asked.
 */
#ifndef KALPIS_OFFICER_LIST_DOUBTS_H
#define KALPIS_OFFICER_LIST_DOUBTS_H

#include "common/base/fault.h"
#include "tally-server/officer/register/voters.h"

/* Is the list so short that no result could be published, even with the places for late voters, or
 * that a vote which meets its quorum could have none? */
bool list_doubts_too_few(const struct manifest *m, uint64_t members, struct fault *fault);
/* Are there so many places for late members that officials could outvote the list with them?
 * `usual` is the default number. */
bool list_doubts_late_places(uint64_t places, uint64_t usual, uint64_t members,
                             struct fault *fault);
/* Would a weighted total show how a member voted, however the others vote?  Sorts the weights. */
bool list_doubts_weights(uint32_t *weights, size_t count, struct fault *fault);
/* The same for a list.  A lack of memory is a doubt too. */
bool list_doubts_voters(const struct voters *v, struct fault *fault);

#endif
