/*
 * blob.h: reference-counted bytes, so that many connections can send one large response without
 * copying it.  Not thread-safe.
 */
#ifndef KALPIS_GATEWAY_BLOB_H
#define KALPIS_GATEWAY_BLOB_H

#include <stddef.h>
#include <stdint.h>

struct blob {
	size_t refs;
	size_t len;
	uint8_t bytes[];
};

/* Returns a new blob with a copy of bytes, or with len uninitialised bytes if bytes is NULL.
 * Returns NULL if out of memory. */
struct blob *blob_new(const void *bytes, size_t len);
/* blob_ref and blob_unref both accept NULL. */
struct blob *blob_ref(struct blob *b);
void blob_unref(struct blob *b);

#endif
