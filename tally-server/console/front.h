/*
 * front.h: the server's HTTP front (docs/spec/server.md).
 *
 * At the host name `console` it serves the console's page, and passes API requests to the
 * supervisor.  At any other name it serves what is left of a finished election.  It decides nothing
 * about tokens or elections, and logs nothing about a request.
 */
#ifndef KALPIS_CONSOLE_FRONT_H
#define KALPIS_CONSOLE_FRONT_H

#include "common/base/fault.h"

struct front_paths {
	const char *socket, *supervisor, *sites;
};

/* Runs until a signal ends the process.  It has nothing to save. */
MUST_USE enum status front_serve(const struct front_paths *paths, struct fault *fault);

#endif
