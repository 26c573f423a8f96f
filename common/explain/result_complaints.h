/*
 * result_complaints.h: says how many voters complained about each voting machine (hall.md §9).
 */
#ifndef KALPIS_EXPLAIN_RESULT_COMPLAINTS_H
#define KALPIS_EXPLAIN_RESULT_COMPLAINTS_H

#include "common/audit/ballot_audit/complaints.h"
#include "common/explain/result_explain.h"

/* The sentence for one report, or "" if it does not state complaints.  `place` is the machine's
 * name, or "" if the caller does not know it.  Returns out. */
const char *result_complaints_text(char out[static RESULT_TEXT], const struct audit_report *r,
                                   const char *place, const char *tag);
/* One sentence for each current number above 0. */
void result_complaints_lines(const struct result_lines *to, const struct audit *a, const char *tag);

#endif
