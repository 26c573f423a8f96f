/*
 * confined_https.c: passes a response from the confined child to its parent.
 */
#include "tally-server/hosted/supervisor/clients/confined_https.h"

#include "common/base/alloc.h"

#include <stdlib.h>
#include <string.h>

enum { START_MS = 10000 };   /* for the child to load libcurl on a busy machine */

struct question {
	const struct https_policy *policy;
	const struct https_request *request;
};

struct answer {
	unsigned int status;
	uint64_t valid_from_s, valid_until_s;
	size_t len;
	char body[];
};

static enum status fetch(void *answer, const void *argument, struct fault *fault)
{
	const struct question *q = argument;
	struct https_request r = *q->request;
	struct answer *a = answer;

	if (https_fetch(q->policy, &r) == ST_OK)
		memcpy(a->body, r.response, r.len);
	*a = (struct answer){ r.status, r.valid_from_s, r.valid_until_s, r.len };
	*fault = r.fault;
	return r.st;
}

void confined_https_start(struct network_client *c, const struct https_policy *policy,
                          const struct https_request *r)
{
	network_client_start(c, &(struct network_job){
		.work = fetch, .argument = &(struct question){ policy, r },
		.answer_size = sizeof(struct answer) + r->max_bytes, .timeout_ms = r->timeout_ms + START_MS,
	});
}

enum status confined_https_finish(struct network_client *c, struct https_request *r)
{
	struct answer *a = alloc_zero(1, c->answer_size);

	r->st = network_client_finish(c, a, &r->fault);
	if (a == NULL || (r->st == ST_OK &&
	                  (a->len > r->max_bytes || (r->response = alloc_zero(a->len + 1, 1)) == NULL)))
		r->st = fault_set(&r->fault, ST_NO_MEMORY, "not enough memory");
	if (a != NULL && r->st == ST_OK) {
		memcpy(r->response, a->body, a->len);
		r->len = a->len;
		r->status = a->status;
		r->valid_from_s = a->valid_from_s;
		r->valid_until_s = a->valid_until_s;
	}
	free(a);
	return r->st;
}

enum status confined_https_fetch(const struct https_policy *policy, struct https_request *r)
{
	struct network_client c;

	confined_https_start(&c, policy, r);
	return confined_https_finish(&c, r);
}
