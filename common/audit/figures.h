/*
 * figures.h: compares the counts in the kiosks' close-of-poll reports with the chain (protocol.md
 * 7.10, 10.3).
 */
#ifndef KALPIS_AUDIT_FIGURES_H
#define KALPIS_AUDIT_FIGURES_H

#include "common/audit/audit_impl.h"

/* Stores the counts of a close-of-poll report in r.  Ignores other transactions. */
void figures_add(struct reading *r, const struct tx *tx);
/* Records each mismatch as an incident in r->a, starting with the total number of ballots. Does
 * nothing unless the election is in PHASE_FINAL. */
void figures_compare(const struct reading *r);

#endif
