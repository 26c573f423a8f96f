/*
 * hold.h: keeps an election's keys while one of its run-offs may still fill a seat
 * (docs/spec/api.md 3.4). The supervisor lists the run-offs in the request's `lookup`.
 */
#ifndef KALPIS_HOST_API_RUN_OFF_HOLD_H
#define KALPIS_HOST_API_RUN_OFF_HOLD_H

#include "tally-server/hosted/election/api/api.h"

/* IMPORT /run-offs: postpones the automatic deletion, or lets it follow in a week. */
api_handler run_off_hold_update;
/* Postpones it by a day, so that it cannot fall between a run-off's drafting and that request. */
MUST_USE enum status run_off_hold_begin(const struct api *a, struct fault *fault);
/* Refuses a deletion on request while a run-off is unfinished, or its winner is unrecorded. */
MUST_USE enum status run_off_hold_check(const struct api *a, struct fault *fault);

#endif
