/*
 * disk_times.h: the time that the nodes' disks take for a sync, and the Δ that follows from it
 * (consensus.md, R16).  It is pure: the caller measures, and passes the time.
 *
 * Invariant: the configured Δ <= disk_times_delta_ms <= max(that Δ, DISK_SYNCS * DISK_SYNC_MAX_MS).
 */
#ifndef KALPIS_ENGINE_DISK_TIMES_H
#define KALPIS_ENGINE_DISK_TIMES_H

#include "common/base/limits.h"
#include "crypto/status.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
	DISK_REPORT_KIND = 10, /* the first byte of the message, after those of consensus/wire.h */
	DISK_REPORT_BYTES = 3,
	DISK_SYNCS = 4, /* that a node may need between hearing a message and answering it */
	DISK_SYNC_MAX_MS = 2000,
	DISK_SAMPLES = 8
};

/* The caller sets the first five members, and zeroes the rest. */
struct disk_times {
	uint8_t nodes, quorum, self;
	uint32_t delta_ms;   /* as configured */
	uint32_t silence_ms; /* how long a peer's message counts */

	uint16_t sample_ms[DISK_SAMPLES];
	uint64_t sample_count;
	uint64_t report_due_ms;
	struct disk_peer {
		uint64_t present_until_ms;
		uint64_t slow_until_ms;
		uint16_t sync_ms;
	} peer[LIMIT_TRUSTEES];
};

/* A sync of this node's log took this long. */
void disk_times_measure(struct disk_times *d, uint64_t took_ms);
/* A message of any kind has come from this peer. */
void disk_times_note_peer(struct disk_times *d, uint8_t peer, uint64_t now_ms);
/* Reads a peer's report.  Returns ST_ROLE or ST_FORMAT, and changes nothing, if it is invalid. */
MUST_USE enum status disk_times_read_report(struct disk_times *d, uint8_t peer,
                                            const uint8_t *bytes, size_t len, uint64_t now_ms);
/* Writes this node's report and returns true if one is due.  A fast disk is never reported. */
bool disk_times_write_report(struct disk_times *d, uint8_t out[static DISK_REPORT_BYTES],
                             uint64_t now_ms);
uint32_t disk_times_delta_ms(const struct disk_times *d, uint64_t now_ms);

#endif
