/*
 * listeners.h: finds the program that listens on a TCP port, without binding or connecting to it.
 */
#ifndef KALPIS_HOST_SYSTEM_LISTENERS_H
#define KALPIS_HOST_SYSTEM_LISTENERS_H

#include "common/base/fault.h"

#include <stdbool.h>

enum { LISTENERS_HTTP = 80, LISTENERS_HTTPS = 443, LISTENERS_NAME_BYTES = 32 };

struct listener {
	unsigned int port;                    /* 0: nothing listens */
	bool has_ipv6;
	bool is_stopped;                      /* the port is free, but the program starts at boot */
	char program[LISTENERS_NAME_BYTES];   /* "": it is another user's, or outside this container */
};

struct listener listeners_find(unsigned int port);
/* Sets a fault that names the port and its program, and returns ST_IO. */
enum status listeners_refuse(const struct listener *l, struct fault *fault);
void listeners_warn_if_stopped(const struct listener *l);

#endif
