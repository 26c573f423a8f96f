/*
 * disk_times.c: estimates this node's time for a sync, keeps what its peers report of theirs, and
 * lengthens Δ for the fastest quorum (consensus.md, R16).
 */
#include "tally-server/engine/disk_times.h"

#include <sys/param.h>

void disk_times_measure(struct disk_times *d, uint64_t took_ms)
{
	d->sample_ms[d->sample_count++ % DISK_SAMPLES] = (uint16_t)MIN(took_ms, DISK_SYNC_MAX_MS);
}

/* The second longest of the latest syncs, so that a single hiccup changes nothing. */
static uint32_t own_sync_ms(const struct disk_times *d)
{
	uint32_t longest = 0, second = 0;

	for (size_t i = 0; i < DISK_SAMPLES; i++) {
		second = MAX(second, MIN(longest, d->sample_ms[i]));
		longest = MAX(longest, d->sample_ms[i]);
	}
	return d->sample_count == 1 ? longest : second;
}

static bool is_peer(const struct disk_times *d, uint8_t node)
{
	return node < d->nodes && node != d->self;
}

void disk_times_note_peer(struct disk_times *d, uint8_t peer, uint64_t now_ms)
{
	if (is_peer(d, peer))
		d->peer[peer].present_until_ms = now_ms + d->silence_ms;
}

enum status disk_times_read_report(struct disk_times *d, uint8_t peer, const uint8_t *bytes,
                                   size_t len, uint64_t now_ms)
{
	uint16_t sync_ms;

	if (!is_peer(d, peer))
		return ST_ROLE;
	if (len != DISK_REPORT_BYTES || bytes[0] != DISK_REPORT_KIND)
		return ST_FORMAT;
	sync_ms = (uint16_t)(bytes[1] << 8 | bytes[2]);
	d->peer[peer].sync_ms = MIN(sync_ms, DISK_SYNC_MAX_MS);
	d->peer[peer].slow_until_ms = now_ms + d->silence_ms;
	return ST_OK;
}

bool disk_times_write_report(struct disk_times *d, uint8_t out[static DISK_REPORT_BYTES],
                             uint64_t now_ms)
{
	const uint32_t sync_ms = own_sync_ms(d);

	if (d->nodes == 1 || DISK_SYNCS * sync_ms <= d->delta_ms || now_ms < d->report_due_ms)
		return false;
	d->report_due_ms = now_ms + d->delta_ms;
	out[0] = DISK_REPORT_KIND;
	out[1] = (uint8_t)(sync_ms >> 8);
	out[2] = (uint8_t)sync_ms;
	return true;
}

/* The time of the slowest node in the fastest quorum of those present, or of all those present if
 * they are too few.  A slow node that the others can do without is treated like a dead one, so a
 * false report has no effect while an honest quorum is present. */
static uint32_t quorum_sync_ms(const struct disk_times *d, uint64_t now_ms)
{
	uint32_t sorted[LIMIT_TRUSTEES] = { own_sync_ms(d) };
	size_t count = 1;

	for (uint8_t i = 0; i < d->nodes; i++) {
		const struct disk_peer *p = &d->peer[i];
		const uint32_t sync_ms = now_ms < p->slow_until_ms ? p->sync_ms : 0;
		size_t at = count;

		if (now_ms >= p->present_until_ms)
			continue;
		for (count++; at > 0 && sorted[at - 1] > sync_ms; at--)
			sorted[at] = sorted[at - 1];
		sorted[at] = sync_ms;
	}
	return sorted[MIN(count, d->quorum) - 1];
}

uint32_t disk_times_delta_ms(const struct disk_times *d, uint64_t now_ms)
{
	const uint32_t own_ms = own_sync_ms(d), quorum_ms = quorum_sync_ms(d, now_ms);

	return MAX(d->delta_ms, DISK_SYNCS * MAX(own_ms, quorum_ms));
}
