/*
 * route_table.c: finds a request's route.
 */
#include "tally-server/hosted/election/route_table.h"

#include <string.h>

#define REQUEST(method, path, ...) { method, path },
static const struct {
	const char *method, *path;
} REQUESTS[] = { ELECTION_ROUTES(REQUEST) };

bool route_table_is_match(const char *pattern, const char *path)
{
	const size_t len = strlen(pattern);

	return strncmp(pattern, path, len > 0 && pattern[len - 1] == '/' ? len : len + 1) == 0;
}

int route_table_find(const char *method, const char *path)
{
	for (size_t i = 0; i < sizeof(REQUESTS) / sizeof(REQUESTS[0]); i++)
		if (strcmp(REQUESTS[i].method, method) == 0 && route_table_is_match(REQUESTS[i].path, path))
			return (int)i;
	return -1;
}
