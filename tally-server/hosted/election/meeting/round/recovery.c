/*
 * recovery.c: stops nodes that an earlier run left behind, and restarts those of a round.
 */
#include "tally-server/hosted/election/meeting/round/recovery.h"

#include "common/base/clock.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/round/round.h"

#include <signal.h>
#include <string.h>
#include <unistd.h>

enum { STOP_MS = 10000, POLL_MS = 100 };

/* Stops a node that an earlier run of the meeting left behind in this folder. */
static void stop_old(const struct dir *work, unsigned int i)
{
	uint64_t begun = clock_mono_ms();
	char where[LIMIT_PATH_BYTES];
	const long pid = (long)dir_number(work, layout_name(NODE_PID, i).text);
	ssize_t at;

	while (pid > 1 && clock_mono_ms() - begun < STOP_MS) {
		at = readlink(FORMAT("/proc/%ld/cwd", pid), where, sizeof(where) - 1);
		where[at > 0 ? at : 0] = '\0';
		if (strcmp(where, work->path) != 0 || kill((pid_t)pid, SIGKILL) != 0)
			return;
		(void)usleep(POLL_MS * 1000);
	}
}

static enum status await_start(const struct meeting *h, struct fault *fault)
{
	uint64_t begun = clock_mono_ms();
	char phase[NODES_VALUE];

	do {
		(void)usleep(POLL_MS * 1000);
		nodes_status(&h->dir.work, "phase", phase);
	} while (phase[0] == '\0' && clock_mono_ms() - begun < (uint64_t)3 * STOP_MS &&
	         !chair_view()->wants_to_abandon(clock_mono_ms() - begun));
	if (phase[0] != '\0')
		return ST_OK;
	(void)fault_set(fault, ST_TIMEOUT, "the servers of this laptop do not start again");
	return nodes_explain(&h->dir.work, 0, fault);
}

/* Covers the current round, and the folders of later rounds whose opening was interrupted. */
void meeting_stop_stale_nodes(const struct meeting *h)
{
	struct election_dir dir;
	struct dir work;

	for (unsigned int round = h->round; round <= MEETING_ROUNDS; round++) {
		meeting_locate(&dir, h, round);
		if (dir_open(&work, dir.work.path, NULL) != ST_OK)
			break;
		for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
			stop_old(&work, i);
		if (h->is_single)
			break;
	}
}

enum status meeting_start_nodes(struct meeting *h, struct fault *fault)
{
	enum status st;

	meeting_locate(&h->dir, h, h->round);
	meeting_attach_conductor(h);
	st = conductor_start_nodes(h->conductor, fault);
	return st == ST_OK || st == ST_AGAIN ? await_start(h, fault) : st;
}

enum status meeting_restart_stopped_nodes(struct meeting *h, struct fault *fault)
{
	const enum status st = conductor_start_nodes(h->conductor, fault);

	return st == ST_AGAIN ? await_start(h, fault) : st;
}
