/*
 * blob.c: allocation and reference counting of shared responses.
 */
#include "voter-client/gateway/blob.h"

#include <stdlib.h>
#include <string.h>

struct blob *blob_new(const void *bytes, size_t len)
{
	struct blob *b = malloc(sizeof(*b) + len);

	if (b == NULL)
		return NULL;
	b->refs = 1;
	b->len = len;
	if (bytes != NULL)
		memcpy(b->bytes, bytes, len);
	return b;
}

struct blob *blob_ref(struct blob *b)
{
	if (b != NULL)
		b->refs++;
	return b;
}

void blob_unref(struct blob *b)
{
	if (b != NULL && --b->refs == 0)
		free(b);
}
