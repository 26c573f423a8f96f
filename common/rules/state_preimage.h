/*
 * state_preimage.h: the encoded fields from which the election's state hash is computed
 * (protocol.md 7.12).  With them, a client that has a certified block header but not the chain can
 * check the state against that header (remote.md 3.2).  Format 2 and later.
 *
 * The state hash covers some fields directly, and the others through an inner hash called `rest`.
 */
#ifndef KALPIS_RULES_STATE_PREIMAGE_H
#define KALPIS_RULES_STATE_PREIMAGE_H

#include "common/rules/election.h"

enum { STATE_PREIMAGE_BYTES = 1024 };

struct state_preimage {
	uint8_t fields[STATE_PREIMAGE_BYTES];   /* the fields that are hashed directly */
	size_t fields_len;
	uint8_t rest[STATE_PREIMAGE_BYTES];     /* the fields that are hashed into `rest` */
	size_t rest_len;
};

void state_preimage_of(struct state_preimage *out, const struct election *e);

#endif
