/*
 * listener.h: opens the listening socket for libmicrohttpd, which cannot report why a bind failed.
 */
#ifndef KALPIS_OBSERVER_SERVE_LISTENER_H
#define KALPIS_OBSERVER_SERVE_LISTENER_H

#include "crypto/status.h"

#include <stdint.h>
#include <sys/socket.h>

/* Open a non-blocking, listening TCP socket. A socket on an IPv6 address accepts only IPv6.
 * ST_EXISTS: the port is in use; ST_DENIED: the port needs special rights. */
MUST_USE enum status listener_open(int *out, const struct sockaddr *address, socklen_t len);
/* The same for an IP address as text, with brackets for IPv6. ST_NOT_FOUND: it is not an address of
 * this computer. */
MUST_USE enum status listener_open_at(int *out, const char *host, uint16_t port);
/* Mark the listener's connections as background traffic, and limit their buffers in the kernel. */
void listener_yield(int listener);

#endif
