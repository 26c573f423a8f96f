/*
 * report.c: drives the gateway's close-of-poll report (closing.h) to completion, and saves and logs
 * the outcome.
 */
#include "voter-client/gateway/report.h"

#include "common/base/crash.h"
#include "common/base/log.h"

bool report_is_done(const struct gateway *g)
{
	return g->closing_state == CLOSING_DONE || g->closing_state == CLOSING_CANCELLED;
}

static void log_report(const struct gateway *g, enum closing_state state, const char *path,
                       enum status st)
{
	const struct spool *spool = booth_spool(g->booth);
	uint32_t lost = booth_lost(g->booth);
	bool is_fine = st == ST_OK && lost == 0 && state != CLOSING_PAPER && state != CLOSING_LATE;
	struct log_line line;

	log_begin(&line, is_fine ? LOG_LEVEL_INFO : LOG_LEVEL_WARN,
	          state == CLOSING_PAPER ? "closing-needs-trustees" :
	          state == CLOSING_LATE ? "closing-too-late" : "closing-done");
	log_number(&line, "cast", spool_count_in(spool, SPOOL_CAST));
	log_number(&line, "void", spool_count_in(spool, SPOOL_VOID));
	log_number(&line, "lost", lost);
	log_number(&line, "waiting", booth_pending(g->booth));
	if (st == ST_OK)
		log_text(&line, "file", path);
	else
		log_status(&line, st);
	log_end(&line);
}

void report_step(struct gateway *g)
{
	uint32_t pending = booth_pending(g->booth);
	char path[LIMIT_PATH_BYTES];
	enum closing_state state;
	enum status st;

	if (report_is_done(g) || g->closing_state == CLOSING_LATE)
		return;
	if (g->closing == NULL || pending != g->closing_pending) {
		/* Start again: an earlier report may list ballots that are no longer pending. */
		closing_free(g->closing);
		if (closing_new(&g->closing, g->booth, g->c.key) != ST_OK)
			return;
		g->closing_pending = pending;
	}
	state = closing_step(g->closing, g->now_ms);
	/* CLOSING_WAITS: a block is being read. CLOSING_PAPER: trustees must sign the report. */
	if (state == g->closing_state || state == CLOSING_WAITS)
		return;
	g->closing_state = state;
	if (state == CLOSING_TESTS || state == CLOSING_SIGNS)   /* audits or report still being sent */
		return;
	crash_point("gateway-closed");
	st = state == CLOSING_PAPER ? closing_write_paper(path, g->closing, g->report_folder) :
	     closing_write_list(path, booth_spool(g->booth), g->report_folder, g->c.number);
	if (state == CLOSING_PAPER && g->c.inbox != NULL)
		st = closing_write_paper(path, g->closing, g->c.inbox);
	log_report(g, state, path, st);
}
