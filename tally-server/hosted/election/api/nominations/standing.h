/*
 * standing.h: what a member can do with their link: stand, withdraw, propose and support.
 *
 * Invariant: an address that a member names is only recorded. The mailer compares it with the list
 * after a random delay, so no response, limit or duration depends on who is a member.
 */
#ifndef KALPIS_HOST_API_NOMINATIONS_STANDING_H
#define KALPIS_HOST_API_NOMINATIONS_STANDING_H

#include "tally-server/hosted/election/api/api.h"

api_handler standing_act;
api_handler standing_allow_photograph, standing_encode_photograph, standing_store_photograph;

#endif
