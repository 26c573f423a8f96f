/*
 * file_copy.h: copies part of a file and reads the copy back, in constant memory.
 *
 * Nothing is mapped into memory: a drive that fails or is pulled out gives ST_IO, not SIGBUS.
 */
#ifndef KALPIS_BASE_FILE_COPY_H
#define KALPIS_BASE_FILE_COPY_H

#include "crypto/status.h"

#include <stddef.h>
#include <stdint.h>

/* A source of len bytes: the memory at `bytes` or, if that is NULL, the file fd from `offset`
 * on. */
struct file_copy_source {
	const uint8_t *bytes;
	int fd;
	uint64_t offset;
	uint64_t len;
};

/* Opens a whole file as a source.  On success the caller closes out->fd.  Returns ST_NOT_FOUND if
 * it cannot be opened, and ST_IO if it is empty or not a regular file. */
MUST_USE enum status file_copy_open(struct file_copy_source *out, const char *path);
/* Appends the source to the file fd. */
MUST_USE enum status file_copy_write(int fd, const struct file_copy_source *from);
/* Checks that the file's contents after the first `skip` bytes equal the source.  Asks the kernel
 * to read the drive instead of its cache.  Returns ST_CONFLICT if they differ, or ST_NOT_FOUND or
 * ST_IO. */
MUST_USE enum status file_copy_check(const char *path, uint64_t skip,
                                    const struct file_copy_source *from);
/* Creates a file with the source's contents, like file_write with FILE_SAME and FILE_PUBLIC. */
MUST_USE enum status file_copy_create(const char *path, const struct file_copy_source *from);

#endif
