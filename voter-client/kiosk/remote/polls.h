/*
 * polls.h: one election as its gateways present it: the manifest, the status and the public key.
 * It holds nothing about any voter.
 */
#ifndef KALPIS_REMOTE_POLLS_H
#define KALPIS_REMOTE_POLLS_H

#include "voter-client/kiosk/remote/open_state.h"
#include "voter-client/kiosk/remote/query.h"
#include "voter-client/kiosk/session/session.h"

enum { POLLS_WAIT_MS = 30000 };   /* for an answer without which the voter cannot go on */

struct polls {
	struct query_pool pool;
	struct manifest *m;
	struct open_state *opened;          /* NULL until polls_verify succeeds */
	struct ballot_setup *setup;     /* likewise */

	/* The gateways' unsigned status, which decides only what the screen says. */
	enum session_service service;
	uint32_t now, closes;           /* minutes since 1970; closes may be 0 */

	struct query status;
	enum session_service heard;     /* the best answer to `status` so far */
	uint64_t status_due_ms;
	enum status verified;           /* of the last manifest or proof that arrived */
	bool is_redirected;             /* the request for the manifest was */
	bool has_voter;                 /* a ballot is being filled in against `opened` */
};

/* Fetches the manifest. `fingerprint` is as for poster_match, or NULL. ST_ELECTION: the server has
 * another election; ST_TIMEOUT: it sent none. Call polls_close even after a failure. */
MUST_USE enum status polls_load(struct polls *p, const char *origin, const char *fingerprint,
                                struct fault *fault);
/* Compares the loaded election with another fingerprint, in the same way. */
MUST_USE enum status polls_match(const struct polls *p, const char *fingerprint,
                                 struct fault *fault);
void polls_close(struct polls *p);
/* Does the server say that it holds a meeting? */
bool polls_is_meeting(struct polls *p);
/* Keeps the status current without blocking. Returns true when an update has finished. */
bool polls_step(struct polls *p);
/* Fetches and verifies the key and the notices for a new voter. ST_TIMEOUT: no proof arrived. */
MUST_USE enum status polls_verify(struct polls *p);
/* The same during a visit, with a short wait. It replaces p->opened only to add notices. */
MUST_USE enum status polls_update(struct polls *p);

#endif
