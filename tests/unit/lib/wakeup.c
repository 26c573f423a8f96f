/*
 * wakeup.c: listens on a Unix socket for wake-up requests (wakeup.h).
 */
#include "tests/unit/lib/wakeup.h"

#include "tests/unit/lib/must.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

void wakeup_open(struct wakeup *b, const char *path)
{
	struct sockaddr_un un = { .sun_family = AF_UNIX };

	must(unlink(path) == 0 || errno == ENOENT);
	must(strlen(path) < sizeof(un.sun_path));
	memcpy(un.sun_path, path, strlen(path) + 1);
	b->caller = -1;
	b->listener = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	must(bind(b->listener, (const struct sockaddr *)&un, sizeof(un)) == 0 &&
	     listen(b->listener, 4) == 0);
}

void wakeup_close(struct wakeup *b)
{
	if (b->listener >= 0)
		(void)close(b->listener);
	if (b->caller >= 0)
		(void)close(b->caller);
	b->listener = b->caller = -1;
}

bool wakeup_arrived(struct wakeup *b)
{
	char request[1024];
	ssize_t len;

	if (b->listener >= 0 && b->caller < 0)
		b->caller = accept4(b->listener, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
	if (b->caller < 0)
		return false;
	len = recv(b->caller, request, sizeof(request), 0);
	if (len > 0)
		return true;
	if (len == 0 || errno != EAGAIN) {
		(void)close(b->caller);
		b->caller = -1;
	}
	return false;
}
