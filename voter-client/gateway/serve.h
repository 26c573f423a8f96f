/*
 * serve.h: the event loop of voter-gateway.
 */
#ifndef KALPIS_GATEWAY_SERVE_H
#define KALPIS_GATEWAY_SERVE_H

#include "common/base/fault.h"

/* Serves until SIGTERM or SIGINT. SIGHUP reads the configuration again. Returns an error if the
 * gateway cannot start, or if it must be restarted after a failed write. */
MUST_USE enum status serve_gateway(const char *config, struct fault *fault);

#endif
