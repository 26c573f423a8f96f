/*
 * metrics.c: writes the node's metrics as a text file for Prometheus's node exporter (node.md 3.3).
 *
 * Invariant: it reveals nothing beyond the chain and the log, and nothing about a single voter.
 */
#include "tally-server/node/node.h"

#include "common/base/file.h"
#include "common/base/log.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/statvfs.h>

enum { EVERY_MS = 15000, TEXT_BYTES = 4096, METRICS = 14 };

struct metric {
	const char *name, *help;
	uint64_t value;
};

static uint64_t free_bytes(const char *folder)
{
	struct statvfs v;

	return statvfs(folder, &v) == 0 ? (uint64_t)v.f_bavail * v.f_frsize : 0;
}

/* How many nodes signed the newest block that has a certificate. */
static uint64_t signers(struct node *n)
{
	struct certified_head h;

	return store_certified(n->store, &h, 1, branch_tip(n->branch)->height) == ST_OK ?
	       certificate_count(&h.certificate) : 0;
}

/* This clock's offset, and the number of nodes whose clock is wrong. */
static void collect_clocks(const struct node *n, struct metric f[static 2])
{
	int32_t ahead_s[LIMIT_TRUSTEES];
	uint64_t off = 0;

	clocks_compare(n, ahead_s);
	for (uint32_t i = 0; i < n->committee.n; i++)
		off += clocks_is_off(ahead_s[i]);
	f[0] = (struct metric){ "clock_off_seconds", "between this clock and those of most nodes",
	                        (uint64_t)llabs(ahead_s[n->self]) };
	f[1] = (struct metric){ "clocks_off", "nodes whose clock is off by more than a minute", off };
}

static void collect(struct node *n, struct metric f[static METRICS])
{
	struct engine_info info;

	engine_info(n->engine, &info);
	f[0] = (struct metric){ "height", "newest final block", branch_tip(n->branch)->height };
	f[1] = (struct metric){ "view", "attempt to agree that is under way", info.view };
	f[2] = (struct metric){ "lag_seconds", "work waits, and nothing became final for so long",
	                        info.waiting_ms / 1000 };
	f[3] = (struct metric){ "signers", "nodes that signed the newest block", signers(n) };
	f[4] = (struct metric){ "connected", "nodes that are heard, with this one",
	                        gossip_up(n) + UINT64_C(1) };
	f[5] = (struct metric){ "nodes", "nodes of the election", n->committee.n };
	f[6] = (struct metric){ "quorum", "nodes that it takes to go on", n->committee.q };
	f[7] = (struct metric){ "pending", "transactions that wait for a block",
	                        pool_count(n->pool) };
	f[8] = (struct metric){ "guarded", "1: it may have forgotten votes, and counts as down",
	                        info.is_closed };
	f[9] = (struct metric){ "phase", "of the election, as its number", branch_phase(n->branch) };
	f[10] = (struct metric){ "disk_free_bytes", "room for the chain", free_bytes(n->set->data) };
	f[11] = (struct metric){ "evidence", "files that show that another node cheats, or was copied",
	                         accusations_each(n->set, NULL, NULL) };
	collect_clocks(n, f + 12);
}

void metrics_look(struct node *n, uint64_t now_ms)   /* periodic check */
{
	struct metric figures[METRICS];
	char text[TEXT_BYTES];
	size_t len = 0;
	enum status st;

	if (n->set->metrics == NULL || now_ms < n->metrics_ms)
		return;
	n->metrics_ms = now_ms + EVERY_MS;
	collect(n, figures);
	for (size_t i = 0; i < METRICS; i++) {
		const struct metric *f = &figures[i];

		len += (size_t)snprintf(text + len, sizeof(text) - len, "# HELP kalpis_%s %s\n"
		                        "# TYPE kalpis_%s gauge\nkalpis_%s %" PRIu64 "\n", f->name,
		                        f->help, f->name, f->name, f->value);
	}
	st = file_write(n->set->metrics, text, len, FILE_REPLACE, FILE_PUBLIC);
	if (st != ST_OK && st != n->metrics_was)
		LOG_EVENT(LOG_LEVEL_WARN, "metrics-not-written", LOG_STATUS(st));
	n->metrics_was = st;
}
