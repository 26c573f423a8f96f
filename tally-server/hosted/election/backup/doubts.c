/*
 * doubts.c: reads and writes an election's doubts. DOUBTS_GAP holds two times in minutes.
 */
#include "tally-server/hosted/election/backup/doubts.h"

#include "tally-server/hosted/election/base/format.h"

#include <inttypes.h>
#include <stdlib.h>
#include <sys/param.h>

static const char *const FILES[] = { DOUBTS_GAP, DOUBTS_UNCONFIRMED, DOUBTS_MISSING, NULL };

bool doubts_exist(const struct dir *work)
{
	for (const char *const *name = FILES; *name != NULL; name++)
		if (dir_has(work, *name))
			return true;
	return false;
}

struct lost_time_span doubts_gap(const struct dir *work)
{
	char text[FORMAT_BYTES], *at = text;
	struct lost_time_span gap;

	(void)dir_get(work, text, sizeof(text), DOUBTS_GAP);
	gap.from = strtoull(at, &at, 10);
	gap.to = strtoull(at, &at, 10);
	return gap;
}

enum status doubts_add_gap(const struct dir *work, struct lost_time_span gap)
{
	const struct lost_time_span known = doubts_gap(work);

	return dir_put(work, NULL, DOUBTS_GAP, "%" PRIu64 " %" PRIu64,
	               known.from == 0 ? gap.from : MIN(known.from, gap.from), MAX(known.to, gap.to));
}

void doubts_clear(const struct dir *work)
{
	for (const char *const *name = FILES; *name != NULL; name++)
		(void)dir_remove(work, *name);
}

enum status doubts_add(const struct dir *work, const struct dir *other, struct fault *fault)
{
	enum status st = dir_has(other, DOUBTS_GAP) ? doubts_add_gap(work, doubts_gap(other)) : ST_OK;

	if (st != ST_OK)
		return dir_refuse(work, fault, st, DOUBTS_GAP);
	for (const char *const *name = FILES; st == ST_OK && *name != NULL; name++)
		if (dir_has(other, *name) && !dir_has(work, *name))
			st = dir_mark(work, fault, *name);
	return st;
}
