/*
 * service.c: the loop that conducts an online election: see online.h.
 */
#include "tally-server/host/online/online.h"

#include "common/base/clock.h"
#include "common/words/words.h"
#include "tally-server/host/online/codes.h"
#include "tally-server/host/online/notices.h"
#include "tally-server/host/online/objections.h"
#include "tally-server/host/online/papers.h"
#include "tally-server/host/online/setup.h"

#include <signal.h>
#include <string.h>
#include <sys/statvfs.h>
#include <sys/timex.h>
#include <sys/wait.h>
#include <unistd.h>

enum { PAUSE_US = 1000000, REHEARSAL_PAUSE_US = 150000, TELL_AFTER_MIN = 10 };
enum { FREE_BYTES_MIN = 200 << 20, CLOCK_WAIT_MS = 180000 };

static volatile sig_atomic_t must_stop;

static void on_signal(int number)
{
	(void)number;
	must_stop = 1;
}

/* The installed service leaves the gateway to a unit of its own, which runs as another user. */
static enum status step_gateway(struct online *o, struct fault *fault)
{
	const bool has_ended = o->gateway > 0 && waitpid(o->gateway, NULL, WNOHANG) != 0;
	enum status st = web_configure(o, fault);

	if (has_ended)
		o->gateway = 0;
	if (st != ST_OK || o->is_system || o->gateway > 0)
		return st;
	o->gateway = program_start(&o->dir.home, "gateway.log",
	                           ARGV("voter-gateway", "--config", "gateway/gateway.ini"));
	if (!has_ended)
		return ST_OK;
	(void)fault_set(fault, ST_IO, "the gateway stopped, and is being started again");
	return program_explain(&o->dir.home, "gateway.log", "voter-gateway", 0, fault);
}

enum status step_disk(struct online *o, struct fault *fault)
{
	struct statvfs disk;

	if (statvfs(o->dir.work.path, &disk) != 0 ||
	    (uint64_t)disk.f_bavail * disk.f_frsize >= FREE_BYTES_MIN)
		return ST_OK;
	(void)fault_set(fault, ST_IO, "the server's disk is almost full");
	fault_next(fault, "Free at least 200 MB, but delete none of the election's files.");
	return ST_IO;
}

/* The organiser's commands create the file `ordered` when they change something. */
static enum status step_ordered(struct online *o, struct fault *fault)
{
	(void)fault;
	if (dir_remove(&o->dir.work, "ordered"))
		o->needs_backup = true;
	return ST_OK;
}

/* Mails the organiser only if a problem lasts, because most are transient, such as nodes that are
 * still starting. */
static enum status step_problem(struct online *o, struct fault *fault)
{
	const unsigned long long now = clock_unix_min(), since = o->problem_since;
	char text[ONLINE_TEXT];

	if (since == 0 || now < since + TELL_AFTER_MIN)
		return ST_OK;
	(void)snprintf(text, sizeof(text), words_in(o->language, "The election server needs you: %s\n"
	               "%s\n\nOn the server, run: kalpis online"), o->problem.what, o->problem.next);
	if (outbox_tell_organiser(o, host_name("problem-%llu-%llu", since, (now - since) / DAY_MIN),
	                          text, fault) == ST_OK)
		return ST_OK;
	o->problem_since = now + DAY_MIN;   /* it cannot be queued: send it directly, once a day */
	return outbox_alarm(o, text, fault);
}

/* A step that fails does not hold up the others: each checks what it needs.  The backup comes
 * before the mail, so that codes which were sent can be restored. */
static void take_steps(struct online *o)
{
	static online_step *const STEPS[] = {
		step_disk, step_answers, step_ordered, step_page, step_conduct, step_propose, step_gateway,
		step_codes, step_restored, step_changes, step_remind, step_result, step_objections,
		step_summon, step_problem, step_status, step_backup, step_send, step_delete
	};
	struct fault first = { 0 };

	for (size_t i = 0; i < sizeof(STEPS) / sizeof(STEPS[0]) && must_stop == 0; i++) {
		struct fault fault = { 0 };
		enum status st = STEPS[i](o, &fault);

		if (st != ST_OK && first.st == ST_OK) {
			first = fault;
			first.st = st;
		}
	}
	if (first.st != ST_OK && strcmp(first.what, o->problem.what) != 0 && !host_opt.rehearse)
		(void)fprintf(stderr, "kalpis-host: %s\n", first.what);
	o->problem = first;
	if (first.st == ST_OK)
		o->problem_since = 0;
	else if (o->problem_since == 0)
		o->problem_since = clock_unix_min();
}

void service_stop_nodes(struct online *o)
{
	conductor_stop(&o->conductor);
}

/* A wrong clock could open or close the polls, which cannot be undone.  The wait is limited to the
 * first minutes after a boot, because some servers never synchronise their clock. */
static bool must_wait_for_clock(const struct online *o)
{
	struct timex state = { .modes = 0 };

	return o->is_system && clock_mono_ms() < CLOCK_WAIT_MS && adjtimex(&state) == TIME_ERROR;
}

/* Before the start, the dialogue may hold the lock for hours, so the service does not wait. */
static void tick(struct online *o)
{
	const struct dir *work = &o->dir.work;
	struct fault fault = { 0 };
	enum status st = ST_OK;
	int lock;

	if (must_wait_for_clock(o) ||
	    (dir_has(work, "started") ? home_lock(&o->dir, &lock, &fault) :
	                                file_lock(&lock, dir_path(&o->dir.home, "step.lock").text)) !=
	    ST_OK)
		return;
	answers_load(o);
	if (dir_remove(work, "reopened")) {
		service_stop_nodes(o);
		outbox_stop(o);
	}
	if (!dir_has(work, "started"))
		st = setup_expire(o, &fault);
	else if (dir_has(work, "deleting"))
		st = delete_personal_data(o, &fault);
	else
		take_steps(o);
	if (st != ST_OK)
		(void)fprintf(stderr, "kalpis-host: %s\n", fault.what);
	file_unlock(lock);
}

enum status service_run(struct online *o, online_step *between, struct fault *fault)
{
	const struct sigaction action = { .sa_handler = on_signal, .sa_flags = SA_RESTART };
	int lock;
	enum status st = file_lock(&lock, dir_path(&o->dir.home, "service.lock").text);

	if (st != ST_OK)
		return fault_set(fault, st, "the service is already running");
	(void)sigaction(SIGTERM, &action, NULL);
	(void)sigaction(SIGINT, &action, NULL);
	program_end_with_parent(SIGKILL);   /* a backup may have paused the nodes */
	o->needs_backup = true;
	while (st == ST_OK && must_stop == 0) {
		tick(o);
		if (between != NULL && must_stop == 0)
			st = between(o, fault);
		(void)usleep(online_is_rehearsal(o) ? REHEARSAL_PAUSE_US : PAUSE_US);
	}
	if (o->gateway > 0 && kill(o->gateway, SIGTERM) == 0)
		(void)waitpid(o->gateway, NULL, 0);
	service_stop_nodes(o);
	outbox_stop(o);
	file_unlock(lock);
	return st;
}
