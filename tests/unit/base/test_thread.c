/*
 * test_thread.c: the signal masks of a new thread and of its creator.
 */
#include "common/base/thread.h"
#include "tests/unit/lib/test.h"

static void *read_mask(void *mask)
{
	(void)pthread_sigmask(SIG_SETMASK, NULL, mask);
	return NULL;
}

static void a_thread_blocks_signals_and_its_creator_keeps_its_mask(void **state)
{
	sigset_t ours, theirs;
	pthread_t thread;

	(void)sigemptyset(&ours);
	(void)sigaddset(&ours, SIGUSR1);
	thread_restore_signals(&ours);
	assert_int_equal(thread_start(&thread, read_mask, &theirs), ST_OK);
	assert_int_equal(pthread_join(thread, NULL), 0);
	(void)read_mask(&ours);
	assert_int_equal(sigismember(&theirs, SIGTERM), 1);
	assert_int_equal(sigismember(&ours, SIGTERM), 0);
	assert_int_equal(sigismember(&ours, SIGUSR1), 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_thread_blocks_signals_and_its_creator_keeps_its_mask),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
