/*
 * chronicle.h: facts that appear in an election's transactions but are not kept in its state: who
 * signed each step, when and why, and the kiosks' counts.
 */
#ifndef KALPIS_AUDIT_CHRONICLE_H
#define KALPIS_AUDIT_CHRONICLE_H

#include "common/audit/audit.h"

struct chronicle {
	uint64_t cast, tested, voided;       /* sums over the kiosks' close-of-poll reports */
	uint32_t cast_at[LIMIT_KIOSKS + 1];  /* ballots cast at each kiosk */
	trustee_set opened, closed, ended, cancelled;   /* the trustees who signed each step */
	char why[LIMIT_LANGUAGES][LIMIT_TEXT_BYTES + 1];   /* the reason for cancelling */
	uint64_t cancel_time;                /* minutes since 1970 */
	uint64_t open_time;                  /* time at which the polls opened, in minutes since 1970 */
	uint64_t ballots;                    /* on the chain so far */
	uint64_t notice_time;                /* of the last correction or withdrawal; 0 if none */
	uint64_t ballots_before_notice;
};

/* Adds an accepted transaction to the chronicle.  Call it from audit_options.each. */
void chronicle_add(struct chronicle *day, const struct audit *a, const struct tx *tx);
/* Returns the translated label for an enum decision_kind, such as "Tie settled". */
const char *chronicle_decision_name(const char *language, uint8_t kind);
/* Returns the translated label for an enum notice_kind, such as "Withdrawn"; "" for
 * NOTICE_NAMED. */
const char *chronicle_notice_name(const char *language, uint8_t kind);

#endif
