/*
 * nominating.h: the requests under /nomination, which carry a member's link instead of a login.
 */
#ifndef KALPIS_SUPERVISOR_API_NOMINATING_H
#define KALPIS_SUPERVISOR_API_NOMINATING_H

#include "tally-server/hosted/supervisor/api/call.h"

call_handler nominating_answer;

#endif
