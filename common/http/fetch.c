/*
 * fetch.c: single HTTPS requests to the server that the user named.
 */
#include "common/http/fetch.h"

#include "common/base/file.h"
#include "common/base/filetype.h"

#include <string.h>
#include <unistd.h>

enum { REQUEST_MS = 5 * 60 * 1000, FILE_MS = 60 * 60 * 1000, REDIRECTS_MAX = 10 };

enum status fetch_request(struct https_request *r, const char *origin, const char *path,
                          struct fault *fault)
{
	static const char *const HEADERS[] = { "Content-Type: application/octet-stream", NULL };
	const struct https_policy policy = { .hosts = url_host(origin), .is_users_choice = true };
	char url[2 * URL_BYTES];
	enum status st;

	(void)snprintf(url, sizeof(url), "%s%s", origin, path);
	r->url = url;
	r->headers = HEADERS;
	r->timeout_ms = r->file == NULL ? REQUEST_MS : FILE_MS;
	st = https_fetch(&policy, r);
	r->url = NULL;
	if (st == ST_OK && r->status == 200)
		return ST_OK;
	https_release(r);
	if (st != ST_OK)
		st = st == ST_DENIED || st == ST_LIMIT || st == ST_SIGNATURE ? ST_DENIED : ST_TIMEOUT;
	else if (r->status == 404 || r->status / 100 == 3)
		st = ST_NOT_FOUND;
	else
		st = r->status >= 500 || r->status == 429 ? ST_TIMEOUT : ST_DENIED;
	url[strcspn(url, "?")] = '\0';   /* the query may grant access */
	(void)fault_set(fault, st, "the request to %s failed", url);
	if (r->st != ST_OK)
		fault_why(fault, "%s", r->fault.what);
	else
		fault_why(fault, "The server answered with HTTP status %u.", r->status);
	fault_next(fault, "Check the address and your internet connection, then try again.");
	return st;
}

static enum status download(const char *file, struct https_request r, const char *origin,
                            const char *path, bool must_be_archive, struct fault *fault)
{
	char temporary[LIMIT_PATH_BYTES];
	bool is_written;
	enum status st;
	int fd;

	if ((st = file_temp(&fd, temporary, file)) != ST_OK)
		return fault_set(fault, st, "%s cannot be written", file);
	if ((r.file = fdopen(fd, "wb")) == NULL) {
		(void)close(fd);
		is_written = false;
	} else {
		st = fetch_request(&r, origin, path, fault);
		is_written = ferror(r.file) == 0;
		is_written = fclose(r.file) == 0 && is_written;
	}
	if (is_written && st == ST_OK && must_be_archive && !filetype_is_archive(temporary))
		st = fault_set(fault, ST_NOT_FOUND, "no election could be loaded from %s", origin);
	if (!is_written || (st == ST_OK && file_name(temporary, file, FILE_REPLACE) != ST_OK))
		st = fault_set(fault, ST_IO, "%s cannot be written", file);
	if (st != ST_OK)
		(void)unlink(temporary);
	return st;
}

enum status fetch_file(const char *file, const char *origin, const char *path, const char *body,
                       size_t max_bytes, struct fault *fault)
{
	return download(file, (struct https_request){ .body = body, .max_bytes = max_bytes }, origin,
	                path, false, fault);
}

enum status fetch_public(const char *file, const char *origin, const char *path, size_t max_bytes,
                         struct fault *fault)
{
	return download(file, (struct https_request){ .is_public = true, .max_bytes = max_bytes },
	                origin, path, false, fault);
}

static bool is_https(const char *url)
{
	return strncasecmp(url, "https://", strlen("https://")) == 0;
}

enum status fetch_archive(const char *file, struct url *u, bool is_guess, struct fault *fault)
{
	for (unsigned int i = 0; i <= REDIRECTS_MAX; i++) {
		char path[2 * URL_BYTES], location[URL_BYTES] = "";
		const struct https_request r = { .max_bytes = FETCH_CHAIN_BYTES, .location = location,
		                                 .location_size = sizeof(location), .is_public = true };
		struct url target;
		enum status st;

		(void)snprintf(path, sizeof(path), "%s%s", u->path[0] == '\0' ? "/" : u->path, u->query);
		st = download(file, r, u->origin, path, is_guess, fault);
		if (st != ST_NOT_FOUND || location[0] == '\0')
			return st;
		if (!url_has_scheme(location) || (is_https(u->origin) && !is_https(location)) ||
		    !url_split(&target, location))
			break;
		*u = target;
	}
	(void)fault_set(fault, ST_DENIED, "no election could be loaded from %s", u->origin);
	fault_why(fault, "The server redirects in a loop, or to an address without HTTPS.");
	fault_next(fault, "Give the address of its voting page or of its result page.");
	return ST_DENIED;
}
