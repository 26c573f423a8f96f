/*
 * test_fold.c: texts that people consider equal are normalised to the same bytes.
 */
#include "common/text/fold.h"
#include "tests/unit/lib/test.h"

#include <string.h>

static void typographic_variants_fold_alike(void **state)
{
	char one[FOLD_BYTES], other[FOLD_BYTES];

	assert_false(fold_is_same("d'Arc", "dArc"));
	assert_true(fold_is_same("L’Élection", "l'election"));
	assert_true(fold_is_same("Treu\u00adhänder", "TREUHANDER"));
	fold_words(one, "Nom de l’élection (à écrire)");
	fold_words(other, "nom de l' election");
	assert_string_equal(one, other);
}

static void ascii_folds_as_it_does_beside_a_soft_hyphen(void **state)
{
	for (int c = 1; c < 0x80; c++) {
		const char plain[] = { (char)c, '\0' }, mixed[] = { (char)c, '\xc2', '\xad', '\0' };

		assert_true(fold_is_same(plain, mixed));
	}
}

static void a_long_text_is_cut_between_characters(void **state)
{
	char text[4 * FOLD_BYTES] = "", out[FOLD_BYTES];

	for (size_t i = 0; i < FOLD_BYTES; i++)
		memcpy(text + 3 * i, "’", 4);
	fold(out, text);
	assert_true(strlen(out) > 0 && strspn(out, "'") == strlen(out));
	text[0] = 'x';   /* the following bytes are now invalid UTF-8 */
	fold(out, text);
	assert_true(strlen(out) < FOLD_BYTES);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(typographic_variants_fold_alike),
		cmocka_unit_test(ascii_folds_as_it_does_beside_a_soft_hyphen),
		cmocka_unit_test(a_long_text_is_cut_between_characters),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
