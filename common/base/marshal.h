/*
 * marshal.h: serialises a program's private state.  One function both writes and reads a value, so
 * the two directions cannot disagree.
 *
 * Values are stored in their in-memory representation.  A stream can therefore be read only by the
 * same program on the same machine, and the reader must authenticate it first (see
 * common/audit/cache.h).
 *
 * Invariant: after the first failure, writes do nothing and reads yield zeros.
 */
#ifndef KALPIS_BASE_MARSHAL_H
#define KALPIS_BASE_MARSHAL_H

#include "crypto/hash.h"
#include "crypto/status.h"

#include <stdbool.h>
#include <stdio.h>

struct marshal {
	FILE *file;            /* borrowed */
	bool is_reading;
	enum status st;        /* ST_OK, or the failure that stopped the stream */
	struct hash hash;      /* running hash of the bytes written */
	uint64_t len;
};

void marshal_write(struct marshal *t, FILE *file);   /* starts a stream that writes to file */
void marshal_read(struct marshal *t, FILE *file);   /* starts a stream that reads from it */
/* Writes or reads the len bytes at p, depending on the stream's direction. */
void marshal_value(struct marshal *t, void *p, size_t len);
/*
 * Writes or reads an array of *count elements of `size` bytes, preceded by the count.  When
 * writing, returns p.  When reading, returns a new array that the caller frees, or NULL if it is
 * empty or on failure.  Reading a count above max sets t->st to ST_LIMIT.
 */
MUST_USE void *marshal_array(struct marshal *t, void *p, size_t *count, size_t size, size_t max);

#endif
