/*
 * child.h: starts the server's programs, and can confine each to its own folders.
 *
 * A child leads a process group, inherits no descriptor but the standard three, and gets SIGTERM
 * when its parent ends. hosted/election/base/confinement.h says what a confined child can read.
 */
#ifndef KALPIS_SUPERVISOR_CHILD_H
#define KALPIS_SUPERVISOR_CHILD_H

#include "common/http/envelope.h"
#include "tally-server/hosted/election/base/program.h"

struct child {
	const char *const *argv;          /* argv[0] is a program beside this one */
	const char *const *write, *const *read;   /* permitted paths; write NULL: not confined */
	const char *brokered;             /* unless NULL: a folder to use through key_guard.h */
	bool has_tcp;                     /* it may use TCP although it is confined */
	bool needs_right_time;            /* it exits if the clock jumps ahead (clock_guard.h) */
	const struct dir *work;           /* for `server.log` and temporary files; NULL: our stderr */
	const char *filter;               /* exceptions to the address filter; NULL: no filter */
	int socket;                       /* the child's stdin and stdout; 0: /dev/null */
};

/* Starts a child, and returns its process id or 0. A child that cannot be confined exits without
 * running the program. */
pid_t child_start(const struct child *c);
/* Starts a child, sends it the request on its standard input, reads its response, and reaps it.
 * c.socket is ignored. */
MUST_USE enum status child_ask(struct envelope *response, const struct envelope *request,
                               struct child c, uint64_t deadline_ms);
/* Checks that the kernel can confine a child, and that a confined child cannot read `home`. */
MUST_USE enum status child_check(const struct dir *home, struct fault *fault);

enum { CHILD_LONG_RUN_MS = 10000 };

/* A child that is restarted when it ends, with its restart delay. All zeros: it has never run. */
struct child_slot {
	pid_t pid;                        /* 0: it is not running */
	uint64_t started_ms, not_before_ms;
	unsigned int failures;            /* consecutive runs shorter than CHILD_LONG_RUN_MS */
};

bool child_is_due(const struct child_slot *slot);   /* not running, and its delay is over */
void child_begin(struct child_slot *slot, pid_t pid);   /* records a start; pid 0: it failed */
/* Records that the child has been reaped. The restart delay doubles with each short run, up to 4
 * seconds. */
void child_note_end(struct child_slot *slot);
/* Sends SIGTERM to the slot's child, if it is running. */
void child_stop(const struct child_slot *slot);
/* Reaps an ended child, after killing what is left of its process group.  0: none has ended. */
pid_t child_reap(int *how);   /* *how: its wait status */
/* Waits for the slot's child to end, and kills it at the deadline. */
void child_await(const struct child_slot *slot, uint64_t deadline_ms);

/* Blocks SIGCHLD, SIGTERM and SIGINT, and returns a signalfd for them, or -1. */
int child_watch(void);
/* Reads all pending signals from child_watch's descriptor. Returns true if SIGTERM or SIGINT was
 * among them. */
bool child_must_stop(int watch);
/* For a forked child: closes all descriptors except `keep` and the standard three, unblocks
 * signals, and requests SIGTERM when the parent ends. Returns the new number of `keep`, or -1 if
 * `keep` is below 3. */
int child_detach(int keep);

#endif
