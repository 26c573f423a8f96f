/*
 * socket.h: the Unix socket on which CometBFT sends ABCI requests to the application (abci.h).
 *
 * CometBFT opens four connections, and expects each one's responses in request order. ECHO and
 * FLUSH are answered here. Any other request is returned to the caller once the previous one on its
 * connection has been answered. A response may be delayed without holding up other connections.
 *
 * All calls come from one thread, and none blocks.
 *
 * Invariant: unless its connection closes, each request gets one response, in request order.
 */
#ifndef KALPIS_ENGINE_SOCKET_H
#define KALPIS_ENGINE_SOCKET_H

#include "common/base/fault.h"
#include "tally-server/engine/comet/abci.h"

struct socket_server;

struct socket_call {
	uint64_t from;                    /* the connection's id, which is never reused */
	struct abci_request request;      /* valid until answered, or the connection closes */
};

/*
 * Listen on the socket `name` in the folder with descriptor `folder`. It is bound through
 * /proc/self/fd, so the folder's path may have any length. A stale socket is replaced. Only this
 * user may connect.
 */
MUST_USE enum status socket_open(struct socket_server **out, int folder, const char *name,
                                 struct fault *fault);
/* Close all connections and remove the socket. s may be NULL. */
void socket_close(struct socket_server *s);

/* Close all connections, but keep listening. */
void socket_hang_up(struct socket_server *s);

/* A fixed descriptor for poll, readable whenever socket_next may have work. */
int socket_fd(const struct socket_server *s);

/*
 * Do all possible I/O and return the next request, or ST_NOT_FOUND. A connection that sends a
 * malformed request is closed, and the reason is logged.
 */
MUST_USE enum status socket_next(struct socket_server *s, struct socket_call *out);

/*
 * Answer the open request of connection `from`. ST_NOT_FOUND, which is harmless, means that the
 * connection has closed or has no open request. Sending an exception closes the connection.
 */
enum status socket_answer(struct socket_server *s, uint64_t from,
                          const struct abci_response *response);

#endif
