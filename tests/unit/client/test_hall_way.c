/*
 * test_hall_way.c: the short way through the booth in a hall (kiosk.md).
 */
#include "crypto/mem.h"
#include "tests/unit/lib/precinct.h" /* a sample election */
#include "tests/unit/lib/ui_case.h"
#include "voter-client/kiosk/session/votes.h"

enum { FINGER_MS = 400 };

static struct manifest *m;

static void begin(void)
{
	ui_sim_begin(&p, m, 80, 24, false);
	p.s->c.starts_with_code = p.s->c.has_no_print = true;
}

static void type_slowly(const char *text)
{
	for (; *text != '\0'; text++)
		ui_sim_press(&p, FINGER_MS, PRESS_CHAR, *text);
	ui_sim_wait(&p, FINGER_MS);
}

static void type_code(void)
{
	char code[32];

	do
		ui_sim_code(&p, code);
	while (strchr(SESSION_SWITCH_KEYS SESSION_VOICE_KEYS, code[0]) != NULL);
	type_slowly(code);
}

static void a_valid_code_leads_to_the_first_question(void **state)
{
	begin();
	type_code();
	assert_int_equal(p.s->at, AT_CONTEST);
	press(PRESS_ENTER); /* out of habit */
	assert_int_equal(p.s->place, PRECINCT_MAYOR);
	assert_int_equal(p.s->notice, NOTICE_NONE);
	assert_int_equal(votes_total(p.s, PRECINCT_MAYOR), 0);
}

static void a_second_enter_keeps_the_choice(void **state)
{
	begin();
	type_code();
	press(PRESS_DOWN);
	press(PRESS_ENTER);
	press(PRESS_ENTER);
	assert_int_equal(votes_of(p.s, PRECINCT_MAYOR, 0), 1);
	assert_int_equal(p.s->place, PRECINCT_COUNCIL);

	press(PRESS_DOWN);
	press(PRESS_ENTER);
	press(PRESS_ENTER);
	assert_int_equal(votes_of(p.s, PRECINCT_COUNCIL, 0), 1);
	assert_int_equal(p.s->place, PRECINCT_COUNCIL); /* seats remain */
}

static void switches_and_the_voice_start_at_the_third_press(void **state)
{
	begin();
	type_slowly("11");
	assert_int_equal(p.s->typed_len, 2);
	type_slowly("1");
	assert_int_equal(p.s->typed_len, 0);
	assert_int_not_equal(ui_sim_focus(&p).kind, MENU_FIELD);

	begin();
	type_slowly("mmm");
	assert_true(p.s->set.speaks);
	assert_int_equal(p.s->typed_len, 0);
}

static void the_next_voter_does_not_inherit_the_switches(void **state)
{
	begin();
	type_code();
	type_slowly("1");
	go(CMD_STOP);
	go(CMD_LEAVE);
	go(CMD_DONE);
	type_slowly("12A1");
	assert_string_equal(p.s->typed, "12A1");

	begin();
	type_slowly("111");
	ui_sim_wait(&p, SESSION_IDLE_MS);
	type_slowly("12A1");
	assert_string_equal(p.s->typed, "12A1");
}

static void one_press_does_not_erase_a_code(void **state)
{
	begin();
	type_slowly("ABCD");
	for (size_t left = 4, i = 0; i < 2; i++, left = 0) {
		ui_sim_touch(&p, ui_sim_find(&p, CMD_STOP), false);
		assert_int_equal(p.s->typed_len, left);
	}
}

static int setup(void **state)
{
	if (crypto_init() != ST_OK || (m = precinct_manifest("never")) == NULL)
		return -1;
	m->hall.is_set = true;
	return ui_sim_make(&p) ? 0 : -1;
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
		cmocka_unit_test(a_valid_code_leads_to_the_first_question),
		cmocka_unit_test(a_second_enter_keeps_the_choice),
		cmocka_unit_test(switches_and_the_voice_start_at_the_third_press),
		cmocka_unit_test(the_next_voter_does_not_inherit_the_switches),
		cmocka_unit_test(one_press_does_not_erase_a_code),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
