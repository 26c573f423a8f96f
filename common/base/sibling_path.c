/*
 * sibling_path.c: locates a program next to this one.  It is separate from sibling.c so that the
 * offline tools can use it without importing a socket call.
 */
#include "common/base/sibling.h"

#include <string.h>
#include <unistd.h>

enum status sibling_path(char out[static LIMIT_PATH_BYTES], const char *name)
{
	size_t name_len = strlen(name);
	ssize_t len = readlink("/proc/self/exe", out, LIMIT_PATH_BYTES - 1);
	char *slash;

	if (len <= 0 || len >= LIMIT_PATH_BYTES - 1)
		return ST_NOT_FOUND;
	out[len] = '\0';
	slash = strrchr(out, '/');
	if (slash == NULL || (size_t)(slash - out) + name_len + 2 > LIMIT_PATH_BYTES)
		return ST_NOT_FOUND;
	memcpy(slash + 1, name, name_len + 1);
	return ST_OK;
}
