/*
 * visit.h: one request with a member's link, which the supervisor has checked, and what it shows.
 *
 * Invariant: a response names another member only if that member has addressed this one, or has
 * chosen to be shown to all. Nothing in it depends on whether a typed address is on the list.
 */
#ifndef KALPIS_HOST_API_NOMINATIONS_VISIT_H
#define KALPIS_HOST_API_NOMINATIONS_VISIT_H

#include "tally-server/hosted/election/api/nominations/overview.h"

struct visit {
	struct api *a;
	struct nominations n;
	const char *person;
	const struct member *member;   /* NULL: a candidate who is not on the list */
	const char *name;
};

/* ST_NOT_FOUND: the link is neither a member's nor a candidate's any more. Call nominations_close
 * afterwards, also after a failure. */
MUST_USE enum status visit_open(struct visit *out, struct api *a, struct fault *fault);
/* Responds with the API's NominationPage. */
MUST_USE enum status visit_reply(const struct visit *v, struct fault *fault);
api_handler visit_get;

bool visit_may_edit(const struct visit *v, const json_t *entry);
/* Is this another member's nomination that this one may see and support? */
bool visit_may_support(const struct visit *v, const json_t *entry);
/* How many more addresses this member may name. */
size_t visit_requests_left(const struct visit *v);

#endif
