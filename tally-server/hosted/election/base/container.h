/*
 * container.h: what differs when the server runs in its container image (docs/run/container.md).
 */
#ifndef KALPIS_HOST_CONTAINER_H
#define KALPIS_HOST_CONTAINER_H

#include "common/base/fault.h"

#include <stdbool.h>
#include <stddef.h>

/* Replaces `sudo kalpis server`. */
#define CONTAINER_COMMAND "docker compose exec kalpis /entrypoint.sh"

bool container_is_inside(void);
/* In the container, replaces the commands of an installed server in this advice, whatever its
 * language, with those of Docker Compose. A command stays if the result would not fit. */
void container_adapt(char *advice, size_t size);

struct container_advice {
	char text[FAULT_TEXT_BYTES];
};

/* Returns an adapted copy of a command, or of a translated sentence that names one. */
struct container_advice container_advice(const char *advice);

#endif
