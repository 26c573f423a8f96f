/*
 * child.c: starts the server's child processes, restricts their file access with Landlock, and
 * stops and reaps them.
 */
#include "tally-server/hosted/supervisor/child.h"

#include "common/base/address_filter.h"
#include "common/base/clock.h"
#include "common/base/idle.h"
#include "common/base/sibling.h"
#include "tally-server/hosted/election/base/confinement.h"
#include "tally-server/hosted/supervisor/clock_guard.h"
#include "tally-server/hosted/supervisor/key_guard.h"

#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#define CHILD_LOG "server.log"   /* a child's output, in its working folder */

enum { NOT_STARTED = 127, AWAIT_US = 10000 };
enum { PAUSE_FIRST_MS = 250, DOUBLINGS_MAX = 4, EXIT_MS = 2000 };

/* --- confinement ----------------------------------------------------------------------------- */

enum status child_check(const struct dir *home, struct fault *fault)
{
	bool is_readable = false, *shared;
	int code;

	if ((shared = subprocess_fork(&code, &is_readable, sizeof(is_readable))) != NULL)
		_exit(confinement_enter(&(struct confinement){ .has_tcp = true }) != ST_OK ||
		      (*shared = open(home->path, O_RDONLY | O_CLOEXEC) >= 0));
	if (code == 0)
		return ST_OK;
	if (is_readable) {
		(void)fault_set(fault, ST_CONFIG, "every process could read %s", home->path);
		fault_next(fault, "Move the server's folder out of the system's folders, such as /usr.");
	} else {
		(void)fault_set(fault, ST_CONFIG, "processes cannot be confined with Landlock here");
		fault_next(fault, "Use Linux 5.19 or later with Landlock switched on, as Debian 12 has it. "
		           "A container must allow Landlock's system calls.");
	}
	fault_why(fault, "An intruder in one process could read the keys of all elections.");
	return ST_CONFIG;
}

/* --- starting -------------------------------------------------------------------------------- */

int child_detach(int keep)
{
	const int first = STDERR_FILENO + 1;
	sigset_t none;

	if (keep > first && dup3(keep, first, O_CLOEXEC) < 0)
		_exit(NOT_STARTED);
	closefrom(keep >= first ? first + 1 : first);
	if (sigemptyset(&none) != 0 || sigprocmask(SIG_SETMASK, &none, NULL) != 0 ||
	    prctl(PR_SET_PDEATHSIG, SIGTERM) != 0)
		_exit(NOT_STARTED);
	return keep >= first ? first : -1;
}

/* Uses `work` as the home and temporary folder, and sends standard error to a log there. An
 * election's messages may name members, so they must stay in its folder.
 * A cache of fonts must not. */
static bool enter(const struct dir *work)
{
	const int log = open(dir_path(work, CHILD_LOG).text,
	                     O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);

	return log >= 0 && dup2(log, STDERR_FILENO) >= 0 && setenv("TMPDIR", work->path, 1) == 0 &&
	       setenv("HOME", work->path, 1) == 0 && setenv("XDG_CACHE_HOME", "/nonexistent", 1) == 0;
}

static void run(const struct child *c, pid_t parent)
{
	const int io = c->socket != 0 ? c->socket : open("/dev/null", O_RDWR | O_CLOEXEC);
	const struct confinement limits = { c->write, c->read, c->brokered, c->has_tcp };
	char path[LIMIT_PATH_BYTES];

	if (io < 0 || dup2(io, STDIN_FILENO) < 0 || dup2(io, STDOUT_FILENO) < 0)
		return;
	(void)child_detach(-1);
	(void)signal(SIGPIPE, SIG_DFL);
	if (getppid() == parent && setpgid(0, 0) == 0 && chdir("/") == 0 &&
	    unsetenv("NOTIFY_SOCKET") == 0 && unsetenv("LANGUAGE") == 0 &&
	    setenv("LC_ALL", "C.UTF-8", 1) == 0 && sibling_path(path, c->argv[0]) == ST_OK &&
	    setenv(IDLE_VARIABLE, "1", 1) == 0 &&
	    (c->filter == NULL || setenv(ADDRESS_FILTER_VARIABLE, c->filter, 1) == 0) &&
	    (!c->needs_right_time || clock_guard_export()) &&
	    (c->work == NULL || enter(c->work)) &&
	    (c->brokered == NULL || key_guard_fork(c->brokered)) &&
	    (c->write == NULL || confinement_enter(&limits) == ST_OK))
		(void)execv(path, (char *const *)(uintptr_t)c->argv);
}

pid_t child_start(const struct child *c)
{
	const pid_t parent = getpid(), pid = fork();

	if (pid == 0) {
		run(c, parent);
		_exit(NOT_STARTED);
	}
	if (pid > 0)
		(void)setpgid(pid, pid);   /* the child does this too; either may run first */
	return pid < 0 ? 0 : pid;
}

enum status child_ask(struct envelope *response, const struct envelope *request, struct child c,
                      uint64_t deadline_ms)
{
	struct child_slot slot = { 0 };
	enum status st = ST_IO;
	int ends[2];

	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0)
		return ST_IO;
	c.socket = ends[1];
	slot.pid = child_start(&c);
	(void)close(ends[1]);
	if (slot.pid != 0 && fcntl(ends[0], F_SETFL, O_NONBLOCK) == 0 &&
	    (st = envelope_write(request, ends[0], deadline_ms)) == ST_OK)
		st = envelope_read(response, ends[0], ENVELOPE_BODY_BYTES, deadline_ms);
	(void)close(ends[0]);
	child_await(&slot, clock_mono_ms() + EXIT_MS);
	return st;
}

/* --- restarting and stopping ----------------------------------------------------------------- */

bool child_is_due(const struct child_slot *slot)
{
	return slot->pid == 0 && clock_mono_ms() >= slot->not_before_ms;
}

void child_begin(struct child_slot *slot, pid_t pid)
{
	slot->pid = pid;
	slot->started_ms = clock_mono_ms();
	if (pid == 0)
		child_note_end(slot);
}

void child_note_end(struct child_slot *slot)
{
	const uint64_t now = clock_mono_ms();

	if (now >= slot->started_ms + CHILD_LONG_RUN_MS)
		slot->failures = 0;
	slot->pid = 0;
	slot->not_before_ms = now + ((uint64_t)PAUSE_FIRST_MS << slot->failures);
	if (slot->failures < DOUBLINGS_MAX)
		slot->failures++;
}

/* SIGCONT is needed because a backup may have paused the child's process group. */
void child_stop(const struct child_slot *slot)
{
	if (slot->pid > 0 && kill(slot->pid, SIGTERM) == 0)
		(void)kill(-slot->pid, SIGCONT);
}

/* Kills the rest of an ended child's process group, then reaps the child. In this order, the
 * group's id cannot have been reused. */
static pid_t reap(idtype_t type, pid_t pid, int *how)
{
	siginfo_t ended = { .si_pid = 0 };

	if (waitid(type, (id_t)pid, &ended, WEXITED | WNOHANG | WNOWAIT) != 0)
		return -1;
	if (ended.si_pid == 0)
		return 0;
	(void)kill(-ended.si_pid, SIGKILL);
	return waitpid(ended.si_pid, how, 0);
}

pid_t child_reap(int *how)
{
	const pid_t pid = reap(P_ALL, 0, how);

	return pid < 0 ? 0 : pid;
}

void child_await(const struct child_slot *slot, uint64_t deadline_ms)
{
	for (unsigned int us = 100; slot->pid > 0 && reap(P_PID, slot->pid, NULL) == 0;
	     us = us < AWAIT_US ? 2 * us : us) {
		if (clock_mono_ms() >= deadline_ms)
			(void)kill(slot->pid, SIGKILL);
		(void)usleep(us);
	}
}

int child_watch(void)
{
	sigset_t set;

	(void)signal(SIGPIPE, SIG_IGN);
	if (sigemptyset(&set) != 0 || sigaddset(&set, SIGCHLD) != 0 || sigaddset(&set, SIGTERM) != 0 ||
	    sigaddset(&set, SIGINT) != 0 || sigprocmask(SIG_BLOCK, &set, NULL) != 0)
		return -1;
	return signalfd(-1, &set, SFD_NONBLOCK | SFD_CLOEXEC);
}

bool child_must_stop(int watch)
{
	struct signalfd_siginfo info;
	bool must_stop = false;

	while (read(watch, &info, sizeof(info)) == sizeof(info))
		must_stop = must_stop || info.ssi_signo != SIGCHLD;
	return must_stop;
}
