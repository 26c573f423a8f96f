/*
 * datagram.c: encodes and decodes announcements and offers (datagram.h).
 */
#include "tally-server/join/nearby/datagram.h"

#include "common/base/nonstring.h"
#include "common/desk/network.h"
#include "common/text/text.h"
#include "crypto/hash.h"

#include <string.h>

static const char MAGIC[16] NONSTRING = "kalpis-nearby-1\n";

size_t datagram_write(uint8_t out[static DATAGRAM_BYTES], const struct datagram *d)
{
	struct writer w;
	size_t len;

	writer_init(&w, out, DATAGRAM_BYTES);
	writer_bytes(&w, MAGIC, sizeof(MAGIC));
	writer_u8(&w, (uint8_t)d->kind);
	roster_put_address(&w, &d->address);
	if (d->kind == DATAGRAM_ANNOUNCEMENT) {
		writer_u8(&w, d->slot);
		writer_bytes(&w, d->tag, sizeof(d->tag));
	} else {
		writer_vec8(&w, d->title, strlen(d->title));
	}
	return writer_end(&w, &len) == ST_OK ? len : 0;
}

static bool read_fields(struct datagram *d, struct reader *r)
{
	const uint8_t *title;
	size_t len;

	if (d->kind == DATAGRAM_ANNOUNCEMENT)
		return reader_u8(r, &d->slot) == ST_OK && d->slot < SLOT_HOSTS &&
		       reader_bytes(r, d->tag, sizeof(d->tag)) == ST_OK;
	if (reader_vec8(r, &title, &len, DATAGRAM_TITLE_BYTES) != ST_OK ||
	    text_check((const char *)title, len, DATAGRAM_TITLE_BYTES) != ST_OK)
		return false;
	memcpy(d->title, title, len);
	return true;
}

enum status datagram_read(struct datagram *out, const uint8_t *bytes, size_t len)
{
	struct datagram d = { .slot = 0 };
	struct reader r;
	uint8_t kind;

	reader_init(&r, bytes, len);
	if (reader_magic(&r, MAGIC, sizeof(MAGIC)) != ST_OK || reader_u8(&r, &kind) != ST_OK ||
	    kind < DATAGRAM_ANNOUNCEMENT || kind > DATAGRAM_OFFER)
		return ST_FORMAT;
	d.kind = (enum datagram_kind)kind;
	if (roster_get_address(&r, &d.address) != ST_OK || !network_is_numeric(d.address.host) ||
	    !read_fields(&d, &r) || reader_end(&r) != ST_OK)
		return ST_FORMAT;
	*out = d;
	return ST_OK;
}

void datagram_tag(uint8_t out[static DATAGRAM_TAG_BYTES], const struct datagram *d,
                  const uint8_t workflow_id[static WORKFLOW_ID_BYTES])
{
	uint8_t digest[HASH256_BYTES];
	struct hash h;

	hash256_purpose(&h, "join-announcement");
	hash_field(&h, workflow_id, WORKFLOW_ID_BYTES);
	hash_field_u8(&h, d->slot);
	hash_field_text(&h, d->address.host);
	hash_field_u32(&h, d->address.base);
	hash256_final(&h, digest);
	memcpy(out, digest, DATAGRAM_TAG_BYTES);
}
