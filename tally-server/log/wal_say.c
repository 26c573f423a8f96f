/*
 * wal_say.c: writes a log line when a write-ahead log was found truncated, outdated, missing or
 * damaged.
 */
#include "tally-server/log/wal.h"

#include "common/base/log.h"

static const char *const FOUND[] = {
	[WAL_CUT] = "cut", [WAL_OLDER] = "older", [WAL_MISSING] = "missing", [WAL_DAMAGED] = "damaged",
};

void wal_say(const char *name, const struct wal_report *report)
{
	struct log_line line;

	if (report->found == WAL_SOUND)
		return;
	log_begin(&line, report->found == WAL_CUT ? LOG_LEVEL_INFO : LOG_LEVEL_ERROR, "log-found");
	log_text(&line, "log", name);
	log_text(&line, "state", FOUND[report->found]);
	if (report->found == WAL_DAMAGED) {
		log_number(&line, "at", report->damage_at);
		log_text(&line, "kept", report->aside);
	}
	log_end(&line);
}
