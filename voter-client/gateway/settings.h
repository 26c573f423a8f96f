/*
 * settings.h: gateway.ini, and the manifest and key that it names (voter-gateway(1)).
 *
 * Invariant: after loading, the manifest has the configured fingerprint and allows remote voting.
 * Only a gateway that serves trustees may have no manifest yet; manifest and key are then NULL.
 */
#ifndef KALPIS_GATEWAY_SETTINGS_H
#define KALPIS_GATEWAY_SETTINGS_H

#include "common/base/conf.h"
#include "common/define/manifest.h"
#include "common/wire/keyfile.h"

struct gateway_settings {
	struct conf conf;
	struct manifest *manifest;
	struct keyfile *key;                 /* secret memory */
	uint16_t number;                     /* its device number on the chain */
	bool is_cancelled;                   /* refuse ballots, even if the chain accepts them */
	bool may_discard;                    /* a reload may abandon pending ballots */
	char folder[LIMIT_PATH_BYTES];       /* this election's subfolder of `data`; it exists */
	const char *address;                 /* this and the strings below point into conf */
	uint16_t port;
	const char *socket;                  /* "": none; likewise the next four */
	const char *status_folder;
	const char *result_folder;
	const char *metrics;                 /* the file for Prometheus */
	const char *public_folder;           /* this and `inbox`: see inbox.h */
	const char *inbox;
};

/* After a failure, *out is NULL. */
MUST_USE enum status gateway_settings_load(struct gateway_settings **out, const char *path,
                                           struct fault *fault);
void gateway_settings_free(struct gateway_settings *s);

#endif
