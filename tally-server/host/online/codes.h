/*
 * codes.h: voting codes of an online election, and their replacement.
 */
#ifndef KALPIS_HOST_ONLINE_CODES_H
#define KALPIS_HOST_ONLINE_CODES_H

#include "tally-server/host/online/online.h"

online_step step_codes, step_changes;

/* When a change that was requested at `asked` is made.  Changes are batched, so that the chain does
 * not show whose request changed which card. */
uint64_t change_due(uint64_t asked, uint64_t closes);
/* The first unused number of a request. */
unsigned int change_next(void);

#endif
