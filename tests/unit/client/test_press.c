/*
 * test_press.c: keys and fingers: what each means on each screen, and that none does harm
 * (kiosk.md: K3, K4, K5).
 */
#include "crypto/mem.h"
#include "tests/unit/lib/precinct.h"
#include "tests/unit/lib/ui_sim.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/session/votes.h"

#include <string.h>

static struct manifest *m;
static struct ui_sim p;

static void begin(uint16_t columns, uint16_t rows)
{
	ui_sim_begin(&p, m, columns, rows, false);
}

static void press(enum press_kind kind)
{
	ui_sim_press(&p, UI_SIM_REST_MS, kind, 0);
	ui_sim_wait(&p, PACE_HELD_MS);
}

static void key(char c)
{
	ui_sim_press(&p, UI_SIM_REST_MS, PRESS_CHAR, c);
	ui_sim_wait(&p, PACE_HELD_MS);
}

/* --- whole ballots --------------------------------------------------------------------------- */

/* Go on till this has the focus, and choose it. */
static void choose(enum press_kind down, char down_c, enum press_kind enter, char enter_c,
                   enum menu_kind kind, uint32_t what)
{
	for (int i = 0; i < 150; i++) {
		struct menu_item item = ui_sim_focus(&p);

		if (item.kind == kind && (kind == MENU_COMMAND ? item.command == what : item.slot == what))
			break;
		/* Drawn letters stand in rows. */
		ui_sim_press(&p, 50, down == PRESS_DOWN && item.kind == MENU_KEY ? PRESS_RIGHT : down,
		             down_c);
		ui_sim_wait(&p, 50);   /* a letter may be a scanner's */
	}
	ui_sim_press(&p, UI_SIM_REST_MS, enter, enter_c);
	ui_sim_wait(&p, PACE_HELD_MS);
}

/* down moves, enter chooses: whatever the two keys are.  The code, too, on the drawn letters. */
static void vote_with(enum press_kind down, char down_c, enum press_kind enter, char enter_c)
{
	char code[32];

	ui_sim_code(&p, code);
	for (const char *c = code; *c != '\0'; c++)
		if (*c != '-')
			choose(down, down_c, enter, enter_c, MENU_KEY, (uint8_t)*c);
	choose(down, down_c, enter, enter_c, MENU_COMMAND, CMD_SUBMIT);
	assert_int_equal(p.s->at, AT_BALLOT);
	choose(down, down_c, enter, enter_c, MENU_COMMAND, CMD_YES);
	choose(down, down_c, enter, enter_c, MENU_OPTION, 2);
	assert_int_equal(votes_of(p.s, PRECINCT_MAYOR, 2), 1);
	choose(down, down_c, enter, enter_c, MENU_COMMAND, CMD_NEXT);
	choose(down, down_c, enter, enter_c, MENU_OPTION, 0);
	choose(down, down_c, enter, enter_c, MENU_OPTION, 4);
	assert_int_equal(votes_total(p.s, PRECINCT_COUNCIL), 2);
	/* A long title is read first. */
	for (int i = 0; i < 9 && p.s->at == AT_CONTEST; i++)
		choose(down, down_c, enter, enter_c, MENU_COMMAND, CMD_NEXT);
	for (int i = 0; i < 5 && p.s->at == AT_REVIEW; i++)   /* the check may have pages */
		choose(down, down_c, enter, enter_c, MENU_COMMAND, CMD_LOCK);
	assert_int_equal(p.s->at, AT_DECIDE);
	choose(down, down_c, enter, enter_c, MENU_COMMAND, CMD_CAST);
	assert_int_equal(p.s->end, END_VOTED);
	assert_int_equal(p.casts, 1);
}

static void arrows_and_enter_are_enough(void **state)
{
	begin(80, 24);
	vote_with(PRESS_DOWN, 0, PRESS_ENTER, 0);
}

/* From the first screen on, the code included. */
static void two_switches_are_enough(void **state)
{
	ui_sim_begin(&p, m, 40, 12, true);
	choose(PRESS_CHAR, '1', PRESS_CHAR, '2', MENU_COMMAND, CMD_START);
	assert_int_equal(p.s->at, AT_CREDENTIAL);
	vote_with(PRESS_CHAR, '1', PRESS_CHAR, '2');
}

/* As soon as anybody can have seen where the focus is now. */
static void press_switch(void)
{
	uint64_t ago = p.now - p.h->moved_ms;

	ui_sim_press(&p, ago < PACE_MOVED_MS ? PACE_MOVED_MS - ago : 0, PRESS_CHAR, '2');
}

/* Wait till the focus comes to it, and press the one switch there is. */
static void scan_to(enum menu_kind kind, uint32_t what)
{
	ui_sim_wait(&p, UI_SIM_REST_MS);
	for (int i = 0; i < 4000; i++) {
		struct menu_item item = ui_sim_focus(&p);

		if (item.kind == kind && (kind == MENU_COMMAND ? item.command == what : item.slot == what))
			break;
		ui_sim_wait(&p, 50);
	}
	press_switch();
	ui_sim_wait(&p, PACE_HELD_MS);
}

/* First the row, then the letter. */
static void scan_to_letter(char c)
{
	uint16_t item = (uint16_t)(1 + strcspn(session_alphabet(p.s), (char[]){ c, 0 })), row = 0;

	for (uint16_t i = 0; i < p.h->at.targets_len; i++)
		if (p.h->at.target[i].item == item)
			row = p.h->at.target[i].row;
	ui_sim_wait(&p, UI_SIM_REST_MS);
	for (int i = 0; i < 1000 && (ui_sim_focus(&p).kind != MENU_KEY ||
	                             p.h->at.target[p.h->at.focus].row != row); i++)
		ui_sim_wait(&p, 50);
	press_switch();
	ui_sim_wait(&p, PACE_HELD_MS);
	scan_to(MENU_KEY, (uint8_t)c);
}

static void one_switch_is_enough(void **state)
{
	uint64_t began = p.now;
	char code[32];

	begin(80, 24);
	p.s->set.scan = 1;
	ui_sim_code(&p, code);
	for (const char *c = code; *c != '\0'; c++)
		if (*c != '-')
			scan_to_letter(*c);
	scan_to(MENU_COMMAND, CMD_SUBMIT);
	assert_int_equal(p.s->at, AT_BALLOT);
	assert_true(p.now - began < 6 * 60000);      /* letter by letter it takes twice as long */
	scan_to(MENU_COMMAND, CMD_YES);
	scan_to(MENU_OPTION, 1);
	assert_int_equal(votes_of(p.s, PRECINCT_MAYOR, 1), 1);
	scan_to(MENU_COMMAND, CMD_NEXT);
	scan_to(MENU_OPTION, 0);
	scan_to(MENU_OPTION, 1);
	for (int i = 0; i < 4; i++)
		scan_to(MENU_COMMAND, CMD_NEXT);
	scan_to(MENU_COMMAND, CMD_LOCK);
	scan_to(MENU_COMMAND, CMD_CAST);
	assert_int_equal(p.s->end, END_VOTED);
	/* The next voter has no moving focus. */
	ui_sim_wait(&p, SESSION_END_MS);
	assert_int_equal(p.s->set.scan, 0);
}

static void touch_command(enum session_command c)
{
	ui_sim_touch(&p, ui_sim_find(&p, c), false);
}

static void a_finger_is_enough(void **state)
{
	char code[32];

	begin(80, 24);
	ui_sim_code(&p, code);
	for (const char *c = code; *c != '\0'; c++)
		if (*c != '-')
			ui_sim_touch(&p, (uint16_t)(1 + strcspn(session_alphabet(p.s), (char[]){ *c, 0 })),
			             false);
	touch_command(CMD_SUBMIT);
	ui_sim_touch(&p, ui_sim_find(&p, CMD_SUBMIT), false);
	if (p.s->at == AT_CREDENTIAL)
		press(PRESS_ENTER);
	assert_int_equal(p.s->at, AT_BALLOT);
	touch_command(CMD_YES);
	ui_sim_touch(&p, 1, false);
	assert_int_equal(votes_of(p.s, PRECINCT_MAYOR, 1), 1);
	touch_command(CMD_NEXT);
	touch_command(CMD_NEXT);
	ui_sim_touch(&p, 0, false);
	ui_sim_touch(&p, 0, false);
	ui_sim_touch(&p, 0, true);
	assert_int_equal(votes_of(p.s, PRECINCT_PARKS, 0), 1);
}

/* Down on one thing and up on another: nobody meant either. */
static void press_and_release_must_meet_the_same_thing(void **state)
{
	struct press down = { .kind = PRESS_TOUCH }, up = { .kind = PRESS_RELEASE };
	struct session_event ev;
	struct draw_target a, b;

	begin(80, 24);
	ui_sim_enter(&p);
	a = p.h->at.target[1];
	b = p.h->at.target[2];
	down.row = a.row;
	down.column = up.column = 20;
	up.row = b.row;
	ui_sim_wait(&p, UI_SIM_REST_MS);
	if (controller_press(p.h, p.s, &down, p.now, &ev) == CONTROLLER_EVENT)
		ui_sim_step(&p, ev);
	assert_int_equal(controller_press(p.h, p.s, &up, p.now, &ev), CONTROLLER_NOTHING);
	assert_int_equal(votes_total(p.s, 0), 0);
	ui_sim_touch(&p, 0, false);
	assert_int_equal(votes_total(p.s, 0), 1);
}

/* The focus that moves by itself goes on under a finger that rests, and leaves the choice there. */
static void a_finger_that_rests_chooses_nobody_else(void **state)
{
	struct press key = { .kind = PRESS_TOUCH, .column = 20 };
	struct session_event ev;

	begin(80, 24);
	ui_sim_enter(&p);
	p.s->set.scan = 1;
	ui_sim_wait(&p, UI_SIM_REST_MS);
	key.row = p.h->at.target[0].row;
	assert_int_equal(controller_press(p.h, p.s, &key, p.now, &ev), CONTROLLER_EVENT);
	ui_sim_step(&p, ev);
	assert_int_equal(ui_sim_focus(&p).slot, 0);
	ui_sim_wait(&p, 1500);
	assert_int_equal(ui_sim_focus(&p).slot, 1);
	key.kind = PRESS_RELEASE;
	if (controller_press(p.h, p.s, &key, p.now, &ev) == CONTROLLER_EVENT)
		ui_sim_step(&p, ev);
	assert_int_equal(votes_of(p.s, PRECINCT_MAYOR, 1), 0);
	assert_int_equal(ui_sim_focus(&p).slot, 0);
	p.s->set.scan = 0;
	ui_sim_touch(&p, 0, false);
	assert_int_equal(votes_of(p.s, PRECINCT_MAYOR, 0), 1);
}

/* --- single keys ----------------------------------------------------------------------------- */

static void left_and_right_go_by_page_then_by_contest(void **state)
{
	begin(40, 12);
	ui_sim_enter(&p);
	press(PRESS_LEFT);
	assert_int_equal(p.s->place, 0);       /* there is none before */
	for (int i = 0; i < 9 && p.s->place != PRECINCT_LONG; i++)
		press(PRESS_RIGHT);
	assert_int_equal(p.s->place, PRECINCT_LONG);
	assert_int_equal(p.h->at.page_before, DRAW_NOWHERE);
	press(PRESS_RIGHT);
	assert_int_equal(p.s->place, PRECINCT_LONG);
	assert_int_equal(p.h->at.page_before, 0);
	/* On a new page the focus is on the question: a stray Enter chooses nobody. */
	press(PRESS_ENTER);
	assert_int_equal(votes_total(p.s, PRECINCT_LONG), 0);
	press(PRESS_LEFT);
	assert_int_equal(p.h->at.page_before, DRAW_NOWHERE);
	press(PRESS_LEFT);
	assert_int_equal(p.s->place, PRECINCT_MEASURE);
}

/* "They never lock, cast or delete." */
static void left_and_right_decide_nothing(void **state)
{
	begin(80, 24);
	ui_sim_enter(&p);
	ui_sim_step(&p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_NEXT });
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 1 });
	for (int i = 0; i < 60; i++)
		press(PRESS_RIGHT);
	assert_int_equal(p.s->at, AT_REVIEW);
	assert_int_equal(p.locks, 0);
	ui_sim_step(&p, (struct session_event){ .kind = EV_FOCUS,
	                                        .number = ui_sim_find(&p, CMD_LOCK) });
	press(PRESS_ENTER);
	assert_int_equal(p.s->at, AT_DECIDE);
	for (int i = 0; i < 5; i++) {
		press(PRESS_RIGHT);
		press(PRESS_LEFT);
		press(PRESS_PAGE_DOWN);
		press(PRESS_PAGE_UP);
	}
	assert_int_equal(p.s->at, AT_DECIDE);
	assert_int_equal(p.casts, 0);
}

static void page_keys_never_leave_a_contest(void **state)
{
	begin(40, 12);
	ui_sim_enter(&p);
	for (int i = 0; i < 3; i++)
		press(PRESS_PAGE_UP);
	assert_int_equal(p.s->place, 0);
	for (int i = 0; i < 30; i++)
		press(PRESS_PAGE_DOWN);
	assert_int_equal(p.s->place, 0);
}

/* As on VotingWorks' controllers: the same key does the same everywhere, and no sign takes a
 * point. */
static void keys_of_voting_controllers_do_what_they_say(void **state)
{
	begin(80, 24);
	ui_sim_enter(&p);
	press(PRESS_RIGHT);
	press(PRESS_RIGHT);
	assert_int_equal(p.s->place, PRECINCT_PARKS);
	press(PRESS_DOWN);
	key('2');
	assert_int_equal(votes_of(p.s, PRECINCT_PARKS, 0), 1);
	key('-');
	key('=');
	key('=');
	assert_int_equal(votes_of(p.s, PRECINCT_PARKS, 0), 1);
	assert_int_equal(p.s->set.volume, 4);
	key(',');
	assert_int_equal(p.s->set.speed, 2);
	key('r');
	assert_int_equal(p.s->over, OVER_HELP);
	press(PRESS_HELP);
	assert_int_equal(p.s->over, OVER_NONE);
	assert_int_equal(votes_total(p.s, PRECINCT_PARKS), 1);
}

/* 1 and 2 stay switches; whoever has ten fingers gives up to ten points in one press. */
static void many_points_are_given_by_one_key(void **state)
{
	static const struct { char key; uint32_t now; enum session_notice notice; } presses[] = {
		{ '4', 4, NOTICE_NONE }, { '3', 4, NOTICE_EACH_FULL }, { '2', 5, NOTICE_NONE },
		{ '0', 5, NOTICE_EACH_FULL }, { '1', 5, NOTICE_NONE }, { '3', 2, NOTICE_NONE },
		{ '5', 0, NOTICE_NONE },
	};

	begin(80, 24);
	ui_sim_enter(&p);
	press(PRESS_RIGHT);
	press(PRESS_RIGHT);
	key('5');                      /* the focus is on the question */
	assert_int_equal(votes_total(p.s, PRECINCT_PARKS), 0);
	press(PRESS_DOWN);
	for (size_t i = 0; i < sizeof(presses) / sizeof(presses[0]); i++) {
		key(presses[i].key);
		assert_int_equal(votes_of(p.s, PRECINCT_PARKS, 0), presses[i].now);
		assert_int_equal(p.s->notice, presses[i].notice);
	}
	assert_true(p.s->on_minus);    /* since "1" */
	/* A held key gives once. */
	press(PRESS_UP);
	ui_sim_wait(&p, UI_SIM_REST_MS);
	for (int i = 0; i < 20; i++)
		ui_sim_press(&p, 30, PRESS_CHAR, '3');
	ui_sim_wait(&p, UI_SIM_REST_MS);
	assert_int_equal(votes_of(p.s, PRECINCT_PARKS, 0), 3);
}

/* A contest of thirty is reached by its letters. */
static void a_long_list_is_found_by_letter(void **state)
{
	begin(80, 24);
	ui_sim_enter(&p);
	for (int i = 0; i < 9 && p.s->place != PRECINCT_LONG; i++)
		press(PRESS_RIGHT);
	key('f');
	assert_int_equal(p.s->over, OVER_FIND);
	key('c');
	assert_int_equal(p.s->over, OVER_FOUND);
	press(PRESS_DOWN);
	press(PRESS_ENTER);
	assert_int_equal(p.s->over, OVER_NONE);
	assert_int_equal(ui_sim_focus(&p).slot, 1);
	assert_int_equal(votes_total(p.s, PRECINCT_LONG), 0);
}

static void a_code_is_typed_and_corrected(void **state)
{
	begin(80, 24);
	ui_sim_type(&p, "ab 12");
	press(PRESS_ERASE);
	assert_string_equal(p.s->typed, "AB1");
	press(PRESS_LEFT);
	ui_sim_type(&p, "7");
	assert_string_equal(p.s->typed, "AB7");
	press(PRESS_ESC);
	assert_string_equal(p.s->typed, "");
}

static void escape_asks_and_is_harmless_on_questions(void **state)
{
	begin(80, 24);
	ui_sim_enter(&p);
	press(PRESS_DOWN);
	press(PRESS_ENTER);
	press(PRESS_ESC);
	assert_int_equal(p.s->over, OVER_STOP);
	press(PRESS_ESC);
	assert_int_equal(p.s->over, OVER_NONE);
	assert_int_equal(p.s->at, AT_CONTEST);
	assert_int_equal(votes_of(p.s, 0, 0), 1);
	ui_sim_wait(&p, SESSION_IDLE_MS);
	assert_int_equal(p.s->over, OVER_STILL);
	key('x');
	assert_int_equal(p.s->over, OVER_NONE);
}

/* At 40x12 what a test opened is read page by page: whoever reads is not idle. */
static void reading_goes_on_and_back_and_counts_as_being_there(void **state)
{
	begin(40, 12);
	ui_sim_enter(&p);
	ui_sim_step(&p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_NEXT });
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 1 });
	for (int i = 0; i < 4; i++)
		ui_sim_step(&p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_NEXT });
	ui_sim_step(&p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_LOCK });
	ui_sim_step(&p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_TEST });
	ui_sim_step(&p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_OPEN });
	assert_int_equal(p.s->at, AT_OPENED);
	assert_true(p.h->at.is_reading);
	assert_int_equal(p.h->at.reading, 0);
	press(PRESS_ENTER);
	assert_int_equal(p.h->at.reading, 1);
	assert_int_equal(p.s->touched_ms, p.now);
	press(PRESS_LEFT);
	assert_int_equal(p.h->at.reading, 0);
	for (int i = 0; p.h->at.is_reading && i < 20; i++)
		key('2');
	assert_false(p.h->at.is_reading);
	assert_int_equal(p.s->at, AT_OPENED);      /* nothing was chosen on the way */
	press(PRESS_LEFT);
	assert_true(p.h->at.is_reading);
}

/* The voice knows of no pages: its keys work on every screen at once. */
static void whoever_listens_turns_no_pages(void **state)
{
	begin(40, 12);
	ui_sim_enter(&p);
	p.s->set.speaks = true;
	for (uint16_t i = 0; i < votes_places(p.s); i++) {
		assert_int_equal(p.s->place, i);
		press(PRESS_RIGHT);
	}
	assert_int_equal(p.s->at, AT_REVIEW);
	ui_sim_step(&p, (struct session_event){ .kind = EV_EDIT, .number = 1 });
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 1 });
	ui_sim_step(&p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_REVIEW });
	ui_sim_step(&p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_LOCK });
	ui_sim_step(&p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_TEST });
	ui_sim_step(&p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_OPEN });
	assert_int_equal(p.s->at, AT_OPENED);
	assert_false(p.h->at.is_reading);          /* what is read first was said */
}

static void a_code_can_be_typed_on_the_start_screen(void **state)
{
	for (const char *code = "K2R1 RK21 HAS2 7MP1 "; *code != '\0'; code += 5) {
		ui_sim_begin(&p, m, 80, 24, true);
		for (int i = 0; i < 4; i++)
			key(code[i]);
		assert_memory_equal(p.s->typed, code, 4);   /* although R is the key for help */
	}
}

static void a_window_that_is_too_small_takes_no_key(void **state)
{
	begin(80, 24);
	ui_sim_enter(&p);
	controller_resize(p.h, p.s, 30, 24);
	press(PRESS_DOWN);
	press(PRESS_ENTER);
	press(PRESS_RIGHT);
	assert_int_equal(p.s->place, 0);
	assert_int_equal(votes_total(p.s, 0), 0);
}

/* A voice names these steps, and knows nothing of pages (spoken_hints.c). */
static void help_that_is_heard_is_as_near_as_it_says(void **state)
{
	static const uint16_t size[][2] = { { 40, 12 }, { 80, 24 }, { 150, 40 } };

	for (size_t i = 0; i < 3; i++) {
		begin(size[i][0], size[i][1]);
		ui_sim_enter(&p);
		p.s->c.can.voice = p.s->set.speaks = true;
		press(PRESS_HELP);
		assert_int_equal(ui_sim_focus(&p).command, CMD_CLOSE);
		press(PRESS_DOWN);
		assert_int_equal(ui_sim_focus(&p).command, CMD_CALL);
		press(PRESS_DOWN);
		assert_int_equal(ui_sim_focus(&p).command, CMD_STOP);
	}
}

/* Whoever presses Enter on everything is told what to press first. */
static void enter_on_the_question_says_how_to_choose(void **state)
{
	begin(80, 24);
	ui_sim_enter(&p);
	ui_sim_wait(&p, UI_SIM_REST_MS);
	press(PRESS_ENTER);
	assert_int_equal(votes_total(p.s, 0), 0);
	assert_int_equal(p.s->notice, NOTICE_QUESTION);
	press(PRESS_DOWN);
	assert_int_equal(p.s->notice, NOTICE_NONE);
}

/* --- a finger on a keyboard ------------------------------------------------------------------ */

enum { HOLD_MS = 20000, TICK_MS = 10 };

/* Pressed after a rest, and held: what a terminal makes of that. */
static void hold(char c, uint64_t delay_ms, uint64_t repeat_ms)
{
	enum press_kind kind = c == 0 ? PRESS_ENTER : PRESS_CHAR;
	uint64_t until = p.now + HOLD_MS;

	ui_sim_press(&p, UI_SIM_REST_MS, kind, c);
	ui_sim_press(&p, delay_ms, kind, c);
	while (p.now < until)
		ui_sim_press(&p, repeat_ms, kind, c);
	ui_sim_wait(&p, UI_SIM_REST_MS);
}

static uint32_t choices(void)
{
	uint32_t n = 0;

	for (uint16_t i = 0; i < votes_places(p.s); i++)
		n += votes_total(p.s, i) + votes_is_blank(p.s, i);
	return n;
}

/* From every screen of a whole vote, at the rates of ordinary keyboards, for 20 seconds. */
static void a_held_key_does_one_thing(void **state)
{
	static const uint64_t delay[] = { 250, 500, 660, 1000 }, repeat[] = { 30, 92 };

	for (size_t i = 0; i < 16; i++) {
		char c = i < 8 ? 0 : '2';
		uint64_t d = delay[i % 4], r = repeat[i / 4 % 2];

		begin(80, 24);
		ui_sim_enter(&p);
		hold(c, d, r);                             /* on the question: nobody */
		assert_int_equal(choices(), 0);
		press(PRESS_DOWN);
		hold(c, d, r);                             /* Ada; not Next */
		assert_int_equal(p.s->place, PRECINCT_MAYOR);
		assert_int_equal(votes_of(p.s, PRECINCT_MAYOR, 0), 1);
		while (ui_sim_focus(&p).command != CMD_NEXT)
			press(PRESS_DOWN);
		hold(c, d, r);                             /* Next, and nobody there */
		assert_int_equal(p.s->place, PRECINCT_COUNCIL);
		assert_int_equal(choices(), 1);
		ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
		ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 1 });
		while (p.s->at == AT_CONTEST)
			ui_sim_step(&p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_NEXT });
		hold(c, d, r);                             /* Lock my ballot; not Cast */
		assert_int_equal(p.s->at, AT_DECIDE);
		assert_int_equal(p.locks, 1);
		assert_int_equal(p.casts, 0);
		hold(c, d, r);                             /* Cast; "You have voted" stays */
		assert_int_equal(p.casts, 1);
		assert_int_equal(p.s->at, AT_END);
		assert_int_equal(p.s->end, END_VOTED);
		press(PRESS_ENTER);
		assert_int_equal(p.s->at, AT_CREDENTIAL);
	}
}

/* Contests that nobody saw would count as seen, and stay empty. */
static void a_held_arrow_turns_one_page(void **state)
{
	static const enum press_kind kinds[] = { PRESS_RIGHT, PRESS_PAGE_DOWN, PRESS_HELP, PRESS_ESC };
	static const uint64_t delay[] = { 250, 500, 660, 1000 }, repeat[] = { 30, 60 };

	for (size_t i = 0; i < 32; i++) {
		enum press_kind kind = kinds[i / 8];

		begin(80, 24);
		ui_sim_enter(&p);
		ui_sim_press(&p, UI_SIM_REST_MS, kind, 0);
		ui_sim_press(&p, delay[i % 4], kind, 0);
		for (int k = 0; k < 100; k++)
			ui_sim_press(&p, repeat[i / 4 % 2], kind, 0);
		ui_sim_wait(&p, UI_SIM_REST_MS);
		assert_int_equal(p.s->place, kind == PRESS_RIGHT ? PRECINCT_COUNCIL : PRECINCT_MAYOR);
		assert_int_equal(p.s->over, kind == PRESS_HELP ? OVER_HELP :
		                            kind == PRESS_ESC ? OVER_STOP : OVER_NONE);
	}
	/* Who presses it again and again gets on, at any speed. */
	for (uint64_t gap = 80; gap <= 480; gap += 40) {
		begin(80, 24);
		ui_sim_enter(&p);
		for (int k = 0; k < 3; k++)
			ui_sim_press(&p, gap, PRESS_RIGHT, 0);
		ui_sim_wait(&p, UI_SIM_REST_MS);
		assert_int_equal(p.s->place, 3);
	}
}

/* The same finger on a plus gives one point. */
static void a_held_plus_gives_one_point(void **state)
{
	static const uint64_t delay[] = { 250, 500, 660, 1000 };

	for (size_t i = 0; i < 4; i++) {
		begin(80, 24);
		ui_sim_enter(&p);
		press(PRESS_RIGHT);
		press(PRESS_RIGHT);
		press(PRESS_DOWN);
		hold(0, delay[i], 33);
		assert_int_equal(votes_total(p.s, PRECINCT_PARKS), 1);
	}
}

static void keys_that_rested_choose_and_those_before_do_not(void **state)
{
	begin(80, 24);
	ui_sim_enter(&p);
	ui_sim_step(&p, (struct session_event){ .kind = EV_FOCUS, .number = 0 });
	ui_sim_press(&p, PACE_REST_MS - 1, PRESS_ENTER, 0);
	ui_sim_press(&p, PACE_REST_MS - 1, PRESS_CHAR, '2');
	ui_sim_press(&p, PACE_REST_MS - 1, PRESS_CHAR, ' ');
	assert_int_equal(choices(), 0);
	ui_sim_press(&p, PACE_DELAY_MS, PRESS_ENTER, 0);
	assert_int_equal(votes_of(p.s, 0, 0), 1);
}

static void a_voter_who_moves_the_focus_can_select_without_a_pause(void **state)
{
	static const struct press keys[][2] = {
		{ { .kind = PRESS_DOWN }, { .kind = PRESS_ENTER } },
		{ { .kind = PRESS_CHAR, .c = '1' }, { .kind = PRESS_CHAR, .c = '2' } },
	};

	for (size_t i = 0; i < 2; i++) {
		begin(80, 24);
		ui_sim_enter(&p);
		ui_sim_press(&p, 300, keys[i][0].kind, keys[i][0].c);
		ui_sim_press(&p, 300, keys[i][1].kind, keys[i][1].c);
		ui_sim_wait(&p, UI_SIM_REST_MS);
		assert_int_equal(votes_of(p.s, PRECINCT_MAYOR, 0), 1);
	}
}

/* The same menu index means another item there, perhaps one that is not drawn. */
static void another_contest_does_not_inherit_the_focus(void **state)
{
	for (uint32_t item = 0; item < 12; item++) {
		begin(80, 24);
		ui_sim_enter(&p);
		ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
		ui_sim_step(&p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_NEXT });
		ui_sim_step(&p, (struct session_event){ .kind = EV_FOCUS, .number = item });
		ui_sim_step(&p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_BACK });
		assert_int_equal(ui_sim_focus(&p).command, CMD_NEXT);
	}
}

/* Once keys have rested, moving and choosing are as quick as the voter. */
static void on_a_screen_that_was_seen_keys_are_quick(void **state)
{
	begin(80, 24);
	ui_sim_enter(&p);
	ui_sim_step(&p, (struct session_event){ .kind = EV_COMMAND, .number = CMD_NEXT });
	ui_sim_press(&p, PACE_REST_MS, PRESS_DOWN, 0);
	ui_sim_press(&p, TICK_MS, PRESS_ENTER, 0);
	ui_sim_press(&p, TICK_MS, PRESS_DOWN, 0);
	ui_sim_press(&p, TICK_MS, PRESS_ENTER, 0);
	assert_int_equal(votes_total(p.s, PRECINCT_COUNCIL), 2);
	ui_sim_press(&p, TICK_MS, PRESS_RIGHT, 0);
	assert_int_equal(p.s->place, PRECINCT_PARKS);
	ui_sim_press(&p, PACE_REST_MS, PRESS_DOWN, 0);
	for (int i = 0; i < 4; i++)
		ui_sim_press(&p, PACE_AGAIN_MS, PRESS_ENTER, 0);
	ui_sim_wait(&p, PACE_HELD_MS);
	assert_int_equal(votes_total(p.s, PRECINCT_PARKS), 4);
}

/* A switch that is held moves on, and types nothing. */
static void a_held_switch_is_no_scanner(void **state)
{
	ui_sim_begin(&p, m, 80, 24, true);
	key('2');
	assert_int_equal(p.s->at, AT_CREDENTIAL);
	ui_sim_press(&p, UI_SIM_REST_MS, PRESS_CHAR, '1');
	for (int i = 0; i < 20; i++)
		ui_sim_press(&p, 33, PRESS_CHAR, '1');
	assert_string_equal(p.s->typed, "");
	assert_int_equal(ui_sim_focus(&p).kind, MENU_KEY);
}

/* On a machine that hangs a held Enter's keys lie there and are read late: none has rested. */
static void a_key_that_was_read_late_has_not_rested(void **state)
{
	char text[32];

	ui_sim_begin(&p, m, 80, 24, false);
	ui_sim_code(&p, text);
	ui_sim_type(&p, text);
	ui_sim_press(&p, 1, PRESS_ENTER, 0);
	assert_int_equal(p.s->at, AT_BALLOT);
	p.now += 2 * PACE_DELAY_MS;
	ui_sim_press(&p, 0, PRESS_ENTER, 0);
	assert_int_equal(p.s->at, AT_BALLOT);
	ui_sim_press(&p, UI_SIM_REST_MS, PRESS_ENTER, 0);
	ui_sim_wait(&p, PACE_HELD_MS);
	assert_int_equal(p.s->at, AT_CONTEST);
}

/* A scanner types 24 characters and Enter, some of them one millisecond apart. */
static void a_code_is_taken_at_any_speed(void **state)
{
	char text[32];

	/* Also for a voter with two switches, and one with one: "1" and "2" are letters of it. */
	for (int i = 0; i < 60; i++) {
		ui_sim_begin(&p, m, 80, 24, true);
		key('2');
		p.s->set.scan = i % 3 == 0 ? 5 : 0;
		assert_int_equal(p.s->at, AT_CREDENTIAL);
		ui_sim_wait(&p, UI_SIM_REST_MS);
		do
			ui_sim_code(&p, text);
		while (i < 20 && (text[0] != '1' + i % 2 || (i < 4 && text[1] != '1' && text[1] != '2')));
		ui_sim_type(&p, text);
		ui_sim_press(&p, 1, PRESS_ENTER, 0);
		assert_int_equal(p.s->at, AT_BALLOT);
		ui_sim_press(&p, 1, PRESS_ENTER, 0);                          /* some end in two */
		assert_int_equal(p.s->at, AT_BALLOT);
	}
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
		cmocka_unit_test(arrows_and_enter_are_enough),
		cmocka_unit_test(two_switches_are_enough),
		cmocka_unit_test(one_switch_is_enough),
		cmocka_unit_test(a_finger_is_enough),
		cmocka_unit_test(press_and_release_must_meet_the_same_thing),
		cmocka_unit_test(a_finger_that_rests_chooses_nobody_else),
		cmocka_unit_test(left_and_right_go_by_page_then_by_contest),
		cmocka_unit_test(left_and_right_decide_nothing),
		cmocka_unit_test(page_keys_never_leave_a_contest),
		cmocka_unit_test(keys_of_voting_controllers_do_what_they_say),
		cmocka_unit_test(many_points_are_given_by_one_key),
		cmocka_unit_test(a_long_list_is_found_by_letter),
		cmocka_unit_test(a_code_is_typed_and_corrected),
		cmocka_unit_test(escape_asks_and_is_harmless_on_questions),
		cmocka_unit_test(reading_goes_on_and_back_and_counts_as_being_there),
		cmocka_unit_test(whoever_listens_turns_no_pages),
		cmocka_unit_test(a_code_can_be_typed_on_the_start_screen),
		cmocka_unit_test(a_window_that_is_too_small_takes_no_key),
		cmocka_unit_test(a_held_key_does_one_thing),
		cmocka_unit_test(help_that_is_heard_is_as_near_as_it_says),
		cmocka_unit_test(enter_on_the_question_says_how_to_choose),
		cmocka_unit_test(a_held_arrow_turns_one_page),
		cmocka_unit_test(a_held_plus_gives_one_point),
		cmocka_unit_test(keys_that_rested_choose_and_those_before_do_not),
		cmocka_unit_test(on_a_screen_that_was_seen_keys_are_quick),
		cmocka_unit_test(a_voter_who_moves_the_focus_can_select_without_a_pause),
		cmocka_unit_test(another_contest_does_not_inherit_the_focus),
		cmocka_unit_test(a_held_switch_is_no_scanner),
		cmocka_unit_test(a_key_that_was_read_late_has_not_rested),
		cmocka_unit_test(a_code_is_taken_at_any_speed),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
