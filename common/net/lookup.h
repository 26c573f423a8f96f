/*
 * lookup.h: host name resolution for a sandboxed process (sandbox.h).
 *
 * Landlock grants access to existing files, not to their paths.  If another program replaces
 * /etc/resolv.conf or /etc/hosts while a node runs, the sandboxed process cannot read the new file.
 * So a helper process, forked before sandboxing, calls the system's resolver on its behalf.
 *
 * Invariant: the helper exits with the process that it serves.  Where the kernel supports Landlock,
 * the helper can write to no file but /dev/null, and read only the system's and the folder of
 * LOOKUP_MOVED.  A process that hears from DNS servers can read only the resolver's files, and has
 * Unix sockets only for a name in .local or without a dot.
 */
#ifndef KALPIS_NET_LOOKUP_H
#define KALPIS_NET_LOOKUP_H

#include "crypto/status.h"

#include <stdbool.h>
#include <stddef.h>
#include <sys/socket.h>

enum { LOOKUP_MAX = 8 };   /* addresses per name */

/* This environment variable can name a file of nodes that have moved, with lines "HOST BASE-PORT
 * NEW-HOST".  lookup_name reads it each time, so it can change while a program runs. */
#define LOOKUP_MOVED "KALPIS_MOVED"

struct address;
/* Replaces a node's host by the one that this file names, if any. */
void lookup_follow_move(struct address *node);

struct lookup_result {
	struct sockaddr_storage addr;
	socklen_t len;
};

/* Forks the helper.  Call this before the process has any secrets, threads or locks.  Can fail with
 * ST_IO. */
MUST_USE enum status lookup_start(void);
/* Resolves host through the helper, or directly if there is no helper.  Returns the number of
 * addresses.  Can block for many seconds.  Thread-safe. */
size_t lookup_name(struct lookup_result out[static LOOKUP_MAX], const char *host,
                   const char *port);
/* Like lookup_name, but accepts only a numeric address.  Never blocks. */
size_t lookup_number(struct lookup_result out[static LOOKUP_MAX], const char *host,
                     const char *port);

#endif
