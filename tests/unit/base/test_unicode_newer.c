/*
 * test_unicode_newer.c: text validation does not depend on the installed libunistring. The test
 * wraps the library to imitate a version with characters beyond Unicode 14.
 */
#include "common/text/text.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>
#include <unictype.h>
#include <uninorm.h>

bool __wrap_uc_is_general_category_withtable(ucs4_t code, uint32_t mask);
uint8_t *__wrap_u8_normalize(uninorm_t form, const uint8_t *text, size_t len, uint8_t *out,
                             size_t *out_len);

/* Reports every code point as a lower-case letter. */
bool __wrap_uc_is_general_category_withtable(ucs4_t code, uint32_t mask)
{
	(void)code;
	return (mask & UC_CATEGORY_MASK_Ll) != 0;
}

/* Reports every text as already normalised. */
uint8_t *__wrap_u8_normalize(uninorm_t form, const uint8_t *text, size_t len, uint8_t *out,
                             size_t *out_len)
{
	uint8_t *norm = malloc(len + 1);

	(void)form;
	(void)out;
	assert_non_null(norm);
	memcpy(norm, text, len);
	*out_len = len;
	return norm;
}

static enum text_flaw flaw(const char *text)
{
	return text_flaw(text, strlen(text), NULL);
}

static void a_character_of_unicode_15_is_refused_by_every_library(void **state)
{
	assert_int_equal(flaw("\xf0\x9f\xab\xa8"), TEXT_UNASSIGNED);   /* U+1FAE8, a shaking face */
	assert_int_equal(flaw("\xf0\x9f\xab\xb6"), TEXT_FINE);         /* U+1FAF6, of Unicode 14 */
}

static void the_normal_form_is_the_same_with_every_library(void **state)
{
	assert_int_equal(flaw("Rene\xcc\x81"), TEXT_NOT_NFC);
	assert_int_equal(flaw("Ren\xc3\xa9"), TEXT_FINE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_character_of_unicode_15_is_refused_by_every_library),
		cmocka_unit_test(the_normal_form_is_the_same_with_every_library),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
