/*
 * token.h: checks ID tokens as in OpenID Connect Core 3.1.3.7, and signs client assertions.
 * libcjose does all of JOSE. Nothing here reads a file, a socket or the clock.
 *
 * `provider` has the operator's settings (tally-server/hosted/supervisor/signin/providers.h).
 */
#ifndef KALPIS_SIGNIN_TOKEN_H
#define KALPIS_SIGNIN_TOKEN_H

#include "tally-server/hosted/signin/outcome.h"

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

/* Verifies a compact JWS with the provider's one algorithm and a key of the JWK Set `keys`. Keys
 * that the token names or carries are never used. With OUTCOME_OK, *claims is a new object. */
enum outcome token_verify(json_t **claims, const char *token, const json_t *keys,
                          const json_t *provider);
/* Checks the issuer and the audience. */
enum outcome token_check_parties(const json_t *claims, const json_t *provider);
/* Checks an ID token's parties, times, nonce and subject, and the values that the operator
 * requires. If the request had max_age, the login must have been that recent at began_s. */
enum outcome token_check_claims(const json_t *claims, const json_t *provider, const char *nonce,
                                uint64_t began_s, uint64_t now_s);
/* Returns a new string with the assertion for private_key_jwt, or NULL if the key is unusable. */
json_t *token_assert_client(const json_t *provider, uint64_t now_s);

#endif
