/*
 * proxies.h: reads the column of a meeting's member list that says who votes for each member.
 */
#ifndef KALPIS_OFFICER_SCREENING_PROXIES_H
#define KALPIS_OFFICER_SCREENING_PROXIES_H

#include "tally-server/officer/register/voters.h"

/* Receives one proxy. Members count from 1. If holder is 0, `name` is that of a guest. */
typedef void proxies_report(void *context, size_t member, size_t holder, const char *name);

/* Reports each cell that has a member's whole name, number or address, or the name of somebody who
 * is not a member. Adds notes on the guests, and on rows that are unclear. */
void proxies_find(const struct voters *v, struct findings *notes, proxies_report *report,
                  void *context);

#endif
