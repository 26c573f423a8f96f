/*
 * lost_link.h: the pages on which a member of an online election asks for a new voting link
 * (online.md §9).
 *
 * The service writes the pages and decides every request.  The gateway has no list of members, so
 * its answer to an address is always the same.
 *
 * Invariant: at most LOST_LINK_WAITING_MAX requests without a valid token wait in the inbox.
 */
#ifndef KALPIS_GATEWAY_LOST_LINK_H
#define KALPIS_GATEWAY_LOST_LINK_H

#include "voter-client/gateway/inbox.h"

enum { LOST_LINK_BODY_BYTES = 1024, LOST_LINK_WAITING_MAX = 1000 };

struct lost_link_reply {
	unsigned int code;  /* HTTP status */
	const char *page;   /* a file of the public folder; NULL: no link can be replaced now */
};

bool lost_link_has_path(const struct inbox *in, const char *path);
/* Answers a request for one of these pages. For a POST, body holds the submitted HTML form, of at
 * most LOST_LINK_BODY_BYTES. */
struct lost_link_reply lost_link_answer(const struct inbox *in, const char *path, bool is_post,
                                        const uint8_t *body, size_t len);

#endif
