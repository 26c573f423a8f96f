/*
 * test_gaps.c: a full record of presence keeps what it knows of a lost ballot
 * (docs/spec/server-copies.md 3.2).
 */
#include "tally-server/hosted/election/backup/gaps.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { FIRST_MIN = 29540900, REBOOT_MIN = 5 };

static struct dir work;
static struct presence p;
static struct gaps g;

static struct presence_span *reboot(void)
{
	return presence_append(&p, p.count == 0 ? FIRST_MIN : p.span[p.count - 1].to + REBOOT_MIN,
	                       (struct presence_absence){ .stage = PRESENCE_VOTING });
}

/* The operator denies every gap. */
static bool still_warns(void)
{
	assert_int_equal(presence_save(&p, &work, NULL), ST_OK);
	gaps_read(&g, &work);
	for (const struct gap *gap = g.at; gap < g.at + g.count; gap++)
		if (gap->is_open)
			assert_int_equal(gaps_clear(&work, gap, GAP_PERSON_SAID_NO, NULL), ST_OK);
	gaps_read(&g, &work);
	return gaps_warn(&g);
}

static bool warns_after_many_reboots(bool has_ballot)
{
	struct presence_span *second;

	p.count = 0;
	(void)reboot();
	second = reboot();
	memset(second->ballot, 'a', sizeof(second->ballot) - 1);
	second->has_ballot = has_ballot;
	for (int i = 0; i < PRESENCE_SPANS_MAX + 2; i++)
		(void)reboot();
	return still_warns();
}

static void no_answer_clears_a_lost_ballot_whose_span_was_dropped(void **state)
{
	(void)state;
	assert_false(warns_after_many_reboots(true));
	assert_true(warns_after_many_reboots(false));
}

static int set_up(void **state)
{
	const char *tmp = getenv("TMPDIR");

	(void)snprintf(work.path, sizeof(work.path), "%s/kalpis-XXXXXX", tmp != NULL ? tmp : "/tmp");
	return test_start(state) != 0 || mkdtemp(work.path) == NULL ? -1 : 0;
}

static int tear_down(void **state)
{
	(void)state;
	dir_empty(&work, ".");
	return rmdir(work.path);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_answer_clears_a_lost_ballot_whose_span_was_dropped),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
