/*
 * check_amend.h: checks the transactions that format 2 added against a snapshot of the state.  Used
 * by check.c, and by the tools that draft these transactions.
 */
#ifndef KALPIS_RULES_CHECK_AMEND_H
#define KALPIS_RULES_CHECK_AMEND_H

#include "common/rules/check.h"

/* Checks a transaction of the type roll-change, card-change, extend, notice, cancel, report or
 * decision.  ST_INTERNAL for any other type. */
MUST_USE enum status check_amend(const struct election_params *p, const struct tx *tx);
/* Like check_amend, but skips the signatures, for a transaction that has not been signed yet.  Do
 * not use it for a report, whose signature it would still verify. */
MUST_USE enum status check_amend_draft(const struct election_params *p, const struct tx *tx);
/* Requires the signatures of at least t trustees, none of them excluded.  Every signature present
 * must be valid (protocol.md §7). */
MUST_USE enum status check_cosigned(const struct election_params *p, const struct tx *tx,
                                    const struct tx_cosigned *by);

/* Does the manifest have this party?  Always true for a kiosk, because only the chain lists
 * kiosks. */
bool check_has_party(const struct manifest *m, const struct report_party *p);
/* The key with which this party signs reports, even if it is an excluded trustee.  NULL for a
 * kiosk, and for a party that the manifest lacks. */
const uint8_t *check_reporter(const struct manifest *m, const struct report_party *by);
/* Checks format 1's evidence, complaint and incident transactions (rules_format1.c). */
MUST_USE enum status check_first_report(const struct election_params *p, const struct tx *tx);

#endif
