/*
 * confinement.h: restricts the calling process to some files, and to what any program needs.
 *
 * Besides its own paths, the process can read Kalpis's programs and the system paths that
 * confinement.c lists, such as /usr, /proc, fonts and certificates. With TCP, it can also read
 * whatever its user can in /etc.
 */
#ifndef KALPIS_HOST_BASE_CONFINEMENT_H
#define KALPIS_HOST_BASE_CONFINEMENT_H

#include "crypto/status.h"

#include <stdbool.h>

struct confinement {
	const char *const *write, *const *read;   /* each is NULL, or ends with NULL */
	const char *brokered;   /* unless NULL: a folder to use through common/base/broker.h */
	bool has_tcp;
};

/* ST_NOT_FOUND: this kernel has no Landlock, and nothing has changed. */
MUST_USE enum status confinement_enter(const struct confinement *c);

#endif
