/*
 * provider_client.h: what every request to a provider needs. `provider` has the operator's settings
 * (hosted/supervisor/signin/providers.h). Both functions return NULL if memory runs out.
 */
#ifndef KALPIS_SIGNIN_PROVIDER_CLIENT_H
#define KALPIS_SIGNIN_PROVIDER_CLIENT_H

#include "common/http/https.h"
#include "tally-server/hosted/election/base/json.h"

/* Returns a client that can reach only the provider's hosts. It borrows `provider`. */
struct https *provider_client_new(const json_t *provider);
/* Returns a new string with the Authorization header for the client's ID and secret. */
json_t *provider_client_basic_header(const json_t *provider);

#endif
