/*
 * thread.h: starts threads that receive no signals, so that the main thread handles them all.
 */
#ifndef KALPIS_BASE_THREAD_H
#define KALPIS_BASE_THREAD_H

#include "crypto/status.h"

#include <pthread.h>
#include <signal.h>

/* Starts run(argument) with all signals blocked. The caller joins or detaches the thread. Returns
 * ST_NO_MEMORY if the system refuses. */
MUST_USE enum status thread_start(pthread_t *out, void *(*run)(void *), void *argument);

/* Blocks all signals in the calling thread, and returns its previous mask. A thread or process that
 * is created before thread_restore_signals starts with them blocked. */
MUST_USE sigset_t thread_block_signals(void);
void thread_restore_signals(const sigset_t *mask);

#endif
