/*
 * terminal_view.h: the chair's user interface at a terminal, an implementation of struct
 * chair_view.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_TERMINAL_VIEW_H
#define KALPIS_HOST_MEETING_TERMINAL_TERMINAL_VIEW_H

#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/meeting.h"

extern const struct chair_view MEETING_TERMINAL;

#endif
