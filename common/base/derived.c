/*
 * derived.c: writes a file beside its name and renames it, without a sync (derived.h).
 */
#include "common/base/derived.h"

#include "common/base/part.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

static bool has_bytes(const char *path, const void *bytes, size_t len)
{
	uint8_t *old;
	size_t old_len;
	const bool has = file_read(path, &old, &old_len, len) == ST_OK && old_len == len &&
	                 (len == 0 || memcmp(old, bytes, len) == 0);

	free(old);
	return has;
}

enum status derived_write(const char *path, const void *bytes, size_t len, enum file_access access)
{
	struct part part;
	enum status st;

	if (has_bytes(path, bytes, len))
		return ST_OK;
	if ((st = part_open(&part, path)) != ST_OK)
		return st;
	if ((access == FILE_PRIVATE && fchmod(fileno(part.file), 0600) != 0) ||
	    (len > 0 && fwrite(bytes, 1, len, part.file) != len))
		st = ST_IO;
	else
		st = part_name_unsynced(&part);
	part_drop(&part);
	return st;
}
