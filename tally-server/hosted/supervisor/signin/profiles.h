/*
 * profiles.h: the defaults for each kind of identity provider, the checks of a provider's settings,
 * and discovery (docs/run/sign-in.md).
 */
#ifndef KALPIS_SUPERVISOR_SIGNIN_PROFILES_H
#define KALPIS_SUPERVISOR_SIGNIN_PROFILES_H

#include "tally-server/hosted/supervisor/signin/providers.h"

#define PROFILES_NAMES "generic, github, google, entra, login.gov, tara"

/* Returns a new provider with the profile's defaults, or NULL if there is no such profile. */
json_t *profiles_new(const char *profile);
/* Checks the operator's settings except the client's credentials. Adds the objects `query` and
 * `required`, which are derived from them, and GitHub's endpoints. It makes no request. */
MUST_USE enum status profiles_check(json_t *provider, const struct settings *s,
                                    struct fault *fault);
/* For an OpenID provider: reads the discovery document, checks that it fits the settings, and adds
 * the endpoints. */
MUST_USE enum status profiles_discover(json_t *provider, const struct settings *s,
                                       struct fault *fault);

#endif
