/*
 * network_client.h: runs a client of another machine in a child process that can open no key or
 * voting code (docs/spec/server.md §4).
 *
 * The child is a fork, so it sees the caller's memory. The other machine may take control of it, so
 * its answer is untrusted. On a kernel without Landlock, where `kalpis server serve` refuses to
 * start, it runs unconfined.
 */
#ifndef KALPIS_HOST_BASE_NETWORK_CLIENT_H
#define KALPIS_HOST_BASE_NETWORK_CLIENT_H

#include "common/base/fault.h"

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

struct network_job {
	/* `answer` has answer_size bytes, which are 0 at first. */
	enum status (*work)(void *answer, const void *argument, struct fault *fault);
	const void *argument;
	size_t answer_size;
	const char *const *write, *const *read;   /* the files that it needs (confinement.h) */
	uint64_t timeout_ms;                      /* 0: none */
};

/* All zeros: no job has been started. */
struct network_client {
	pid_t pid;              /* -1: the job could not be started */
	int ended;              /* a pipe that the child closes by ending */
	struct network_outcome *outcome;
	size_t answer_size;
	uint64_t deadline_ms;
};

/* The job need not outlive this call. network_client_finish reports a failure to start. */
void network_client_start(struct network_client *c, const struct network_job *job);
/* Waits up to wait_ms. True: network_client_finish will not block. */
bool network_client_wait(const struct network_client *c, unsigned int wait_ms);
/* Waits for the end, copies the answer unless `answer` is NULL, and returns the job's status. *c is
 * then all zeros. */
MUST_USE enum status network_client_finish(struct network_client *c, void *answer,
                                           struct fault *fault);
/* Ends the job at once, if there is one. */
void network_client_cancel(struct network_client *c);
/* Starts a job and finishes it. */
MUST_USE enum status network_client_run(const struct network_job *job, void *answer,
                                        struct fault *fault);

/* For a child that the caller has forked itself; on false, it must exit. The first gives up the
 * terminal, saved root privileges, and all descriptors but stderr and `keep`, which it moves. */
enum { NETWORK_CLIENT_FD = 3 };
bool network_client_isolate(int keep, pid_t parent);
bool network_client_confine(const char *const *write, const char *const *read);

#endif
