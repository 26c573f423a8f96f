/*
 * pictures.h: gives the gateway an election's logo, colour and photographs.
 */
#ifndef KALPIS_HOST_ONLINE_JOINT_PICTURES_H
#define KALPIS_HOST_ONLINE_JOINT_PICTURES_H

#include "tally-server/hosted/election/online/online.h"
#include "tally-server/hosted/election/partners/wanted.h"

/* Call it before the conductor's step, so that trustees never lack a manifest's pictures. */
online_step step_pictures;
/* Adds the files that a partner still needs from the home server. */
void pictures_want(struct wanted *w, const struct online *o);

#endif
