/*
 * test_hall_way.c: the short way through the booth in a hall (kiosk.md).
 */
#include "crypto/mem.h"
#include "tests/unit/lib/parties.h"
#include "tests/unit/lib/precinct.h" /* a sample election */
#include "tests/unit/lib/ui_case.h"
#include "voter-client/kiosk/session/votes.h"

#include <ctype.h>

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

static bool shows(const char *text)
{
	char row[GRID_ROW_BYTES];

	for (uint16_t r = 0; r < p.h->grid.rows; r++)
		if (grid_row_text(&p.h->grid, r, row) > 0 && strstr(row, text) != NULL)
			return true;
	return false;
}

static bool names_a_key(void)
{
	return shows("Enter") || shows("F1") || shows("↓") || shows("Backspace");
}

static void switch_users_see_no_keyboard_hints(void **state)
{
	begin();
	type_slowly("111");
	assert_true(shows("Switch 1 move") && shows("Switch 2 choose") && !names_a_key());

	begin();
	type_code();
	type_slowly("1");
	assert_true(shows("Enter: choose")); /* she may have meant the first name */
	type_slowly("11");
	assert_true(shows("Switch 2: choose"));
	for (int i = 0; i < 12; i++) {
		type_slowly("1");
		assert_false(names_a_key());
	}
	press(PRESS_DOWN);
	assert_true(names_a_key() && !shows("Switch"));

	begin();
	type_code();
	p.s->set.scan = 1;
	ui_sim_step(&p, (struct session_event){ .kind = EV_SELECT }); /* on the question */
	assert_true(shows("First go to what you want.") && shows("Switch choose") && !names_a_key());
}

#define NAMED(key, text) "\"" key "\": {\"en\": \"" text "\"}"
#define QUESTION(id, rule, first, second) \
	"{\"id\": \"" id "\", " NAMED("title", "X") ", \"type\": \"choose\", \"min\": 1, \"max\": 1," \
	"\"blank\": true, " rule "\"options\": [{\"id\": \"yes\", " NAMED("name", first) "}," \
	"{\"id\": \"no\", " NAMED("name", second) "}]}"

/* Two posts and a motion.  The organiser's texts are single letters, which count as no words. */
static const char EVENING[] =
	"{\"hall\": {}, \"paper_record\": true, " NAMED("title", "X") ", \"languages\": [\"en\"],"
	"\"threshold\": 3, \"trustees\": [\"1.card\", \"2.card\", \"3.card\", \"4.card\"],"
	"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\","
	"\"units\": [{\"id\": \"all\", " NAMED("name", "X") "}],"
	"\"styles\": [{\"id\": \"all\", \"unit\": \"all\", \"contests\": [\"a\", \"b\", \"m\"]}],"
	"\"contests\": [" QUESTION("a", "", "A", "B") "," QUESTION("b", "", "A", "B") ","
	QUESTION("m", "\"needed\": \"half\",", "Yes", "No") "]}";

/* Runs of two or more letters, outside the ballot's number. */
static unsigned int words_shown(void)
{
	char row[GRID_ROW_BYTES];
	unsigned int words = 0;

	for (uint16_t r = 0; r < p.h->grid.rows; r++) {
		(void)grid_row_text(&p.h->grid, r, row);
		if (p.s->tracker[0] != '\0' && strstr(row, p.s->tracker) != NULL)
			continue;
		for (size_t i = 0, letters = 0; row[i] != '\0'; i++) {
			letters = isalpha((unsigned char)row[i]) ? letters + 1 : 0;
			words += letters == 2;
		}
	}
	return words;
}

static void three_questions_take_7_screens_12_keys_and_180_words(void **state)
{
	static struct parties parties;
	struct manifest *const usual = m;
	unsigned int screens = 1, keys = 0, words;

	parties_make(&parties, 4, 9);
	m = parties_manifest(&parties, EVENING);
	begin();
	words = words_shown();
	type_code();
	while (p.s->at != AT_CREDENTIAL && keys <= 12) {
		const bool must_choose = p.s->at == AT_CONTEST;

		screens++;
		words += words_shown();
		if (must_choose) {
			press(PRESS_DOWN);
			press(PRESS_ENTER);
			assert_int_equal(votes_total(p.s, p.s->place), 1);
		}
		press(PRESS_ENTER);
		keys += must_choose ? 3 : 1;
	}
	assert_int_equal(p.casts, 1);
	assert_in_range(screens, 1, 7);
	assert_in_range(keys, 1, 12);
	assert_in_range(words, 100, 180);
	print_message("%u screens, %u keys, %u words\n", screens, keys, words);
	manifest_free(m);
	m = usual;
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
		cmocka_unit_test(switch_users_see_no_keyboard_hints),
		cmocka_unit_test(three_questions_take_7_screens_12_keys_and_180_words),
		cmocka_unit_test(one_press_does_not_erase_a_code),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
