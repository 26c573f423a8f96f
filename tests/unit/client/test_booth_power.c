/*
 * test_booth_power.c: the power fails between "Cast my ballot" and the receipt. The rest of the
 * voter's slip is then printed exactly once (kiosk.md).
 */
#include "tests/unit/lib/booths.h"   /* a kiosk with simulated voters and nodes */
#include "tests/unit/lib/printout.h"
#include "tests/unit/lib/test.h"

#include <string.h>

static struct booths b;

static void the_slip_is_completed_after_a_power_cut(void **state)
{
	booths_make(&b, "power", "never", 3);
	b.printer = printout_begin();
	booths_up(&b);
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	booths_run(&b, 500);
	assert_int_equal(printout.count, 1);
	b.port.is_mining = false;   /* nodes make no blocks */
	booths_command(&b, CMD_CAST);
	booths_down(&b);   /* like a power cut: writes nothing after a cast */
	booths_up(&b);
	booths_run(&b, 1000);
	assert_int_equal(printout.count, 2);
	assert_non_null(strstr(printout_last(), "\tRECORDED\n"));
	booths_down(&b);
	booths_up(&b);
	booths_run(&b, 1000);
	assert_int_equal(printout.count, 2);   /* it is not printed again */
	b.port.is_mining = true;
	booths_run(&b, 10000);
	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_CAST), 1);
	booths_free(&b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_slip_is_completed_after_a_power_cut),
	};

	return cmocka_run_group_tests(tests, booths_begin, booths_end);
}
