/*
 * bulk.h: writes many files into a new temporary folder, with one sync at the end.
 *
 * Invariant: nothing is durable before bulk_sync, so rename the folder only after that call.
 */
#ifndef KALPIS_OFFICER_BULK_H
#define KALPIS_OFFICER_BULK_H

#include "common/base/file.h"

/* Create a file without syncing it. Errors: ST_EXISTS, ST_IO, ST_DENIED. */
MUST_USE enum status bulk_write(const char *path, const void *p, size_t len,
                                enum file_access access);
/* Sync the whole file system that holds this folder. */
MUST_USE enum status bulk_sync(const char *folder);

/* A buffered writer for one long file of secrets. A zeroed struct is a writer that was never
 * begun. */
struct bulk {
	char *room;      /* buffer in locked memory */
	size_t len;
	int fd;
};

MUST_USE enum status bulk_begin(struct bulk *b, const char *path);
MUST_USE enum status bulk_add(struct bulk *b, const void *p, size_t len);
/* Flush the buffer and close the file. */
MUST_USE enum status bulk_end(struct bulk *b);
/* Wipe and free the buffer. Always call this. Without bulk_end, the file is incomplete. */
void bulk_drop(struct bulk *b);

#endif
