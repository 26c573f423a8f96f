/*
 * server.h: serves a folder of static files to browsers on this computer.
 *
 * Invariant: it listens only on the loopback address, and serves only regular files directly in the
 * folder.
 */
#ifndef KALPIS_OBSERVER_SERVE_SERVER_H
#define KALPIS_OBSERVER_SERVE_SERVER_H

#include "crypto/status.h"

#include <stdint.h>

struct server;

/* Open a listening socket on 127.0.0.1. Port 0 selects a free port. The errors are those of
 * listener_open. */
MUST_USE enum status server_listen(int *listener, uint16_t port);
/* Start serving the folder in a new thread. On success the server owns the listener. ST_NOT_FOUND
 * or ST_FORMAT: the path is not a folder. */
MUST_USE enum status server_start(struct server **out, const char *folder, int listener);
uint16_t server_port(const struct server *s);
void server_stop(struct server *s);

#endif
