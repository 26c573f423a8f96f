/*
 * caller.h: a non-blocking ABCI client that acts as one of CometBFT's four connections to
 * engine/comet/socket.h. It has one request open at a time, followed by a FLUSH.
 *
 * Invariant: a response that does not match the open request ends the connection.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_CALLER_H
#define KALPIS_TESTS_UNIT_LIB_CALLER_H

#include "tally-server/engine/comet/abci.h"

struct caller {
	int fd;                           /* -1: none */
	enum abci_kind open;              /* the call that waits for its answer; 0: none */
	uint8_t *in, *out;
	size_t in_len, out_len, out_done;   /* out_done: bytes already sent */
};

/* False: nobody listens there. */
bool caller_open(struct caller *c, const char *path);
void caller_close(struct caller *c);

/* Sends a request, which may hold at most one transaction. */
void caller_ask(struct caller *c, const struct abci_request *request);
/* Returns ST_OK with the response, which is valid until the next call; ST_AGAIN if it has not
 * arrived; or ST_IO if the application has gone or has broken the protocol. */
enum status caller_receive(struct caller *c, struct abci_response *answer);

#endif
