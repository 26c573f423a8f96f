/*
 * show.h: what somebody is about to sign, in words, on standard output: what voters will read as
 * they will read it, in every language of the election.
 */
#ifndef KALPIS_OFFICE_SHOW_H
#define KALPIS_OFFICE_SHOW_H

#include "common/ledger/amend.h"
#include "common/office/act.h"

/* A text in the first language behind label, then in each other one. */
void show_text(const char *label, const struct manifest *m, const struct manifest_text *text);

/* How many voters of each ballot style a change of the roll strikes and adds. */
struct roll_counts {
	uint32_t struck[LIMIT_STYLES], added[LIMIT_STYLES];
};
/* ST_ROLL: it strikes somebody who is not on the roll. */
MUST_USE enum status count_roll_change(struct roll_counts *out, const struct election *e,
                                       const struct amend_roll *c);

/* All that a judged proposal says.  ST_NO_MEMORY: it could not be shown, so nobody may sign it. */
MUST_USE enum status show_proposal(const struct election *e, const struct proposal *p);

#endif
