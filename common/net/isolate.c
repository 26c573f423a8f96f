/*
 * isolate.c: keeps a process that talks to the network away from its user's session (isolate.h).
 */
#include "common/net/isolate.h"

#include "common/base/sandbox.h"
#include "common/net/gate.h"

#include <stdlib.h>

#define ISOLATE_VARIABLE "KALPIS_ISOLATE"

enum status isolate_children(void)
{
	return setenv(ISOLATE_VARIABLE, "1", 1) == 0 ? ST_OK : ST_NO_MEMORY;
}

bool isolate_is_asked(void)
{
	return getenv(ISOLATE_VARIABLE) != NULL;
}

enum status isolate(const char *const *write, const char *const *read)
{
	const enum status st = sandbox_protect_account();

	gate_use_loopback();
	return st == ST_OK ? sandbox_child(write, read, true) : st;
}
