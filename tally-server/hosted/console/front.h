/*
 * front.h: the server's HTTP front end (docs/spec/server.md).
 *
 * At the host name `console` it serves the organisers' web page, and passes API requests to the
 * supervisor process. At any other name it serves the static pages of a finished election. /health
 * goes to the supervisor at every host name. The front end makes no decisions about tokens or
 * elections, and does not log requests.
 */
#ifndef KALPIS_CONSOLE_FRONT_H
#define KALPIS_CONSOLE_FRONT_H

#include "common/base/fault.h"

struct front_paths {
	const char *socket, *supervisor, *sites;  /* our socket, the supervisor's, the results folder */
};

/* Serves requests until a signal ends the process, which has no state to save. Returns only if it
 * cannot start listening. */
MUST_USE enum status front_serve(const struct front_paths *paths, struct fault *fault);

#endif
