/*
 * sibling.h: starts another Kalpis program from the folder of the running executable, and talks to
 * it over a socket.
 *
 * The child's standard input and output are one end of the socket, and its standard error is
 * /dev/null. It inherits other descriptors only if they lack close-on-exec. The child program is
 * expected to exit when its input is closed.
 */
#ifndef KALPIS_BASE_SIBLING_H
#define KALPIS_BASE_SIBLING_H

#include "common/base/limits.h"
#include "crypto/status.h"

#include <sys/types.h>

struct sibling {
	pid_t pid;      /* 0 if no child is running */
	int fd;         /* our end of the socket; non-blocking */
};

/* Builds the path of the program `name` in the running executable's folder.  Returns ST_NOT_FOUND
 * if that folder cannot be determined. */
MUST_USE enum status sibling_path(char out[static LIMIT_PATH_BYTES], const char *name);
/* Starts the program argv[0].  Returns ST_NOT_FOUND if it cannot be run, or ST_IO or
 * ST_NO_MEMORY. */
MUST_USE enum status sibling_start(struct sibling *out, const char *const argv[]);
/* Kills the child and waits for it.  Does nothing if it was never started. */
void sibling_end(struct sibling *s);

#endif
