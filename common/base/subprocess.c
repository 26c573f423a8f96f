/*
 * subprocess.c: forks and executes a child, which reports a failure to start through a pipe.
 *
 * posix_spawn cannot request a signal for orphans. The caller may have threads, so the child
 * neither allocates nor locks before exec.
 */
#include "common/base/subprocess.h"

#include "common/base/file.h"
#include "common/base/sibling.h"
#include "common/base/thread.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

enum { EXTRA_FD = 3, EXEC_FAILED = 127 };

static bool redirect(struct subprocess_stream s, int to)
{
	const int flags = to == STDIN_FILENO ? O_RDONLY : O_WRONLY | O_CREAT | O_APPEND;
	int from = s.fd;

	if (s.file == NULL && !s.has_fd)
		return true;
	if (s.file != NULL && (from = open(s.file, flags | O_CLOEXEC, 0600)) < 0)
		return false;
	return (from == to ? fcntl(to, F_SETFD, 0) : dup2(from, to)) >= 0;
}

/* All signals are blocked until here, so that no handler of the parent runs in the child. */
static bool reset_signals(enum subprocess_group group, sigset_t mask)
{
	const bool is_apart = group != SUBPROCESS_OUR_GROUP;
	struct sigaction old;

	for (int number = 1; number < NSIG; number++)
		if (sigaction(number, NULL, &old) == 0 && old.sa_handler != SIG_DFL &&
		    (is_apart || old.sa_handler != SIG_IGN))
			(void)signal(number, SIG_DFL);
	return (!is_apart || sigemptyset(&mask) == 0) && sigprocmask(SIG_SETMASK, &mask, NULL) == 0;
}

static bool prepare(const struct subprocess *s, pid_t parent)
{
	return (s->orphan_signal == 0 ||
	        (prctl(PR_SET_PDEATHSIG, s->orphan_signal) == 0 && getppid() == parent)) &&
	       (s->group != SUBPROCESS_OWN_GROUP || setpgid(0, 0) == 0) &&
	       (s->group != SUBPROCESS_OWN_SESSION || setsid() >= 0) &&
	       (s->folder == NULL || chdir(s->folder) == 0) &&
	       redirect(s->input, STDIN_FILENO) && redirect(s->output, STDOUT_FILENO) &&
	       redirect(s->error, STDERR_FILENO) && redirect(s->extra, EXTRA_FD);
}

/* Returns as fork does in the parent. A child that cannot start writes errno to `report`. */
static pid_t fork_and_execute(const struct subprocess *s, const char *program, int report)
{
	const pid_t parent = getpid();
	const sigset_t before = thread_block_signals();
	pid_t pid;

	if ((pid = fork()) == 0) {
		report = fcntl(report, F_DUPFD_CLOEXEC, EXTRA_FD + 1);
		if (prepare(s, parent) && reset_signals(s->group, before))
			(void)execvp(program, (char *const *)(uintptr_t)s->argv);
		(void)!write(report, &errno, sizeof(int));   /* otherwise the exit code tells */
		_exit(EXEC_FAILED);
	}
	thread_restore_signals(&before);
	return pid;
}

enum status subprocess_start(pid_t *pid, const struct subprocess *s)
{
	char sibling[LIMIT_PATH_BYTES];
	const char *program = s->is_sibling ? sibling : s->argv[0];
	int ends[2], error = 0;
	pid_t child;

	*pid = 0;
	if (s->is_sibling && sibling_path(sibling, s->argv[0]) != ST_OK)
		return ST_NOT_FOUND;
	if (pipe2(ends, O_CLOEXEC) != 0)
		return ST_IO;
	if ((child = fork_and_execute(s, program, ends[1])) < 0)
		error = errno;
	(void)close(ends[1]);
	while (read(ends[0], &error, sizeof(error)) < 0 && errno == EINTR)
		continue;
	(void)close(ends[0]);
	if (error != 0) {
		(void)subprocess_wait(child);
		return file_status(error);
	}
	*pid = child;
	return ST_OK;
}

int subprocess_wait(pid_t pid)
{
	pid_t ended = 0;
	int how = 0;

	while (pid > 0 && (ended = waitpid(pid, &how, 0)) < 0 && errno == EINTR)
		continue;
	return ended > 0 && WIFEXITED(how) ? WEXITSTATUS(how) : SUBPROCESS_NO_EXIT;
}

int subprocess_run(const struct subprocess *s)
{
	pid_t pid;

	return subprocess_start(&pid, s) == ST_OK ? subprocess_wait(pid) : SUBPROCESS_NOT_STARTED;
}

void *subprocess_fork(int *exit_code, void *result, size_t size)
{
	void *shared = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	pid_t pid;

	*exit_code = SUBPROCESS_NOT_STARTED;
	if (shared == MAP_FAILED)
		return NULL;
	memcpy(shared, result, size);
	if ((pid = fork()) == 0)
		return shared;
	if (pid > 0)
		*exit_code = subprocess_wait(pid);
	memcpy(result, shared, size);
	(void)munmap(shared, size);
	return NULL;
}
