/*
 * test_notice.c: when the monitor rewrites the public page of a running election (notice.h).
 */
#include "common/base/file.h"
#include "tests/unit/lib/attack.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/stroll.h"   /* a monitor among simulated nodes (the "crowd") */
#include "tests/unit/lib/test.h"
#include "voter-client/observer/follow/notice.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NOW = 1000 };

static void the_first_page_waits_for_announced_blocks(void **state)
{
	struct lookout_view v = { .phase = PHASE_COMMIT, .rounds = 0, .is_level = true };
	struct notice n = { .folder = "page" };

	assert_false(notice_is_due(&n, &v, 0, NOW));          /* no node was asked yet */
	v.rounds = 1;
	v.is_level = false;   /* level: caught up */
	assert_false(notice_is_due(&n, &v, 0, NOW));
	assert_false(notice_is_due(&n, &v, 0, NOW + NOTICE_STILL_MS - 1));
	assert_true(notice_is_due(&n, &v, 0, NOW + NOTICE_STILL_MS));   /* timed out */
	v.is_level = true;
	assert_true(notice_is_due(&n, &v, 0, NOW + 1));
}

static void a_page_is_renewed_when_something_is_new(void **state)
{
	struct lookout_view v = { .phase = PHASE_OPEN, .height = 7, .rounds = 1, .is_level = true };
	struct notice n = { .folder = "page", .shown = v, .begun_ms = NOW, .written_ms = NOW };

	assert_false(notice_is_due(&n, &v, 0, NOW + NOTICE_STILL_MS - 1));
	assert_true(notice_is_due(&n, &v, 0, NOW + NOTICE_STILL_MS));
	v.height = 8;
	assert_false(notice_is_due(&n, &v, 0, NOW + NOTICE_MS - 1));
	assert_true(notice_is_due(&n, &v, 0, NOW + NOTICE_MS));
	v.is_level = false;                                   /* the copy is behind the nodes */
	assert_false(notice_is_due(&n, &v, 0, NOW + NOTICE_MS));
	assert_true(notice_is_due(&n, &v, 0, NOW + 2 * NOTICE_MS));
}

/* The page's folder is missing at first. NOTICE_STILL_MS is the rewrite interval when idle. */
static void a_page_that_could_not_be_written_is_written_later(void **state)
{
	struct presence p = { .nodes = 4 };
	struct reports r = { .leaf = 0 };
	char page[600], index[700];
	struct notice n = { .folder = page };
	struct lookout_view v;
	static struct stroll s;
	struct town *town;   /* town: an election in memory */

	(void)snprintf(page, sizeof(page), "%s", scratch_path("public"));
	(void)snprintf(index, sizeof(index), "%s/index.html", page);
	town = attack_town(ATTACK_NEVER, PHASE_OPEN);   /* an election without revoting */
	stroll_make(&s, town, "page");
	stroll_up(&s);
	stroll_run(&s, 20000);
	v = stroll_look(&s);
	notice_tick(&n, &s.copy, &v, &p, &r, s.now);
	assert_int_equal(file_make_folder(page, FILE_PUBLIC), ST_OK);
	notice_tick(&n, &s.copy, &v, &p, &r, s.now + NOTICE_STILL_MS);
	assert_true(file_is_there(index));
	stroll_free(&s);
	attack_town_free(town);
	scratch_remove();
}

static bool has_alarm(const char *path)
{
	uint8_t *text;
	size_t len;
	bool is_found;

	assert_int_equal(file_read(path, &text, &len, 1 << 20), ST_OK);
	is_found = strstr((char *)text, "4 of 4 nodes") == NULL;
	free(text);
	return is_found;
}

static void only_a_node_that_stays_ahead_is_reported(void **state)
{
	struct presence p = { .nodes = 4 };
	struct reports r = { .leaf = 0 };
	struct town *town = attack_town(ATTACK_NEVER, PHASE_OPEN);
	char page[600], wall[700];
	struct notice n = { .folder = page, .address = "http://192.168.1.20:4030" };
	struct lookout_view v;
	static struct stroll s;
	uint64_t later;

	(void)snprintf(page, sizeof(page), "%s", scratch_path("hall"));
	(void)snprintf(wall, sizeof(wall), "%s/wall.html", page);
	assert_int_equal(file_make_folder(page, FILE_PUBLIC), ST_OK);
	stroll_make(&s, town, "ahead");
	stroll_up(&s);
	stroll_run(&s, 20000);
	v = stroll_look(&s);
	later = s.now + NOTICE_STILL_MS - 1;
	notice_tick(&n, &s.copy, &v, &p, &r, s.now);
	notice_tick(&n, &s.copy, &v, &p, &r, later);
	v.stand[1] = STAND_AHEAD;
	v.is_level = false;
	notice_tick(&n, &s.copy, &v, &p, &r, later + NOTICE_MS - 1);
	assert_false(has_alarm(wall));
	notice_tick(&n, &s.copy, &v, &p, &r, later + NOTICE_MS);
	assert_true(has_alarm(wall));
	free(n.numbers.number);
	stroll_free(&s);
	attack_town_free(town);
	scratch_remove();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_first_page_waits_for_announced_blocks),
		cmocka_unit_test(a_page_is_renewed_when_something_is_new),
		cmocka_unit_test(a_page_that_could_not_be_written_is_written_later),
		cmocka_unit_test(only_a_node_that_stays_ahead_is_reported),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
