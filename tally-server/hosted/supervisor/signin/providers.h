/*
 * providers.h: the identity providers that the operator has added (docs/spec/sign-in.md §1).
 *
 * A provider is a JSON object of strings, in the file HOME/providers/NAME. It has the client's
 * secret, so only the supervisor's user can read it. Only the operator's command writes it.
 */
#ifndef KALPIS_SUPERVISOR_SIGNIN_PROVIDERS_H
#define KALPIS_SUPERVISOR_SIGNIN_PROVIDERS_H

#include "tally-server/hosted/supervisor/settings.h"

#include <jansson.h>

#define PROVIDERS_TEST_EXPIRES "expires"   /* from the test command: the test's end, in Unix time */

#define PROVIDERS_FOLDER "providers"
/* A test sign-in has a folder here that is laid out like an election's sign-in folder. Its name
 * begins with PROVIDERS_TEST_PREFIX, which no election's name can. */
#define PROVIDERS_TESTS       "provider-tests"
#define PROVIDERS_TEST_PREFIX "test--"
#define PROVIDERS_CANDIDATE   "candidate"   /* in a test's folder: the provider to test */

enum { PROVIDERS_NAME_MAX = 32, PROVIDERS_MAX = 1000, PROVIDERS_TEST_S = 30 * 60 };

/* These return new references. */

/* NULL if there is no such provider. */
json_t *providers_load(const struct settings *s, const char *name);
/* The API's Provider object, which has no secret. */
json_t *providers_describe(const json_t *provider);
/* The array of the Provider objects that an organiser may choose; with NULL, of all. */
json_t *providers_offered(const struct settings *s, const char *organiser);

bool providers_is_github(const json_t *provider);
/* https://signin.DOMAIN/callback/NAME */
struct path providers_redirect(const struct settings *s, const char *name);   /* the redirect URI */
/* The host of a URL, with its port if it has one and has_port is set; "" if it is not a URL. */
struct path providers_host(const char *url, bool has_port);

#endif
