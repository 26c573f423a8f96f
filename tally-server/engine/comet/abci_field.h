/*
 * abci_field.h: the subset of Protocol Buffers that ABCI 2.0 needs (protobuf.dev, "Encoding"). It
 * is private to this folder.
 *
 * A field has a number and either a varint or bytes. Like CometBFT's encoders, we write fields in
 * ascending order and omit zero values.
 *
 * Invariant: the reader rejects non-minimal varints, fields out of order, and varint fields that
 * are zero or repeated. Callers skip unknown fields.
 */
#ifndef KALPIS_COMET_ABCI_FIELD_H
#define KALPIS_COMET_ABCI_FIELD_H

#include "common/base/reader.h"
#include "common/base/writer.h"

#include <stdbool.h>

enum { ABCI_VARINT_BYTES_MAX = 10 };

/* --- reading ---------------------------------------------------------------------------------- */

/* ST_AGAIN: the input ends inside the varint. ST_FORMAT: it is not minimal, or exceeds 64 bits. */
MUST_USE enum status abci_varint(struct reader *r, uint64_t *out);

struct abci_field {
	uint32_t number;              /* 0 before the first field is read */
	bool is_bytes;
	uint64_t value;               /* if not is_bytes */
	const uint8_t *bytes;         /* borrowed */
	size_t len;
};

/*
 * Read the next field. On entry *f is the previous field, or all zero. ST_NOT_FOUND: end of
 * message. ST_FORMAT: a wire type that ABCI does not use, a field out of order, or a varint field
 * that is zero or repeated.
 */
MUST_USE enum status abci_field_next(struct reader *r, struct abci_field *f);

/* ST_FORMAT: the field has the wrong wire type, or its integer is negative. */
MUST_USE enum status abci_field_i64(const struct abci_field *f, int64_t *out);
MUST_USE enum status abci_field_message(const struct abci_field *f, struct reader *out);

/* --- writing ---------------------------------------------------------------------------------- */

void abci_put_varint(struct writer *w, uint64_t value);
/* Write a field, unless its value is zero or empty. */
void abci_put_u64(struct writer *w, uint32_t number, uint64_t value);
void abci_put_bytes(struct writer *w, uint32_t number, const void *bytes, size_t len);
/* Write an item of a repeated field, even if it is empty. */
void abci_put_item(struct writer *w, uint32_t number, const void *bytes, size_t len);

/* Whatever is written between these two calls becomes a nested message, even if it is empty. */
size_t abci_begin(struct writer *w, uint32_t number);
void abci_end(struct writer *w, size_t begun);

#endif
