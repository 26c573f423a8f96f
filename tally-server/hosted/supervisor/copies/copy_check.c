/*
 * copy_check.c: asks both witnesses, releases the counts that wait for that, and mails the operator
 * when this copy stops.
 */
#include "tally-server/hosted/supervisor/copies/copy_check.h"

#include "common/base/clock.h"
#include "common/base/idle.h"
#include "tally-server/hosted/supervisor/child.h"
#include "tally-server/hosted/supervisor/clock_guard.h"
#include "tally-server/hosted/supervisor/copies/challenge.h"
#include "tally-server/hosted/supervisor/copies/count_hold.h"
#include "tally-server/hosted/supervisor/copies/destination.h"
#include "tally-server/hosted/supervisor/copies/stale.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/operator/backups.h"
#include "tally-server/hosted/supervisor/operator/notice.h"
#include "tally-server/hosted/supervisor/operator/questions.h"
#include "tally-server/hosted/supervisor/services.h"

#include <ctype.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

enum { STARTING_MS = 90000, RETRY_MS = 10000, IDLE_MIN = 60, NONCES = 16384 };

/* This is in shared memory, so that it works on a full disk and no copy of the disk has it. */
static struct {
	uint64_t started_ms;
	atomic_bool has_checked;
	atomic_bool must_stop;            /* this copy is stale, but that could not be saved */
	atomic_bool has_reached;          /* the destination has answered since the start */
	char nonce[CHALLENGE_NONCE_TEXT]; /* of this copy's last challenge */
	_Atomic uint64_t nonces, used[NONCES];   /* a ring of the prefixes of earlier ones */
} *shared;

struct checker {
	uint64_t checked_min, checked_ms, mailed_min;
	size_t running;
	struct {
		uint64_t id;
		bool is_waiting;              /* for its count */
	} election[SERVICES_MAX];
	bool has_waiting;
};

enum status copy_check_open(struct fault *fault)
{
	shared = mmap(NULL, sizeof(*shared), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (shared == MAP_FAILED)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	shared->started_ms = clock_mono_ms();
	return ST_OK;
}

static bool has_just_started(void)
{
	return clock_mono_ms() < shared->started_ms + STARTING_MS;
}

/* has_checked is read first, because a check sets it after it has saved its verdict. */
enum copy_check_state copy_check_state(const struct dir *home)
{
	const bool is_starting = !shared->has_checked && has_just_started();

	if (shared->must_stop || stale_is_set(home))
		return COPY_CHECK_STOPPED;
	return is_starting ? COPY_CHECK_STARTING : COPY_CHECK_RUNNING;
}

/* Records a nonce, and returns false if it has been sent or answered before. A copy that answered
 * its own challenge would stop, so that must not depend on the ring. */
static bool use_nonce(const char *nonce)
{
	const uint64_t prefix = strtoull(FORMAT("%.16s", nonce), NULL, 16);

	for (size_t i = 0; i < NONCES; i++)
		if (shared->used[i] == prefix)
			return false;
	shared->used[shared->nonces++ % NONCES] = prefix;
	return strcmp(nonce, shared->nonce) != 0;
}

json_t *copy_check_answer(const struct settings *s, const json_t *query)
{
	const enum copy_check_state state = copy_check_state(&s->home);

	return state == COPY_CHECK_STOPPED ? NULL :
	       challenge_answer(s, query, use_nonce, state == COPY_CHECK_STARTING);
}

/* --- checking --------------------------------------------------------------------------------- */

/* A restored server takes the destination over before it takes a ballot. */
static void claim_if_restored(const struct settings *s)
{
	struct fault ignored;
	struct lineage l;
	struct parts p;
	int lock;

	lineage_read(&l, s);
	lineage_wipe(&l);
	if (l.restored.text[0] == '\0' || parts_open(&p, &s->home, s->backup_key, NULL) != ST_OK ||
	    parts_lock(&p, &lock, NULL) != ST_OK)
		return;
	(void)!destination_claim(s, "", &ignored);   /* or with the first backup */
	file_unlock(lock);
}

static bool has_destination(const struct settings *s)
{
	return s->backup[0] != '\0' && s->has_backup_key;
}

/* A new server with another's settings is no copy of it. Its first backup reports the conflict. */
static struct decision_evidence ask_witnesses(const struct settings *s)
{
	struct decision_evidence e;
	struct lineage_mark other;
	struct fault ignored;
	bool has_answer = false;

	(void)!lineage_create(s, NULL);   /* or at the next check */
	e = challenge_ask(&other, shared->nonce, s);
	(void)use_nonce(shared->nonce);   /* the request may have gone elsewhere */
	if (decision_take(&e).must_stop && !stale_is_set(&s->home)) {
		(void)!stale_set(s, STALE_ADDRESS, &other, NULL);   /* must_stop covers a failure */
	} else if (!stale_is_set(&s->home) && has_destination(s) &&
	           (backups_have_begun(&s->home) || questions_has_elections(&s->home))) {
		has_answer = destination_check(&other, s, &ignored) == ST_OK;
		if (!lineage_knows(s, &other))
			e.destination = DECISION_NEWER;
	}
	shared->must_stop = decision_take(&e).must_stop && !stale_is_set(&s->home);
	if (has_answer) {
		shared->has_reached = true;
		claim_if_restored(s);
	}
	return e;
}

/* The backup records the end of voting at the destination, where any other copy will find it. A
 * restore may remove that end meanwhile. */
static void update_counts(const struct checker *c, const struct settings *s,
                          struct decision_evidence e)
{
	struct fault ignored;

	if (c->has_waiting && has_destination(s) && shared->has_reached)
		(void)!backups_make(s, BACKUPS_ROUTINE, &ignored); /* the monitor reports a failure */
	if (has_destination(s) && !shared->has_reached)
		e.destination = DECISION_SILENT;
	for (size_t i = 0; i < c->running && copy_check_state(&s->home) == COPY_CHECK_RUNNING; i++)
		count_hold_update(s, c->election[i].id, c->election[i].is_waiting &&
		                  count_hold_is_waiting(&s->home, c->election[i].id), e);
}

/* Returns true if one of the running elections needs a check now. */
static bool find_counts(struct checker *c, const struct dir *home)
{
	const bool has_right_time = clock_guard_check() == 0;
	struct file_names names;
	bool is_due = false;

	c->running = 0;
	c->has_waiting = false;
	if (dir_list(home, FOLDERS_RUNNING, &names, PARTS_MAX) != ST_OK)
		return false;
	for (size_t i = 0; i < names.count && c->running < SERVICES_MAX; i++) {
		const uint64_t id = strtoull(names.name[i], NULL, 10);

		if (id == 0)
			continue;
		c->election[c->running].id = id;
		c->election[c->running].is_waiting = has_right_time && count_hold_is_waiting(home, id);
		c->has_waiting = c->election[c->running++].is_waiting || c->has_waiting;
		is_due = is_due || (has_right_time && count_hold_is_due(home, id));
	}
	file_names_free(&names);
	return is_due;
}

/* The time of day is used, because it jumps when a snapshot with memory is resumed. */
static bool is_check_due(const struct checker *c)
{
	const uint64_t every_min = c->running > 0 || shared->must_stop ? 1 : IDLE_MIN;

	return !shared->has_checked || clock_unix_min() - c->checked_min >= every_min ||
	       (!shared->has_reached && has_just_started() && c->checked_ms != 0 &&
	        clock_mono_ms() >= c->checked_ms + RETRY_MS);
}

/* The start is recorded before the first check, and so before any backup runs. */
static void check(struct checker *c, const struct settings *s)
{
	struct decision_evidence e;

	c->checked_min = clock_unix_min();
	if (!shared->has_checked)
		(void)!dir_mark(&s->home, NULL, PARTS_WORK "/" DESTINATION_RESTARTED);
	e = ask_witnesses(s);
	c->checked_ms = has_destination(s) ? clock_mono_ms() : 0;
	shared->has_checked = true;
	update_counts(c, s, e);
}

/* --- the process ------------------------------------------------------------------------------ */

static bool is_mail_due(const struct checker *c, const struct dir *home)
{
	return c->mailed_min != clock_unix_min() && !dir_has(home, STALE_TOLD) &&
	       stale_read(home).cause <= STALE_ADDRESS;
}

static void mail_operator(struct checker *c, const struct settings *s)
{
	char text[sizeof(struct fault) + 8];
	struct fault message;

	c->mailed_min = clock_unix_min();
	if (stale_check(&s->home, &message) == ST_OK)
		return;
	(void)snprintf(text, sizeof(text), "%s.\n\n%s\n\n%s", message.what, message.why, message.next);
	text[0] = (char)toupper((unsigned char)text[0]);
	if (notice_send_to(s, s->contact, FORMAT("%s: %s", talk_word("The election server needs you"),
	                                         s->domain), text, NULL) == ST_OK &&
	    dir_mark(&s->home, NULL, STALE_TOLD) == ST_OK)
		c->mailed_min = 0;
}

pid_t copy_check_start(const struct dir *home)
{
	static struct checker c;
	static struct settings s;
	const pid_t pid = fork();

	if (pid != 0)
		return pid < 0 ? 0 : pid;
	(void)child_detach(-1);
	fault_speak(talk_word);
	(void)idle_open();
	for (;; (void)idle_wait(RETRY_MS)) {
		const bool is_stale = stale_is_set(home);
		struct fault ignored;

		(void)clock_guard_check();   /* it must follow the clock */
		if (is_stale ? !is_mail_due(&c, home) : !find_counts(&c, home) && !is_check_due(&c))
			continue;
		if (settings_read(&s, home->path, &ignored) == ST_OK)   /* the monitor reports a failure */
			(is_stale ? mail_operator : check)(&c, &s);
		settings_release(&s);
	}
}
