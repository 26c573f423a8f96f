/*
 * device.h: the officer admits a kiosk or a gateway.
 */
#ifndef KALPIS_OFFICER_OPERATIONS_DEVICE_H
#define KALPIS_OFFICER_OPERATIONS_DEVICE_H

#include "common/wire/pubfile.h"
#include "tally-server/officer/official.h"

struct device {
	uint16_t number;
	struct pubfile keys;
	const char *label;
};
enum { DEVICE_BYTES = 1024 };   /* buffer size for the admission transaction */
/* Builds the transaction that admits the device, and signs it with the officer's key k. */
MUST_USE enum status device_make(const struct election_params *params, const struct keyfile *k,
                                 const struct device *d, uint8_t tx[static DEVICE_BYTES],
                                 size_t *len, struct fault *fault);
/* Checks that the election's phase allows an admission and that the number is unused, and writes
 * the signed transaction to `out`.  keys is the path of the device's public-key file. */
MUST_USE enum status device_admit(const struct election *e, uint16_t number, const char *keys,
                                  const char *label, const struct key_source *officer,
                                  const char *out, struct fault *fault);

#endif
