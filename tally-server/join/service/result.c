/*
 * result.c: saves the result folder in a child of the service (result.h).
 */
#include "tally-server/join/service/result.h"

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
	FILES_MAX = 1 << 16,
	NICENESS = 10 /* the screens of this computer come first */
};

/* Release 0.9.0 published the result among the organiser's documents too, where scripts may look
 * for it.  The archive there is her program's own copy.  Nothing else needs the links. */
static void link_into_documents(const struct snapshot *s)
{
	const struct member_path old = member_path(s->member, MEMBER_DOCUMENTS "/" RESULT_FOLDER_NAME);
	char folder[LIMIT_PATH_BYTES], from[LIMIT_PATH_BYTES], to[LIMIT_PATH_BYTES];
	struct file_names names = { .count = 0 };

	if (s->member->slot != SLOT_ORGANISER || !result_folder_is_current(folder, s) ||
	    member_make_folder(old.text) != ST_OK || file_list(&names, folder, FILES_MAX) != ST_OK)
		return;
	for (size_t i = 0; i < names.count; i++) {
		if (names.name[i][0] == '.' || strcmp(names.name[i], "election.kalpis") == 0 ||
		    file_join(from, sizeof(from), folder, names.name[i]) != ST_OK ||
		    file_join(to, sizeof(to), old.text, names.name[i]) != ST_OK)
			continue;
		(void)unlink(to);
		(void)!symlink(from, to);
	}
	file_names_free(&names);
}

static _Noreturn void save(const struct snapshot *s)
{
	struct fault fault = { 0 };

	closefrom(STDERR_FILENO + 1); /* the service's lock must end with the service */
	(void)setpriority(PRIO_PROCESS, 0, NICENESS);
	if (result_folder_save(s, &fault) != ST_OK)
		_exit(1);
	link_into_documents(s);
	_exit(0);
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
