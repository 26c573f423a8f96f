/*
 * bundle.h: everything that one computer contributes to the election, under one signature: its
 * address, the results of its connection tests, and its current workflow files (workflow_file.h).
 * The organiser's bundle also has the roster.  Any member can pass a bundle on.
 *
 *     magic (16) | workflow id (16) | slot (u8) | version (u64) | address (vec8) | ballot (32) |
 *     for each trustee: address tag (u64), result (u8) | roster (only slot 0) |
 *     files (vec32 of vec32s) | Ed25519 signature of all this (64)
 *
 * Invariant: a bundle that bundle_read accepts has only files that its slot may send.
 */
#ifndef KALPIS_NETWORK_BUNDLE_H
#define KALPIS_NETWORK_BUNDLE_H

#include "common/transport/network/roster.h"
#include "crypto/sign.h"

enum {
	BUNDLE_SMALL_BYTES = 256 << 10,   /* a kiosk's limit, and the most that a request carries */
	BUNDLE_USUAL_BYTES = 16 << 20,    /* the most that is fetched, except for a roll or a mix */
	BUNDLE_BYTES = 256 << 20
};

enum reach_result { REACH_UNKNOWN, REACH_YES, REACH_NO };

/* The result of testing the connection to one host. */
struct reach {
	uint64_t tag;                     /* bundle_tag of the address that was tested */
	enum reach_result result;
};

struct bundle {
	unsigned int slot;
	uint64_t version;                 /* a higher one replaces a lower one; never 0 */
	struct address address;           /* no host for a kiosk */
	uint8_t ballot[32];               /* checksum of the manifest file that it has, or zeros */
	struct reach reach[SLOT_HOSTS];   /* only the trustees' slots are encoded; REACH_NO in the
	                                   * author's own slot: its node is lost */
	struct roster roster;             /* only from the organiser */
	const uint8_t *files;             /* borrowed; read them with bundle_next_file */
	size_t files_len;
};

size_t bundle_limit(unsigned int slot);
uint64_t bundle_tag(const struct address *a);

/* Encodes and signs.  The caller frees *out. */
MUST_USE enum status bundle_write(uint8_t **out, size_t *len, const struct bundle *b,
                                  const uint8_t workflow_id[static WORKFLOW_ID_BYTES],
                                  const struct sign_secret *secret);
/* Decodes a bundle, and verifies it with the key that `known` has for its slot. */
MUST_USE enum status bundle_read(struct bundle *out, const uint8_t *bytes, size_t len,
                                 const uint8_t workflow_id[static WORKFLOW_ID_BYTES],
                                 const struct roster *known);

struct bundle_file {
	struct workflow_file is;
	const uint8_t *bytes;             /* the encoded file, which ends in its checksum */
	size_t len;
};
/* Reads the next file from a list of vec32s.  ST_NOT_FOUND at the end. */
MUST_USE enum status bundle_next_file(struct reader *r, struct bundle_file *out);

#endif
