/*
 * visit.h: one HTTP request to the sign-in front: what it asks of the supervisor
 * (tally-server/hosted/supervisor/signin/relay.h), and the response that follows from the answer.
 *
 *	/NAME               the address that the organiser announces
 *	/start/NAME         sets the cookie, and redirects to the provider
 *	/callback/PROVIDER  the redirect address
 *
 * Invariant: a voting code leaves only in the body of a response, never in a header.
 */
#ifndef KALPIS_SIGNIN_VISIT_H
#define KALPIS_SIGNIN_VISIT_H

#include "tally-server/hosted/console/forward.h"
#include "tally-server/hosted/signin/attempt.h"

enum visit_kind { VISIT_WELCOME, VISIT_START, VISIT_CALLBACK };

struct visit {
	enum visit_kind kind;
	char name[ATTEMPT_NAME_BYTES];       /* of the election; "" if it is unknown */
	char provider[ATTEMPT_NAME_BYTES];   /* in the path of a callback that needs a worker, or "" */
	char error[ATTEMPT_NAME_BYTES];      /* the provider's error code, or "" */
	char client[FORWARD_CLIENT_BYTES];   /* its network address, or the prefix of an IPv6 one */
	enum outcome outcome;                /* OUTCOME_OK until something is refused */
	bool is_local;                       /* plain HTTP on localhost */
	bool ends_attempt;                   /* the cookie is to be deleted */
	struct envelope request;
};

/* Reads the request. If out->request.head is NULL, there is nothing to ask. */
void visit_read(struct visit *out, const struct peer *c, const char *path);
/* Queues the response, sets v->outcome, and frees v->request. `answer` is empty if the supervisor
 * was not asked or did not answer. */
enum MHD_Result visit_respond(struct visit *v, struct peer *c, const struct envelope *answer);

#endif
