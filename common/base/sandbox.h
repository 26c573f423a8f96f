/*
 * sandbox.h: what a process that may hold secrets gives up at its start.
 *
 * Invariant: after sandbox_start no core file and no debugger of the same user sees its memory,
 * new files are private unless file.h says otherwise, and no child gains rights.
 */
#ifndef KALPIS_BASE_SANDBOX_H
#define KALPIS_BASE_SANDBOX_H

#include "crypto/status.h"

#include <stdbool.h>

/*
 * No core dumps (RLIMIT_CORE 0, not dumpable), umask 077, no new privileges.  The first call of
 * every main.  ST_DENIED when the system refuses: stop.
 */
MUST_USE enum status sandbox_start(void);
/* The same, except that children may gain rights: sendmail is often setuid or setgid. */
MUST_USE enum status sandbox_start_for_sendmail(void);

/*
 * From now on this thread and those it makes reach these folders and files alone, for reading and
 * writing or for reading (and running); names that are not there are left out.  What is open stays
 * open.  Both lists end with NULL.  A process that is confined so can look into no process that
 * is not.  ST_NOT_FOUND: this kernel has no Landlock, nothing has changed; ST_DENIED.
 */
MUST_USE enum status sandbox_folders(const char *const *write, const char *const *read);
/*
 * The same for a child of the server, with sandbox_child_calls. It also cannot pass what it writes
 * to execve, or make symbolic links, named pipes and devices. Newer kernels enforce more: no
 * signals to other processes (Linux 6.12), and no Unix sockets of other processes outside `write`
 * (Landlock 9). A rule for a file lapses when another file takes its name.
 */
MUST_USE enum status sandbox_child(const char *const *write, const char *const *read, bool has_tcp);
/* The same without TCP. Below `folder`, the process can also list, delete and reach sockets, but
 * needs a broker (broker.h) to open, create or rename anything. */
MUST_USE enum status sandbox_brokered(const char *const *write, const char *const *read,
                                      const char *folder);

/*
 * From now on the process keeps files and answers on descriptors that are open: whatever else it
 * asks of the kernel (a socket, another program, a process, memory that can be run, a debugger)
 * ends it with SIGSYS.  Nothing in builds with AddressSanitizer, which asks for more.  ST_DENIED.
 */
MUST_USE enum status sandbox_calls(void);
/*
 * Refuses what Debian 12's Landlock still allows: truncating a file that the process cannot open
 * for writing, typing on an inherited terminal, and, without has_tcp, making a TCP socket.
 */
MUST_USE enum status sandbox_child_calls(bool has_tcp);
/*
 * For a process in a person's own account, beside sandbox_child.  Refuses new Unix sockets, except
 * connected pairs, because before Landlock 9 nothing else keeps a process from the user's session
 * bus.  Also refuses what Landlock never covers: changing the mode, owner, times or extended
 * attributes of a file by its name.
 */
MUST_USE enum status sandbox_protect_account(void);

#endif
