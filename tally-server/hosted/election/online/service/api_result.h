/*
 * api_result.h: the result as the console shows it.
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_API_RESULT_H
#define KALPIS_HOST_ONLINE_SERVICE_API_RESULT_H

#include "common/audit/stated.h"
#include "common/rules/election.h"
#include "tally-server/hosted/election/base/layout.h"

/* In the result's folder: the rankings of an STV question, which is numbered from 1. */
#define API_RANKINGS "rankings-%zu.blt"

/* Saves the Result object (openapi.yaml) in every language, so that no request has to verify the
 * chain, and the rankings. The service calls it whenever it has published the result. Does nothing
 * unless the votes are counted. */
MUST_USE enum status api_result_save(const struct election_dir *dir, const struct election *e,
                                     const struct stated *stated, struct fault *fault);

#endif
