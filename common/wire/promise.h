/*
 * promise.h: an inclusion promise, which is a node's signed statement that it has durably stored a
 * transaction and forwarded it (formats-wire.md §4).
 *
 * Invariant: re-encoding a decoded promise gives the same bytes.
 */
#ifndef KALPIS_WIRE_PROMISE_H
#define KALPIS_WIRE_PROMISE_H

#include "common/base/reader.h"
#include "common/base/writer.h"
#include "crypto/status.h"

#include <stdint.h>

struct promise {
	uint8_t tx_id[32];
	uint8_t node;                  /* the node's index, from 0 */
	uint64_t time_min;             /* minutes since 1970 */
	uint8_t sig[64];               /* Ed25519 signature by the node key, with domain-separation tag
	                                * "promise" and without the election public key */
};

/* promise_body writes the 41 signed bytes: all fields except the signature. */
enum { PROMISE_BODY_BYTES = 32 + 1 + 8 };
void promise_body(uint8_t out[static PROMISE_BODY_BYTES], const struct promise *p);
void promise_write(struct writer *w, const struct promise *p);
/* Returns ST_LIMIT if the node index is not below LIMIT_TRUSTEES. */
MUST_USE enum status promise_read(struct reader *r, struct promise *out);

#endif
