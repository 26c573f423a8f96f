/*
 * test_join_messages.c: what `kalpis join` says about a seat that a lot decided, and about a folder
 * without locks.
 */
#include "tally-server/join/enter.h"
#include "tally-server/join/setup.h"
#include "tally-server/join/screen/view.h"
#include "tally-server/trustee/trustee.h"
#include "tests/unit/lib/guided_election.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <errno.h>
#include <string.h>

struct trustee_options opt;

static int flock_error;

int __real_flock(int fd, int operation);
int __wrap_flock(int fd, int operation);

int __wrap_flock(int fd, int operation)
{
	if (flock_error == 0)
		return __real_flock(fd, operation);
	errno = flock_error;
	return -1;
}

static void the_last_screen_says_that_a_lot_decided(void **state)
{
	struct guided_election *g = guided_new(true, 4);
	struct notices result = { .count = 0 };
	unsigned int lots = 0;

	guided_run_until(g, DUE_NOTHING);
	view_add_result(&result, &g->workspace);
	for (size_t i = 0; i < result.count; i++)
		lots += strstr(result.list[i].text, " lot") != NULL;
	assert_true(lots > 0);
	notices_free(&result);
	guided_free(g);
}

static void a_folder_without_locks_is_not_called_another_window(void **state)
{
	const struct enter_options options = { .home = scratch_folder() };
	struct fault fault = { 0 };
	struct member m;

	assert_int_equal(member_create(&m, options.home, &fault), ST_OK);
	memset(m.workflow_id, 1, sizeof(m.workflow_id));
	assert_int_equal(member_save(&m, &fault), ST_OK);
	flock_error = ENOLCK;
	assert_int_not_equal(enter_join(&m, &options, NULL, &fault), ST_OK);
	assert_non_null(strstr(fault.what, "cannot be locked"));
	flock_error = EWOULDBLOCK;
	fault = (struct fault){ 0 };
	assert_int_equal(enter_join(&m, &options, NULL, &fault), ST_EXISTS);
	assert_non_null(strstr(fault.what, "another window"));
	flock_error = 0;
	scratch_remove();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_last_screen_says_that_a_lot_decided),
		cmocka_unit_test(a_folder_without_locks_is_not_called_another_window),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
