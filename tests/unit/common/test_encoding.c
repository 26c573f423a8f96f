/*
 * test_encoding.c: which text files need a choice of encoding, and what the choices show.
 */
#include "common/table/encoding.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

#define TEXT(t) t, sizeof(t) - 1

static void assert_reads(const char *bytes, size_t len, const char *name, const char *expected)
{
	char *text;

	assert_int_equal(encoding_convert(&text, &len, "file", bytes, len, name, NULL), ST_OK);
	assert_string_equal(text, expected);
	free(text);
}

static void assert_needs_no_choice(const char *bytes, size_t len, const char *expected)
{
	struct encoding_choices choices;

	encoding_list_choices(&choices, bytes, len);
	assert_int_equal(choices.count, 0);
	assert_reads(bytes, len, NULL, expected);
}

/* The file is refused until one of its choices, which shows `sample`, is named. */
static void assert_offers(const char *bytes, size_t len, const char *sample, const char *expected)
{
	struct encoding_choices choices;
	struct fault fault;
	unsigned int i = 0;
	size_t text_len;
	char *text;

	assert_int_equal(encoding_convert(&text, &text_len, "f", bytes, len, NULL, &fault), ST_FORMAT);
	assert_non_null(strstr(fault.what, "encoding is unknown"));
	assert_non_null(strstr(fault.why, sample));
	encoding_list_choices(&choices, bytes, len);
	while (i < choices.count && strcmp(choices.of[i].sample, sample) != 0)
		i++;
	assert_true(i < choices.count);
	assert_reads(bytes, len, choices.of[i].name, expected);
}

static void unicode_and_shared_letters_need_no_choice(void **state)
{
	assert_needs_no_choice(TEXT("Łuczak"), "Łuczak");
	assert_needs_no_choice(TEXT("\xef\xbb\xbfŁuczak"), "Łuczak");
	assert_needs_no_choice(TEXT("\xff\xfe\x41\x01u\0"), "Łu");
	assert_needs_no_choice(TEXT("\xfe\xff\x01\x41\0u"), "Łu");
	assert_needs_no_choice(TEXT("Zo\xeb M\xfcller"), "Zoë Müller");
}

static void other_letters_need_a_choice(void **state)
{
	assert_offers(TEXT("M\xfcller;Jan \xa3uczak\n"), "Łuczak", "Müller;Jan Łuczak\n");
	assert_offers(TEXT("Agn\xe8s,Nu\xf1o,Agn\xe8s"), "Agnès, Nuño", "Agnès,Nuño,Agnès");
	assert_offers(TEXT("\xc0\xed\xed\xe0"), "Анна", "Анна");
	assert_offers(TEXT("\x8d\xe1ra"), "Ťára", "Ťára"); /* not valid in Windows-1252 */
	assert_offers(TEXT("N\0o\0\n\0\x41\x01"), "No", "No\nŁ");
}

/* Both code pages of Windows read the first file as "JosŽ", and £ is the same byte on a Mac. */
static void a_file_from_a_mac_is_not_taken_for_one_from_windows(void **state)
{
	assert_offers(TEXT("Jos\x8e"), "José", "José");
	assert_offers(TEXT("\xa3"
	                   "10;Zo\x91"),
	              "£10, Zoë", "£10;Zoë");
}

static void long_words_fit_into_a_sample(void **state)
{
	char bytes[3000];
	struct encoding_choices choices;

	for (size_t i = 0; i < sizeof(bytes); i++)
		bytes[i] = "\x85\x86\x87"[i / 1000];
	encoding_list_choices(&choices, bytes, sizeof(bytes));
	assert_int_equal(choices.count, 4);
	assert_non_null(strstr(choices.of[0].sample, "‡"));
}

static void a_byte_order_mark_overrides_the_name(void **state)
{
	assert_reads(TEXT("\xef\xbb\xbfŁuczak"), "windows-1252", "Łuczak");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(unicode_and_shared_letters_need_no_choice),
		cmocka_unit_test(other_letters_need_a_choice),
		cmocka_unit_test(a_file_from_a_mac_is_not_taken_for_one_from_windows),
		cmocka_unit_test(long_words_fit_into_a_sample),
		cmocka_unit_test(a_byte_order_mark_overrides_the_name),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
