/*
 * api_partners.h: refuses partners whose release cannot hold an election.
 */
#ifndef KALPIS_HOST_API_API_PARTNERS_H
#define KALPIS_HOST_API_API_PARTNERS_H

#include "tally-server/hosted/election/api/api.h"

/* Adds a problem for each of the draft's partners that is too old, or has not answered. */
void api_partners_check(struct api *a);
/* ST_FORMAT if this partner is too old for the election that has started. */
MUST_USE enum status api_partners_check_replacement(const struct api *a, const char *host,
                                                    struct fault *fault);

#endif
