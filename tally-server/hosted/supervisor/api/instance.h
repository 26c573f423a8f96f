/*
 * instance.h: a random identifier of this installation. The operator's commands request it at
 * the public address, to tell this server from any other that answers there. It is not a secret.
 */
#ifndef KALPIS_SUPERVISOR_INSTANCE_H
#define KALPIS_SUPERVISOR_INSTANCE_H

#include "tally-server/hosted/supervisor/api/call.h"

enum { INSTANCE_TEXT_BYTES = 32 + 1 };

/* The supervisor calls this before it forks any handler of requests. */
MUST_USE enum status instance_create(const struct dir *home, struct fault *fault);
/* False if only a supervisor of 0.5.0 or earlier has run here. */
bool instance_read(const struct dir *home, char out[static INSTANCE_TEXT_BYTES]);
/* c->json is NULL, or the answer to another copy's challenge. */
unsigned int instance_describe(struct call *c);

#endif
