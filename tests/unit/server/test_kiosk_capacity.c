/*
 * test_kiosk_capacity.c: a node logs when more kiosks are registered than it has connection slots
 * ("places"), and when it refuses one. It saves their number for `doctor` (node.md 2.2).
 *
 * The network is faked with --wrap.
 */
#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/base/log.h"
#include "tally-server/node/node.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { PLACES = 64, MINUTE_MS = 60000 };

static int ends[2];
static struct settings settings = { .kiosk_connections = PLACES };
static uint64_t turned_away;

void __wrap_link_stats(struct link *l, struct link_stats *out);
void __wrap_link_stats(struct link *l, struct link_stats *out)
{
	(void)l;
	*out = (struct link_stats){ .kiosks_turned_away = turned_away };
}

/* Does the log say this, and nothing besides? */
static bool says(const char *line)
{
	static char text[4096];
	ssize_t n;

	assert_int_equal(write(ends[1], "", 1), 1);   /* so that read never waits */
	n = read(ends[0], text, sizeof(text));
	assert_true(n > 0);
	return line[0] == '\0' ? text[0] == '\0' : strstr(text, line) != NULL;
}

static void too_many_registered_kiosks_are_logged(void **state)
{
	struct node *n = alloc_zero(1, sizeof(*n));
	uint8_t *noted;
	size_t len;

	assert_non_null(n);
	settings.data = scratch_folder();
	n->set = &settings;
	places_note(n, PLACES);
	assert_true(says(""));
	places_note(n, PLACES + 1);
	assert_true(says(" too-few-places kiosks=65 places=64\n"));
	assert_int_equal(file_read(scratch_path("kiosks"), &noted, &len, 32), ST_OK);
	assert_int_equal(len, 3);
	assert_memory_equal(noted, "65\n", 3);
	free(noted);
	free(n);
	scratch_remove();
}

static void refused_connections_are_logged_once(void **state)
{
	struct node *n = alloc_zero(1, sizeof(*n));

	assert_non_null(n);
	places_look(n, MINUTE_MS);   /* periodic check */
	assert_true(says(""));
	turned_away = 3;
	places_look(n, UINT64_C(2) * MINUTE_MS - 1);
	assert_true(says(""));
	places_look(n, UINT64_C(2) * MINUTE_MS);
	assert_true(says(" kiosks-turned-away connections=3\n"));
	places_look(n, UINT64_C(3) * MINUTE_MS);
	assert_true(says(""));
	free(n);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(too_many_registered_kiosks_are_logged),
		cmocka_unit_test(refused_connections_are_logged_once),
	};

	if (pipe(ends) != 0)
		return 1;
	log_to(ends[1]);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
