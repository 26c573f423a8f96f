/*
 * test_people.c: once the ballot is signed, the list of people can only gain voting machines.
 */
#include "common/desk/people.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

#define HEAD "title\tClub\nofficer\tAnna\t\nserver\tBen\t\ntrustee\tBen\t\nmachine\tBar\t\n"
#define PEOPLE HEAD "registrar\tAnna\t\n"
#define BALLOT "\n{\"title\": \"A\"}\n\n"

static struct workflow_file file_of(const char *text)
{
	return (struct workflow_file){ .bytes = (const uint8_t *)text, .len = strlen(text) };
}

static bool appends(const char *newer, unsigned int *machines)
{
	const struct workflow_file before = file_of(PEOPLE BALLOT), after = file_of(newer);

	return people_appends_machines(machines, &before, &after);
}

static void every_other_change_is_refused(void **state)
{
	static const char *const LISTS[] = {
		PEOPLE BALLOT,
		HEAD BALLOT,
		HEAD "machine\tShed\t\nregistrar\tAnna\t\n" BALLOT,
		HEAD "registrar\tEve!\t\nmachine\tShed\t\n" BALLOT,
		PEOPLE "machine\tShed\t\n\n{\"title\": \"B\"}\n\n",
		PEOPLE "machine\tShed\t\n\n{}" BALLOT,
		PEOPLE "machine\thttps://vote.example.org\t\n" BALLOT,
		PEOPLE "machine\tShed\t\nserver\tEve\t\ntrustee\tEve\t\n" BALLOT,
		PEOPLE "machine\t\033[2J\t\n" BALLOT,
	};
	unsigned int machines;

	for (size_t i = 0; i < sizeof(LISTS) / sizeof(LISTS[0]); i++)
		assert_false(appends(LISTS[i], &machines));
}

static void machines_are_added_up_to_the_limit(void **state)
{
	char *text = strdup(PEOPLE BALLOT);

	for (unsigned int count = 2; count <= PEOPLE_MACHINES + 1; count++) {
		const struct workflow_file list = file_of(text);
		unsigned int machines;
		char *longer;
		size_t len;

		assert_int_equal(people_add_machine(&longer, &len, &list, "Shed"), ST_OK);
		free(text);
		text = longer;
		assert_true(count > 2 || strcmp(text, PEOPLE "machine\tShed\t\n" BALLOT) == 0);
		assert_true(appends(text, &machines) == (count <= PEOPLE_MACHINES));
		assert_int_equal(machines, count);
	}
	free(text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_other_change_is_refused),
		cmocka_unit_test(machines_are_added_up_to_the_limit),
	};

	return cmocka_run_group_tests(tests, test_start, NULL);
}
