/* test_qr.c: texts and bytes as QR codes. */
#include "common/paper/qr.h"
#include "tests/unit/lib/test.h"

#include <string.h>

/* Asserts a 7 by 7 finder pattern at this position. */
static void is_corner(const struct qr *code, int left, int top)
{
	for (int y = 0; y < 7; y++)
		for (int x = 0; x < 7; x++) {
			bool ring = x == 0 || y == 0 || x == 6 || y == 6;
			bool core = x >= 2 && x <= 4 && y >= 2 && y <= 4;

			assert_int_equal(qr_is_dark(code, left + x, top + y), ring || core);
		}
}

static void a_code_has_three_corners_and_nothing_outside(void **state)
{
	struct qr code;

	assert_int_equal(qr_text(&code, "KALPIS", QR_RECOVERS_15), ST_OK);
	assert_int_equal(code.side, 21);
	is_corner(&code, 0, 0);
	is_corner(&code, 14, 0);
	is_corner(&code, 0, 14);
	assert_false(qr_is_dark(&code, -1, 0));
	assert_false(qr_is_dark(&code, 0, -1));
	assert_false(qr_is_dark(&code, 21, 0));
	assert_false(qr_is_dark(&code, 0, 21));
}

static void size_depends_on_alphabet_and_error_correction(void **state)
{
	struct qr large, small, safe;

	assert_int_equal(qr_text(&large, "k7m4q-9x2tt-v1c8r-0hj5w", QR_RECOVERS_7), ST_OK);
	assert_int_equal(qr_text(&small, "K7M4Q-9X2TT-V1C8R-0HJ5W", QR_RECOVERS_7), ST_OK);
	assert_int_equal(qr_text(&safe, "K7M4Q-9X2TT-V1C8R-0HJ5W", QR_RECOVERS_30), ST_OK);
	assert_true(small.side < large.side);
	assert_true(small.side < safe.side);
}

static void a_code_holds_2953_bytes_and_not_one_more(void **state)
{
	static char text[2955];
	struct qr code, before;

	memset(text, 'a', 2954);
	assert_int_equal(qr_text(&code, text + 1, QR_RECOVERS_7), ST_OK);
	assert_int_equal(code.side, QR_SIDE_MAX);
	before = code;
	assert_int_equal(qr_text(&code, text, QR_RECOVERS_7), ST_LIMIT);
	assert_int_equal(qr_text(&code, "", QR_RECOVERS_7), ST_FORMAT);
	assert_memory_equal(&code, &before, sizeof(code));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_code_has_three_corners_and_nothing_outside),
		cmocka_unit_test(size_depends_on_alphabet_and_error_correction),
		cmocka_unit_test(a_code_holds_2953_bytes_and_not_one_more),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
