/*
 * rare_weights.h: finds voter weights so rare that a weighted total could reveal a vote.
 *
 * The weights of the ballots in each group are public.  A weighted total, especially together with
 * the unweighted count, can therefore show how the few voters with an unusual weight voted.
 */
#ifndef KALPIS_OFFICE_RARE_WEIGHTS_H
#define KALPIS_OFFICE_RARE_WEIGHTS_H

#include "common/rules/election.h"

/*
 * Sets out[c], for each contest c, to the number of voters whose weight is shared by fewer than
 * `enough` voters in their group of the tally t. Only those who have voted in the election `cast`
 * are counted, or everybody on the roll if `cast` is NULL. Unweighted contests, withheld groups and
 * groups whose voters all have the same weight count as 0.
 */
MUST_USE enum status rare_weights_count(uint32_t *out, const struct tally *t,
                                        const struct roll *roll,
                                        const struct election *cast, uint32_t enough);

#endif
