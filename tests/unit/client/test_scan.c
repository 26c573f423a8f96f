/*
 * test_scan.c: a scanned code replaces whatever was typed, in any keyboard layout. On screens that
 * ask for no code, a scan is not mistaken for key presses (kiosk.md).
 */
#include "crypto/mem.h"
#include "tests/unit/lib/precinct.h"   /* a sample election */
#include "tests/unit/lib/ui_sim.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/session/votes.h"

#include <string.h>

static struct manifest *m;
static struct ui_sim p;

static void press(enum press_kind kind)
{
	ui_sim_press(&p, UI_SIM_REST_MS, kind, 0);
	ui_sim_wait(&p, PACE_HELD_MS);   /* lets a deferred key press take effect */
}

static void key(char c)
{
	ui_sim_press(&p, UI_SIM_REST_MS, PRESS_CHAR, c);
	ui_sim_wait(&p, PACE_HELD_MS);
}

/* Scans a card, or a slip's QR code, while no code is being asked for. */
static void stray_scan(int round)
{
	char text[32];

	do
		ui_sim_code(&p, text);
	while (round < 10 && text[0] != '1' + round % 2);
	ui_sim_wait(&p, UI_SIM_REST_MS);
	ui_sim_type(&p, text);
	ui_sim_press(&p, 1, PRESS_ENTER, 0);
	ui_sim_wait(&p, UI_SIM_REST_MS);
}

static void a_stray_scan_chooses_locks_and_casts_nothing(void **state)
{
	for (int i = 0; i < 30; i++) {
		ui_sim_begin(&p, m, 80, 24, false);
		ui_sim_enter(&p);
		stray_scan(i);
		assert_int_equal(p.s->place, PRECINCT_MAYOR);
		assert_int_equal(votes_total(p.s, PRECINCT_MAYOR), 0);
		ui_sim_step(&p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_NEXT });
		ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
		ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 1 });
		for (int k = 0; k < 4; k++)
			ui_sim_step(&p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_NEXT });
		stray_scan(i);
		assert_int_equal(p.s->at, AT_REVIEW);
		press(PRESS_ENTER);
		assert_int_equal(p.s->at, AT_DECIDE);
		stray_scan(i);
		assert_int_equal(p.s->at, AT_DECIDE);
		assert_int_equal(p.s->over, OVER_NONE);   /* over: the overlay */
		press(PRESS_ENTER);
		assert_int_equal(p.s->end, END_VOTED);
	}
}

static void scan(const char *text)
{
	ui_sim_type(&p, text);
	ui_sim_press(&p, 1, PRESS_ENTER, 0);
}

static void a_scan_replaces_typed_input(void **state)
{
	char text[32];

	for (size_t typed = 1; typed <= 24; typed++) {
		ui_sim_begin(&p, m, 80, 24, false);
		ui_sim_code(&p, text);
		for (size_t i = 0; i < typed; i++)
			ui_sim_press(&p, 150, PRESS_CHAR, "7K3QM9WX2RTA5HJDV8NP4CZE"[i]);
		assert_int_equal(p.s->typed_len, typed);
		ui_sim_wait(&p, UI_SIM_REST_MS);
		scan(text);
		assert_int_equal(p.s->at, AT_BALLOT);
	}
}

/* Keys that were typed while the program was stalled arrive together, like a scan. */
static void letters_that_come_at_once_are_kept(void **state)
{
	ui_sim_begin(&p, m, 80, 24, false);
	for (size_t i = 0; i < 10; i++)
		ui_sim_press(&p, i < 6 ? 150 : 1, PRESS_CHAR, "7K3QM9WX2R"[i]);
	assert_string_equal(p.s->typed, "7K3QM9WX2R");
	/* The same holds for the on-screen keyboard. */
	ui_sim_begin(&p, m, 80, 24, false);
	for (uint16_t i = 1; i <= 8; i++) {
		if (i == 3)
			ui_sim_wait(&p, UI_SIM_REST_MS);
		ui_sim_step(&p, (struct session_event){ .kind = EV_FOCUS, .number = i });
		ui_sim_step(&p, (struct session_event){ .kind = EV_SELECT });
	}
	assert_int_equal(p.s->typed_len, 8);
}

static void a_scanner_may_pause(void **state)
{
	char text[32];

	for (size_t typed = 0; typed <= 30; typed += 6) {
		ui_sim_begin(&p, m, 80, 24, false);
		ui_sim_code(&p, text);
		for (size_t i = 0; i < typed; i++)
			ui_sim_press(&p, 150, PRESS_CHAR, '7');
		for (size_t i = 0; text[i] != '\0'; i++)
			ui_sim_press(&p, i == 3 ? 60 : 1, PRESS_CHAR, text[i]);
		ui_sim_press(&p, 1, PRESS_ENTER, 0);
		assert_int_equal(p.s->at, AT_BALLOT);
	}
}

/* 9MVK-YF31-XT0C-ZDQW-JNA0-4AJP, as it arrives when the kiosk and the scanner use different X11
 * layouts (us, de, fr). */
static void a_scanner_with_another_layout_is_understood(void **state)
{
	static const char *const typed[] = {
		"9MVK/ZF31/XT0C/YDQW/JNA0/4AJP", "(:VK6YF#!6XT)C6WDAZ6JNQ)6$QJP",
		"9MVK\u00dfZF31\u00dfXT0C\u00dfYDQW\u00dfJNA0\u00df4AJP",
		")\u00d6VK6ZF\u00a7!6XT=C6WDAY6JNQ=6$QJP",
		"\u00e7?VK)YF\"&)XT\u00e0C)WDAZ)JNQ\u00e0)'QJP",
		"\u00e7?VK!WF\"&!XT\u00e0C!YDAZ!JNQ\u00e0!'QJP",
	};

	for (size_t i = 0; i < sizeof(typed) / sizeof(typed[0]); i++) {
		ui_sim_begin(&p, m, 80, 24, false);
		scan(typed[i]);
		assert_int_equal(p.s->at, AT_BALLOT);
		assert_string_equal(p.s->proof, "4AJP");   /* the code's last letters */
		/* The same scan resumes an abandoned locked ballot. */
		p.s->at = AT_DECIDE;
		p.s->over = OVER_PROOF;
		scan(typed[i]);
		assert_int_equal(p.s->over, OVER_NONE);
		assert_true(mem_is_zero(&p.s->code, sizeof(p.s->code)));
	}
}

/* Where letters are shortcuts, a scan is recognised by its speed. */
static void a_card_can_be_scanned_at_the_first_screen(void **state)
{
	static const char *const begins[] = { "1", "2", "R", "F", "H", "P", "0", "11", "22", "RR" };
	char text[32];

	for (size_t i = 0; i < sizeof(begins) / sizeof(begins[0]); i++) {
		ui_sim_begin(&p, m, 80, 24, true);
		do
			ui_sim_code(&p, text);
		while (strncmp(text, begins[i], strlen(begins[i])) != 0);
		ui_sim_wait(&p, UI_SIM_REST_MS);
		ui_sim_type(&p, text);
		ui_sim_press(&p, 1, PRESS_ENTER, 0);
		assert_int_equal(p.s->at, AT_BALLOT);
	}
	/* Shortcuts still work there, even when held. */
	ui_sim_begin(&p, m, 80, 24, true);
	key('r');
	assert_int_equal(p.s->over, OVER_HELP);
	key('r');
	for (int i = 0; i < 20; i++)
		ui_sim_press(&p, 33, PRESS_CHAR, '1');
	ui_sim_wait(&p, UI_SIM_REST_MS);
	assert_int_equal(p.s->at, AT_START);
	assert_int_not_equal(ui_sim_focus(&p).command, CMD_START);
}

static int setup(void **state)
{
	if (crypto_init() != ST_OK)
		return -1;
	m = precinct_manifest("last");
	return m != NULL && ui_sim_make(&p) ? 0 : -1;
}

static int teardown(void **state)
{
	ui_sim_free(&p);
	manifest_free(m);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_scan_replaces_typed_input),
		cmocka_unit_test(letters_that_come_at_once_are_kept),
		cmocka_unit_test(a_scanner_may_pause),
		cmocka_unit_test(a_scanner_with_another_layout_is_understood),
		cmocka_unit_test(a_card_can_be_scanned_at_the_first_screen),
		cmocka_unit_test(a_stray_scan_chooses_locks_and_casts_nothing),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
