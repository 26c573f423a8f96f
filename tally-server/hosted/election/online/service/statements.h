/*
 * statements.h: what this server knows about an election beyond its archive, for the result page,
 * the report and the console.
 */
#ifndef KALPIS_HOST_ONLINE_SERVICE_STATEMENTS_H
#define KALPIS_HOST_ONLINE_SERVICE_STATEMENTS_H

#include "common/audit/stated.h"
#include "tally-server/hosted/election/online/online.h"
#include "tally-server/hosted/election/state/delivery.h"

/* Records which questions are about things and not people, as in struct stated. */
MUST_USE enum status statements_keep_things(const struct online *o, uint64_t things,
                                            struct fault *fault);
/* Records that the run-off whose winner takes a seat of this question is in doubt. */
MUST_USE enum status statements_doubt_run_off(const struct online *o, uint16_t contest,
                                              struct fault *fault);
/* A partner has no member list, so it repeats what home has published (exchange_add_stated). */
struct stated statements_collect(const struct online *o);

#endif
