/*
 * api_disclosure.h: a draft's choices of what the organisers learn: a list of who voted, and the
 * result before it is announced. Both become claims in the manifest, which voters are shown.
 */
#ifndef KALPIS_HOST_API_API_DISCLOSURE_H
#define KALPIS_HOST_API_API_DISCLOSURE_H

#include "tally-server/hosted/election/api/api.h"

/* Adds the problems of these choices. The draft's times and trustees must have been read. */
void api_disclosure_check(struct api *a);
/* Copies the valid choices to a->o->form. A test ballot has no result to announce. */
void api_disclosure_claim(struct api *a, bool is_test);
/* Marks a result under embargo, and adds a reminder to the problems. `result` may be NULL. */
void api_disclosure_describe(struct api *a, json_t *result);

/* --- the scrutineer --------------------------------------------------------------------------- */

/* The manifest can claim only that the organisers see who voted. So members are told of the
 * scrutineer by a sentence in the signed description, and in the message of their invitation. */

/* Adds any problems with the name and the address, and puts the sentence before a->o->message. */
void api_scrutineer_check(struct api *a);
/* Puts the sentence before the plan's description, in each of its languages. */
MUST_USE enum status api_scrutineer_announce(struct api *a, struct fault *fault);

#endif
