/*
 * confined.c: forks and sandboxes the child, and reads its answer from a pipe.
 */
#include "tally-server/hosted/election/base/confined.h"

#include "common/base/clock.h"
#include "common/base/sandbox.h"
#include "common/base/subprocess.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

enum { WALL_MS = 120000, UNCONFINED = 3 };

/* This symbol exists only in builds with AddressSanitizer, which reserves terabytes of address
 * space, so memory cannot be limited there. */
extern void __asan_init(void) __attribute__((weak));   /* NOLINT(bugprone-reserved-identifier) */

/* Afterwards only standard output is open, and leads to the pipe. */
static bool confine(int pipe, const struct confined *job)
{
	const struct rlimit memory = { job->memory_bytes, job->memory_bytes };
	const struct rlimit cpu = { job->cpu_seconds, job->cpu_seconds };

	return dup2(pipe, STDOUT_FILENO) >= 0 && close(STDIN_FILENO) == 0 &&
	       close_range(STDERR_FILENO, ~0U, 0) == 0 && setrlimit(RLIMIT_CPU, &cpu) == 0 &&
	       (__asan_init != NULL || setrlimit(RLIMIT_AS, &memory) == 0) &&
	       sandbox_folders(ARGV(NULL), ARGV("/usr/share/zoneinfo")) == ST_OK &&
	       sandbox_calls() == ST_OK;
}

static int run_child(int pipe, const struct confined *job)
{
	struct envelope answer = { .head = json_object() };

	job->prepare(job->argument);
	if (!confine(pipe, job))
		return UNCONFINED;
	job->work(&answer, job->argument);
	return envelope_write(&answer, STDOUT_FILENO, 0) != ST_OK;
}

enum status confined_run(struct envelope *answer, const struct confined *job)
{
	int ends[2], how = 0;
	bool has_answer;
	pid_t pid;

	*answer = (struct envelope){ 0 };
	if (pipe2(ends, O_CLOEXEC) != 0)
		return ST_IO;
	if ((pid = fork()) == 0)
		_exit(run_child(ends[1], job));
	(void)close(ends[1]);
	has_answer = pid > 0 && envelope_read(answer, ends[0], job->answer_max,
	                                      clock_mono_ms() + WALL_MS) == ST_OK;
	(void)close(ends[0]);
	if (pid > 0 && kill(pid, SIGKILL) == 0)
		(void)waitpid(pid, &how, 0);
	if (has_answer)
		return ST_OK;
	return pid < 0 || (WIFEXITED(how) && WEXITSTATUS(how) > 1) ? ST_IO : ST_LIMIT;
}
