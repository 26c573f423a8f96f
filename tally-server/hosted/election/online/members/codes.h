/*
 * codes.h: the service's steps that issue voting codes, replace them, and account for them.
 */
#ifndef KALPIS_HOST_ONLINE_MEMBERS_CODES_H
#define KALPIS_HOST_ONLINE_MEMBERS_CODES_H

#include "tally-server/hosted/election/online/online.h"

/* Queues the voting codes when voting opens. When voting ends, destroys the unsent codes and,
 * unless the election was cancelled or failed, tells the organiser whose they were. */
online_step step_codes;
/* While voting is open, carries out the requests to change a voting card (changes.h) that are
 * due. */
online_step step_changes;

/* The fingerprint of the card at this place of the roll. */
uint64_t codes_print_at(const struct roll *roll, uint32_t place);
/* Writes the registrar's list of voters, unless it exists. */
online_step codes_list_voters;

#endif
