/*
 * metrics.c: writes the gateway's metrics to a file in Prometheus's text format.
 */
#include "voter-client/gateway/metrics.h"

#include "common/base/file.h"
#include "voter-client/gateway/report.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { TEXT_BYTES = 4096 };

struct metric {
	const char *name, *help;
	uint64_t value;
};

enum status gateway_metrics_write(const char *path, const struct gateway *g,
                                  const struct http_figures *http)
{
	const struct chainlink *link = booth_link(g->booth);
	const struct spool *spool = booth_spool(g->booth);
	bool is_healthy = g->state == GATEWAY_NOT_OPEN || g->state == GATEWAY_OPEN ||
	                  g->state == GATEWAY_CLOSED || g->state == GATEWAY_CANCELLED;
	const struct metric metrics[] = {
		{ "healthy", "1 if it is admitted, reaches the nodes and can write", is_healthy },
		{ "open", "1 if it accepts ballots", g->state == GATEWAY_OPEN },
		{ "height", "newest block applied", chainview_height(chainlink_view(link)) },
		{ "nodes_heard", "nodes that answered in the last minute",
		  chainlink_heard(link, g->now_ms) },
		{ "ballots_cast", "accepted ballots on the chain", spool_count_in(spool, SPOOL_CAST) },
		{ "ballots_waiting", "accepted ballots not yet on the chain", booth_pending(g->booth) },
		{ "ballots_void", "accepted ballots that the chain can never take",
		  spool_count_in(spool, SPOOL_VOID) },
		{ "ballots_room", "ballots that it can still accept in this election",
		  SPOOL_RECORDS_MAX - spool_count(spool) },
		{ "ballots_refused_total", "refused ballots", g->refused },
		{ "openings", "openings held for a second device", g->openings.len },
		{ "closing_done", "1 if its close-of-poll report is complete", report_is_done(g) },
		{ "closing_needs_trustees", "1 if trustees must sign its close-of-poll report",
		  g->closing_state == CLOSING_PAPER },
		{ "connections", "open HTTP connections", http->connections },
		{ "connections_dropped_total", "connections closed to make room", http->dropped },
		{ "requests_total", "HTTP requests", http->requests },
	};
	char text[TEXT_BYTES];
	size_t len = 0;

	for (size_t i = 0; i < sizeof(metrics) / sizeof(metrics[0]) && len < sizeof(text); i++) {
		const struct metric *m = &metrics[i];

		len += (size_t)snprintf(text + len, sizeof(text) - len,
		                        "# HELP kalpis_gateway_%s %s\n# TYPE kalpis_gateway_%s %s\n"
		                        "kalpis_gateway_%s %" PRIu64 "\n", m->name, m->help, m->name,
		                        strstr(m->name, "_total") != NULL ? "counter" : "gauge", m->name,
		                        m->value);
	}
	return len < sizeof(text) ? file_write(path, text, len, FILE_REPLACE, FILE_PUBLIC) : ST_LIMIT;
}
