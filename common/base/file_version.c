/*
 * file_version.c: compares the version number in a file's header with the one that this program
 * writes.
 */
#include "common/base/file_version.h"

#include <string.h>

static bool is_digit(char c)
{
	return c >= '0' && c <= '9';
}

static unsigned int number_at(const char *text, size_t len)
{
	unsigned int number = 0;

	for (size_t i = 0; i < len && i < 4 && is_digit(text[i]); i++)
		number = 10 * number + (unsigned int)(text[i] - '0');
	return number;
}

bool file_version_is_newer(const void *have, const char *known, size_t len)
{
	const char *text = have;
	size_t at = len;

	while (at > 0 && !is_digit(known[at - 1]))
		at--;
	while (at > 0 && is_digit(known[at - 1]))
		at--;
	return memcmp(text, known, at) == 0 &&
	       number_at(text + at, len - at) > number_at(known + at, len - at);
}

enum status file_version_refuse(struct fault *fault, const char *path)
{
	(void)fault_set(fault, ST_VERSION, "%s was written by a later release of this program", path);
	fault_why(fault, "This release cannot read all of it.  The file was not changed.");
	fault_next(fault, "Install the later release again, and run that.");
	return ST_VERSION;
}
