/*
 * complaints.h: how many voters said that a kiosk showed or printed other choices than theirs
 * (hall.md §9).  An official states the number in a `report`.  It is a claim, and no doubt about
 * the result.
 */
#ifndef KALPIS_AUDIT_COMPLAINTS_H
#define KALPIS_AUDIT_COMPLAINTS_H

#include "common/audit/audit.h"

/* Writes the field `text` of a report that states this number. */
void complaints_encode(uint8_t text[static 32], uint32_t voters);
/* Is this such a report?  If so, it sets *voters. */
bool complaints_decode(uint32_t *voters, const struct audit_report *r);
/* The same, but only if its author has not stated another number for that kiosk since. */
bool complaints_is_current(uint32_t *voters, const struct audit *a, const struct audit_report *r);

#endif
