/*
 * serve.c: the supervisor's main loop, which forks a process for each API request, keeps the
 * elections' services running and writes the metrics file.
 */
#include "tally-server/hosted/supervisor/serve.h"

#include "common/base/clock.h"
#include "common/base/idle.h"
#include "common/base/log.h"
#include "common/base/notify.h"
#include "common/http/unix_socket.h"
#include "tally-server/hosted/supervisor/api/instance.h"
#include "tally-server/hosted/supervisor/api/routes.h"
#include "tally-server/hosted/supervisor/clock_guard.h"
#include "tally-server/hosted/supervisor/copies/continuity.h"
#include "tally-server/hosted/supervisor/copies/copy_check.h"
#include "tally-server/hosted/supervisor/copies/presence_keeper.h"
#include "tally-server/hosted/supervisor/copies/stale.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/monitor.h"
#include "tally-server/hosted/supervisor/operator/parts.h"
#include "tally-server/hosted/supervisor/services.h"
#include "tally-server/hosted/supervisor/store.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

enum { WORKERS_MAX = 128, WORKER_SECONDS = 400, UPDATE_MS = 1000, METRICS_MS = 15000 };
enum { STOP_MS = 30000, STARTING_MS = 25, CLASSES = 6, FAILED = 5 };
enum { RESTART_MS = 5000 };   /* longer than any pause before a child is started again */

struct supervisor {
	struct services services;
	struct child_slot web, backup, monitor, copy_check;
	enum copy_check_state state;
	uint64_t stopped_ms;          /* when this copy stopped */
	bool has_web;
	int listener, watch;
	unsigned int workers;
	uint64_t requests[CLASSES];   /* by the first digit of the status */
	uint64_t update_ms, metrics_ms, metrics_min;
	uint64_t active_until_ms;     /* until then, it updates every UPDATE_MS */
	uint64_t files_ns;            /* changes with the database and the settings */
	int64_t boot_s;               /* changes when the clock is set */
	struct fault logged;
};

static void accept_request(struct supervisor *s)
{
	const int fd = accept4(s->listener, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
	const pid_t pid = fd < 0 ? -1 : fork();

	if (pid == 0) {
		(void)alarm(WORKER_SECONDS);
		_exit(routes_answer(child_detach(fd), s->services.home, s->services.run));
	}
	s->workers += pid > 0;
	if (fd >= 0)
		(void)close(fd);
}

static void log_exit(const char *event, int how)
{
	LOG_EVENT(LOG_LEVEL_ERROR, event, LOG_NUMBER("wait-status", (uint64_t)how));
}

static void take_exit(struct supervisor *s, pid_t pid, int how)
{
	const int code = WIFEXITED(how) ? WEXITSTATUS(how) : FAILED + ROUTES_CHANGED;
	const uint64_t was_active_until_ms = s->active_until_ms;

	s->active_until_ms = clock_mono_ms() + RESTART_MS;
	if (s->state == COPY_CHECK_STOPPED && (pid == s->backup.pid || pid == s->monitor.pid)) {
		*(pid == s->backup.pid ? &s->backup : &s->monitor) = (struct child_slot){ 0 };
		s->update_ms = 0;
	} else if (pid == s->copy_check.pid) {
		log_exit("copy-check-ended", how);
		child_note_end(&s->copy_check);
	} else if (pid == s->web.pid || pid == s->backup.pid) {
		log_exit(pid == s->web.pid ? "launcher-ended" : "backup-ended", how);
		child_note_end(pid == s->web.pid ? &s->web : &s->backup);
	} else if (pid == s->monitor.pid) {
		log_exit("monitor-ended", how);
		child_note_end(&s->monitor);
	} else if (services_take_exit(&s->services, pid, how)) {
		s->update_ms = 0;
	} else if (s->workers > 0) {
		s->workers--;
		s->requests[code % ROUTES_CHANGED < CLASSES ? code % ROUTES_CHANGED : FAILED]++;
		if (code >= ROUTES_CHANGED)
			s->update_ms = 0;
		else   /* an open console would otherwise cause an update every second */
			s->active_until_ms = was_active_until_ms;
		if (!WIFEXITED(how))
			log_exit("request-crashed", how);
	}
}

static void put_metric(FILE *f, const char *name, const char *type, const char *help)
{
	(void)fprintf(f, "# HELP kalpis_server_%s %s\n# TYPE kalpis_server_%s %s\n", name, help, name,
	              type);
}

static void put_problems(FILE *f, const struct dir *home)
{
	const struct problems list = monitor_summary(home);

	put_metric(f, "problem_since_seconds", "gauge", "When a problem began; 0 if there is none.");
	for (enum problem_kind k = 0; k < PROBLEM_KINDS; k++)
		if (list.of[k].since != 0 ||   /* reading bounces and listing names are optional */
		    (k != PROBLEM_BOUNCES && k != PROBLEM_MAIL_DOMAIN && k != PROBLEM_NAMES))
			(void)fprintf(f, "kalpis_server_problem_since_seconds{code=\"%s\",actor=\"%s\"} %llu\n",
			              problem_name(k), problem_actor(k), 60ULL * list.of[k].since);
}

static enum status write_metrics(const struct supervisor *s, const struct dir *folder,
                                 uint64_t running, uint64_t failing, struct fault *fault)
{
	const struct {
		const char *name, *type, *help;
		uint64_t value;
	} all[] = {
		{ "time_seconds", "gauge", "When this file was written.", clock_unix_s() },
		{ "services_running", "gauge", "Elections whose service is running.", running },
		{ "services_failing", "gauge", "Elections whose processes keep ending.", failing },
		{ "service_failures_total", "counter", "Services that ended with an error.",
		  s->services.restarts },
		{ "backup_time_seconds", "gauge", "When the last complete backup was made.",
		  60 * dir_number(s->services.home, PARTS_WORK "/" PARTS_SAVED) },
		{ "requests_active", "gauge", "Requests that are being answered.", s->workers },
	};
	struct draft d;
	const enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	for (size_t i = 0; i < sizeof(all) / sizeof(all[0]); i++) {
		put_metric(d.f, all[i].name, all[i].type, all[i].help);
		(void)fprintf(d.f, "kalpis_server_%s %llu\n", all[i].name,
		              (unsigned long long)all[i].value);
	}
	put_metric(d.f, "requests_total", "counter", "Requests, by their status.");
	for (unsigned int i = 2; i < CLASSES; i++)
		(void)fprintf(d.f, "kalpis_server_requests_total{status=\"%uxx\"} %llu\n", i,
		              (unsigned long long)s->requests[i]);
	put_problems(d.f, s->services.home);
	return draft_save(&d, folder, FOLDERS_METRICS, FILE_PUBLIC, fault);
}

static enum status report(struct supervisor *s, struct fault *fault)
{
	const char *runtime = getenv("RUNTIME_DIRECTORY");   /* from systemd; everybody can read it */
	char ids[SERVICES_FAILING_BYTES];
	uint64_t running, failing;
	struct dir shared;
	enum status st = ST_OK;

	services_count(&s->services, &running, &failing, ids);
	if (failing == 0)
		(void)dir_remove(s->services.home, FOLDERS_FAILING);
	else
		st = dir_put(s->services.home, fault, FOLDERS_FAILING, "%s", ids);
	if (clock_mono_ms() < s->metrics_ms && clock_unix_min() == s->metrics_min)
		return st;
	s->metrics_ms = clock_mono_ms() + METRICS_MS;
	s->metrics_min = clock_unix_min();
	if (runtime != NULL && (st = dir_open(&shared, runtime, fault)) == ST_OK)
		st = write_metrics(s, &shared, running, failing, fault);
	return st != ST_OK ? st : write_metrics(s, s->services.home, running, failing, fault);
}

/* Starts the launcher of the web processes, the checks and the backups. None is confined:
 * they need the folders of all elections, and no client can connect to them. */
static void start_helpers(struct supervisor *s)
{
	const char *home = s->services.home->path;

	if (s->has_web && child_is_due(&s->web))
		child_begin(&s->web, child_start(&(struct child){
			.argv = ARGV("kalpis-server", "web", "--home", home, "--run", s->services.run->path),
		}));
	if (child_is_due(&s->copy_check))
		child_begin(&s->copy_check, copy_check_start(s->services.home));
	if (s->state != COPY_CHECK_RUNNING)
		return;
	if (child_is_due(&s->monitor))
		child_begin(&s->monitor, monitor_start(s->services.home));
	if (s->services.has_backup && clock_guard_check() == 0 && child_is_due(&s->backup))
		child_begin(&s->backup, child_start(&(struct child){
			.argv = ARGV("kalpis-server", "backup", "--home", home, "--watch"),
			.needs_right_time = true }));
}

/* Stops all work of a stale copy. Without the monitor, this is the only problem that is listed. */
static enum status halt(struct supervisor *s, struct fault *fault)
{
	const struct dir *home = s->services.home, running = dir_child(home, FOLDERS_RUNNING);
	const bool is_idle = services_halt(&s->services, clock_mono_ms() >= s->stopped_ms + STOP_MS) &&
	                     s->backup.pid == 0 && s->monitor.pid == 0;
	struct problems list = { 0 };
	enum status st;

	child_stop(&s->backup);
	child_stop(&s->monitor);
	if (dir_has(home, STALE_IDLE))
		return ST_OK;
	list.of[PROBLEM_STOPPED].since = stale_read(home).since_min;
	problems_save(&list, &running);
	st = stale_publish(home, fault);
	return is_idle && dir_mark(home, fault, STALE_IDLE) != ST_OK ? fault->st : st;
}

static enum status update_services(struct supervisor *s, struct fault *fault)
{
	const enum copy_check_state before = s->state;

	s->state = copy_check_state(s->services.home);
	if (s->state == COPY_CHECK_STOPPED && before != s->state) {
		s->stopped_ms = clock_mono_ms();
		log_fields(LOG_LEVEL_ERROR, "copy-stopped", NULL);
	}
	if (s->state == COPY_CHECK_STOPPED)
		return halt(s, fault);
	if (before == COPY_CHECK_STOPPED) {
		continuity_forget();
		presence_keeper_tick(s->services.home);
		(void)dir_remove(s->services.home, STALE_IDLE);
	}
	return s->state == COPY_CHECK_STARTING || clock_guard_check() != 0 ? ST_OK :
	       services_update(&s->services, fault);
}

/* Updates services and metrics, and logs each new error once. The message of a configuration error
 * is not logged, because it may quote a line of server.ini. */
static void update(struct supervisor *s)
{
	struct fault fault = { 0 };
	struct log_line line;
	enum status st = update_services(s, &fault);
	const enum status reported = report(s, st == ST_OK ? &fault : NULL);

	st = st == ST_OK ? reported : st;
	start_helpers(s);
	if (st != ST_OK && strcmp(fault.what, s->logged.what) != 0) {
		log_begin(&line, LOG_LEVEL_ERROR, "update-failed");
		log_status(&line, st);
		if (st != ST_CONFIG)
			log_text(&line, "what", fault.what);
		log_end(&line);
	}
	s->logged = fault;
	s->update_ms = clock_mono_ms() + UPDATE_MS;
	idle_wake(s->backup.pid);
	idle_wake(s->copy_check.pid);
}

/* Only this process watches all elections and the clock. It wakes the others. */
static bool is_update_due(struct supervisor *s)
{
	const struct dir *home = s->services.home;
	const uint64_t now_ms = clock_mono_ms();
	const uint64_t ns = dir_changed_ns(home, STORE_FILE) + dir_changed_ns(home, SETTINGS_FILE);
	const int64_t boot_s = (int64_t)clock_unix_s() - (int64_t)(now_ms / 1000);

	for (size_t i = 0; llabs(boot_s - s->boot_s) > 1 && i < SERVICES_MAX; i++)
		idle_wake(s->services.entry[i].service.pid);
	if (idle_wait(0) || ns != s->files_ns) {
		idle_wake(s->backup.pid);
		if (s->active_until_ms <= now_ms)
			s->active_until_ms = now_ms + 1;
		if (services_lack_fetcher(&s->services))
			s->update_ms = 0;
	}
	s->files_ns = ns;
	s->boot_s = boot_s;
	return copy_check_state(home) != s->state ||
	       (now_ms >= s->update_ms &&
	        (s->update_ms < s->active_until_ms + UPDATE_MS || s->state != COPY_CHECK_RUNNING ||
	         s->logged.st != ST_OK || now_ms >= s->metrics_ms ||
	         clock_unix_min() != s->metrics_min));
}

static void loop(struct supervisor *s)
{
	const int wake_ups = idle_open();

	while (!child_must_stop(s->watch)) {
		struct pollfd ready[] = { { .fd = s->watch, .events = POLLIN },
		                          { .fd = wake_ups, .events = POLLIN },
		                          { .fd = s->listener, .events = POLLIN } };
		pid_t pid;
		int how;

		(void)continuity_watch();
		while ((pid = child_reap(&how)) != 0)
			take_exit(s, pid, how);
		if (is_update_due(s))
			update(s);
		notify_alive(clock_mono_ms());
		log_flush();
		if (poll(ready, s->workers < WORKERS_MAX ? 3 : 2,
		         s->state == COPY_CHECK_STARTING ? STARTING_MS : UPDATE_MS) > 0 &&
		    ready[2].revents != 0)
			accept_request(s);
	}
}

static enum status check_settings(const struct dir *home, const struct dir *run,
                                  struct fault *fault)
{
	static struct settings settings;
	enum status st = settings_read(&settings, home->path, fault);

	if (st == ST_OK)
		conf_warn(&settings.conf);
	if (st == ST_OK && strlen(folders_socket(run, "x").text) + settings.name_max >
	                   UNIX_SOCKET_PATH_BYTES) {
		st = fault_set(fault, ST_CONFIG, "the path %s is too long for sockets", run->path);
		fault_next(fault, "Name a shorter one with --run.");
	}
	settings_release(&settings);
	return st;
}

enum status serve_supervise(const struct dir *home, const struct dir *run, bool has_web,
                            struct fault *fault)
{
	static struct supervisor s;
	const struct path socket = dir_path(home, FOLDERS_SOCKET);
	uint64_t deadline;
	enum status st;
	int lock;

	s.services.home = home;
	s.services.run = run;
	s.has_web = has_web;
	if ((st = check_settings(home, run, fault)) != ST_OK ||
	    (st = child_check(home, fault)) != ST_OK || (st = folders_make(home, fault)) != ST_OK)
		return st;
	if ((st = file_lock(&lock, dir_path(home, FOLDERS_LOCK).text)) != ST_OK)
		return fault_set(fault, st, "a server is already running in %s", home->path);
	if ((st = instance_create(home, fault)) != ST_OK || (st = copy_check_open(fault)) != ST_OK ||
	    (st = continuity_open(fault)) != ST_OK || (st = services_open(&s.services, fault)) != ST_OK)
		return st;
	if ((s.watch = child_watch()) < 0 ||
	    (st = unix_socket_listen(&s.listener, socket.text)) != ST_OK)
		return fault_set(fault, ST_IO, "cannot listen on %s: %s", socket.text, fault_reason(st));
	clock_guard_resume(home);
	if (!stale_is_set(home))
		presence_keeper_tick(home);
	notify_open();
	notify_ready();
	loop(&s);
	(void)close(s.listener);
	(void)unlink(socket.text);
	deadline = clock_mono_ms() + STOP_MS;
	child_stop(&s.copy_check);
	child_await(&s.copy_check, deadline);
	child_stop(&s.monitor);
	child_await(&s.monitor, deadline);
	child_stop(&s.backup);
	child_stop(&s.web);
	child_await(&s.backup, deadline);
	child_await(&s.web, deadline);
	services_stop(&s.services, deadline);
	if (s.state != COPY_CHECK_STOPPED && copy_check_state(home) != COPY_CHECK_STOPPED)
		presence_keeper_leave(home);
	return ST_OK;
}
