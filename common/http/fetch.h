/*
 * fetch.h: single downloads and uploads, from and to a server that the user named.
 */
#ifndef KALPIS_HTTP_FETCH_H
#define KALPIS_HTTP_FETCH_H

#include "common/base/limits.h"
#include "common/http/https.h"
#include "common/http/url.h"

/* Makes a request, of which the caller sets the body and max_bytes. ST_OK means status 200.
 * ST_NOT_FOUND: 404 or a redirection; ST_TIMEOUT: trying again may help; ST_DENIED otherwise. */
MUST_USE enum status fetch_request(struct https_request *r, const char *origin, const char *path,
                                   struct fault *fault);
/* The same into a file, which is replaced only by a complete download. `body` may be NULL. */
MUST_USE enum status fetch_file(const char *file, const char *origin, const char *path,
                                const char *body, size_t max_bytes, struct fault *fault);
/* Like fetch_file, for a file that is public and that the caller verifies (see is_public). */
MUST_USE enum status fetch_public(const char *file, const char *origin, const char *path,
                                  size_t max_bytes, struct fault *fault);
/* Downloads an archive like fetch_public, but follows redirects, and leaves their target in *u. If
 * the address is a guess, a response that is not an archive counts as ST_NOT_FOUND. */
MUST_USE enum status fetch_archive(const char *file, struct url *u, bool is_guess,
                                   struct fault *fault);

#define FETCH_CHAIN_BYTES ((size_t)2 << 30)

#endif
