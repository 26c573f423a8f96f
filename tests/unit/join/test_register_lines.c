/*
 * test_register_lines.c: the lines of the register, for lists as clubs keep them.
 */
#include "tally-server/officer/papers/register_lines.h"

#include "common/base/file.h"
#include "common/text/bounded.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const struct register_layout USUAL = { .names = COLUMNS_NONE };

/* `wanted` has the lines, each followed by "|", or by "=" if the next one is equal. */
static void assert_lines(const char *list, const char *language, struct register_layout layout,
                         const char *wanted)
{
	char path[] = "/tmp/kalpis-register-XXXXXX.csv", text[1024] = "";
	struct fault fault = { 0 };
	struct register_lines lines;
	struct voters members;

	assert_int_equal(close(mkstemps(path, 4)), 0);
	assert_int_equal(file_write(path, list, strlen(list), FILE_REPLACE, FILE_PRIVATE), ST_OK);
	assert_int_equal(voters_read_members(&members, path, &fault), ST_OK);
	assert_int_equal(unlink(path), 0);
	assert_int_equal(register_lines_make(&lines, &members, &layout, language), ST_OK);
	for (size_t i = 0; i < lines.count; i++)
		bounded_append(text, sizeof(text), "", "%s%s", lines.line[i].text,
		               lines.line[i].has_namesake ? "=" : "|");
	assert_string_equal(text, wanted);
	register_lines_free(&lines);
	voters_free(&members);
}

static void each_language_has_its_own_order(void **state)
{
	static const char list[] = "No.,Surname\n1,Zorn\n2,Öberg\n3,Łuczak\n4,Lyon\n5,Paul\n";

	assert_lines(list, "de", USUAL, "Łuczak|Lyon|Öberg|Paul|Zorn|");
	assert_lines(list, "pl", USUAL, "Lyon|Łuczak|Öberg|Paul|Zorn|");
	assert_lines(list, "sv", USUAL, "Łuczak|Lyon|Paul|Zorn|Öberg|");
}

static void whole_names_are_sorted_by_family_name(void **state)
{
	assert_lines("No.,Name\n1,Mr Adam Young\n2,Dr Mary Clark\n3,\"Mason, Ben\"\n"
	             "4,\"Al Dunn, Jr.\"\n5,Blue Sky Ltd\n6,Prof. Dr. Zoe Clark\n7,Eve\n",
	             "en", USUAL,
	             "Blue Sky Ltd|Clark, Dr Mary|Clark, Prof. Dr. Zoe|Dunn, Al Jr.|Eve|Mason, Ben|"
	             "Young, Mr Adam|");
	assert_lines("No.,Name\n1,Ana Ruiz Alba\n2,Luz Mora\n", "es", USUAL,
	             "Mora, Luz|Ruiz Alba, Ana|");
	assert_lines("No.,Name\n1,Young Adam\n2,Clark Mary\n", "en",
	             (struct register_layout){ .names = COLUMNS_NONE, .is_family_first = true },
	             "Clark Mary|Young Adam|");
}

static void initials_and_suffixes_are_part_of_a_name(void **state)
{
	assert_lines("No.,Title,Initials,Surname\n1,Mr,J,Smith\n2,Mrs,A,Smith\n", "en", USUAL,
	             "Smith, A|Smith, J|");
	assert_lines("No.,First name,Last name,Suffix\n1,Jo,Smith,Sr.\n2,Jo,Smith,Jr.\n", "en", USUAL,
	             "Smith, Jo Jr.|Smith, Jo Sr.|");
}

static void only_namesakes_get_the_chosen_column(void **state)
{
	static const char list[] = "No.,Name,Town\n1,Jo Smith,York\n2,Al Dunn,Hull\n3,JO SMITH,Bath\n";

	assert_lines(list, "en", USUAL, "Dunn, Al|Smith, Jo=SMITH, JO|");
	assert_lines(list, "en",
	             (struct register_layout){ .names = COLUMNS_NONE, .detail = { 2 }, .details = 1 },
	             "Dunn, Al|SMITH, JO (Bath)|Smith, Jo (York)|");
}

static void names_can_come_from_any_column(void **state)
{
	assert_lines("Member no.,Handle\n1,zephyr\n2,m0th\n", "en",
	             (struct register_layout){ .names = 1 }, "m0th|zephyr|");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_language_has_its_own_order),
		cmocka_unit_test(whole_names_are_sorted_by_family_name),
		cmocka_unit_test(initials_and_suffixes_are_part_of_a_name),
		cmocka_unit_test(only_namesakes_get_the_chosen_column),
		cmocka_unit_test(names_can_come_from_any_column),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
