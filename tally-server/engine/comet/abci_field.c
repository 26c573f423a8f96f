/*
 * abci_field.c: encodes and decodes protobuf varints and fields.
 *
 * Invariant: all input and output goes through bounds-checked readers and writers.
 */
#include "tally-server/engine/comet/abci_field.h"

#include <assert.h>
#include <string.h>

enum { TYPE_VARINT = 0, TYPE_BYTES = 2, TYPE_BITS = 3, NUMBER_MAX = (1 << 29) - 1 };

/* --- reading ---------------------------------------------------------------------------------- */

enum status abci_varint(struct reader *r, uint64_t *out)
{
	struct reader ahead = *r;
	uint64_t v = 0;
	uint8_t byte;

	for (unsigned int i = 0; i < ABCI_VARINT_BYTES_MAX; i++) {
		if (reader_u8(&ahead, &byte) != ST_OK)
			return ST_AGAIN;
		/* Reject values over 64 bits, and redundant trailing zero bytes. */
		if ((i == ABCI_VARINT_BYTES_MAX - 1 && byte > 1) || (i > 0 && byte == 0))
			return ST_FORMAT;
		v |= (uint64_t)(byte & 0x7f) << (7 * i);
		if ((byte & 0x80) == 0) {
			*out = v;
			*r = ahead;
			return ST_OK;
		}
	}
	return ST_FORMAT;
}

static enum status whole_varint(struct reader *r, uint64_t *out)
{
	return abci_varint(r, out) == ST_OK ? ST_OK : ST_FORMAT;
}

static enum status read_bytes(struct reader *r, struct abci_field *f)
{
	uint64_t len;

	if (whole_varint(r, &len) != ST_OK || len > reader_left(r))
		return ST_FORMAT;
	f->len = (size_t)len;
	return reader_view(r, &f->bytes, f->len);
}

enum status abci_field_next(struct reader *r, struct abci_field *f)
{
	struct abci_field next = { 0 };
	struct reader ahead = *r;
	uint64_t key;
	enum status st;

	if (reader_left(r) == 0)
		return ST_NOT_FOUND;
	if (whole_varint(&ahead, &key) != ST_OK || key >> TYPE_BITS > NUMBER_MAX)
		return ST_FORMAT;
	next.number = (uint32_t)(key >> TYPE_BITS);
	next.is_bytes = (key & 7) == TYPE_BYTES;
	/* Only repeated fields may repeat a number, and all of ABCI's are length-delimited. */
	if (next.number == 0 || next.number < f->number ||
	    (next.number == f->number && !(next.is_bytes && f->is_bytes)))
		return ST_FORMAT;
	if (next.is_bytes)
		st = read_bytes(&ahead, &next);
	else
		st = (key & 7) == TYPE_VARINT ? whole_varint(&ahead, &next.value) : ST_FORMAT;
	if (st != ST_OK || (!next.is_bytes && next.value == 0))
		return ST_FORMAT;
	*f = next;
	*r = ahead;
	return ST_OK;
}

enum status abci_field_i64(const struct abci_field *f, int64_t *out)
{
	if (f->is_bytes || f->value > INT64_MAX)
		return ST_FORMAT;
	*out = (int64_t)f->value;
	return ST_OK;
}

enum status abci_field_message(const struct abci_field *f, struct reader *out)
{
	if (!f->is_bytes)
		return ST_FORMAT;
	reader_init(out, f->bytes, f->len);
	return ST_OK;
}

/* --- writing ---------------------------------------------------------------------------------- */

static size_t varint_bytes(uint8_t out[static ABCI_VARINT_BYTES_MAX], uint64_t value)
{
	size_t len = 0;

	for (; value > 0x7f; value >>= 7)
		out[len++] = (uint8_t)(value | 0x80);
	out[len++] = (uint8_t)value;
	return len;
}

void abci_put_varint(struct writer *w, uint64_t value)
{
	uint8_t bytes[ABCI_VARINT_BYTES_MAX];

	writer_bytes(w, bytes, varint_bytes(bytes, value));
}

static void put_key(struct writer *w, uint32_t number, uint32_t type)
{
	assert(number > 0 && number <= NUMBER_MAX);
	abci_put_varint(w, (uint64_t)number << TYPE_BITS | type);
}

void abci_put_u64(struct writer *w, uint32_t number, uint64_t value)
{
	if (value == 0)
		return;
	put_key(w, number, TYPE_VARINT);
	abci_put_varint(w, value);
}

void abci_put_item(struct writer *w, uint32_t number, const void *bytes, size_t len)
{
	put_key(w, number, TYPE_BYTES);
	abci_put_varint(w, len);
	writer_bytes(w, bytes, len);
}

void abci_put_bytes(struct writer *w, uint32_t number, const void *bytes, size_t len)
{
	if (len > 0)
		abci_put_item(w, number, bytes, len);
}

size_t abci_begin(struct writer *w, uint32_t number)
{
	put_key(w, number, TYPE_BYTES);
	return w->pos;
}

/* The length is known only now, so the content is moved up to make room for the prefix. */
void abci_end(struct writer *w, size_t begun)
{
	uint8_t bytes[ABCI_VARINT_BYTES_MAX];
	size_t len = w->pos - begun, head = varint_bytes(bytes, len);

	if (writer_room(w, head) == NULL)
		return;
	memmove(w->buf + begun + head, w->buf + begun, len);
	memcpy(w->buf + begun, bytes, head);
}
