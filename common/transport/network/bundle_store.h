/*
 * bundle_store.h: the other members' bundles on this computer's disk (docs/spec/join.md 9).
 *
 * Most versions are derived files (derived.h).  But a version is synced, and kept under a second
 * name, if it changes its author's address, the roster, the key report, or whether its node is
 * lost.
 *
 * Invariant: after a power cut, a bundle that is loaded says of these what the last one stored did.
 */
#ifndef KALPIS_NETWORK_BUNDLE_STORE_H
#define KALPIS_NETWORK_BUNDLE_STORE_H

#include "common/transport/network/member_files.h"

/* Stores a bundle that has been verified with `known`.  `b` borrows from `bytes`. */
MUST_USE enum status bundle_store_save(const struct member *m, const struct roster *known,
                                       const struct bundle *b, const uint8_t *bytes, size_t len);
/* Loads and verifies a slot's bundle, which may be this member's own.  *out is all zeros if there
 * is no valid one.  It borrows from encoded->bytes, which the caller frees.  With `repairs`, the
 * kept version also takes the name of a torn one. */
void bundle_store_load(struct bundle *out, struct file_bytes *encoded, const struct member *m,
                       const struct roster *known, unsigned int slot, bool repairs);

#endif
