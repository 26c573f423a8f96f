/*
 * openings.h: holds ballot openings: the encrypted data with which a voter checks a cast ballot on
 * a second device (remote.md §4). That device fetches an opening by its 32-byte name.
 *
 * Invariant: an opening is kept only if it is signed by the credential of a ballot on the chain;
 * there is at most one per ballot, and none reaches the disk.
 */
#ifndef KALPIS_GATEWAY_OPENINGS_H
#define KALPIS_GATEWAY_OPENINGS_H

#include "common/rules/election.h"
#include "voter-client/gateway/blob.h"

enum { OPENINGS_KEEP_MS = 10 * 60 * 1000, OPENINGS_BYTES_MAX = 64 << 20 };

struct kept_opening;

/* All zero is an empty set. */
struct openings {
	struct kept_opening *kept;
	size_t len;
	size_t capacity;
	size_t bytes;   /* their total size, up to OPENINGS_BYTES_MAX */
};

void openings_free(struct openings *o);

/* The length of the Opening of a ballot with this length and number of ciphertexts. */
size_t openings_wire_len(size_t ballot_len, size_t ciphertexts);
/*
 * Verifies an encoded opening and keeps a copy. Returns ST_FORMAT if it is malformed, ST_TRACKER if
 * its ballot is not on the chain, ST_SIGNATURE if its signature is invalid, ST_DUPLICATE if another
 * voter's opening has its name, and ST_AGAIN if the store is full.
 */
MUST_USE enum status openings_put(struct openings *o, const struct election *e,
                                  const uint8_t *bytes, size_t len, uint64_t now_ms);
/* Returns a new reference to the opening with this name, or NULL. */
struct blob *openings_get(const struct openings *o, const uint8_t name[static 32]);
/* Drops the openings that have been kept for OPENINGS_KEEP_MS. */
void openings_expire(struct openings *o, uint64_t now_ms);

#endif
