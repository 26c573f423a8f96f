/*
 * container.c: detects the container image, and adapts advice to it.
 */
#include "tally-server/hosted/election/base/container.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SETUP "docker compose run --rm kalpis setup --config /etc/kalpis/server.ini"

/* A command comes before any other that is part of it. */
static const char *const COMMANDS[][2] = {
	{ "systemctl restart kalpis-server kalpis-web", "docker compose restart" },
	{ "sudo systemctl restart kalpis-server", "docker compose restart" },
	{ "journalctl -u caddy -u kalpis-server -u kalpis-web", "docker compose logs" },
	{ "journalctl -u caddy -u kalpis-web", "docker compose logs" },
	{ "sudo kalpis server setup", SETUP },
	{ "sudo kalpis server", CONTAINER_COMMAND },
	{ "kalpis server setup", SETUP },
	{ "kalpis server restore", "docker compose run --rm kalpis restore" },
	{ "kalpis server approve", CONTAINER_COMMAND " approve" },
};

bool container_is_inside(void)
{
	return getenv("KALPIS_IN_CONTAINER") != NULL;
}

void container_adapt(char *advice, size_t size)
{
	for (size_t i = 0; container_is_inside() && i < sizeof(COMMANDS) / sizeof(COMMANDS[0]); i++) {
		const size_t old_len = strlen(COMMANDS[i][0]), new_len = strlen(COMMANDS[i][1]);

		for (char *at = advice; (at = strstr(at, COMMANDS[i][0])) != NULL &&
		                        strlen(advice) - old_len + new_len < size; at += new_len) {
			memmove(at + new_len, at + old_len, strlen(at + old_len) + 1);
			memcpy(at, COMMANDS[i][1], new_len);
		}
	}
}

struct container_advice container_advice(const char *advice)
{
	struct container_advice out;

	(void)snprintf(out.text, sizeof(out.text), "%s", advice);
	container_adapt(out.text, sizeof(out.text));
	return out;
}
