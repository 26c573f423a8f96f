/*
 * unix_socket.h: stream sockets that have a path.  ST_LIMIT: the path is too long.
 */
#ifndef KALPIS_HTTP_UNIX_SOCKET_H
#define KALPIS_HTTP_UNIX_SOCKET_H

#include "crypto/status.h"

enum { UNIX_SOCKET_PATH_BYTES = 108 };   /* with the NUL */

/* Replaces a socket or link at the path.  Whoever can enter its folder can connect.  It does not
 * block. */
MUST_USE enum status unix_socket_listen(int *out, const char *path);
/* The socket does not block.  ST_AGAIN: too many connections are waiting. */
MUST_USE enum status unix_socket_connect(int *out, const char *path);

#endif
