/*
 * server.h: serves folders of static files to browsers.
 *
 * Invariant: it answers only GET and HEAD, and only with regular files directly in its folders. Its
 * connections are bounded as common/http/peers.h describes.
 */
#ifndef KALPIS_OBSERVER_SERVE_SERVER_H
#define KALPIS_OBSERVER_SERVE_SERVER_H

#include "crypto/status.h"

#include <stdint.h>

enum { SERVER_FOLDERS_MAX = 2 };

struct server;

/* `folders` ends with NULL, and the first that has a file serves it. On success the server owns the
 * listener. ST_NOT_FOUND or ST_FORMAT: a path is not a folder. */
MUST_USE enum status server_start(struct server **out, const char *const *folders, int listener);
uint16_t server_port(const struct server *s);
/* Answers requests until the descriptor `stop` is readable. */
void server_run(struct server *s, int stop);
void server_stop(struct server *s);

#endif
