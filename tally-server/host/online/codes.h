/*
 * codes.h: the service's steps that issue voting codes, replace them, and account for them.
 */
#ifndef KALPIS_HOST_ONLINE_CODES_H
#define KALPIS_HOST_ONLINE_CODES_H

#include "tally-server/host/online/online.h"

/* Queues the codes at the opening.  At the close it destroys those that are unsent, and names their
 * members to the organiser. */
online_step step_codes;
/* Carries out the requests of changes.h that are due. */
online_step step_changes;

/* The fingerprint of the card at this place of the roll. */
uint64_t codes_print_at(const struct roll *roll, uint32_t place);

#endif
