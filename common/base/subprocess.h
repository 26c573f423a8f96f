/*
 * subprocess.h: runs another program or a job, without a shell and without confining it.
 *
 * The child inherits the environment, and every descriptor that lacks close-on-exec. The server
 * confines its children with tally-server/hosted/supervisor/child.h instead.
 */
#ifndef KALPIS_BASE_SUBPROCESS_H
#define KALPIS_BASE_SUBPROCESS_H

#include "crypto/status.h"

#include <stdbool.h>
#include <sys/types.h>

/* An argument vector.  A NULL among the arguments ends it early. */
#define ARGV(...) ((const char *const[]){ __VA_ARGS__, NULL })

enum { SUBPROCESS_NO_EXIT = -1, SUBPROCESS_NOT_STARTED = -2 };

/* A file, a SUBPROCESS_FD, or all zeros to leave the stream as it is. */
struct subprocess_stream {
	const char *file;   /* output is appended to it, and a new file is private */
	bool has_fd;
	int fd;             /* as the child sees it, so `error` can name STDOUT_FILENO */
};
#define SUBPROCESS_FD(number) { .has_fd = true, .fd = (number) }
#define SUBPROCESS_NULL       { .file = "/dev/null" }

enum subprocess_group {
	SUBPROCESS_OUR_GROUP,
	/* With these, the terminal's signals do not reach the child, and it starts with no signal
	 * blocked or ignored. */
	SUBPROCESS_OWN_GROUP,
	SUBPROCESS_OWN_SESSION   /* it also cannot open our terminal, and outlives it */
};

struct subprocess {
	const char *const *argv; /* argv[0] is looked up in the PATH, unless it has a "/" */
	bool is_sibling;         /* argv[0] is in the folder of the running executable instead */
	const char *folder;      /* unless NULL: where it runs; the streams' files are relative to it */
	struct subprocess_stream input, output, error;
	struct subprocess_stream extra;   /* descriptor 3 */
	enum subprocess_group group;
	int orphan_signal;       /* unless 0: sent to it when the calling thread ends */
};

/* Returns once the program runs. On failure, *pid is 0 and the status says why. */
MUST_USE enum status subprocess_start(pid_t *pid, const struct subprocess *s);
/* Reaps a child. Returns its exit code, or SUBPROCESS_NO_EXIT if it was killed or pid is 0. */
int subprocess_wait(pid_t pid);
/* Starts a child and waits for it. Returns as subprocess_wait, or SUBPROCESS_NOT_STARTED. */
int subprocess_run(const struct subprocess *s);

/* Runs a job in a forked child, and waits for it. In the child, it returns a copy of the `size`
 * bytes at `result`; the child does its job there, and calls _exit. In the parent, it copies those
 * bytes back, sets *exit_code as subprocess_run would, and returns NULL. */
void *subprocess_fork(int *exit_code, void *result, size_t size);

#endif
