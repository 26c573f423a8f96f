/*
 * provider_client.c: the HTTPS client for one provider, and its credentials.
 */
#include "tally-server/hosted/signin/provider_client.h"

#include "tally-server/hosted/signin/attempt.h"

#include <cjose/base64.h>
#include <stdlib.h>

struct https *provider_client_new(const json_t *provider)
{
	const char *roots = json_text(provider, "ca");

	return https_new(&(struct https_policy){ .hosts = json_text(provider, "hosts"),
	                                         .exceptions = json_text(provider, "exceptions"),
	                                         .authorities = roots[0] == '\0' ? NULL : roots });
}

/* RFC 6749 2.3.1 encodes the ID and the secret as in a form, before they are joined. */
json_t *provider_client_basic_header(const json_t *provider)
{
	json_t *header = NULL;
	struct draft pair;
	char *encoded;
	size_t len;

	if (draft_open(&pair, NULL) != ST_OK)
		return NULL;
	attempt_put_encoded(pair.f, json_text(provider, "client-id"));
	(void)fputc(':', pair.f);
	attempt_put_encoded(pair.f, json_text(provider, "secret"));
	if (fclose(pair.f) == 0 &&
	    cjose_base64_encode((uint8_t *)pair.text, pair.len, &encoded, &len, NULL)) {
		header = json_sprintf("Authorization: Basic %.*s", (int)len, encoded);
		free(encoded);
	}
	free(pair.text);
	return header;
}
