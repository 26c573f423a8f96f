/*
 * vote_page.h: the voting page that is compiled into the gateway, and its Content-Security-Policy
 * (remote.md §5).
 */
#ifndef KALPIS_GATEWAY_VOTE_PAGE_H
#define KALPIS_GATEWAY_VOTE_PAGE_H

#include "common/define/manifest.h"

enum { VOTE_PAGE_POLICY_BYTES = 2048 };

/* voter-client/web/built/vote.html, followed by a NUL. */
extern const char vote_page[];
size_t vote_page_len(void);

/* Writes the Content-Security-Policy header's value: the page's own policy, with connections
 * limited to this origin and the manifest's gateways, and with framing forbidden. Returns ST_FORMAT
 * if the page has no policy. */
MUST_USE enum status vote_page_policy(char out[static VOTE_PAGE_POLICY_BYTES],
                                      const struct manifest *m);

#endif
