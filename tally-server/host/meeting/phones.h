/*
 * phones.h: the state of a meeting as members' phones see it (remote.md 1.4).
 *
 * The gateway serves it at /meeting.  Both functions do nothing in a meeting without phones.
 */
#ifndef KALPIS_HOST_HERE_PHONES_H
#define KALPIS_HOST_HERE_PHONES_H

#include "common/base/fault.h"

struct here;

/* Publishes whether a round is open, and which rounds were cancelled.  Phones offer a ballot only
 * while this says that a round is open, so call it whenever the meeting is saved. */
MUST_USE enum status here_tell_members(const struct here *h, struct fault *fault);
/* Publishes that the meeting has ended, and waits until phones have had time to ask. */
void here_dismiss_members(const struct here *h);

#endif
