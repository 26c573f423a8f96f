/*
 * test_booth_print.c: a kiosk prints a slip's upper half when it locks (encrypts) a ballot, and the
 * lower half with the ballot's status. Reprints are marked as copies (kiosk.md: K10).
 */
#include "common/ballot/slip_code.h"
#include "common/base/file.h"
#include "tests/unit/lib/booths.h"   /* a kiosk with simulated voters and nodes */
#include "tests/unit/lib/printout.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/booth/booth_impl.h"
#include "voter-client/kiosk/staff/checks.h"
#include "voter-client/kiosk/session/votes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct booths b;

static void make(const char *name, const char *revote)
{
	booths_make(&b, name, revote, 3);
	b.printer = printout_begin();
	booths_up(&b);
}

/* Asserts that the last printout contains this text. */
static void assert_last(const char *text)
{
	if (strstr(printout_last(), text) == NULL)
		fail_msg("no \"%s\" in\n%s", text, printout_last());
}

/* Asserts that printout i has a signed QR code for the ballot with this sequence number. */
static void assert_code(unsigned int i, uint32_t sequence, bool is_fate)
{
	const char *text = strstr(printout.text[i], "\ncode\t");
	struct slip_code code;

	assert_non_null(text);
	text += 6;
	assert_int_equal(slip_code_read(&code, text, strcspn(text, "\n")), ST_OK);
	assert_int_equal(slip_code_check(&code, b.town.m, b.town.kiosk_key), ST_OK);
	assert_int_equal(code.is_fate, is_fate);
	assert_int_equal(code.top.sequence, sequence);
	assert_memory_equal(code.top.tracker,
	                    spool_at(booth_spool(b.booth), sequence - 1)->tracker, 32);
}

/* --- tests ------------------------------------------------------------------------------------ */

static void locking_waits_for_the_slip(void **state)
{
	make("order", "never");
	printout.next = PRINTER_BUSY;
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	booths_run(&b, 3000);
	assert_int_equal(booths_session(&b)->at, AT_LOCKING);
	assert_last("text\tContinue on the screen.");
	assert_null(strstr(printout.text[0], "CAST")); /* the largest words are the lower half's */
	assert_code(0, 1, false);
	assert_false(printout.is_whole[0]);
	printout.next = PRINTER_DONE;
	booths_run(&b, 100);
	assert_int_equal(booths_session(&b)->at, AT_DECIDE);
	assert_non_null(booths_told(&b, "tracker"));
	booths_command(&b, CMD_CAST);
	booths_run(&b, 2000);
	assert_int_equal(booths_session(&b)->end, END_VOTED);
	assert_last("head\tCAST");
	assert_last("small\tCard fingerprint: ");
	assert_code(1, 1, true);
	assert_true(printout.is_whole[1]);
	assert_int_equal(printout.count, 2);
	booths_free(&b);
}

static void without_paper_nothing_is_locked_and_the_choices_stay(void **state)
{
	const struct session *s;
	uint32_t chosen;

	make("empty", "never");
	s = booths_session(&b);
	/* The paper runs out during a session, so locking is no longer offered. */
	booths_enter(&b, 0);
	printout.paper = PRINTER_EMPTY;
	booths_run(&b, 100);
	booths_choose_and_lock(&b, 1);
	assert_int_equal(s->at, AT_REVIEW);
	chosen = votes_of(s, 0, 1);
	assert_int_equal(spool_count(booth_spool(b.booth)), 0);
	/* It runs out in the middle of the slip. The ballot is void, and the choices are kept. */
	printout.paper = PRINTER_LOW;
	printout.next = PRINTER_FAILED;
	booths_run(&b, 100);
	booths_command(&b, CMD_LOCK);
	booths_run(&b, 100);
	assert_int_equal(s->at, AT_REVIEW);
	assert_int_equal(s->notice, NOTICE_NO_SLIP);
	assert_int_equal(votes_of(s, 0, 1), chosen);
	assert_int_equal(chosen, 1);
	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_VOID), 1);
	/* With new paper, the interrupted slip is completed first. */
	printout.next = PRINTER_DONE;
	booths_run(&b, 200);
	assert_last("head\tVOID - NOT COUNTED");
	booths_command(&b, CMD_LOCK);
	booths_run(&b, 200);
	assert_int_equal(s->at, AT_DECIDE);
	assert_code(printout.count - 1, 2, false);
	booths_free(&b);
}

/* The previous ballot's slip used up the paper. */
static void a_waiting_voter_is_told_that_the_paper_is_out(void **state)
{
	const struct session *s;

	make("roll", "last");
	s = booths_session(&b);
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	booths_run(&b, 200);
	printout.next = PRINTER_BUSY;
	booths_command(&b, CMD_CHANGE);
	booths_run(&b, 100);
	booths_command(&b, CMD_LOCK);
	printout.next = PRINTER_DONE;
	printout.paper = PRINTER_EMPTY;
	booths_run(&b, 200);
	assert_int_equal(s->at, AT_REVIEW);
	assert_int_equal(s->notice, NOTICE_NO_SLIP);
	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_VOID), 2);
	printout.paper = PRINTER_GOOD;
	booths_run(&b, 100);
	booths_command(&b, CMD_LOCK);
	booths_run(&b, 300);
	assert_int_equal(s->at, AT_DECIDE);
	booths_free(&b);
}

static void nobody_begins_at_a_kiosk_without_paper(void **state)
{
	make("out", "never");
	printout.paper = PRINTER_OPEN;
	booths_run(&b, 100);
	assert_int_equal(booths_session(&b)->at, AT_OUT);   /* AT_OUT: out of service */
	assert_int_equal(booths_session(&b)->service, SERVICE_NO_PAPER);
	printout.paper = PRINTER_GOOD;
	booths_run(&b, 100);
	assert_int_equal(booths_session(&b)->at, AT_CREDENTIAL);
	booths_free(&b);
}

static void a_failed_slip_is_reprinted_as_a_copy(void **state)
{
	make("copy", "never");
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	booths_run(&b, 100);
	printout.next = PRINTER_FAILED;
	booths_command(&b, CMD_TEST);
	booths_run(&b, 100);
	assert_int_equal(booths_session(&b)->at, AT_OPENED);
	printout.next = PRINTER_DONE;
	booths_run(&b, 100);
	assert_last("head\tCOPY ");
	assert_last("head\tTEST - NOT COUNTED");
	assert_code(printout.count - 1, 1, true);
	/* A poll worker can reprint the last slip. */
	assert_true(booth_reprint(b.booth));
	booths_run(&b, 100);
	assert_last("head\tTEST - NOT COUNTED");
	booths_free(&b);
}

/* Stops the kiosk without any clean-up. */
static void cut_the_power(void)
{
	ballot_locked_free(b.booth->locked);
	b.booth->locked = NULL;
	b.booth->sequence = 0;
	booths_down(&b);
	printout.job = PRINTER_IDLE;
}

static void the_slip_is_completed_after_a_power_cut(void **state)
{
	make("power", "never");
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	booths_run(&b, 100);
	assert_int_equal(booths_session(&b)->at, AT_DECIDE);
	cut_the_power();
	booths_up(&b);
	assert_int_equal(printout.count, 2);
	assert_last("head\tVOID - NOT COUNTED");
	assert_code(1, 1, true);
	/* It is not printed again at the next start. */
	booths_down(&b);
	booths_up(&b);
	assert_int_equal(printout.count, 2);
	booths_free(&b);
}

/* A poll worker requests many reprints. */
static void reprints_do_not_block_locking(void **state)
{
	make("copies", "never");
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	booths_run(&b, 200);
	booths_command(&b, CMD_CAST);
	booths_run(&b, 2000);
	booths_command(&b, CMD_DONE);
	booths_run(&b, 5000);
	printout.next = PRINTER_BUSY;
	for (int i = 0; i < 2 * BOOTH_PRINTS_MAX; i++)
		(void)booth_reprint(b.booth);
	booths_enter(&b, 2);
	booths_choose_and_lock(&b, 1);
	printout.next = PRINTER_DONE;
	booths_run(&b, 3000);
	assert_int_equal(booths_session(&b)->at, AT_DECIDE);
	booths_free(&b);
}

/* A print queue with a broken filter accepts every job and then aborts it. */
static void silently_failing_print_jobs_do_not_block_the_voter(void **state)
{
	make("broken", "never");
	printout.next = PRINTER_FAILED;
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	for (int i = 0; i < 2; i++) {
		booths_run(&b, 500);
		assert_int_equal(booths_session(&b)->at, AT_REVIEW);
		assert_int_equal(booths_session(&b)->notice, NOTICE_NO_SLIP);
		booths_command(&b, CMD_LOCK);
	}
	printout.next = PRINTER_DONE;
	booths_run(&b, 500);
	assert_int_equal(booths_session(&b)->at, AT_DECIDE);
	booths_free(&b);
}

static void after_a_power_cut_the_last_slip_can_be_printed_again(void **state)
{
	make("again", "never");
	assert_false(booth_reprint(b.booth));
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	booths_run(&b, 100);
	printout.next = PRINTER_BUSY;
	booths_command(&b, CMD_CAST);
	booths_run(&b, 2000);
	cut_the_power();
	printout.next = PRINTER_DONE;
	booths_up(&b);
	assert_true(booth_reprint(b.booth));
	booths_run(&b, 100);
	assert_last("head\tCOPY ");
	assert_last("head\tCAST\n");
	assert_code(printout.count - 1, 1, true);
	booths_free(&b);
}

/* Asserts the status line of the current screen. */
static void assert_status(const char *wanted)
{
	static struct screen screen;

	session_screen(booths_session(&b), &screen);
	assert_non_null(screen.status);
	if (strstr(screen.status, wanted) == NULL)
		fail_msg("no \"%s\" in \"%s\"", wanted, screen.status);
}

/* Casts a ballot, but the printer's state `paper` keeps the lower half from being printed. */
static void cast_with_stuck_slip(uint32_t voter, enum printer_paper paper)
{
	booths_enter(&b, voter);
	booths_choose_and_lock(&b, 1);
	booths_run(&b, 200);
	assert_int_equal(booths_session(&b)->at, AT_DECIDE);
	printout.paper = paper;
	printout.next = PRINTER_FAILED;
	booths_command(&b, CMD_CAST);
	booths_run(&b, 2000);
	assert_int_equal(booths_session(&b)->end, END_VOTED);
	assert_int_equal(booths_session(&b)->at, AT_END);
}

static void the_session_waits_until_the_slip_is_printed(void **state)
{
	static const enum printer_paper papers[] = { PRINTER_EMPTY, PRINTER_JAM, PRINTER_GOOD };
	static const char *const names[] = { "wait", "wait-jam", "wait-good" };

	for (size_t i = 0; i < 3; i++) {
		make(names[i], "never");
		cast_with_stuck_slip(0, papers[i]);
		assert_status("Your vote counts, but your slip has not printed. Call a poll worker.");
		booths_run(&b, 2 * SESSION_END_MS);   /* a poll worker needs time to come */
		assert_int_equal(booths_session(&b)->at, AT_END);
		printout.paper = PRINTER_GOOD;
		printout.next = PRINTER_BUSY;
		if (papers[i] == PRINTER_GOOD)
			assert_true(booth_reprint(b.booth));
		booths_run(&b, 200);
		assert_last("head\tCAST");
		printout.next = PRINTER_DONE;
		booths_run(&b, 200);
		assert_status("Take your slip. Then you can go.");
		booths_free(&b);
	}
}

static void while_a_slip_comes_out_its_voter_is_asked_to_wait(void **state)
{
	make("comes", "never");
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	booths_run(&b, 200);
	printout.next = PRINTER_BUSY;
	booths_command(&b, CMD_CAST);
	while (booths_session(&b)->at != AT_END)
		booths_run(&b, 50);
	assert_status("Your paper slip is being printed. Please wait for it.");
	printout.next = PRINTER_DONE;
	booths_run(&b, 100);
	assert_status("Take your slip. Then you can go.");
	booths_free(&b);
}

static void an_abandoned_slip_is_not_printed_for_the_next_voter(void **state)
{
	unsigned int count;

	make("left", "never");
	cast_with_stuck_slip(0, PRINTER_EMPTY);
	booths_command(&b, CMD_DONE);
	booths_run(&b, 200);
	assert_int_equal(booths_session(&b)->service, SERVICE_NO_PAPER);
	count = printout.count;
	printout.paper = PRINTER_GOOD;
	printout.next = PRINTER_DONE;
	booths_run(&b, 500);
	/* The upper half that was left in the printer is cut off. */
	assert_int_equal(printout.count, count + 1);
	assert_string_equal(printout.text[count], "");
	assert_true(printout.is_whole[count]);
	booths_enter(&b, 2);
	booths_choose_and_lock(&b, 1);
	booths_run(&b, 200);
	assert_int_equal(booths_session(&b)->at, AT_DECIDE);
	assert_int_equal(printout.count, count + 2);
	assert_code(count + 1, 2, false);
	booths_free(&b);
}

static void a_poll_worker_can_print_an_abandoned_slip(void **state)
{
	make("fetch", "never");
	cast_with_stuck_slip(0, PRINTER_JAM);
	booths_command(&b, CMD_DONE);
	printout.paper = PRINTER_GOOD;
	printout.next = PRINTER_DONE;
	booths_run(&b, 500);
	assert_true(booth_reprint(b.booth));
	booths_run(&b, 100);
	assert_last("head\tCAST");
	assert_code(printout.count - 1, 1, true);
	booths_free(&b);
}

static void a_slip_of_a_rehearsal_says_so(void **state)
{
	uint8_t *text;
	char path[LIMIT_PATH_BYTES];
	size_t len;

	make("rehearsal", "never");
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	booths_run(&b, 100);
	assert_null(strstr(printout.text[0], "REHEARSAL"));
	booths_command(&b, CMD_CHANGE);
	b.town.m->rehearsal = true;
	booths_command(&b, CMD_LOCK);
	booths_run(&b, 200);
	assert_last("head\tREHEARSAL\n");
	assert_last("text\tContinue on the screen.");
	assert_int_equal(booth_path(b.booth, path, PAPER_SLIP,
	                            spool_at(booth_spool(b.booth), 1)->tracker), ST_OK);
	assert_int_equal(file_read(path, &text, &len, SLIP_TEXT_MAX), ST_OK);
	assert_non_null(strstr((char *)text, "REHEARSAL - not an election"));
	free(text);
	booths_free(&b);
}

static void with_revoting_the_secret_is_printed_separately(void **state)
{
	char code[64], path[LIMIT_PATH_BYTES];
	const char *secret;

	make("secret", "last");
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	booths_run(&b, 200);
	assert_int_equal(booths_session(&b)->at, AT_DECIDE);
	assert_int_equal(printout.count, 2);
	assert_true(printout.is_whole[0]);
	secret = strstr(printout.text[0], "\ncode\t");
	assert_non_null(secret);
	(void)snprintf(code, sizeof(code), "%.29s", secret + 6);
	assert_null(strstr(printout.text[1], code));
	/* And the kiosk keeps no copy. */
	assert_int_equal(booth_path(b.booth, path, PAPER_SECRET,
	                            spool_at(booth_spool(b.booth), 0)->tracker), ST_OK);
	assert_false(file_is_there(path));
	assert_null(booths_told(&b, "slip-secret"));
	booths_free(&b);
}

/* Voting again requires the secret from the previous slip. */
static void staff_are_told_that_a_printer_is_needed(void **state)
{
	static const struct { const char *revote; enum ready_colour colour; } cases[] = {
		{ "never", READY_NOTE }, { "last", READY_RED },
	};
	unsigned int keys = 0;
	const struct face face = { .keys = &keys };
	struct checks checks;

	for (size_t i = 0; i < 2; i++) {
		booths_make(&b, cases[i].revote, cases[i].revote, 1);
		booths_up(&b);
		checks_renew(&checks, &(struct checks_config){
			.booth = b.booth, .language = "en", .folder = "/", .face = &face });
		assert_int_equal(checks.check[CHECK_PAPER].colour, cases[i].colour);
		booths_free(&b);
	}
}

/* The error must come while there is still time to connect a printer. */
static void a_missing_printer_is_reported_before_opening(void **state)
{
	static const enum election_phase phases[] = { PHASE_ENROL, PHASE_OPEN };
	static const char *const names[] = { "early", "on-the-day" };

	for (size_t i = 0; i < 2; i++) {
		booths_make_with(&b, names[i], "", phases[i]);
		booths_up(&b);
		assert_int_not_equal(booths_session(&b)->service, SERVICE_NO_PRINTER);
		b.booth->c.session.lacks_printer = true;
		booths_run(&b, 100);
		assert_int_equal(booths_session(&b)->service, SERVICE_NO_PRINTER);
		booths_free(&b);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(locking_waits_for_the_slip),
		cmocka_unit_test(without_paper_nothing_is_locked_and_the_choices_stay),
		cmocka_unit_test(a_waiting_voter_is_told_that_the_paper_is_out),
		cmocka_unit_test(nobody_begins_at_a_kiosk_without_paper),
		cmocka_unit_test(a_failed_slip_is_reprinted_as_a_copy),
		cmocka_unit_test(the_slip_is_completed_after_a_power_cut),
		cmocka_unit_test(silently_failing_print_jobs_do_not_block_the_voter),
		cmocka_unit_test(reprints_do_not_block_locking),
		cmocka_unit_test(after_a_power_cut_the_last_slip_can_be_printed_again),
		cmocka_unit_test(the_session_waits_until_the_slip_is_printed),
		cmocka_unit_test(while_a_slip_comes_out_its_voter_is_asked_to_wait),
		cmocka_unit_test(an_abandoned_slip_is_not_printed_for_the_next_voter),
		cmocka_unit_test(a_poll_worker_can_print_an_abandoned_slip),
		cmocka_unit_test(a_slip_of_a_rehearsal_says_so),
		cmocka_unit_test(with_revoting_the_secret_is_printed_separately),
		cmocka_unit_test(a_missing_printer_is_reported_before_opening),
		cmocka_unit_test(staff_are_told_that_a_printer_is_needed),
	};

	return cmocka_run_group_tests(tests, booths_begin, booths_end);
}
