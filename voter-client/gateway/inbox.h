/*
 * inbox.h: the endpoints for trustees of an online election (online.md §3, §5).
 *
 * The gateway does not interpret uploads.  It stores them for the service, which checks them.
 *
 * Invariant: nothing is stored without a valid token, and each token has at most one public-key
 * file ("card") and INBOX_WAITING_MAX signed files ("papers") on disk.
 */
#ifndef KALPIS_GATEWAY_INBOX_H
#define KALPIS_GATEWAY_INBOX_H

#include "voter-client/gateway/api.h"

enum { INBOX_TOKEN_BYTES = 32, INBOX_WAITING_MAX = 16 };

enum inbox_endpoint { INBOX_NONE, INBOX_INVITATION, INBOX_CARD, INBOX_PAPER, INBOX_CHAIN };

struct inbox {
	const char *public_folder;   /* "": this gateway serves no trustees */
	const char *folder;          /* receives the uploads */
};

enum inbox_endpoint inbox_find(const struct inbox *in, const char *path);
/* Does this URL path name a file in the public folder that anybody may fetch? */
bool inbox_is_public(const struct inbox *in, const char *path);
/* Answers INBOX_CHAIN with the URL path of the whole chain in the public folder, or with NULL
 * unless the body is a trustee's token. */
const char *inbox_whole_chain(const struct inbox *in, const uint8_t *body, size_t len);
size_t inbox_body_max(enum inbox_endpoint endpoint);
struct api_reply inbox_answer(const struct inbox *in, enum inbox_endpoint endpoint,
                              const uint8_t *body, size_t len);

#endif
