/*
 * phone_state.h: the meeting's state as the gateway serves it at /meeting (remote.md 1.4).
 */
#ifndef KALPIS_HOST_MEETING_AGENDA_PHONE_STATE_H
#define KALPIS_HOST_MEETING_AGENDA_PHONE_STATE_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* A subfolder of the meeting's folder. The gateway serves the file `meeting` from it. */
#define PHONES_FOLDER "phones"

/* Publishes whether a round is open, which rounds were cancelled, and the latest outcomes. Phones
 * offer a ballot only while this state says that a round is open, so call this function whenever
 * the meeting is saved. */
MUST_USE enum status meeting_tell_members(const struct meeting *h, struct fault *fault);
/* Publishes that the meeting has ended, and waits long enough for phones to poll that state. */
void meeting_dismiss_members(const struct meeting *h);

#endif
