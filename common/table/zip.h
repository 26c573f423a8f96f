/*
 * zip.h: the members of a zipped file, read one after the other as they are unpacked.  This is the
 * door to libzip.
 *
 * Invariant: no more is unpacked from a file in all than limit.h allows for its size.
 */
#ifndef KALPIS_TABLE_ZIP_H
#define KALPIS_TABLE_ZIP_H

#include "common/table/limit.h"
#include "crypto/status.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct zipped {
	void *archive;
	uint64_t left;      /* how much may still be unpacked */
	enum table_limit limit;      /* which that is */
	struct table_usage *usage;   /* where an exceeded limit is noted; may be NULL */
};

/* Takes part by part; what it returns beside ST_OK ends the reading. */
typedef enum status (*zip_taker)(void *ctx, const void *bytes, size_t len);

/* bytes are borrowed until zip_end.  ST_FORMAT: this is no such file. */
MUST_USE enum status zip_begin(struct zipped *z, const void *bytes, size_t len,
                               struct table_usage *usage);
/* ST_NOT_FOUND: there is no member of this name; ST_DENIED: it wants a password; ST_LIMIT: it is
 * too large; ST_FORMAT: it is damaged. */
MUST_USE enum status zip_read(struct zipped *z, const char *name, zip_taker take, void *ctx);
bool zip_has(const struct zipped *z, const char *name);
void zip_end(struct zipped *z);

/* A member of a new file. */
struct zip_member {
	const char *name;
	const char *text;
};
/* The same members give the same bytes.  *out is the caller's to free.  ST_NO_MEMORY. */
MUST_USE enum status zip_make(uint8_t **out, size_t *out_len, const struct zip_member *members,
                              size_t count);
/* The same for members of these lengths, which may contain any bytes. */
MUST_USE enum status zip_make_binary(uint8_t **out, size_t *out_len,
                                     const struct zip_member *members, const size_t *lens,
                                     size_t count);

#endif
