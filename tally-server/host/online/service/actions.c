/*
 * actions.c: tells from the files whether voting has closed.
 */
#include "tally-server/host/online/service/actions.h"

#include <stdlib.h>
#include <string.h>

enum { STATE_BYTES_MAX = 1 << 20 };

uint64_t action_read_closes(const struct online *o)
{
	static const char KEY[] = "\"closes\": ";
	uint8_t *state;
	size_t len;
	const char *at = dir_read(&o->dir.work, STATE_STATUS_JSON, &state, &len, STATE_BYTES_MAX) ==
	                         ST_OK ?
	                     strstr((const char *)state, KEY) :
	                     NULL;
	const uint64_t closes = at == NULL ? 0 : strtoull(at + strlen(KEY), NULL, 10) / 60;

	free(state);
	return closes;
}

static bool has_ended(const struct online *o)
{
	return dir_has(&o->dir.work, STATE_OVER) || dir_has(&o->dir.work, STATE_ABANDONED);
}

enum status action_check_not_closed(const struct online *o, struct fault *fault)
{
	const uint64_t closes = action_read_closes(o);

	if (has_ended(o) || dir_has(&o->dir.work, STATE_CODES_ACCOUNTED) ||
	    (dir_has(&o->dir.work, STATE_OPENED) && closes != 0 && clock_unix_min() >= closes))
		return fault_set(fault, ST_PHASE, "voting has closed");
	return ST_OK;
}
