/*
 * usernames.c: starts `kalpis-signin lookup`, and remembers the pauses that it reports.
 *
 * The lookup gets the client's secret and no election's files. Each upload, decision or order
 * allows it eight seconds. It makes one request at a time, at most 860 a minute, and pauses as
 * GitHub's headers say, or for a minute after a failure; repeated refusals double the pause, up to
 * an hour. The answers stay in the sign-in folder's `usernames` until the opening, and a new upload
 * reuses found accounts for a day.
 */
#include "tally-server/hosted/supervisor/signin/usernames.h"

#include "common/base/clock.h"
#include "tally-server/hosted/election/accounts/code_store.h"
#include "tally-server/hosted/signin/worker.h"
#include "tally-server/hosted/supervisor/child.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/signin/providers.h"

#include <unistd.h>

/* For one provider: `until`, in Unix time, the `outcome` that caused the pause, and `refused_s`,
 * its length if GitHub refused the first request as one too many. */
#define PAUSE_FILE FOLDERS_PRIVATE "/lookup-pause-%s"

enum { WORKER_MS = 3 * WORKER_BATCH_MS, BUSY_S = 10 };

static json_t *run_worker(json_t *provider, json_t *names)
{
	struct envelope answer = { 0 }, request = {
		.head = json_pack("{sO sO}", "provider", provider, "usernames", names)
	};
	const enum status st = child_ask(&answer, &request, (struct child){
		.argv = ARGV("kalpis-signin", "lookup"), .write = ARGV(NULL), .read = ARGV(NULL),
		.has_tcp = true
	}, clock_mono_ms() + WORKER_MS);
	json_t *result = st == ST_OK ? json_incref(answer.head) :
	                 json_pack("{ss si}", "outcome", "provider-down", "wait_s", BUSY_S);

	envelope_free(&request);
	envelope_free(&answer);
	return result;
}

/* GitHub may ban an app that keeps asking, and wants each pause to be longer than the last. */
static void save_pause(const struct dir *home, const char *file, json_t *result, uint64_t refused_s)
{
	const bool is_refused = json_text(result, "outcome")[0] == '\0' &&
	                        json_object_size(json_object_get(result, "accounts")) == 0;
	uint64_t wait_s = json_uint(result, "wait_s");
	json_t *pause;

	if (is_refused && wait_s < 2 * refused_s)
		wait_s = 2 * refused_s < WORKER_WAIT_MAX_S ? 2 * refused_s : WORKER_WAIT_MAX_S;
	json_put_number(result, "wait_s", wait_s);
	pause = json_pack("{sI ss sI}", "until", (json_int_t)clock_unix_s() + (json_int_t)wait_s,
	                  "outcome", json_text(result, "outcome"), "refused_s",
	                  is_refused ? (json_int_t)wait_s : 0);
	(void)!json_save(home, file, pause, NULL);   /* otherwise GitHub reports it again */
	json_decref(pause);
}

static json_t *run_unless_paused(const struct dir *home, const char *file, json_t *provider,
                                 json_t *names)
{
	json_t *pause = json_read(home, file), *result;
	uint64_t wait_s = json_uint(pause, "until") - clock_unix_s();   /* wraps if it is over */

	if (wait_s > 0 && wait_s <= WORKER_WAIT_MAX_S) {
		json_put_number(pause, "wait_s", wait_s);
		return pause;
	}
	result = run_worker(provider, names);
	if (json_uint(result, "wait_s") > 0)
		save_pause(home, file, result, json_uint(pause, "refused_s"));
	else
		(void)dir_remove(home, file);
	json_decref(pause);
	return result;
}

json_t *usernames_look_up(const struct call *c)
{
	const struct dir *home = &c->settings.home;
	const struct dir folder = folders_of(home, FOLDERS_ELECTIONS, c->election.id);
	json_t *names = json_object_get(c->response.head, "usernames"), *provider, *result = NULL;
	char name[PROVIDERS_NAME_MAX + 2];

	if (json_array_size(names) == 0 || !dir_get(&folder, name, sizeof(name), LAYOUT_WORK "/"
	                                            CODE_STORE_FOLDER "/" CODE_STORE_PROVIDER))
		return NULL;
	provider = providers_load(&c->settings, name);
	if (providers_is_github(provider)) {
		const char *file = FORMAT(PAUSE_FILE, name);
		const int lock = records_lock_slot(home, file, 1);

		result = lock < 0 ? json_pack("{si}", "wait_s", BUSY_S) :
		                    run_unless_paused(home, file, provider, names);
		if (lock >= 0)
			(void)close(lock);
	}
	json_decref(provider);
	return result;
}
