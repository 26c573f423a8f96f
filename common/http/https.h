/*
 * https.h: the HTTPS client of the server, and of the commands that take an election's address.
 *
 * Invariant: it connects only to listed hosts, and only at addresses that the address filter allows
 * after name resolution. It follows no redirect, limits size and time, and uses a proxy only for a
 * user's own command. Plain HTTP is allowed only for `localhost` and names under it, and for
 * requests that are marked as public.
 */
#ifndef KALPIS_HOST_HTTPS_H
#define KALPIS_HOST_HTTPS_H

#include "common/base/fault.h"

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

enum { HTTPS_TYPE_BYTES = 64, HTTPS_PENDING_MAX = 32 };

/* The strings are borrowed until https_free. */
struct https_policy {
	/* Separated by spaces: "HOST" or "*.DOMAIN", with ":PORT" if URLs have one. The star stands
	 * for exactly one label. */
	const char *hosts;
	const char *exceptions;    /* the operator's exceptions to the address filter, or "" */
	const char *authorities;   /* CA certificates as PEM; NULL: the system's, and SSL_CERT_FILE */
	/* This computer's own user named the host. Private addresses are then allowed, and so is plain
	 * HTTP to 127.0.0.1. Proxies and CA certificates are chosen as the curl command does. */
	bool is_users_choice;
};

/* The caller sets the members up to timeout_ms, and leaves the others 0. */
struct https_request {
	const char *url;
	const char *const *headers;   /* "Name: value", ending with NULL; may be NULL */
	const char *body;             /* makes it a POST, of a form unless `headers` say otherwise */
	size_t body_len;              /* 0: `body` is a string */
	FILE *file;                   /* if not NULL, it receives the body in place of `response` */
	/* If not NULL, it is called with each header line of the response, which has no NUL. */
	void (*on_header)(void *context, const char *line, size_t len);
	void *context;
	char *location;               /* if not NULL, it receives the absolute URL of a redirect */
	size_t location_size;
	/* It has no secret, and the caller verifies the response. If the user named the host with a
	 * port, as the address of a hall's public page has, plain HTTP is allowed. */
	bool is_public;
	bool wants_validity;          /* asks for valid_from_s and valid_until_s */
	size_t max_bytes;             /* of the response's body */
	unsigned int timeout_ms;      /* for everything, including name resolution */

	/*
	 * ST_OK: a response arrived, with any status. ST_AGAIN: the request is under way. Otherwise
	 * `fault` explains it. ST_DENIED: the host is not listed, or the filter refused its address.
	 * ST_NOT_FOUND: the name is not in the DNS. ST_SIGNATURE: TLS failed. ST_LIMIT: the response is
	 * too long. ST_TIMEOUT; ST_IO: any other failure.
	 */
	enum status st;
	struct fault fault;
	unsigned int status;          /* the HTTP status code */
	char type[HTTPS_TYPE_BYTES];  /* the media type, in lower case and without parameters */
	char *response;               /* with ST_OK, a NUL follows its `len` bytes */
	size_t len;
	uint64_t valid_from_s, valid_until_s;   /* of a new connection's certificate; 0: unknown */
};

/* Keeps connections open between requests. It must not be used on both sides of a fork. */
struct https;

/* Returns NULL if memory runs out. */
struct https *https_new(const struct https_policy *policy);
/* Abandons pending requests. h may be NULL. */
void https_free(struct https *h);

/* Starts a request, which must not move while it is pending. Its strings are copied. */
void https_start(struct https *h, struct https_request *r);
/* Works on all pending requests until none is left or wait_ms have passed, and returns whether none
 * is left. With 0, it does not block. */
bool https_wait(struct https *h, unsigned int wait_ms);
/* Abandons the request if it is pending, and releases its response. */
void https_cancel(struct https *h, struct https_request *r);
/* Makes one request with a client of its own, and returns r->st. */
MUST_USE enum status https_fetch(const struct https_policy *policy, struct https_request *r);
/* Wipes and frees the response of a request that is not pending. */
void https_release(struct https_request *r);

#endif
