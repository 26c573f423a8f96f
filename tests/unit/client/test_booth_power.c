/*
 * test_booth_power.c: the power fails between "Cast my ballot" and the filing of the receipt. The
 * rest of the voter's slip is then printed exactly once, and a copy says CAST (kiosk.md).
 */
#include "tests/unit/lib/booths.h"   /* a kiosk with simulated voters and nodes */
#include "tests/unit/lib/printout.h"
#include "tests/unit/lib/test.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

static struct booths b;
static bool has_shown_voted, fails_once_shown;
static unsigned int syncs_before, syncs_after; /* "You have voted" is shown */

/* Overrides libc's.  After a failure, the new file is removed, as if the power had been cut. */
int fsync(int fd)
{
	(void)fd;
	syncs_before += !has_shown_voted;
	syncs_after += has_shown_voted;
	if (has_shown_voted && b.booth != NULL &&
	    spool_count_in(booth_spool(b.booth), SPOOL_CAST) == 0) {
		assert_int_equal(printout.count, 2);
		assert_null(booths_told(&b, "receipt"));
	}
	errno = EIO;
	return has_shown_voted && fails_once_shown ? -1 : 0;
}

static void show(void *ctx, const struct session *s)
{
	(void)ctx;
	has_shown_voted |= s->at == AT_END && s->end == END_VOTED;
}

/* The syncs are counted from the moment at which the ballot is sent. */
static void cast(const char *name, bool has_script)
{
	booths_make(&b, name, "never", 3);
	b.printer = printout_begin();
	b.face.show = show;
	b.face.has_script = has_script;
	booths_up(&b);
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	booths_run(&b, 500);
	booths_command(&b, CMD_CAST);
	syncs_before = syncs_after = 0;
	booths_run(&b, 2000);
	assert_int_equal(booths_session(&b)->end, END_VOTED);
}

static void the_voter_and_the_printer_do_not_wait_for_the_filing(void **state)
{
	cast("first", false);
	assert_int_equal(syncs_before, 0);
	assert_int_equal(syncs_after, 6);
	assert_int_equal(access(booths_told(&b, "receipt"), R_OK), 0);
	has_shown_voted = false;
	booths_free(&b);
}

static void a_script_is_told_the_receipt_before_the_screen(void **state)
{
	cast("script", true);
	assert_false(has_shown_voted); /* the caller shows it, after the step */
	assert_int_equal(syncs_before, 6);
	assert_string_equal(booths_told(&b, "fate"), "CAST");
	booths_free(&b);
}

static void a_cut_after_you_have_voted_still_gives_a_cast_slip(void **state)
{
	fails_once_shown = true;
	cast("unfiled", false);
	assert_true(has_shown_voted);
	assert_null(booths_told(&b, "receipt"));
	assert_int_equal(booth_pending(b.booth), 1);
	booths_down(&b);
	has_shown_voted = fails_once_shown = false;
	booths_up(&b);
	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_CAST), 1);
	assert_true(booth_reprint(b.booth));
	booths_run(&b, 500);
	assert_non_null(strstr(printout_last(), "head\tCOPY "));
	assert_non_null(strstr(printout_last(), "head\tCAST\n"));
	booths_free(&b);
}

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
		cmocka_unit_test(the_voter_and_the_printer_do_not_wait_for_the_filing),
		cmocka_unit_test(a_script_is_told_the_receipt_before_the_screen),
		cmocka_unit_test(a_cut_after_you_have_voted_still_gives_a_cast_slip),
	};

	return cmocka_run_group_tests(tests, booths_begin, booths_end);
}
