/*
 * test_follow_later.c: the monitor, voter-follow, does not accuse nodes of a later release.
 */
#include "tests/unit/lib/stroll.h"   /* a monitor among simulated nodes (the "crowd") */
#include "tests/unit/lib/test.h"

enum { LATER = 2 };

static struct stroll s;

/* The node refuses every request, for heads, blocks and signatures. */
static void an_unknown_refusal_is_not_misbehaviour(void **state)
{
	struct lookout_view v;

	stroll_make(&s, stroll_town, "later");
	s.crowd.node[LATER].character = CROWD_LATER;   /* refuses with an unknown status */
	stroll_up(&s);
	stroll_run(&s, 60000);
	v = stroll_look(&s);
	assert_int_equal(v.stand[LATER], STAND_UNHEARD);   /* treated as silent */
	assert_int_equal(v.fresh, 3);   /* nodes that are up to date */
	assert_int_equal(s.told_len, 0);
	assert_int_equal(v.evidence, 0);
	s.crowd.node[LATER].character = CROWD_HONEST;
	stroll_run(&s, 20000);
	assert_int_equal(stroll_look(&s).fresh, 4);
	stroll_free(&s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_unknown_refusal_is_not_misbehaviour),
	};

	return cmocka_run_group_tests(tests, stroll_begin, stroll_end);
}
