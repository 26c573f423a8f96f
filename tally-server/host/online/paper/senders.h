/*
 * senders.h: finds the member who sent an envelope, from what is written on it.
 */
#ifndef KALPIS_HOST_ONLINE_PAPER_SENDERS_H
#define KALPIS_HOST_ONLINE_PAPER_SENDERS_H

#include "tally-server/host/online/members/members.h"

/*
 * Like members_identify, but also accepts a whole name in any word order, with or without the
 * member number, and a number with '#' or leading zeros.  A teller must confirm the match.
 */
MUST_USE enum status senders_find(size_t *index, const struct members *m, const char *line,
                                  struct fault *fault);

#endif
