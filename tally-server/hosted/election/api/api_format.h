/*
 * api_format.h: the format that a draft gets, and what follows (docs/spec/formats-files.md 2.13).
 *
 * Invariant: a draft that neither asks for format 5 nor uses one of its additions keeps its format.
 */
#ifndef KALPIS_HOST_API_API_FORMAT_H
#define KALPIS_HOST_API_API_FORMAT_H

#include "tally-server/hosted/election/api/api.h"

/* If the draft asks for format 5 and no partner is too old, adds the organisation's and operator's
 * names and the limit on removed members to the plan in a->o. If it asks for format 6, the plan
 * gets that in any case. */
void api_format_complete(const struct api *a);
/* Adds a problem for each partner that cannot hold the election as it is described. */
void api_format_check_partners(struct api *a, const struct manifest *m);
/* ST_FORMAT if this partner is too old for the election that has started. */
MUST_USE enum status api_format_check_replacement(const struct api *a, const char *host,
                                                  struct fault *fault);
/* Adds the format to Election.plan, and what follows from it. */
void api_format_describe(json_t *plan, const struct api *a, const struct manifest *m);

/* The part of api_format_complete that passes on the draft's format. */
void api_format_request(const struct api *a);

#endif
