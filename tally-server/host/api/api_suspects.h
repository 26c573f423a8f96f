/*
 * api_suspects.h: rows that the list's parser accepts, but that the organiser should look at.
 *
 * The terminal prints notes about a list.  In the console a note is easily missed, so these rows
 * become doubts.  This runs in the reader.
 */
#ifndef KALPIS_HOST_API_API_SUSPECTS_H
#define KALPIS_HOST_API_API_SUSPECTS_H

#include "tally-server/officer/register/voters.h"

/* reason is the API's Doubt.reason.  Rows with the same phrase `what` belong to one doubt. */
typedef void api_suspects_report(void *context, size_t row, const char *reason, const char *what);

/* Reports repeated rows, then unusual statuses, then mistyped domains.  v must have its fates. */
void api_suspects_find(const struct voters *v, api_suspects_report *report, void *context);

#endif
