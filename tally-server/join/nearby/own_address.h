/*
 * own_address.h: chooses the address that a host states, when the user has given none.
 */
#ifndef KALPIS_JOIN_NEARBY_OWN_ADDRESS_H
#define KALPIS_JOIN_NEARBY_OWN_ADDRESS_H

#include "tally-server/join/plan.h"

/* Writes the best address for a new election, or loopback if there is no network. */
void own_address_first(char out[static ADDRESS_HOST_MAX + 1]);
/* Writes the address from which this computer reaches the others.  It is m's present one unless
 * that is gone, or leads to none of the hosts that answer.  Sends no packets. */
void own_address_now(char out[static ADDRESS_HOST_MAX + 1], const struct member *m,
                     const struct exchange_report *report);

#endif
