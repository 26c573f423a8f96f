/*
 * idle.c: chooses between the usual and the long timers, and waits for wake-ups.
 */
#include "common/base/idle.h"

#include "common/base/address_filter.h"

#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/signalfd.h>
#include <unistd.h>

static sigset_t wake_up;

/* A process that contacts partners can be recognised by its address filter. */
int idle_interval_ms(int usual_ms, int long_ms)
{
	return getenv(IDLE_VARIABLE) != NULL && getenv(ADDRESS_FILTER_VARIABLE) == NULL ? long_ms :
	       usual_ms;
}

int idle_open(void)
{
	return sigaddset(&wake_up, SIGURG) != 0 || sigprocmask(SIG_BLOCK, &wake_up, NULL) != 0 ? -1 :
	       signalfd(-1, &wake_up, SFD_NONBLOCK | SFD_CLOEXEC);
}

/* This uses dnotify, because by default only 128 processes of one user can use inotify. */
int idle_watch(const char *folder, bool writes)
{
	const unsigned int events = DN_CREATE | DN_DELETE | DN_ATTRIB | (writes ? DN_MODIFY : 0);
	const int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	if (fcntl(fd, F_SETSIG, SIGURG) == 0 && fcntl(fd, F_NOTIFY, events | DN_MULTISHOT) == 0)
		return fd;
	(void)close(fd);
	return -1;
}

void idle_wake(pid_t pid)
{
	if (pid > 0)
		(void)kill(pid, SIGURG);
}

bool idle_wait(int limit_ms)
{
	const struct timespec limit = { limit_ms / 1000, limit_ms % 1000 * 1000000L };

	return sigtimedwait(&wake_up, NULL, &limit) > 0;
}
