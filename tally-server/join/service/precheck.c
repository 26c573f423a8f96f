/*
 * precheck.c: during the vote, has the programs that will need the archive at the count verify it
 * (service_impl.h).  Each has a verification cache of its own, so little is left for the close.
 */
#include "tally-server/join/service/service_impl.h"

#include "common/base/subprocess.h"
#include "common/desk/kept_chain.h"

#include <signal.h>
#include <sys/wait.h>

enum program { ROLE_PROGRAM, PUBLISHER, PROGRAMS };

/* Each run reads the whole archive, so it waits for a little more growth than the cache needs. */
static bool has_grown(uint64_t size, uint64_t checked, uint64_t least)
{
	return size >= checked + checked / (AUDIT_CACHE_SHARE - 2) + least;
}

/* After a failure, the program verifies more at the close. */
static void start(pid_t *child, const char *const *argv)
{
	(void)!subprocess_start(child, &(struct subprocess){
									   .argv = argv,
									   .is_sibling = true,
									   .input = SUBPROCESS_NULL,
									   .output = SUBPROCESS_NULL,
									   .orphan_signal = SIGKILL,
									   .group = SUBPROCESS_OWN_GROUP,
								   });
}

void service_precheck(const struct snapshot *s)
{
	static uint64_t checked[PROGRAMS]; /* the archive's size at the last run */
	static pid_t child;
	const struct workspace *d = &s->workspace;
	const unsigned int slot = s->member->slot;
	const struct member_path archive = member_path(s->member, MEMBER_ARCHIVE);

	if (slot >= SLOT_HOSTS || !s->has_workspace || !d->has_chain ||
	    d->params->phase != PHASE_OPEN || (child != 0 && waitpid(child, NULL, WNOHANG) == 0))
		return;
	child = 0;
	if ((slot == SLOT_ORGANISER || slot_is_trustee(slot)) &&
	    has_grown(d->chain.size, checked[ROLE_PROGRAM], 2 * (uint64_t)KEPT_CACHE_BYTES)) {
		checked[ROLE_PROGRAM] = d->chain.size;
		start(&child, ARGV(slot == SLOT_ORGANISER ? "tally-officer" : "tally-trustee", "precheck",
		                   archive.text));
	} else if (has_grown(d->chain.size, checked[PUBLISHER], AUDIT_MEMORY_LEAST)) {
		checked[PUBLISHER] = d->chain.size;
		start(&child, ARGV("voter-observer", "verify", archive.text, "--jobs", "1"));
	}
}
