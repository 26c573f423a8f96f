/*
 * openings.c: verifies ballot openings and keeps them in memory. An opening is the encrypted data
 * with which a voter checks a cast ballot on a second device, which fetches it by a 32-byte name.
 */
#include "voter-client/gateway/openings.h"

#include "common/base/reader.h"
#include "crypto/hash.h"

#include <stdlib.h>
#include <string.h>

enum { NAME_BYTES = 32, SIGNATURE_BYTES = 64, BYTES_PER_CIPHERTEXT = 32 + 4 };

struct kept_opening {
	uint8_t key[HASH256_BYTES];   /* hash of the name, so that lookup timing leaks no name */
	uint32_t voter;
	uint64_t until_ms;
	struct blob *bytes;
};

void openings_free(struct openings *o)
{
	openings_expire(o, UINT64_MAX);
	free(o->kept);
	*o = (struct openings){ .kept = NULL };
}

size_t openings_wire_len(size_t ballot_len, size_t ciphertexts)
{
	return NAME_BYTES + 4 + ballot_len + BYTES_PER_CIPHERTEXT * ciphertexts + SIGNATURE_BYTES;
}

static enum status decode(struct ballot *out, const struct manifest *m, const uint8_t *bytes,
                          size_t len)
{
	const uint8_t *name, *wire;
	size_t wire_len;
	struct reader r;
	struct tx tx;

	reader_init(&r, bytes, len);
	if (reader_view(&r, &name, NAME_BYTES) != ST_OK ||
	    reader_vec32(&r, &wire, &wire_len, LIMIT_TX_BYTES) != ST_OK ||
	    tx_decode(&tx, wire, wire_len) != ST_OK || tx.type != TX_BALLOT ||
	    ballot_decode(out, m, &tx) != ST_OK)
		return ST_FORMAT;
	return len == openings_wire_len(wire_len, out->body.ciphertexts_len) ? ST_OK : ST_FORMAT;
}

static bool is_signed(const struct election *e, const uint8_t *credential, const uint8_t *bytes,
                      size_t len)
{
	const struct manifest *m = election_manifest(e);
	const struct election_params *p = election_params(e);
	const struct signable message = {
		.purpose = "check", .group = m->suite, .election_id = m->election_id, .y = p->y_bytes,
		.y_len = p->y_len, .body = bytes, .body_len = len - SIGNATURE_BYTES,
	};
	struct element key;
	bool is_valid = group_decode_var(m->suite, &key, credential) == ST_OK &&
	                schnorr_verify(m->suite, &key, &message, bytes + message.body_len,
	                               SIGNATURE_BYTES) == ST_OK;

	params_unref(p);
	return is_valid;
}

static enum status verify(const struct election *e, uint32_t *voter, const uint8_t *bytes,
                          size_t len)
{
	struct ballot_record found;
	struct ballot ballot;
	enum status st = decode(&ballot, election_manifest(e), bytes, len);

	if (st != ST_OK)
		return st;
	/* The tracker commits to the credential, so a match shows that this credential cast the
	 * ballot. */
	if (election_find(e, ballot.body.tracker, &found) != ST_OK || found.fate != FATE_LIVE ||
	    memcmp(found.tracker, ballot.body.tracker, sizeof(found.tracker)) != 0)
		return ST_TRACKER;
	*voter = found.voter;
	return is_signed(e, ballot.credential, bytes, len) ? ST_OK : ST_SIGNATURE;
}

static void drop(struct openings *o, size_t index)
{
	struct blob *bytes = o->kept[index].bytes;

	o->kept[index] = o->kept[--o->len];
	o->bytes -= bytes->len;
	blob_unref(bytes);
}

static enum status grow(struct openings *o)
{
	size_t capacity = 2 * o->capacity + 64;
	struct kept_opening *more = reallocarray(o->kept, capacity, sizeof(*more));

	if (more == NULL)
		return ST_NO_MEMORY;
	o->kept = more;
	o->capacity = capacity;
	return ST_OK;
}

enum status openings_put(struct openings *o, const struct election *e, const uint8_t *bytes,
                         size_t len, uint64_t now_ms)
{
	struct kept_opening fresh = { .until_ms = now_ms + OPENINGS_KEEP_MS };
	size_t earlier = SIZE_MAX;
	enum status st = verify(e, &fresh.voter, bytes, len);

	if (st != ST_OK)
		return st;
	hash256(fresh.key, bytes, NAME_BYTES);
	for (size_t i = 0; i < o->len; i++) {
		if (o->kept[i].voter == fresh.voter)
			earlier = i;
		else if (memcmp(o->kept[i].key, fresh.key, sizeof(fresh.key)) == 0)
			return ST_DUPLICATE;
	}
	if (earlier != SIZE_MAX)
		drop(o, earlier);
	if (o->bytes + len > OPENINGS_BYTES_MAX || (o->len == o->capacity && grow(o) != ST_OK) ||
	    (fresh.bytes = blob_new(bytes, len)) == NULL)
		return ST_AGAIN;
	o->kept[o->len++] = fresh;
	o->bytes += len;
	return ST_OK;
}

struct blob *openings_get(const struct openings *o, const uint8_t name[static 32])
{
	uint8_t key[HASH256_BYTES];

	hash256(key, name, NAME_BYTES);
	for (size_t i = 0; i < o->len; i++)
		if (memcmp(o->kept[i].key, key, sizeof(key)) == 0)
			return blob_ref(o->kept[i].bytes);
	return NULL;
}

void openings_expire(struct openings *o, uint64_t now_ms)
{
	for (size_t i = o->len; i-- > 0;)
		if (now_ms >= o->kept[i].until_ms)
			drop(o, i);
}
