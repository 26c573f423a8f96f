/*
 * api_scrutineer.h: a draft's key `scrutineer`.
 *
 * The manifest can claim only that the organisers see who voted. So members are told of the
 * scrutineer by a sentence in the signed description, and in the message of their invitation.
 */
#ifndef KALPIS_HOST_API_API_SCRUTINEER_H
#define KALPIS_HOST_API_API_SCRUTINEER_H

#include "tally-server/hosted/election/api/api.h"

/* Adds any problems with the name and the address, and puts the sentence before a->o->message. */
void api_scrutineer_check(struct api *a);
/* Puts the sentence before the plan's description, in each of its languages. */
MUST_USE enum status api_scrutineer_announce(struct api *a, struct fault *fault);

#endif
