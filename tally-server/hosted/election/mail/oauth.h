/*
 * oauth.h: gets access tokens for a mail account with OAuth 2 client credentials (RFC 6749 4.4).
 *
 * A token lives only in the memory of the process that logs in with it. No fault quotes a token or
 * the secret.
 */
#ifndef KALPIS_HOST_MAIL_OAUTH_H
#define KALPIS_HOST_MAIL_OAUTH_H

#include "common/base/fault.h"

#include <stdbool.h>
#include <stdint.h>

enum { OAUTH_TOKEN_BYTES = 8 << 10 };

/* The texts are borrowed. */
struct oauth_client {
	const char *tenant;   /* at Microsoft, or a token endpoint's URL; NULL or "": no OAuth */
	const char *id, *secret, *scope;
};

/* All zeros: there is none yet. Wipe it afterwards. */
struct oauth_token {
	char text[OAUTH_TOKEN_BYTES];
	uint64_t fetched_s, lifetime_s;
};

bool oauth_is_used(const struct oauth_client *client);
/* Whether this is a tenant's id or domain, an HTTPS URL, or a URL on 127.0.0.1. */
bool oauth_is_tenant(const char *text);
/* False once nine tenths of the token's lifetime have passed. */
bool oauth_is_fresh(const struct oauth_token *token);
/* Replaces the token, which a failure leaves empty. It blocks for up to a minute. */
MUST_USE enum status oauth_fetch(struct oauth_token *out, const struct oauth_client *client,
                                 struct fault *fault);

#endif
