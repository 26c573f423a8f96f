/* test_catalogue.c: lookups in a .mo file, and refusal of damaged ones. */
#include "common/words/catalogue.h"
#include "tests/unit/lib/test.h"

#include <string.h>

enum { ENTRIES = 3, ORIGINALS = 20, TRANSLATIONS = ORIGINALS + 8 * ENTRIES };

static uint8_t file[1024];   /* gettext's magic number and header, two tables, then the texts */
static size_t file_len;

static void put_text(size_t entry, const char *text, size_t len)
{
	const uint32_t fields[] = { (uint32_t)len, (uint32_t)file_len };

	memcpy(file + entry, fields, sizeof(fields));
	memcpy(file + file_len, text, len);
	file_len += len + 1;
}

/* Polish has three forms: 1; 2 to 4, 22 to 24, and so on; and all other numbers. */
static int make_polish(void **state)
{
	static const char one[] = "vote\0votes", forms[] = "głos\0głosy\0głosów";
	const uint32_t start[] = { 0x950412de, 0, ENTRIES, ORIGINALS, TRANSLATIONS };
	char header[256] = "Language: pl\nX-Plural-Table: ";
	size_t len = strlen(header);

	for (int n = 0; n < 200; n++)
		header[len++] = n == 1 ? '0' : n % 10 >= 2 && n % 10 <= 4 && n % 100 / 10 != 1 ? '1' : '2';
	memcpy(file, start, sizeof(start));
	file_len = TRANSLATIONS + 8 * ENTRIES;
	put_text(ORIGINALS, "", 0);
	put_text(ORIGINALS + 8, "Yes", 3);
	put_text(ORIGINALS + 16, one, sizeof(one) - 1);
	put_text(TRANSLATIONS, header, len);
	put_text(TRANSLATIONS + 8, "Tak", 3);
	put_text(TRANSLATIONS + 16, forms, sizeof(forms) - 1);
	return 0;
}

static void translations_and_plural_forms_are_found(void **state)
{
	struct catalogue c;

	assert_int_equal(catalogue_open(&c, file, file_len), ST_OK);
	assert_string_equal(catalogue_find(&c, "Yes"), "Tak");
	assert_null(catalogue_find(&c, "No"));
	assert_string_equal(catalogue_find_plural(&c, "vote", 1), "głos");
	assert_string_equal(catalogue_find_plural(&c, "vote", 1022), "głosy");
	assert_string_equal(catalogue_find_plural(&c, "vote", 1001), "głosów");
	assert_string_equal(catalogue_find_plural(&c, "vote", 12), "głosów");
	assert_null(catalogue_find_plural(&c, "Yes", 2));
}

static void every_truncated_catalogue_is_refused(void **state)
{
	struct catalogue c;

	for (size_t len = 0; len < file_len; len++)
		assert_int_equal(catalogue_open(&c, file, len), ST_FORMAT);
}

static void no_flipped_bit_leads_outside_the_file(void **state)
{
	for (size_t bit = 0; bit < 8 * file_len; bit++) {
		struct catalogue c;
		const char *found;

		file[bit / 8] ^= (uint8_t)(1u << bit % 8);
		if (catalogue_open(&c, file, file_len) == ST_OK &&
		    (found = catalogue_find_plural(&c, "vote", 5)) != NULL)
			assert_in_range(found + strlen(found) - (const char *)file, 0, file_len - 1);
		file[bit / 8] ^= (uint8_t)(1u << bit % 8);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(translations_and_plural_forms_are_found),
		cmocka_unit_test(every_truncated_catalogue_is_refused),
		cmocka_unit_test(no_flipped_bit_leads_outside_the_file),
	};

	return cmocka_run_group_tests(tests, make_polish, NULL);
}
