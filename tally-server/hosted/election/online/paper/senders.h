/*
 * senders.h: finds the member who sent an envelope, from what is written on it.
 */
#ifndef KALPIS_HOST_ONLINE_PAPER_SENDERS_H
#define KALPIS_HOST_ONLINE_PAPER_SENDERS_H

#include "tally-server/hosted/election/state/members.h"

/*
 * Like members_identify, but also accepts a whole name in any word order, with or without the
 * member number, and a number with '#' or leading zeros.  "#7" is line 7 only in a list without
 * member numbers.  A teller must confirm the match.
 */
MUST_USE enum status senders_find(size_t *index, const struct members *m, const char *line,
                                  struct fault *fault);

enum { SENDERS_NEAR_MAX = 5 };
/* Lists the members whom the line may mean, the most likely first. Returns how many. */
size_t senders_near(size_t index[static SENDERS_NEAR_MAX], const struct members *m,
                    const char *line);

#endif
