/*
 * succession.h: tells those who are about to sign a decision whom it would seat
 * (docs/spec/slate.md §3).
 */
#ifndef KALPIS_OFFICE_SUCCESSION_H
#define KALPIS_OFFICE_SUCCESSION_H

#include "common/ledger/amend.h"
#include "common/rules/election.h"

/* Passes each sentence to `say`, in the language of faults. There are none unless the decision
 * makes a post of a slate be counted. Fails only with ST_NO_MEMORY. */
MUST_USE enum status succession_tell(const struct election *e, const struct amend_notice *decision,
                                     void (*say)(const char *text));

#endif
