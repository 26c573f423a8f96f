/*
 * programs.h: runs the other Kalpis programs as children, as a script would.
 *
 * They are taken from the folder of this program and run in the current directory.  Their output
 * goes to the file `log` there, and a node's to server-N.log.
 */
#ifndef KALPIS_HOST_PROGRAMS_H
#define KALPIS_HOST_PROGRAMS_H

#include "tally-server/host/layout.h"
#include "tally-server/host/program.h"

#include <sys/types.h>

enum { HOST_NODES = 3 };

/* Are the programs for a meeting installed? */
MUST_USE enum status host_is_whole(struct fault *fault);
/* A short name in one of 16 static buffers, which are reused in turn. */
const char *host_name(const char *format, ...) __attribute__((format(printf, 1, 2)));
/*
 * Runs a program to its end.  The arguments end with NULL.  secret, unless NULL, opens its key and
 * is passed through a pipe.  ST_IO unless it exits with 0; fault then has the program's message.
 */
MUST_USE enum status host_run(struct fault *fault, const struct passphrase *secret,
                              const char *program, ...);
/* Adds to fault what the program wrote into this log after offset `from`.  Returns its status. */
enum status host_explain(struct fault *fault, const char *log, const char *program, long from);
/* Runs a program on the terminal, or with input from a file.  Its exit code; -1: none. */
int host_show(const char *input, const char *program, ...);

/* Starts a program in the background.  Its process id; 0: it cannot be started. */
pid_t host_start(const char *log, const char *program, ...);
/* Programs started from now on get SIGTERM when this one ends, even if it is killed. */
void host_end_children_with_parent(void);

/* Starts a node, which runs until host_stop.  server holds process ids; 0: not running. */
MUST_USE enum status host_serve(pid_t server[static HOST_NODES], unsigned int index,
                                struct fault *fault);
void host_stop(pid_t server[static HOST_NODES]);
/* A value of the first node's status, such as "phase".  "" if it does not answer. */
void host_status(const char *key, char out[static 64]);
/* Submits a transaction file, and waits a while for it to become final.  ST_DENIED: it will never
 * be accepted.  ST_AGAIN: the node is busy or silent, so offer it again. */
MUST_USE enum status host_offer(struct fault *fault, const char *tx);

#endif
