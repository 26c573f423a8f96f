/*
 * cache.h: a per-user cache of verification results, so that an election's blocks are not verified
 * twice.
 *
 * Each cache file is authenticated with a key that only the user can read.  It is bound to one
 * build of one program, one election and one purpose (enum cache_use).
 *
 * Invariant: cache_open yields only data that this exact program wrote for this user.  A file that
 * was modified, truncated or copied from elsewhere, or that others can write, is treated as
 * missing.
 */
#ifndef KALPIS_AUDIT_CACHE_H
#define KALPIS_AUDIT_CACHE_H

#include "common/base/part.h"
#include "common/base/marshal.h"

#include <stdint.h>

struct cache {
	struct marshal stream;
	struct part part;          /* the temporary file, when writing */
	FILE *file;                /* the open file, when reading */
	uint8_t name[32];          /* hash of the user's key, election, purpose and program */
	char path[LIMIT_PATH_BYTES];
};

enum { CACHE_FILES_MAX = 8 };  /* per folder; the oldest file is evicted first */

/* Gives the path of the user's cache folder, which may not exist yet.  Returns ST_NOT_FOUND if
 * neither XDG_STATE_HOME nor HOME is usable. */
MUST_USE enum status cache_folder(char out[static LIMIT_PATH_BYTES]);

/* The purpose of a cache file.  It keeps one component from reading another component's data. */
enum cache_use { CACHE_OF_ARCHIVE = 1, CACHE_OF_KIOSK = 2 };

/* Opens the cache file for reading through m->stream.  ST_NOT_FOUND if there is no valid one. */
MUST_USE enum status cache_open(struct cache *m, const char *folder, enum cache_use use,
                                const uint8_t election_id[static 32]);
/* Starts a new cache file, to be written through m->stream.  Creates the folder if necessary. */
MUST_USE enum status cache_begin(struct cache *m, const char *folder, enum cache_use use,
                                 const uint8_t election_id[static 32]);
/* Replaces the previous cache file with the new one.  On failure, the new one is discarded. */
void cache_save(struct cache *m);
/* Releases m, and deletes a file that was started but not saved. */
void cache_close(struct cache *m);

#endif
