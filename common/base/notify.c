/*
 * notify.c: implements the sd_notify(3) protocol.  Each notification is a single datagram, so
 * libsystemd is not needed.
 */
#include "common/base/notify.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

enum { EVERY_MS = 1000 };

static int manager = -1;
static uint64_t next_ms, next_status_ms;
static bool has_status;

void notify_open(void)
{
	struct sockaddr_un to = { .sun_family = AF_UNIX };
	const char *name = getenv("NOTIFY_SOCKET");
	size_t len = name == NULL ? 0 : strlen(name);

	if (manager >= 0 || len < 2 || len >= sizeof(to.sun_path) || (name[0] != '/' && name[0] != '@'))
		return;
	memcpy(to.sun_path, name, len);
	if (name[0] == '@')
		to.sun_path[0] = '\0';   /* a socket in the abstract namespace */
	manager = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (manager >= 0 && connect(manager, (const struct sockaddr *)&to,
	                            (socklen_t)(offsetof(struct sockaddr_un, sun_path) + len)) != 0) {
		(void)close(manager);
		manager = -1;
	}
}

static void send_state(const char *what)
{
	if (manager >= 0)
		(void)send(manager, what, strlen(what), MSG_NOSIGNAL);
}

void notify_progress(uint64_t now_ms, const char *what, unsigned int percent)
{
	char state[128];

	if (now_ms < next_status_ms)
		return;
	(void)snprintf(state, sizeof(state), "STATUS=%.100s: %u%%", what, percent);
	has_status = next_status_ms != 0;   /* a start within a second says nothing */
	if (has_status)
		send_state(state);
	next_status_ms = now_ms + EVERY_MS;
}

void notify_ready(void)
{
	if (has_status)
		send_state("STATUS=");
	send_state("READY=1");
}

void notify_alive(uint64_t now_ms)
{
	if (now_ms < next_ms)
		return;
	next_ms = now_ms + EVERY_MS;
	send_state("WATCHDOG=1");
}
