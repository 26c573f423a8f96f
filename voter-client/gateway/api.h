/*
 * api.h: the gateway's data endpoints, each of which maps a request body to a status code and a
 * response body (remote.md §2 to §4).  http.h serves them over HTTP.
 */
#ifndef KALPIS_GATEWAY_API_H
#define KALPIS_GATEWAY_API_H

#include "voter-client/gateway/gateway.h"

enum api_endpoint {
	API_MANIFEST,
	API_PHASE,
	API_OPEN,   /* the proof of the `open` transaction (open_proof.h) */
	API_VOTER,
	API_BALLOT,
	API_RECEIPT,
	API_OPENING,   /* stores a ballot's opening (openings.h) */
	API_CHECK,     /* fetches an opening */
	API_WEIGHT,
	API_NONE       /* an unknown path */
};

struct api_reply {
	unsigned int code;      /* HTTP status */
	struct blob *body;      /* owned; NULL: empty */
};

enum api_endpoint api_find(const char *path);
bool api_is_post(enum api_endpoint endpoint);
/* The length of the longest valid request body for this endpoint. */
size_t api_body_max(const struct manifest *m, enum api_endpoint endpoint);

struct api_reply api_answer(struct gateway *g, enum api_endpoint endpoint, const uint8_t *body,
                            size_t len);
/* The reply for one ballot's result, for a caller that batches ballots with intake_ballots. */
struct api_reply api_ballot_reply(enum status result);
struct api_reply api_refusal(enum status reason);

#endif
