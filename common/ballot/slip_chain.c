/*
 * slip_chain.c: the hashes and keys behind a kiosk's printed slips: the hash chain that links them,
 * the Merkle root of the close-of-poll list of ballots, and the key derived from a slip's secret
 * code.
 */
#include "common/ballot/slip.h"

#include "common/base/alloc.h"
#include "crypto/merkle.h"

#include <stdlib.h>
#include <string.h>

/* --- the kiosk's hash chain ------------------------------------------------------------------ */

void slip_chain_start(uint8_t out[static 32], const uint8_t election_id[static 32], uint16_t kiosk)
{
	struct hash h;

	hash256_purpose(&h, "device-chain");
	hash_field(&h, election_id, 32);
	hash_field_u32(&h, kiosk);
	hash256_final(&h, out);
}

void slip_chain_next(uint8_t out[static 32], const uint8_t before[static 32],
                     const uint8_t tracker[static 32], const uint8_t blinding[static 32])
{
	struct hash h;

	hash256_purpose(&h, "device-chain");
	hash_field(&h, before, 32);
	hash_field(&h, tracker, 32);
	hash_field(&h, blinding, 32);
	hash256_final(&h, out);
}

void slip_device(uint8_t out[static 32], uint16_t kiosk, uint32_t sequence,
                 const uint8_t before[static 32], const uint8_t blinding[static 32])
{
	struct hash h;

	hash256_purpose(&h, "device");
	hash_field_u32(&h, kiosk);
	hash_field_u32(&h, sequence);
	hash_field(&h, before, 32);
	hash_field(&h, blinding, 32);
	hash256_final(&h, out);
}

/* --- the close-of-poll list ------------------------------------------------------------------ */

static int by_tracker(const void *a, const void *b)
{
	const struct slip_closing *x = a, *y = b;

	return memcmp(x->tracker, y->tracker, sizeof(x->tracker));
}

void slip_closing_sort(struct slip_closing *list, size_t len)
{
	if (len > 1)
		qsort(list, len, sizeof(*list), by_tracker);
}

enum status slip_closing_root(uint8_t out[static 32], const struct slip_closing *list, size_t len)
{
	uint8_t leaf[SLIP_FATE_BYTES];
	uint8_t (*hash)[MERKLE_HASH_BYTES];
	struct merkle_leaves leaves;
	struct merkle_source source;
	enum status st;

	for (size_t i = 1; i < len; i++)
		if (by_tracker(&list[i - 1], &list[i]) >= 0)
			return ST_ORDER;
	hash = alloc_zero(len + 1, sizeof(*hash));
	if (hash == NULL)
		return ST_NO_MEMORY;
	for (size_t i = 0; i < len; i++) {
		slip_fate_body(leaf, list[i].tracker, list[i].fate);
		merkle_leaf_hash(hash[i], leaf, sizeof(leaf));
	}
	leaves = (struct merkle_leaves){ .leaf = (const uint8_t (*)[MERKLE_HASH_BYTES])hash,
	                                 .count = len };
	source = merkle_leaves_source(&leaves);
	st = merkle_root(&source, out, len);
	free(hash);
	return st;
}

/* --- the slip's secret key ------------------------------------------------------------------- */

enum status slip_secret_derive(struct credential *out, const struct group *g,
                               const uint8_t election_id[static 32],
                               const struct credential_code *code)
{
	return credential_derive_as(out, g, "slip", election_id, code);
}
