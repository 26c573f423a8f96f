/*
 * subject.h: the subjects of the notices that an online election sends.
 */
#ifndef KALPIS_HOST_ONLINE_SUBJECT_H
#define KALPIS_HOST_ONLINE_SUBJECT_H

#include "tally-server/host/online/online.h"

enum { SUBJECT_BYTES = 2 * TALK_LINE };

/* What the message with this name in the queue is, followed by the election's title. */
void subject_of(char out[static SUBJECT_BYTES], const struct online *o, const char *name);

#endif
