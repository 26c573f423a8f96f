/*
 * login.h: logging in by an emailed link (docs/spec/server.md).
 */
#ifndef KALPIS_SUPERVISOR_LOGIN_H
#define KALPIS_SUPERVISOR_LOGIN_H

#include "tally-server/supervisor/call.h"

call_handler login_request, login_open_session, login_close_session;

/* Sets c->caller from the request's token.  Returns 0, or refuses the request. */
unsigned int login_check(struct call *c);

#endif
