/*
 * bell.c: listens on a Unix socket for wake-up requests (bell.h).
 */
#include "tests/unit/lib/bell.h"

#include "tests/unit/lib/must.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

void bell_open(struct bell *b, const char *path)
{
	struct sockaddr_un un = { .sun_family = AF_UNIX };

	must(unlink(path) == 0 || errno == ENOENT);
	must(strlen(path) < sizeof(un.sun_path));
	memcpy(un.sun_path, path, strlen(path) + 1);
	b->caller = -1;
	b->door = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	must(bind(b->door, (const struct sockaddr *)&un, sizeof(un)) == 0 && listen(b->door, 4) == 0);
}

void bell_close(struct bell *b)
{
	if (b->door >= 0)
		(void)close(b->door);
	if (b->caller >= 0)
		(void)close(b->caller);
	b->door = b->caller = -1;
}

bool bell_heard(struct bell *b)
{
	char request[1024];
	ssize_t len;

	if (b->door >= 0 && b->caller < 0)
		b->caller = accept4(b->door, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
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
