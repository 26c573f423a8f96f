/*
 * child.c: runs CometBFT as a child process, and wakes it through its RPC socket when a block is
 * needed.
 *
 * The child starts in its home folder, which keeps its socket paths short. It dies with this
 * process, and is restarted if it exits earlier.
 *
 * Invariant: there is at most one child, and it inherits only the three standard descriptors.
 */
#include "tally-server/engine/comet/comet.h"

#include "common/base/log.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <sys/epoll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

enum {
	RESTART_MS = 500,                 /* first restart delay; doubles with each failure */
	RESTART_MAX_MS = 30000,
	STEADY_MS = 60000,                /* an exit after this long is no start-up failure */
	END_MS = 10000,                   /* time allowed for a clean exit */
	LOOKUP_POLL_MS = 100,             /* polling interval during name lookups */
	LOG_BYTES_MAX = 16 << 20
};

static const char LOG_NAME[] = "cometbft.log";

/* --- waking CometBFT -------------------------------------------------------------------------- */

static void hang_up(struct comet *c)
{
	if (c->child.rpc_fd >= 0)
		(void)close(c->child.rpc_fd);
	c->child.rpc_fd = -1;
}

/* Connect through /proc/self/fd, because the real path may be too long for sun_path. */
static int connect_rpc(const struct comet *c)
{
	struct sockaddr_un to = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);

	(void)snprintf(to.sun_path, sizeof(to.sun_path), "/proc/self/fd/%d/rpc.sock", c->home);
	if (fd >= 0 && connect(fd, (const struct sockaddr *)&to, sizeof(to)) != 0) {
		(void)close(fd);
		return -1;
	}
	return fd;
}

/* Discard the RPC responses, which would otherwise fill the socket. */
static void drain(struct comet *c)
{
	char answer[4096];
	ssize_t len = 1;

	while (c->child.rpc_fd >= 0 && len > 0)
		len = recv(c->child.rpc_fd, answer, sizeof(answer), MSG_DONTWAIT);
	if (len == 0 || (len < 0 && errno != EAGAIN && errno != EINTR))
		hang_up(c);
}

/* Submit a unique 8-byte dummy transaction, which makes CometBFT propose a block. */
void child_wake(struct comet *c)
{
	char request[256];
	int len;

	drain(c);
	if (c->child.rpc_fd < 0)
		c->child.rpc_fd = connect_rpc(c);
	if (c->child.rpc_fd < 0)
		return;   /* not running yet; the caller tries again later */
	len = snprintf(request, sizeof(request),
	               "GET /broadcast_tx_async?tx=0x%08" PRIx32 "%08" PRIx32 " HTTP/1.1\r\n"
	               "Host: kalpis\r\n\r\n", (uint32_t)c->began_s, (uint32_t)++c->child.wakeups);
	if (send(c->child.rpc_fd, request, (size_t)len, MSG_DONTWAIT | MSG_NOSIGNAL) != len)
		hang_up(c);
}

/* --- the process ------------------------------------------------------------------------------ */

/*
 * Runs in the forked child. CometBFT must die with its parent, or it would keep its folder locked.
 */
static _Noreturn void exec_child(const struct comet *c, pid_t parent)
{
	/* A fixed environment, so that no CMT_... variable overrides our settings. */
	static const char *const environment[] = { "HOME=.", "PATH=/usr/bin:/bin", NULL };
	const char *const argv[] = { "cometbft", "start", "--home", ".", NULL };
	sigset_t none;
	int in, out;

	(void)sigemptyset(&none);
	if (prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0) == 0 && getppid() == parent &&
	    setpgid(0, 0) == 0 && sigprocmask(SIG_SETMASK, &none, NULL) == 0 &&
	    fchdir(c->home) == 0 && (in = open("/dev/null", O_RDONLY | O_CLOEXEC)) >= 0 &&
	    (out = open(LOG_NAME, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600)) >= 0 &&
	    dup2(in, STDIN_FILENO) >= 0 && dup2(out, STDOUT_FILENO) >= 0 &&
	    dup2(out, STDERR_FILENO) >= 0 &&
	    close_range(STDERR_FILENO + 1, UINT_MAX, CLOSE_RANGE_CLOEXEC) == 0)
		(void)execve(c->cfg.outside.program, (char *const *)argv, (char *const *)environment);
	_exit(127);
}

static void watch_process(struct comet *c)
{
	struct epoll_event ev = { .events = EPOLLIN };

	/* Without a pidfd, the exit is noticed at the next child_poll. */
	c->child.pidfd = (int)syscall(SYS_pidfd_open, c->child.pid, 0);
	if (c->child.pidfd >= 0)
		(void)epoll_ctl(c->events, EPOLL_CTL_ADD, c->child.pidfd, &ev);
}

static void start(struct comet *c, uint64_t now_ms)
{
	const pid_t parent = getpid();
	enum status st;
	pid_t pid;

	(void)unlinkat(c->home, "rpc.sock", 0);
	if ((pid = fork()) == 0)
		exec_child(c, parent);
	st = pid > 0 ? ST_OK : ST_NO_MEMORY;
	c->child.pid = pid > 0 ? pid : 0;
	c->child.started_ms = now_ms;
	LOG_EVENT(st == ST_OK ? LOG_LEVEL_INFO : LOG_LEVEL_ERROR, "engine-started",
	          LOG_TEXT("program", c->cfg.outside.program), LOG_STATUS(st));
	if (st == ST_OK)
		watch_process(c);
	else
		c->child.start_ms = now_ms + RESTART_MAX_MS;
}

static void forget(struct comet *c)
{
	hang_up(c);
	if (c->child.pidfd >= 0)
		(void)close(c->child.pidfd);
	c->child.pidfd = -1;
	c->child.pid = 0;
	c->child.is_replaced = false;
}

/* Schedule the restart of a child that has exited. `how` is its wait status. */
static void has_ended(struct comet *c, int how, uint64_t now_ms)
{
	uint64_t wait = RESTART_MS;

	if (c->child.is_replaced) {
		forget(c);
		c->child.start_ms = now_ms;
		return;
	}
	c->child.failures = now_ms - c->child.started_ms > STEADY_MS ? 0 : c->child.failures + 1;
	for (uint32_t i = 1; i < c->child.failures && wait < RESTART_MAX_MS; i++)
		wait *= 2;
	forget(c);
	c->child.start_ms = now_ms + (wait < RESTART_MAX_MS ? wait : RESTART_MAX_MS);
	/* CometBFT exits if it has fewer blocks than we report. Report none, so it replays them all. */
	if (c->child.failures > 1)
		c->engine_height = 0;
	LOG_EVENT(LOG_LEVEL_ERROR, "engine-ended",
	          LOG_NUMBER(WIFSIGNALED(how) ? "signal" : "code",
	                     (uint64_t)(WIFSIGNALED(how) ? WTERMSIG(how) : WEXITSTATUS(how))),
	          LOG_TEXT("log", LOG_NAME));
}

/* The child opens its log with O_APPEND, so it continues at the start after truncation. */
void child_tidy(const struct comet *c)
{
	struct stat s;
	int fd;

	if (fstatat(c->home, LOG_NAME, &s, 0) != 0 || s.st_size < LOG_BYTES_MAX ||
	    (fd = openat(c->home, LOG_NAME, O_WRONLY | O_TRUNC | O_CLOEXEC)) < 0)
		return;
	(void)close(fd);
}

void child_poll(struct comet *c, uint64_t now_ms)
{
	enum status st;
	int how;

	if (c->cfg.outside.program == NULL)
		return;   /* CometBFT is managed externally */
	if (c->child.pid != 0 && waitpid(c->child.pid, &how, WNOHANG) == c->child.pid)
		has_ended(c, how, now_ms);
	if (c->child.pid != 0 || now_ms < c->child.start_ms)
		return;
	if (!reach_prepare(c, now_ms)) {
		c->child.start_ms = now_ms + LOOKUP_POLL_MS;
		return;
	}
	if ((st = home_settings(c)) != ST_OK) {
		comet_fail(c, "settings", st);
		return;
	}
	child_tidy(c);
	start(c, now_ms);
}

void child_replace(struct comet *c, const char *why)
{
	if (kill(c->child.pid, SIGKILL) != 0)
		return;
	c->child.is_replaced = true;
	LOG_EVENT(LOG_LEVEL_WARN, "engine-replaced", LOG_TEXT("why", why));
}

void child_end(struct comet *c)
{
	struct pollfd end = { .fd = c->child.pidfd, .events = POLLIN };
	int how;

	if (c->child.pid == 0)
		return;
	(void)kill(c->child.pid, SIGTERM);
	/* CometBFT waits for its open requests before it exits, so close its connections. */
	socket_hang_up(c->socket);
	if (end.fd < 0 || poll(&end, 1, END_MS) <= 0)
		(void)kill(c->child.pid, SIGKILL);
	while (waitpid(c->child.pid, &how, 0) < 0 && errno == EINTR)
		continue;
	forget(c);
}

uint64_t child_deadline(const struct comet *c)
{
	return c->cfg.outside.program == NULL || c->child.pid != 0 ? CONSENSUS_NEVER
	                                                           : c->child.start_ms;
}
