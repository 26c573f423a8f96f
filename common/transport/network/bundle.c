/*
 * bundle.c: encodes, signs and verifies bundles (bundle.h).
 */
#include "common/transport/network/bundle.h"

#include "common/base/nonstring.h"
#include "common/desk/file_set.h"
#include "crypto/hash.h"

#include <stdlib.h>
#include <string.h>

static const char MAGIC[16] NONSTRING = "kalpis-bundle-1\n";

enum { HEAD_ROOM = 1024, FILES_OF_OFFICIAL = 600, FILES_OF_TRUSTEE = 192, FILES_OF_KIOSK = 4 };

_Static_assert(2 * FILES_OF_OFFICIAL + FILES_OF_TRUSTEE * LIMIT_TRUSTEES +
                       FILES_OF_KIOSK * PEOPLE_MACHINES + SLOTS <
                   FILE_SET_MAX,
               "members cannot make a folder too large to be read");

size_t bundle_limit(unsigned int slot)
{
	return slot < SLOT_HOSTS ? BUNDLE_BYTES : BUNDLE_SMALL_BYTES;
}

uint64_t bundle_tag(const struct address *a)
{
	uint8_t digest[HASH256_BYTES];
	uint64_t tag = 0;
	struct hash h;

	hash256_purpose(&h, "join-address");
	hash_field_text(&h, a->host);
	hash_field_u32(&h, a->base);
	hash256_final(&h, digest);
	for (size_t i = 0; i < sizeof(tag); i++)
		tag = tag << 8 | digest[i];
	return tag;
}

static struct signable message_of(const uint8_t *bytes, size_t len)
{
	return (struct signable){ .purpose = "join-bundle", .body = bytes, .body_len = len };
}

enum status bundle_write(uint8_t **out, size_t *len, const struct bundle *b,
                         const uint8_t workflow_id[static WORKFLOW_ID_BYTES],
                         const struct sign_secret *secret)
{
	const size_t cap = HEAD_ROOM + sizeof(b->roster) + b->files_len;
	struct signable message;
	struct writer w;
	uint8_t *signature;

	if ((*out = malloc(cap)) == NULL)
		return ST_NO_MEMORY;
	writer_init(&w, *out, cap < bundle_limit(b->slot) ? cap : bundle_limit(b->slot));
	writer_bytes(&w, MAGIC, sizeof(MAGIC));
	writer_bytes(&w, workflow_id, WORKFLOW_ID_BYTES);
	writer_u8(&w, (uint8_t)b->slot);
	writer_u64(&w, b->version);
	roster_put_address(&w, &b->address);
	writer_bytes(&w, b->ballot, sizeof(b->ballot));
	for (unsigned int i = 1; i <= LIMIT_TRUSTEES; i++) {
		writer_u64(&w, b->reach[i].tag);
		writer_u8(&w, (uint8_t)b->reach[i].result);
	}
	if (b->slot == SLOT_ORGANISER)
		writer_bytes(&w, &b->roster, sizeof(b->roster));
	writer_vec32(&w, b->files, b->files_len);
	message = message_of(*out, w.pos);
	if ((signature = writer_room(&w, SIGN_BYTES)) != NULL)
		sign_message(secret, signature, &message);
	return writer_end(&w, len);
}

enum status bundle_next_file(struct reader *r, struct bundle_file *out)
{
	enum status st;

	if (reader_left(r) == 0)
		return ST_NOT_FOUND;
	st = reader_vec32(r, &out->bytes, &out->len, WORKFLOW_FILE_BYTES_MAX);
	return st == ST_OK ? workflow_file_decode(&out->is, out->bytes, out->len) : st;
}

static enum status check_files(const struct bundle *b, const uint8_t *workflow_id,
                               const struct roster *known)
{
	size_t left = b->slot >= SLOT_HOSTS ? FILES_OF_KIOSK :
	              slot_is_trustee(b->slot) ? FILES_OF_TRUSTEE : FILES_OF_OFFICIAL;
	struct bundle_file file;
	struct reader r;
	enum status st;

	reader_init(&r, b->files, b->files_len);
	while ((st = bundle_next_file(&r, &file)) == ST_OK) {
		if (left-- == 0)
			return ST_LIMIT;
		if (memcmp(file.is.workflow_id, workflow_id, WORKFLOW_ID_BYTES) != 0)
			return ST_ELECTION;
		if (!slot_may_send(b->slot == SLOT_ORGANISER ? &b->roster : known, b->slot, &file.is))
			return ST_ROLE;
	}
	return st == ST_NOT_FOUND ? ST_OK : st;
}

static enum status read_body(struct bundle *b, struct reader *r)
{
	enum status st;

	if ((st = reader_u64(r, &b->version)) != ST_OK ||
	    (st = roster_get_address(r, &b->address)) != ST_OK ||
	    (st = reader_bytes(r, b->ballot, sizeof(b->ballot))) != ST_OK)
		return st;
	for (unsigned int i = 1; i <= LIMIT_TRUSTEES; i++) {
		uint8_t result;

		if ((st = reader_u64(r, &b->reach[i].tag)) != ST_OK ||
		    (st = reader_u8(r, &result)) != ST_OK || (st = limit_check(result, REACH_NO)) != ST_OK)
			return st;
		b->reach[i].result = (enum reach_result)result;
	}
	if ((b->slot == SLOT_ORGANISER &&
	     (st = reader_bytes(r, &b->roster, sizeof(b->roster))) != ST_OK) ||
	    (st = reader_vec32(r, &b->files, &b->files_len, BUNDLE_BYTES)) != ST_OK)
		return st;
	if (b->version == 0 || (b->address.host[0] != '\0') != (b->slot < SLOT_HOSTS))
		return ST_FORMAT;
	return reader_end(r);
}

enum status bundle_read(struct bundle *out, const uint8_t *bytes, size_t len,
                        const uint8_t workflow_id[static WORKFLOW_ID_BYTES],
                        const struct roster *known)
{
	struct bundle b = { .slot = 0 };
	struct signable message;
	struct reader r;
	uint8_t slot;
	enum status st;

	if (len < SIGN_BYTES)
		return ST_FORMAT;
	message = message_of(bytes, len - SIGN_BYTES);
	reader_init(&r, bytes, len - SIGN_BYTES);
	if ((st = reader_magic(&r, MAGIC, sizeof(MAGIC))) != ST_OK ||
	    (st = reader_magic(&r, workflow_id, WORKFLOW_ID_BYTES)) != ST_OK ||
	    (st = reader_u8(&r, &slot)) != ST_OK)
		return st;
	if (!roster_has(known, slot))
		return ST_ROLE;
	b.slot = slot;
	if ((st = limit_check(len, bundle_limit(slot))) != ST_OK ||
	    (st = sign_key_check(known->slot[slot].signing)) != ST_OK ||
	    (st = sign_verify(known->slot[slot].signing, bytes + len - SIGN_BYTES, &message)) !=
	        ST_OK ||
	    (st = read_body(&b, &r)) != ST_OK || (st = check_files(&b, workflow_id, known)) != ST_OK)
		return st;
	*out = b;
	return ST_OK;
}
