/*
 * arrivals.h: the archives and tails (archive_tail.h) that reach the service from other hosts and
 * from this computer's own programs.
 *
 * Invariant: a tail is appended only if it continues the member's chain and verifies.  Any other
 * one with new blocks becomes a whole archive, which the workspace judges like any other.
 */
#ifndef KALPIS_JOIN_ARRIVALS_H
#define KALPIS_JOIN_ARRIVALS_H

#include "common/transport/network/member_files.h"

/* The hosts' slots come first. */
enum {
	ARRIVAL_OF_NODE = SLOT_HOSTS + PROGRAM_SERVER,
	ARRIVAL_SOURCES = SLOT_HOSTS + MEMBER_PROGRAMS
};

struct arrivals {
	uint64_t height[ARRIVAL_SOURCES]; /* that a whole archive claims; 0 if none came */
	bool is_refused[ARRIVAL_SOURCES];
};

/* Appends the tails that verify, and moves whole archives to f->archives.  Call it after
 * member_files_transport.  It fails only if the member's archive cannot be written. */
MUST_USE enum status arrivals_take(struct arrivals *out, const struct member_files *f);
/* Refuses the whole archives that are longer than the chain that the workspace has chosen. */
void arrivals_judge(struct arrivals *a, const struct workspace *d);

#endif
