/*
 * test_staff.c: the poll workers' screens need a PIN, report only checks that were really made, and
 * cannot cast a voter's ballot (kiosk.md: K13, K15).
 */
#include "common/base/drive_speed.h"
#include "common/base/file.h"
#include "common/words/words.h"
#include "tests/unit/lib/snapshot.h"
#include "tests/unit/lib/booths.h"   /* a kiosk with simulated voters and nodes */
#include "tests/unit/lib/cheap_seal.h"
#include "tests/unit/lib/printout.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/staff/staff_impl.h"
#include "voter-client/kiosk/voice/spoken.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct booths b;
static struct staff *staff;
static struct pin *pin;
static struct screen *screen;
static uint32_t keys;
static const struct face face = { .keys = &keys };
static const char *lacks;      /* a character that the font lacks */

static bool has_printer;

static uint32_t sync_ms;

__typeof__(drive_sync_ms) __wrap_drive_sync_ms;
enum status __wrap_drive_sync_ms(uint32_t *ms, const char *folder)
{
	(void)folder;
	*ms = sync_ms;
	return ST_OK;
}

static void size(uint16_t *columns, uint16_t *rows)
{
	*columns = 80;
	*rows = 24;
}

/* --- helpers ---------------------------------------------------------------------------------- */

static void make(const char *name)
{
	struct fault fault = { 0 };
	struct staff_config c = { .folder = scratch_folder(), .receipts = scratch_folder(),
	                         .face = &face, .size = size, .lacks = lacks };

	assert_int_equal(pin_write(scratch_path("pin"), "730182", 6, &fault), ST_OK);
	assert_int_equal(pin_open(&pin, scratch_path("pin"), 0, &fault), ST_OK);
	booths_make(&b, name, "never", 3);
	c.pin = pin;
	c.key = b.key;
	assert_int_equal(staff_new(&staff, &c), ST_OK);
	b.staff = staff_callbacks(staff);
	b.printer = has_printer ? printout_begin() : NULL;
	booths_up(&b);
	staff_serve(staff, b.booth);
	staff_tick(staff, b.now);
}

static void end(void)
{
	staff_free(staff);
	booths_free(&b);
	pin_close(pin);
}

static void run(uint32_t ms)
{
	for (uint32_t i = 0; i < ms; i += 50) {
		booths_run(&b, 50);
		staff_tick(staff, b.now);
	}
}

static void render(void)
{
	session_screen(booths_session(&b), screen);
}

/* The text is on the screen, as title, question, line or status. */
static bool shows(const char *text)
{
	render();
	for (uint16_t i = 0; i < screen->lines_len; i++)
		if (strstr(screen->line[i].text, text) != NULL ||
		    (screen->line[i].value != NULL && strstr(screen->line[i].value, text) != NULL))
			return true;
	return strstr(screen->title, text) != NULL ||
	       (screen->ask != NULL && strstr(screen->ask, text) != NULL) ||
	       (screen->status != NULL && strstr(screen->status, text) != NULL);
}

static void press(const char *text)
{
	render();
	for (uint16_t i = 0; i < screen->items_len; i++)
		if (strcmp(screen->item[i].text == NULL ? "" : screen->item[i].text, text) == 0) {
			booth_event(b.booth, &(struct session_event){ .kind = EV_FOCUS, .number = i,
			                                              .now_ms = b.now });
			booth_event(b.booth, &(struct session_event){ .kind = EV_SELECT, .now_ms = b.now });
			return;
		}
	fail_msg("there is no \"%s\"", text);
}

static void type(const char *text)
{
	for (; *text != '\0'; text++)
		booth_event(b.booth, &(struct session_event){ .kind = EV_TYPE, .now_ms = b.now,
		                                              .number = (unsigned char)*text });
	booth_event(b.booth, &(struct session_event){ .kind = EV_SELECT, .now_ms = b.now });
}

static void open_staff_screen(void)
{
	if (booths_session(&b)->at != AT_OUT)   /* AT_OUT: out of service */
		booths_command(&b, CMD_HELP);
	booths_command(&b, CMD_STAFF);
	assert_int_equal(booths_session(&b)->over, OVER_STAFF);   /* over: the overlay */
}

/* --- tests ------------------------------------------------------------------------------------ */

static void nothing_is_seen_without_the_pin(void **state)
{
	make("pin");
	open_staff_screen();
	type("730183");
	assert_true(shows("Wrong. Try again in 1 second."));
	render();
	assert_null(strstr(screen->field, "7"));
	/* Input during the delay is ignored. */
	type("730182");
	assert_int_equal(staff->at, STAFF_PIN);
	run(1100);
	type("730182");
	assert_int_equal(staff->at, STAFF_REPORT);
	assert_true(shows("The polls are open."));
	/* Returning needs the PIN again. */
	press("Back to voters");
	assert_int_equal(booths_session(&b)->over, OVER_NONE);
	open_staff_screen();
	assert_int_equal(staff->at, STAFF_PIN);
	type("730182");
	run(SESSION_IDLE_MS + 1000);
	assert_int_equal(booths_session(&b)->over, OVER_NONE);
	assert_int_equal(staff->at, STAFF_PIN);
	end();
}

/* A poll worker typed the PIN, and was called away. */
static void an_abandoned_pin_is_cleared(void **state)
{
	make("typed");
	open_staff_screen();
	for (const char *c = "730182"; *c != '\0'; c++)
		booth_event(b.booth, &(struct session_event){ .kind = EV_TYPE, .now_ms = b.now,
		                                              .number = (unsigned char)*c });
	run(SESSION_IDLE_MS + 1000);
	assert_int_equal(booths_session(&b)->over, OVER_NONE);
	open_staff_screen();
	render();
	assert_string_equal(screen->field, "");
	booth_event(b.booth, &(struct session_event){ .kind = EV_SELECT, .now_ms = b.now });
	assert_int_equal(staff->at, STAFF_PIN);
	end();
}

static void the_report_lists_failed_checks(void **state)
{
	make("report");
	run(70000);
	open_staff_screen();
	type("730182");
	assert_int_equal(staff->checks.check[CHECK_LINE].colour, READY_GOOD);
	assert_string_equal(staff->checks.check[CHECK_LINE].text, "4 of 4 servers");
	assert_int_equal(staff->checks.check[CHECK_REGISTRATION].colour, READY_GOOD);
	assert_int_equal(staff->checks.check[CHECK_CLOCK].colour, READY_GOOD);
	assert_int_equal(staff->checks.check[CHECK_LOCK].colour, READY_GOOD);
	assert_int_equal(staff->checks.check[CHECK_KEYS].colour, READY_NOTE);
	assert_true(shows("0 of 9 tried"));
	/* The self-test stored no ballot. */
	assert_int_equal(spool_count(booth_spool(b.booth)), 0);
	keys = (1u << FACE_KEYS) - 1;
	booths_minutes -= 10;
	run(1100);
	assert_int_equal(staff->checks.check[CHECK_KEYS].colour, READY_GOOD);
	assert_int_equal(staff->checks.check[CHECK_CLOCK].colour, READY_RED);
	assert_true(shows("10 minutes behind"));
	end();
}

static void while_voting_is_paused_nobody_begins(void **state)
{
	make("pause");
	open_staff_screen();
	type("730182");
	press("Pause voting");
	run(200);
	assert_int_equal(booths_session(&b)->over, OVER_STAFF);
	assert_true(shows("Voting is paused."));
	press("Back to voters");
	run(200);
	assert_int_equal(booths_session(&b)->at, AT_OUT);
	assert_int_equal(booths_session(&b)->service, SERVICE_PAUSED);
	open_staff_screen();
	type("730182");
	press("Resume voting");
	press("Back to voters");
	run(200);
	assert_int_equal(booths_session(&b)->at, AT_CREDENTIAL);
	end();
}

static void staff_can_only_void_an_abandoned_ballot(void **state)
{
	make("left");
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	run(SESSION_CALL_MS + SESSION_WARN_MS + 100);
	assert_int_equal(booths_session(&b)->over, OVER_CALL);
	booths_command(&b, CMD_STAFF);
	type("730182");
	assert_int_equal(staff->at, STAFF_LEFT);
	render();
	for (uint16_t i = 0; i < screen->items_len; i++)
		assert_int_not_equal(screen->item[i].command, CMD_CAST);
	press("Cancel this ballot");
	run(100);
	assert_int_equal(booths_session(&b)->at, AT_END);
	assert_int_equal(booths_session(&b)->end, END_VOIDED);
	assert_int_equal(spool_count_in(booth_spool(b.booth), SPOOL_VOID), 1);
	assert_string_equal(booths_told(&b, "fate"), "VOID");
	end();
}

/* Opening the staff screen must not bypass the check of the voter's card. */
static void an_abandoned_ballot_stays_hidden(void **state)
{
	make("covered");
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	run(SESSION_CALL_MS + SESSION_WARN_MS + 100);
	booths_command(&b, CMD_STAFF);
	press("Back");
	assert_int_equal(booths_session(&b)->over, OVER_CALL);
	booths_command(&b, CMD_STAFF);
	type("730182");
	press("Back to the ballot");
	assert_int_equal(booths_session(&b)->over, OVER_CALL);
	booths_command(&b, CMD_STAFF);
	run(SESSION_IDLE_MS - 1000);
	assert_int_equal(booths_session(&b)->over, OVER_STAFF);
	run(2000);
	assert_int_equal(booths_session(&b)->over, OVER_CALL);
	end();
}

static void staff_can_reprint_a_stuck_slip(void **state)
{
	static const enum session_command ends[] = { CMD_CAST, CMD_TEST };
	static const char *const names[] = { "stuck-cast", "stuck-test" };

	has_printer = true;
	for (size_t i = 0; i < 2; i++) {
		make(names[i]);
		booths_enter(&b, 0);
		booths_choose_and_lock(&b, 1);
		run(200);
		printout.next = PRINTER_FAILED;
		booths_command(&b, ends[i]);
		run(3000);
		assert_true(shows("slip has not"));
		open_staff_screen();
		type("730182");
		printout.next = PRINTER_DONE;
		press("Print the last slip again");
		run(200);
		assert_non_null(strstr(printout_last(), "head\tCOPY"));
		press("Back to voters");
		assert_int_equal(booths_session(&b)->at, i == 0 ? AT_END : AT_OPENED);
		assert_false(shows("slip has not"));
		end();
	}
	has_printer = false;
}

static void the_kiosk_reports_after_the_close(void **state)
{
	has_printer = true;
	make("close");
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	run(100);
	booths_command(&b, CMD_CAST);
	run(2000);
	booths_command(&b, CMD_DONE);
	run(5000);
	open_staff_screen();
	type("730182");
	press("Print this report");
	run(200);
	assert_non_null(strstr(printout_last(), "cast 1, tested 0, void 0, waiting 0"));
	render();
	for (uint16_t i = 0; i < screen->items_len; i++)
		assert_string_not_equal(screen->item[i].text, "Close this machine");
	town_block_one(&b.town, town_phase(&b.town, TX_CLOSE, town_everyone(&b.town)));
	run(10000);
	press("Close this machine");
	run(20000);
	assert_true(shows("This machine is closed. You can switch it off."));
	press("Print the closing list");
	run(300);
	assert_non_null(strstr(printout_last(), " CAST\n"));
	assert_true(file_is_there(scratch_path("closing-5.txt")));
	end();
	has_printer = false;
}

/* Draws the screen in each language and size, and compares English with its snapshot. */
static void check_snapshot(const char *name)
{
	static const uint16_t size[][2] = { { 40, 12 }, { 80, 24 }, { 120, 33 } };
	const char **tag = &b.town.m->languages[0];

	for (size_t l = 0; (*tag = words_language(l)) != NULL; l++) {
		(void)snprintf(staff->checks.check[CHECK_PAPER].text, CHECK_TEXT, "%s",
		               words_in(*tag, "nearly empty"));
		render();
		for (size_t i = 0; i < sizeof(size) / sizeof(size[0]); i++) {
			(void)snapshot_render(screen, size[i][0], size[i][1]);
			if (l == 0)
				snapshot_compare(name, size[i][0], size[i][1]);
		}
	}
	*tag = "en";
}

/* A report that does not depend on the machine of the test. */
static void make_report(void)
{
	for (size_t i = 0; i < CHECK_COUNT; i++)
		staff->checks.check[i].colour = READY_GOOD;
	staff->checks.check[CHECK_PAPER].colour = READY_NOTE;
	staff->checks.good = CHECK_COUNT - 1;
	staff->checks.health.cast = 112;
	staff->checks.health.tested = 3;
	staff->checks.health.voided = 2;
	staff->checks.health.waiting = 1;
}

static void the_screens_match_their_snapshots(void **state)
{
	has_printer = true;
	make("looks");
	open_staff_screen();
	check_snapshot("staff-pin");
	type("730182");
	make_report();
	check_snapshot("staff");
	press("Back to voters");
	booths_enter(&b, 0);
	booths_choose_and_lock(&b, 1);
	run(SESSION_CALL_MS + SESSION_WARN_MS + 200);
	booths_command(&b, CMD_STAFF);
	type("730182");
	check_snapshot("staff-left");
	end();
	has_printer = false;
}

/* --- audio ------------------------------------------------------------------------------------ */

static char said[1 << 13];   /* since the last event */
static struct session *heard;

static void on_sentence(void *ctx, const char *language, const char *text)
{
	size_t len = strlen(said);

	(void)ctx;
	(void)language;
	(void)snprintf(said + len, sizeof(said) - len, "%s\n", text);
}

static void capture_speech(void)
{
	static const struct spoken_sink sink = { .emit = on_sentence };

	said[0] = '\0';
	spoken_say(&sink, INPUT_KEYS, booths_session(&b), heard, screen);
	*heard = *booths_session(&b);
}

/* A voter may have the headphones on while the poll worker types. */
static void everything_but_the_pin_is_spoken(void **state)
{
	heard = calloc(1, sizeof(*heard));
	assert_non_null(heard);
	make("heard");
	*heard = *booths_session(&b);
	open_staff_screen();
	capture_speech();
	assert_non_null(strstr(said, "Poll worker: type the PIN"));
	for (const char *at = "730182"; *at != '\0'; at++) {
		press((char[]){ *at, '\0' });
		capture_speech();
		assert_string_equal(said, "");
	}
	booth_event(b.booth, &(struct session_event){ .kind = EV_FOCUS, .number = 0,
	                                              .now_ms = b.now });
	booth_event(b.booth, &(struct session_event){ .kind = EV_SELECT, .now_ms = b.now });
	capture_speech();
	assert_non_null(strstr(said, "The polls are open."));
	press("Pause voting");
	capture_speech();
	assert_non_null(strstr(said, "Voting is paused."));
	end();
	free(heard);
}

static int begin(void **state)
{
	cheap_seal();   /* low Argon2id cost, to unlock keys quickly */
	if (booths_begin(state) != 0 || words_start() != ST_OK)
		return -1;
	screen = calloc(1, sizeof(*screen));
	return screen == NULL ? -1 : 0;
}

static int finish(void **state)
{
	free(screen);
	return booths_end(state);
}

static void a_letter_that_no_font_has_is_in_the_report(void **state)
{
	lacks = "山";
	make("letter");
	lacks = NULL;
	open_staff_screen();
	type("730182");
	assert_true(shows("a name contains 山, which no font can show"));
	end();
	make("letters");
	open_staff_screen();
	type("730182");
	assert_false(shows("no font has"));
	end();
}

static void a_slow_disk_is_in_the_report(void **state)
{
	for (sync_ms = 199; sync_ms <= 200; sync_ms++) {
		make(sync_ms == 200 ? "slow-disk" : "quick-disk");
		open_staff_screen();
		type("730182");
		assert_int_equal(shows("slow: votes take longer"), sync_ms == 200);
		end();
	}
	sync_ms = 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nothing_is_seen_without_the_pin),
		cmocka_unit_test(a_letter_that_no_font_has_is_in_the_report),
		cmocka_unit_test(a_slow_disk_is_in_the_report),
		cmocka_unit_test(an_abandoned_pin_is_cleared),
		cmocka_unit_test(the_report_lists_failed_checks),
		cmocka_unit_test(while_voting_is_paused_nobody_begins),
		cmocka_unit_test(the_screens_match_their_snapshots),
		cmocka_unit_test(everything_but_the_pin_is_spoken),
		cmocka_unit_test(staff_can_reprint_a_stuck_slip),
		cmocka_unit_test(the_kiosk_reports_after_the_close),
		cmocka_unit_test(staff_can_only_void_an_abandoned_ballot),
		cmocka_unit_test(an_abandoned_ballot_stays_hidden),
	};

	return cmocka_run_group_tests(tests, begin, finish);
}
