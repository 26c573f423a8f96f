/*
 * unix_socket.h: Unix-domain stream sockets. Both functions return ST_LIMIT if the path is too
 * long.
 */
#ifndef KALPIS_HTTP_UNIX_SOCKET_H
#define KALPIS_HTTP_UNIX_SOCKET_H

#include "crypto/status.h"

enum { UNIX_SOCKET_PATH_BYTES = 108 };   /* with the NUL */

/* Creates a non-blocking listening socket, replacing any socket or symbolic link at the path. Every
 * user with access to its folder can connect. */
MUST_USE enum status unix_socket_listen(int *out, const char *path);
/* Connects a non-blocking socket. ST_AGAIN: the listener's backlog is full. */
MUST_USE enum status unix_socket_connect(int *out, const char *path);

#endif
