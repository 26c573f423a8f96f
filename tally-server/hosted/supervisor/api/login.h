/*
 * login.h: logging in by an emailed link (docs/spec/server.md).
 */
#ifndef KALPIS_SUPERVISOR_LOGIN_H
#define KALPIS_SUPERVISOR_LOGIN_H

#include "tally-server/hosted/supervisor/api/call.h"

call_handler login_request, login_open_session, login_close_session;

/* Sets c->caller from the request's token and returns 0, or sets an error response and returns
 * 401. */
unsigned int login_check(struct call *c);
/* Returns the request's bearer token, or "". */
const char *login_token(const struct call *c);

#endif
