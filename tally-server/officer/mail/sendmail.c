/*
 * sendmail.c: sends one email by running a sendmail-compatible program. The message is passed on
 * standard input, from an in-memory file.
 */
#include "tally-server/officer/mail/sendmail.h"

#include "common/base/clock.h"
#include "common/base/file.h"

#include <signal.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <sysexits.h>
#include <unistd.h>

enum { TIMEOUT_MS = 120000, POLL_US = 2000 };

static enum status start(pid_t *pid, const char *program, const struct mail_envelope *e, int fd)
{
	const char *const argv[] = { program, "-i", "-f", e->from, "--", e->to, NULL };
	posix_spawn_file_actions_t actions;
	int error = posix_spawn_file_actions_init(&actions);

	if (error != 0)
		return file_status(error);
	if ((error = posix_spawn_file_actions_adddup2(&actions, fd, STDIN_FILENO)) == 0 &&
	    (error = posix_spawn_file_actions_adddup2(&actions, STDERR_FILENO, STDOUT_FILENO)) == 0)
		error = posix_spawnp(pid, program, &actions, NULL, (char *const *)(uintptr_t)argv, environ);
	(void)posix_spawn_file_actions_destroy(&actions);
	return error == 0 ? ST_OK : file_status(error);
}

static int await(pid_t pid)
{
	uint64_t until_ms = clock_mono_ms() + TIMEOUT_MS;
	int status = 0;
	pid_t ended;

	while ((ended = waitpid(pid, &status, WNOHANG)) == 0 && clock_mono_ms() < until_ms)
		(void)usleep(POLL_US);
	if (ended == 0 && kill(pid, SIGKILL) == 0)
		(void)waitpid(pid, NULL, 0);
	return ended == pid && WIFEXITED(status) ? WEXITSTATUS(status) : SENDMAIL_NO_EXIT;
}

/* The whole message is in a file before the program starts, so a crash cannot send half of it. */
enum status sendmail_run(int *exit_code, const char *program, const struct mail_envelope *e,
                         struct fault *fault)
{
	const int fd = memfd_create("mail", MFD_CLOEXEC);
	pid_t pid = 0;
	enum status st = ST_IO;

	(void)signal(SIGCHLD, SIG_DFL);   /* an inherited SIG_IGN would discard the exit code */
	if (fd >= 0 && pwrite(fd, e->bytes, e->len, 0) == (ssize_t)e->len &&
	    (st = start(&pid, program, e, fd)) == ST_OK)
		*exit_code = await(pid);
	if (fd >= 0)
		(void)close(fd);
	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "%s cannot be started: %s", program, fault_reason(st));
	fault_next(fault, "Install a mail program such as msmtp-mta, or name yours with --sendmail.");
	return st;
}

enum status sendmail_send(enum mail_outcome *out, const char *program,
                          const struct mail_message *message, struct fault *fault)
{
	struct mail_envelope *e;
	int code = SENDMAIL_NO_EXIT;
	enum status st = mail_envelope_new(&e, message, fault);

	if (st == ST_OK && (st = sendmail_run(&code, program, e, fault)) == ST_OK)
		*out = code == 0 ? MAIL_SENT :
		       code == SENDMAIL_NO_EXIT || code == EX_TEMPFAIL ? MAIL_DEFERRED : MAIL_FAILED;
	mail_envelope_free(e);
	return st;
}
