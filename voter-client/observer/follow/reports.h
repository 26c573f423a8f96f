/*
 * reports.h: collects the reports of misbehaviour and incidents from the monitor's growing copy of
 * the chain.
 */
#ifndef KALPIS_FOLLOW_REPORTS_H
#define KALPIS_FOLLOW_REPORTS_H

#include "common/audit/audit.h"
#include "voter-client/observer/follow/copy.h"

enum { REPORTS_STEP = 1000 };    /* transactions scanned per call */

struct reports {
	struct audit said;           /* only its manifest (borrowed) and reports (owned) */
	uint64_t leaf;               /* index of the next transaction to scan */
};

/* Scan some new transactions, and set *more if others may remain. It does nothing while the copy is
 * in the middle of a batch of blocks. */
MUST_USE enum status reports_read(struct reports *r, const struct copy *c, bool *more);
void reports_free(struct reports *r);

#endif
