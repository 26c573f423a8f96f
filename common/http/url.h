/*
 * url.h: reads an election's address or link, as people paste it (docs/spec/remote.md §1).
 */
#ifndef KALPIS_HTTP_URL_H
#define KALPIS_HTTP_URL_H

#include "common/base/fault.h"

#include <stdbool.h>
#include <stdint.h>

enum { URL_BYTES = 4096, URL_ORIGIN_BYTES = 280 };

/* The fragment may hold a voting code or a trustee's token, so its owner wipes this. */
struct url {
	char origin[URL_ORIGIN_BYTES];   /* "https://vote.example.org", in lower-case ASCII */
	char path[URL_BYTES];            /* without the query; may be "" */
	char query[URL_BYTES];           /* with its "?"; may be "" */
	char fragment[URL_BYTES];        /* without the "#"; may be "" */
};

/* Does the text start with http:// or https://? */
bool url_has_scheme(const char *text);
/* Splits a URL as it stands, and adds a missing https://. False: it has no valid host. */
bool url_split(struct url *out, const char *link);
/* Also recovers a link that a mail service has wrapped or rewritten, without asking that service.
 * Fails with ST_FORMAT, and never quotes the text. */
MUST_USE enum status url_parse(struct url *out, const char *pasted, struct fault *fault);
/* The same for a string in argv, which it wipes because every user can read the process list. */
MUST_USE enum status url_take_argument(struct url *out, const char *argument, struct fault *fault);
/* Asks for a link, and reads one line of standard input; from a terminal, also the other lines of
 * a wrapped link. ST_DENIED: there was none. */
MUST_USE enum status url_ask(struct url *out, const char *question, struct fault *fault);
/* Discards unread terminal input, so that the rest of a pasted mail does not reach the shell. */
void url_discard_input(void);
/* Reads the fingerprint of a voting link. ST_NOT_FOUND: it has none; ST_FORMAT: it is damaged. */
MUST_USE enum status url_fingerprint(uint8_t out[static 32], const struct url *link,
                                     struct fault *fault);
/* The part of an origin after "//". */
const char *url_host(const char *origin);

#endif
