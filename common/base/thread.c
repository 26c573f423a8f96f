/*
 * thread.c: a thread inherits its creator's signal mask, so signals are blocked around its start.
 */
#include "common/base/thread.h"

sigset_t thread_block_signals(void)
{
	sigset_t all, before;

	(void)sigfillset(&all);
	(void)pthread_sigmask(SIG_SETMASK, &all, &before);
	return before;
}

void thread_restore_signals(const sigset_t *mask)
{
	(void)pthread_sigmask(SIG_SETMASK, mask, NULL);
}

enum status thread_start(pthread_t *out, void *(*run)(void *), void *argument)
{
	const sigset_t before = thread_block_signals();
	const int error = pthread_create(out, NULL, run, argument);

	thread_restore_signals(&before);
	return error == 0 ? ST_OK : ST_NO_MEMORY;
}
