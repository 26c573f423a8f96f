/*
 * result.c: saves the result folder in a child of the service (result.h).
 */
#include "tally-server/join/service/result.h"

#include "common/base/clock.h"
#include "tally-server/join/result_folder.h"

#include <signal.h>
#include <sys/resource.h>
#include <unistd.h>

enum {
	SIGNATURES_MS = 10000, /* the nodes' signatures follow a result, and would renew it at once */
	RETRY_MS = 60000,
	NICENESS = 10 /* the screens of this computer come first */
};

static _Noreturn void save(const struct snapshot *s)
{
	struct fault fault = { 0 };

	closefrom(STDERR_FILENO + 1); /* the service's lock must end with the service */
	(void)setpriority(PRIO_PROCESS, 0, NICENESS);
	_exit(result_folder_save(s, &fault) != ST_OK);
}

uint64_t service_tend_result(const struct snapshot *s)
{
	static uint64_t size, next_ms;
	static pid_t child;
	const uint64_t now_ms = clock_mono_ms();
	char path[LIMIT_PATH_BYTES];

	if (!result_folder_is_due(s))
		return UINT64_MAX;
	if (size != s->workspace.chain.size) {
		size = s->workspace.chain.size;
		next_ms = now_ms + (s->workspace.audit.verdict == AUDIT_GOOD ? 0 : SIGNATURES_MS);
	}
	if (child > 0 && kill(child, 0) == 0) /* its end wakes the service */
		return now_ms + RETRY_MS;
	child = 0;
	if (now_ms < next_ms)
		return next_ms;
	if (!result_folder_is_current(path, s) && (child = fork()) == 0)
		save(s);
	return next_ms = now_ms + RETRY_MS;
}
