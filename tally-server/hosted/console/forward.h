/*
 * forward.h: passes HTTP requests to the supervisor, each in a thread of its own.
 *
 * A thread touches only its own exchange, and the body of its suspended connection.
 */
#ifndef KALPIS_CONSOLE_FORWARD_H
#define KALPIS_CONSOLE_FORWARD_H

#include "common/http/envelope.h"
#include "common/http/peers.h"

enum { FORWARD_CLIENT_BYTES = 64 };

struct exchange {
	struct peer peer;
	const struct forward *forward;
	struct envelope request;    /* its body is borrowed from the peer */
	struct envelope response;
};

struct forward {
	struct peers *peers;
	const char *supervisor;     /* the path of the supervisor's socket */
	int done[2];                /* a pipe; each finished thread writes its exchange's address */
};

/* Returns the first language of Accept-Language for which Kalpis has translations, or else "en". */
const char *forward_language(const struct peer *c);
/* Names the client for rate limits: by its address, or for IPv6 by its /64 network, because one
 * customer can use all of that. */
void forward_client(char out[static FORWARD_CLIENT_BYTES], const struct peer *c);
/* Suspends the connection, and starts a thread that forwards its request. Call it from the `answer`
 * handler of struct peers. */
enum MHD_Result forward_answer(const struct forward *f, struct exchange *x, const char *path,
                               const char *method);
/* Sends the response of one finished thread. Call it when done[0] is readable. */
void forward_collect(const struct forward *f);
/* Responds with the API's Error object. */
enum MHD_Result forward_refuse(struct peer *c, unsigned int status, const char *code,
                               const char *what, const char *next);

#endif
