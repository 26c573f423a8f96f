/*
 * result.c: saves the result folder in a child of the service, so that it holds nothing up
 * (service_impl.h).
 */
#include "tally-server/join/service/service_impl.h"

#include "common/base/clock.h"
#include "tally-server/join/result_folder.h"

#include <signal.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

enum {
	SIGNATURES_MS = 10000, /* the nodes' signatures follow a result, and would renew it at once */
	TWIN_MS = 2000,        /* the trustee on an organiser's computer also needs the public page */
	RETRY_MS = 60000,
	NICENESS = 10 /* the screens of this computer come first */
};

static _Noreturn void save(const struct snapshot *s)
{
	struct fault fault = { 0 };

	closefrom(STDERR_FILENO + 1); /* the service's lock must end with the service */
	(void)setpriority(PRIO_PROCESS, 0, NICENESS);
	_exit(result_folder_save(s, &fault) == ST_OK ? 0 : 1);
}

void service_save_result(const struct snapshot *s)
{
	if (result_folder_is_due(s) && fork() == 0)
		save(s);
}

uint64_t service_tend_result(const struct snapshot *s)
{
	static uint64_t size, next_ms;
	static pid_t child;
	static bool has_tried; /* for this size */
	static bool was_awaited;
	const uint64_t now_ms = clock_mono_ms();
	char path[LIMIT_PATH_BYTES];
	bool is_awaited;

	if (!result_folder_is_due(s))
		return UINT64_MAX;
	is_awaited = result_folder_is_awaited(s);
	if (size != s->workspace.chain.size || (is_awaited && !was_awaited)) {
		size = s->workspace.chain.size;
		has_tried = false;
		next_ms = now_ms + (s->workspace.audit.verdict == AUDIT_GOOD ? 0 : SIGNATURES_MS);
		if (s->member->slot == SLOT_ORGANISER && people_officer_trustee(&s->workspace.people) != 0)
			next_ms += TWIN_MS;
	}
	was_awaited = is_awaited;
	if (child > 0 && kill(child, 0) == 0) /* its end wakes the service */
		return now_ms + RETRY_MS;
	child = 0;
	if (now_ms < next_ms)
		return next_ms;
	if ((!has_tried || is_awaited || !result_folder_is_current(path, s)) && (child = fork()) == 0)
		save(s);
	has_tried = true;
	return next_ms = now_ms + RETRY_MS;
}
