/*
 * persons.h: decides which candidates for different posts are one person.
 *
 * Nominated members are known. Other candidates are one person only if their names are equal, or
 * if the organiser says so in the draft's `slate.same_person`.
 */
#ifndef KALPIS_HOST_API_NOMINATIONS_PERSONS_H
#define KALPIS_HOST_API_NOMINATIONS_PERSONS_H

#include "tally-server/hosted/election/api/api_ballot.h"
#include "tally-server/hosted/election/online/nominations/nominations.h"

/* Sets `person` in those options of the plan in a->o that are nominated members or stand twice, and
 * returns Plan.slate.pairs. question_of gives each contest's index in the draft. */
json_t *persons_find(const struct api *a, const struct nominations *n, const uint8_t *question_of);
/* Adds a problem for each of those pairs that the organiser has not answered. */
void persons_ask(struct api *a, const json_t *pairs);

#endif
