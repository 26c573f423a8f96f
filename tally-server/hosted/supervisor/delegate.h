/*
 * delegate.h: runs kalpis-host for one election, confined to its folder.
 *
 * The supervisor itself never parses an election's files, or anything that an organiser uploads.
 */
#ifndef KALPIS_SUPERVISOR_DELEGATE_H
#define KALPIS_SUPERVISOR_DELEGATE_H

#include "tally-server/hosted/supervisor/api/call.h"

#include <sys/types.h>

/* A request to `kalpis-host api` (election/api_request.h). All fields are borrowed; query and body
 * may be NULL. */
struct delegate_request {
	const char *method, *path;
	json_t *query;
	const struct envelope *body;
};

/*
 * Sends a request about election r to `kalpis-host api`, replaces c->response by the answer, and
 * returns its HTTP status. The kalpis-host process has no TCP, and cannot read the mail password.
 */
unsigned int delegate_ask(struct call *c, const struct record *r, struct delegate_request request);
/* Rewrites the settings file that kalpis-host reads for c->election, whose name may have
 * changed. */
void delegate_configure(const struct call *c);
/* Returns the "facts" object of c->response, or NULL. In it, kalpis-host reports the election's
 * summary and whether it needs a background service. */
const json_t *delegate_facts(const struct call *c);

/* Starts the election's background service. Returns its process id, or 0 on failure. */
pid_t delegate_start_service(const struct settings *s, const struct dir *run,
                             const struct record *r);   /* run: the folder of sockets */
/* The same for the mailer of a draft. */
pid_t delegate_start_mailer(const struct settings *s, const struct dir *run,
                            const struct record *r);

#endif
