/*
 * confined.h: runs a parser of untrusted input in a sandboxed child process.
 *
 * The child can read time zones but no other file, opens no socket, starts no program, and has
 * bounded time and memory. It is a fork, so it sees the caller's memory. A malicious input
 * may take control of it, so its answer is untrusted too.
 */
#ifndef KALPIS_HOST_BASE_CONFINED_H
#define KALPIS_HOST_BASE_CONFINED_H

#include "common/http/envelope.h"

struct confined {
	void (*prepare)(const void *argument);   /* runs before the sandbox, to load libraries */
	void (*work)(struct envelope *answer, const void *argument);
	const void *argument;
	unsigned int cpu_seconds;
	size_t answer_max;
	size_t memory_bytes;   /* of address space, including what the caller has */
};

/* The caller frees the answer, also after a failure. Returns ST_LIMIT if the child ended without an
 * answer or exceeded a limit, and ST_IO if it could not be started or confined. */
MUST_USE enum status confined_run(struct envelope *answer, const struct confined *job);

#endif
