/*
 * listener.h: opens the listening socket for libmicrohttpd, which cannot report why a bind failed.
 */
#ifndef KALPIS_OBSERVER_SERVE_LISTENER_H
#define KALPIS_OBSERVER_SERVE_LISTENER_H

#include "crypto/status.h"

#include <sys/socket.h>

/* Open a non-blocking, listening TCP socket. A socket on an IPv6 address accepts only IPv6.
 * ST_EXISTS: the port is in use; ST_DENIED: the port needs special rights. */
MUST_USE enum status listener_open(int *out, const struct sockaddr *address, socklen_t len);

#endif
