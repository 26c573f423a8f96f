/*
 * program.c: runs children in a given folder, and reads their errors from the log.
 */
#include "tally-server/hosted/election/base/program.h"

#include "common/base/clock.h"
#include "common/base/crash.h"
#include "tally-server/hosted/election/base/format.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

enum { ARGUMENTS_MAX = 64 };
enum { POLL_US = 50000, POLLS_PER_TICK = 20, WATCH_MS = 200, WATCH_WITHOUT_PIDFD_MS = 2 };

static int orphan_signal;   /* 0: children outlive this process */
static bool (*watcher)(uint64_t waited_ms);

void program_watch(bool (*must_stop)(uint64_t waited_ms))
{
	watcher = must_stop;
}

void program_end_with_parent(int signal_number)
{
	orphan_signal = signal_number;
}

/* --- children --------------------------------------------------------------------------------- */

/* Starts a child, and returns its process id or 0. If input or log is NULL, the child inherits that
 * stream. `secret` is a descriptor with the passphrase and `output` one for the child's output;
 * either may be -1. */
static pid_t spawn(const struct dir *dir, const char *const argv[], const char *input,
                   const char *log, int secret, int output)
{
	const struct subprocess child = {
		.argv = argv, .is_sibling = argv[0][0] != '/', .folder = dir->path, .input.file = input,
		.output = { .file = log, .has_fd = output >= 0, .fd = output },
		.error = { .has_fd = log != NULL || output >= 0, .fd = STDOUT_FILENO },
		.extra = { .has_fd = secret >= 0, .fd = secret }, .orphan_signal = orphan_signal,
	};
	pid_t pid;

	return (watcher == NULL || !watcher(0)) && subprocess_start(&pid, &child) == ST_OK ? pid : 0;
}

/* Returns when the child has ended or has been killed, without reaping it. */
static void watch(pid_t pid)
{
	struct pollfd child = { .fd = (int)syscall(SYS_pidfd_open, pid, 0), .events = POLLIN };
	const uint64_t begun_ms = clock_mono_ms();
	siginfo_t ended = { .si_pid = 0 };

	while (waitid(P_PID, (id_t)pid, &ended, WEXITED | WNOHANG | WNOWAIT) == 0 &&
	       ended.si_pid == 0) {
		if (watcher(clock_mono_ms() - begun_ms) && kill(pid, SIGKILL) == 0)
			break;
		(void)poll(&child, 1, child.fd >= 0 ? WATCH_MS : WATCH_WITHOUT_PIDFD_MS);
	}
	if (child.fd >= 0)
		(void)close(child.fd);
}

static int await_exit(pid_t pid)
{
	if (pid > 0 && watcher != NULL)
		watch(pid);
	return subprocess_wait(pid);
}

/* Returns the read end of a pipe that holds the passphrase, or -1. The passphrase always fits into
 * the pipe's buffer. */
static int secret_pipe(const struct passphrase *p)
{
	int end[2];

	if (pipe2(end, O_CLOEXEC) != 0)
		return -1;
	if (write(end[1], p->text, p->len) != (ssize_t)p->len) {
		(void)close(end[0]);
		end[0] = -1;
	}
	(void)close(end[1]);
	return end[0];
}

static int run_with_secret(const struct dir *dir, const struct passphrase *secret,
                           const char *const argv[])
{
	const char *all[ARGUMENTS_MAX + 3] = { argv[0] };
	const int fd = secret_pipe(secret);
	size_t count = 1;
	int code = -1;

	for (; count < ARGUMENTS_MAX && argv[count] != NULL; count++)
		all[count] = argv[count];
	all[count] = "--passphrase-file";
	all[count + 1] = "/dev/fd/3";
	if (fd >= 0 && argv[count] == NULL)
		code = await_exit(spawn(dir, all, "/dev/null", LAYOUT_LOG, fd, -1));
	if (fd >= 0)
		(void)close(fd);
	return code;
}

enum status program_run(const struct dir *dir, const char *const argv[], struct fault *fault)
{
	int code;

	return program_run_for_code(dir, &code, NULL, argv, fault);
}

enum status program_run_for_code(const struct dir *dir, int *code, const struct passphrase *secret,
                                 const char *const argv[], struct fault *fault)
{
	struct stat log;
	const long from = stat(dir_path(dir, LAYOUT_LOG).text, &log) == 0 ? (long)log.st_size : 0;

	*code = secret != NULL ? run_with_secret(dir, secret, argv) :
	                         program_show(dir, "/dev/null", argv);
	crash_point("host-ran");
	if (*code == 0)
		return ST_OK;
	(void)fault_set(fault, ST_IO, "%s %s did not work", argv[0], argv[1] != NULL ? argv[1] : "");
	return program_explain(dir, LAYOUT_LOG, argv[0], from, fault);
}

int program_show(const struct dir *dir, const char *input, const char *const argv[])
{
	return await_exit(spawn(dir, argv, input, input == NULL ? NULL : LAYOUT_LOG, -1, -1));
}

int program_show_while(const struct dir *dir, const char *const argv[], void (*tick)(void *ctx),
                       void *ctx)
{
	const pid_t pid = spawn(dir, argv, NULL, NULL, -1, -1);
	siginfo_t ended = { .si_pid = 0 };

	for (unsigned int i = 1; pid > 0; i++) {
		if (waitid(P_PID, (id_t)pid, &ended, WEXITED | WNOHANG | WNOWAIT) != 0 || ended.si_pid != 0)
			break;
		(void)usleep(POLL_US);
		if (i % POLLS_PER_TICK == 0)
			tick(ctx);
	}
	return await_exit(pid);
}

int program_capture(const struct dir *dir, const char *output, const char *const argv[])
{
	(void)dir_remove(dir, output);
	return await_exit(program_start(dir, output, argv));
}

int program_read(const struct dir *dir, char *output, size_t size, const char *const argv[])
{
	const int file = memfd_create("output", MFD_CLOEXEC);
	const int code = file < 0 ? -1 : await_exit(spawn(dir, argv, "/dev/null", NULL, -1, file));
	const ssize_t len = file < 0 ? 0 : pread(file, output, size - 1, 0);

	output[len > 0 ? len : 0] = '\0';
	if (file >= 0)
		(void)close(file);
	return code;
}

pid_t program_start(const struct dir *dir, const char *log, const char *const argv[])
{
	return spawn(dir, argv, "/dev/null", log, -1, -1);
}

/* --- error messages --------------------------------------------------------------------------- */

/* If the line begins with this prefix, copies the rest without the newline. */
static bool take_line(char out[static FAULT_TEXT_BYTES], const char *line, const char *prefix)
{
	const size_t len = strlen(prefix);

	if (strncmp(line, prefix, len) != 0)
		return false;
	(void)snprintf(out, FAULT_TEXT_BYTES, "%.*s", (int)strcspn(line + len, "\n"), line + len);
	return true;
}

/* Parses the program's last error, in the form that fault_format writes. */
static void read_error(struct fault *out, const char *log, const char *program, long from)
{
	FILE *f = fopen(log, "re");
	char line[2 * FAULT_TEXT_BYTES];

	out->what[0] = out->why[0] = '\0';
	if (f == NULL)
		return;
	if (fseek(f, from, SEEK_SET) == 0)
		while (fgets(line, sizeof(line), f) != NULL)
			if (!take_line(out->what, line, FORMAT("%s: ", program)))
				(void)take_line(out->why, line, fault_word("  why:  "));
	(void)fclose(f);
}

/* The child uses the same language as this process, so its message needs no translation. */
enum status program_explain(const struct dir *dir, const char *log, const char *program, long from,
                            struct fault *fault)
{
	const enum status st = fault->st;
	struct fault error;

	read_error(&error, dir_path(dir, log).text, program, from);
	if (error.what[0] != '\0')
		(void)fault_set(fault, st, "%s", error.what);
	if (error.why[0] != '\0')
		fault_why(fault, "%s", error.why);
	fault_next(fault, "Try again: no vote has been lost. The details are at the end of the file %s",
	           dir_path(dir, log).text);
	return st;
}
