/*
 * api_suspects.h: finds rows that the member list's parser accepts, but that the organiser should
 * look at.
 *
 * The command line only prints notes about such rows. In the web console a note is easily missed,
 * so each becomes a question that the organiser must answer (a "doubt"). This runs in the sandboxed
 * child process.
 */
#ifndef KALPIS_HOST_API_API_SUSPECTS_H
#define KALPIS_HOST_API_API_SUSPECTS_H

#include "tally-server/officer/register/voters.h"

/* Receives one suspicious row. reason is the code for Doubt.reason in openapi.yaml. Rows with the
 * same message `what` belong to one doubt. */
typedef void api_suspects_report(void *context, size_t row, const char *reason, const char *what);

/* Reports repeated rows, then unusual statuses, then mistyped domains. The parser must already have
 * classified the rows in v->fate. */
void api_suspects_find(const struct voters *v, api_suspects_report *report, void *context);

#endif
