/*
 * test_booth_precompute.c: a kiosk precomputes a ballot's proof while the voter reads
 * (protocol-ballotproof.md 7.4).
 */
#include "crypto/mem.h"
#include "tests/unit/lib/booths.h"   /* a kiosk with simulated voters and nodes */
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/booth/booth_impl.h"

static struct booths b;

static bool is_wiped(void)
{
	const struct ballot_room *r = b.booth->room;   /* the prover's working memory */

	return !r->is_begun && mem_is_zero(r->secrets, r->secrets_len * sizeof(*r->secrets));
}

static void precomputation_serves_only_one_ballot(void **state)
{
	booths_make(&b, "ahead", "never", 3);
	booths_up(&b);
	booths_run(&b, 200);
	assert_true(is_wiped());            /* no voter yet */
	booths_enter(&b, 0);
	booths_run(&b, 500);
	assert_true(b.booth->room->is_begun);
	assert_false(ballot_room_work(b.booth->room, b.booth->setup));   /* it is ready */
	assert_int_equal(b.booth->begun, 1);
	booths_choose_and_lock(&b, 1);
	assert_true(is_wiped());            /* used up */
	assert_int_equal(b.booth->begun, 1);
	booths_command(&b, CMD_CHANGE);
	booths_run(&b, 100);
	assert_int_equal(b.booth->begun, 2);         /* another ballot, another preparation */
	booths_command(&b, CMD_STOP);
	booths_command(&b, CMD_LEAVE);
	assert_true(is_wiped());
	booths_command(&b, CMD_DONE);
	booths_free(&b);
}

static void precomputed_ballots_are_counted(void **state)
{
	booths_make(&b, "ahead-cast", "last", 3);
	booths_up(&b);
	for (uint32_t v = 0; v < 2; v++) {
		booths_enter(&b, v);
		booths_run(&b, 500);
		assert_true(b.booth->room->is_begun);
		booths_choose_and_lock(&b, 1);
		booths_command(&b, v == 0 ? CMD_CAST : CMD_TEST);
		if (v == 1) {              /* audited, so a new one is precomputed */
			booths_command(&b, CMD_AGAIN);
			booths_run(&b, 100);
			assert_int_equal(b.booth->begun, 3);
			booths_choose_and_lock(&b, 0);
			booths_command(&b, CMD_CAST);
		}
		booths_run(&b, 1000);
		assert_int_equal(booths_session(&b)->end, END_VOTED);
		assert_true(is_wiped());
		booths_command(&b, CMD_DONE);
		booths_run(&b, 10000);
	}
	booths_free(&b);
}

static void an_abandoned_session_wipes_its_precomputation(void **state)
{
	booths_make(&b, "ahead-idle", "never", 3);
	booths_up(&b);
	booths_enter(&b, 0);
	booths_run(&b, 500);
	assert_true(b.booth->room->is_begun);
	booths_run(&b, SESSION_IDLE_MS + SESSION_WARN_MS + 100);
	assert_int_equal(booths_session(&b)->end, END_CLEARED);
	assert_true(is_wiped());
	booths_free(&b);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(precomputation_serves_only_one_ballot),
		cmocka_unit_test(precomputed_ballots_are_counted),
		cmocka_unit_test(an_abandoned_session_wipes_its_precomputation),
	};

	return cmocka_run_group_tests(tests, booths_begin, booths_end);
}
