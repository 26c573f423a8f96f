/*
 * test_plain.c: texts are read as editors of several systems save them, and nothing is guessed.
 */
#include "common/text/plain.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

static void reads(const char *bytes, size_t len, enum plain_form form, const char *wanted)
{
	char *out;
	size_t out_len;

	assert_int_equal(plain_copy(&out, &out_len, bytes, len, form), ST_OK);
	assert_int_equal(out_len, strlen(wanted));
	assert_string_equal(out, wanted);
	free(out);
}

static void a_text_is_the_same_however_it_was_saved(void **state)
{
	reads("", 0, PLAIN_AS_IT_IS, "");
	reads("Zo\u00eb\r\n", 6, PLAIN_AS_IT_IS, "Zo\u00eb\r\n");
	reads("\xef\xbb\xbfZo\u00eb", 7, PLAIN_AS_IT_IS, "Zo\u00eb");
	reads("\xff\xfeZ\0o\0\xeb\0", 8, PLAIN_AS_IT_IS, "Zo\u00eb");
	reads("\xfe\xff\0Z\0o\0\xeb", 8, PLAIN_AS_IT_IS, "Zo\u00eb");
	reads("\xff\xfe\x3d\xd8\x00\xde", 6, PLAIN_AS_IT_IS, "\U0001f600");   /* a pair of surrogates */
	reads("Zoe\u0308", 5, PLAIN_COMPOSED, "Zo\u00eb");
	reads("Zoe\u0308", 5, PLAIN_AS_IT_IS, "Zoe\u0308");
}

static void unmarked_or_broken_encodings_are_refused(void **state)
{
	static const struct {
		const char *bytes;
		size_t len;
	} BAD[] = {
		{ "Zo\xeb", 3 }, { "Z\0o\0", 4 }, { "a\0b", 3 },
		{ "\xff\xfeZ\0o", 5 },                        /* half a UTF-16 code unit */
		{ "\xff\xfe\x3d\xd8Z\0", 6 },                 /* half a surrogate pair */
		{ "\xff\xfe\0\0", 4 },
	};

	for (size_t i = 0; i < sizeof(BAD) / sizeof(BAD[0]); i++) {
		char *out;
		size_t len;

		assert_int_equal(plain_copy(&out, &len, BAD[i].bytes, BAD[i].len, PLAIN_COMPOSED),
		                 ST_FORMAT);
		assert_null(out);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_text_is_the_same_however_it_was_saved),
		cmocka_unit_test(unmarked_or_broken_encodings_are_refused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
