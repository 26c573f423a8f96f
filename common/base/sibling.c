/*
 * sibling.c: spawns a program from this executable's folder, connected through a socket pair.
 */
#include "common/base/sibling.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

/* Gives the child default signal handling, an empty signal mask, and its own process group, so that
 * it does not receive the terminal's signals. */
static int prepare(posix_spawnattr_t *attributes)
{
	sigset_t all, none;

	(void)sigfillset(&all);
	(void)sigemptyset(&none);
	if (posix_spawnattr_setsigdefault(attributes, &all) != 0 ||
	    posix_spawnattr_setsigmask(attributes, &none) != 0)
		return -1;
	return posix_spawnattr_setflags(attributes, POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK |
	                                            POSIX_SPAWN_SETPGROUP);
}

static enum status spawn(struct sibling *s, const char *path, const char *const argv[], int fd)
{
	posix_spawn_file_actions_t actions;
	posix_spawnattr_t attributes;
	enum status st = ST_NO_MEMORY;

	if (posix_spawn_file_actions_init(&actions) != 0)
		return ST_NO_MEMORY;
	if (posix_spawnattr_init(&attributes) != 0) {
		(void)posix_spawn_file_actions_destroy(&actions);
		return ST_NO_MEMORY;
	}
	if (prepare(&attributes) == 0 &&
	    posix_spawn_file_actions_adddup2(&actions, fd, STDIN_FILENO) == 0 &&
	    posix_spawn_file_actions_adddup2(&actions, fd, STDOUT_FILENO) == 0 &&
	    posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0) == 0)
		st = posix_spawn(&s->pid, path, &actions, &attributes, (char *const *)argv,
		                 environ) == 0 ? ST_OK : ST_NOT_FOUND;
	(void)posix_spawnattr_destroy(&attributes);
	(void)posix_spawn_file_actions_destroy(&actions);
	return st;
}

enum status sibling_start(struct sibling *out, const char *const argv[])
{
	char path[LIMIT_PATH_BYTES];
	enum status st = sibling_path(path, argv[0]);
	int fd[2];

	*out = (struct sibling){ .pid = 0 };
	if (st != ST_OK)
		return st;
	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, fd) != 0)
		return ST_IO;
	st = fcntl(fd[0], F_SETFL, O_NONBLOCK) == 0 ? spawn(out, path, argv, fd[1]) : ST_IO;
	(void)close(fd[1]);
	out->fd = fd[0];
	if (st == ST_OK)
		return ST_OK;
	(void)close(fd[0]);
	out->pid = 0;
	return st;
}

void sibling_end(struct sibling *s)
{
	if (s->pid == 0)
		return;
	(void)close(s->fd);
	(void)kill(s->pid, SIGKILL);
	while (waitpid(s->pid, NULL, 0) < 0 && errno == EINTR)
		continue;
	s->pid = 0;
}
