/*
 * clocks.c: measures the differences between the nodes' clocks (formats-wire.md §2).
 *
 * A node with a wrong clock does not vote (consensus.md, R3), which goes unnoticed until its vote
 * is needed. So nodes broadcast their time, as { uint8 kind = 34; uint64 unix_s; }.
 *
 * The reference is the median of all known clocks, including ours, which one dishonest node cannot
 * move far. The result is used only for warnings.
 */
#include "tally-server/node/node.h"

#include "common/base/clock.h"
#include "common/base/idle.h"
#include "common/base/log.h"

#include <stdlib.h>

enum { SAY_EVERY_MS = 10000, SAY_EVERY_IDLE_MS = 90000, MESSAGE_BYTES = 9, SKEW_MAX_S = 1 << 28 };

static void broadcast_time(struct node *n)
{
	uint8_t bytes[MESSAGE_BYTES];
	struct writer w;
	size_t len;

	writer_init(&w, bytes, sizeof(bytes));
	writer_u8(&w, GOSSIP_CLOCK);
	writer_u64(&w, clock_unix_s());
	if (writer_end(&w, &len) == ST_OK)
		(void)link_broadcast(n->link, LINK_BULK, bytes, len);
}

/* Records the time that a peer has broadcast. */
void clocks_hear(struct node *n, uint32_t peer, const uint8_t *bytes, size_t len)
{
	int64_t here = (int64_t)clock_unix_s(), there;
	uint64_t unix_s;
	uint8_t kind;
	struct reader r;

	reader_init(&r, bytes, len);
	if (reader_u8(&r, &kind) != ST_OK || reader_u64(&r, &unix_s) != ST_OK ||
	    reader_end(&r) != ST_OK)
		return;
	there = unix_s < INT64_MAX ? (int64_t)unix_s : INT64_MAX;
	n->peer[peer].clock_s = there > here + SKEW_MAX_S ? SKEW_MAX_S :
	                        there < here - SKEW_MAX_S ? -SKEW_MAX_S : (int32_t)(there - here);
	n->peer[peer].has_clock = true;
}

static int compare(const void *a, const void *b)
{
	int32_t x = *(const int32_t *)a, y = *(const int32_t *)b;

	return (x > y) - (x < y);
}

static bool is_known(const struct node *n, uint32_t i)
{
	return i == n->self || (n->peer[i].up && n->peer[i].has_clock);
}

void clocks_compare(const struct node *n, int32_t ahead_s[static LIMIT_TRUSTEES])
{
	int32_t sorted[LIMIT_TRUSTEES], middle;
	size_t len = 0;

	for (uint32_t i = 0; i < n->committee.n; i++)
		if (is_known(n, i))
			sorted[len++] = n->peer[i].clock_s;   /* 0 for this node */
	qsort(sorted, len, sizeof(sorted[0]), compare);
	middle = sorted[(len - 1) / 2];
	for (uint32_t i = 0; i < n->committee.n; i++)
		ahead_s[i] = is_known(n, i) ? n->peer[i].clock_s - middle : CLOCKS_UNKNOWN;
}

bool clocks_is_off(int32_t ahead_s)
{
	return ahead_s != CLOCKS_UNKNOWN && abs(ahead_s) > 60 * CONSENSUS_EARLY_MIN;
}

void clocks_look(struct node *n, uint64_t now_ms)   /* periodic check */
{
	int32_t ahead_s[LIMIT_TRUSTEES];
	struct log_line line;

	if (now_ms < n->clocks_ms)
		return;
	n->clocks_ms = now_ms + (uint64_t)idle_interval_ms(SAY_EVERY_MS, SAY_EVERY_IDLE_MS);
	broadcast_time(n);
	clocks_compare(n, ahead_s);
	for (uint32_t i = 0; i < n->committee.n; i++) {
		bool is_off = clocks_is_off(ahead_s[i]);

		if (is_off == n->peer[i].is_off || ahead_s[i] == CLOCKS_UNKNOWN)
			continue;
		n->peer[i].is_off = is_off;
		log_begin(&line, is_off ? LOG_LEVEL_WARN : LOG_LEVEL_INFO,
		          is_off ? "clock-off" : "clock-right");
		log_number(&line, "node", i);
		if (is_off)
			log_number(&line, ahead_s[i] > 0 ? "seconds-ahead" : "seconds-behind",
			           (uint64_t)abs(ahead_s[i]));
		log_end(&line);
	}
}
