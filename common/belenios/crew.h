/*
 * crew.h: a parallel for loop, which runs one function for many indices on several threads.
 *
 * Invariant: the failure reported is always the one with the lowest index, so the result does not
 * depend on the number of threads.
 */
#ifndef KALPIS_BELENIOS_CREW_H
#define KALPIS_BELENIOS_CREW_H

#include "crypto/status.h"

#include <stddef.h>
#include <stdint.h>

enum { CREW_THREADS_MAX = 64, CREW_NOTE_BYTES = 160 };

/* Describes a failure, for the caller to report. */
struct crew_note {   /* crew: worker threads */
	size_t index;
	int check;   /* the caller's code for the check that failed */
	enum status st;
	char text[CREW_NOTE_BYTES];
};

/* Processes one index.  worker is the thread's number, from 0, for selecting per-thread scratch
 * space.  On failure, fill in note->check and note->text; crew_run sets index and st. */
typedef enum status crew_work(void *ctx, size_t worker, size_t index, struct crew_note *note);

/* Returns the number of threads to use: `wanted`, or one per CPU if that is 0, up to
 * CREW_THREADS_MAX. */
size_t crew_threads(uint64_t wanted);

/* Calls work for the indices 0 to count - 1, on 1 to CREW_THREADS_MAX threads.  Returns ST_OK, or
 * the status of the failure with the lowest index. */
MUST_USE enum status crew_run(size_t threads, size_t count, crew_work *work, void *ctx,
                              struct crew_note *note);

#endif
