/*
 * test_fast_key_presses.c: hasty key presses never remove a choice, or lock an unseen ballot.
 */
#include "crypto/mem.h"
#include "tests/unit/lib/snapshot.h"
#include "tests/unit/lib/precinct.h"   /* a sample election */
#include "tests/unit/lib/ui_case.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/session/votes.h"

#include <string.h>

static struct manifest *m;

/* In "Choose 2 to 3", the fourth and fifth choices are refused with a message. */
static void repeating_down_and_enter_removes_no_choice(void **state)
{
	ui_sim_begin(&p, m, 80, 24, false);
	ui_sim_enter(&p);
	press(PRESS_DOWN);
	press(PRESS_ENTER);
	assert_int_equal(votes_of(p.s, PRECINCT_MAYOR, 0), 1);
	go(CMD_NEXT);
	for (uint16_t i = 0; i < 5; i++) {
		press(PRESS_DOWN);
		press(PRESS_ENTER);
		assert_int_equal(p.s->place, PRECINCT_COUNCIL);
		assert_int_equal(ui_sim_focus(&p).kind, MENU_OPTION);
		assert_int_equal(ui_sim_focus(&p).slot, i);
		assert_int_equal(p.s->notice, i < 3 ? NOTICE_NONE : NOTICE_FULL);
		assert_int_equal(votes_of(p.s, PRECINCT_COUNCIL, i), i < 3);
	}
	assert_int_equal(votes_total(p.s, PRECINCT_COUNCIL), 3);
	assert_int_equal(votes_of(p.s, PRECINCT_MAYOR, 0), 1);
}

/* The same key pages through the review, and locks the ballot on its last page. */
static void nothing_is_locked_before_every_contest_was_shown(void **state)
{
	uint16_t top = 0, pages = 1;

	ui_sim_begin(&p, m, 40, 12, false);
	ui_sim_enter(&p);
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
	go(CMD_NEXT);
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 1 });
	while (p.s->at == AT_CONTEST)
		go(CMD_NEXT);
	while (p.h->at.page_after != DRAW_NOWHERE) {
		top = p.h->at.page_after;
		press(PRESS_ENTER);
		assert_int_equal(p.s->at, AT_REVIEW);
		assert_int_equal(session_top(p.s), top);
		pages++;
	}
	assert_true(pages > 1);
	assert_int_equal(p.locks, 0);
	press(PRESS_ENTER);
	assert_int_equal(p.locks, 1);
}

/* Speech reads all contests at once, and says that Enter locks. */
static void a_spoken_review_allows_locking(void **state)
{
	ui_sim_begin(&p, m, 40, 12, false);
	ui_sim_enter(&p);
	go(CMD_NEXT);
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 1 });
	go(CMD_VOICE);
	while (p.s->at == AT_CONTEST)
		go(CMD_NEXT);
	assert_int_not_equal(p.h->at.page_after, DRAW_NOWHERE);
	press(PRESS_ENTER);
	assert_int_equal(p.locks, 1);
}

static const char *lock_button(void)
{
	session_screen(p.s, &p.h->screen);
	for (uint16_t i = 0; i < p.h->screen.items_len; i++)
		if (p.h->screen.item[i].command == CMD_LOCK)
			return p.h->screen.item[i].text;
	return "";
}

/* The voter skips every contest with the Right key. */
static void the_lock_button_counts_empty_contests(void **state)
{
	ui_sim_begin(&p, m, 80, 24, false);
	ui_sim_enter(&p);
	while (p.s->at == AT_CONTEST)
		go(CMD_NEXT);
	/* The council contest needs two choices, so the ballot cannot be locked yet. */
	assert_string_equal(lock_button(), "Next: Council");
	ui_sim_step(&p, (struct session_event){ .kind = EV_EDIT, .number = PRECINCT_COUNCIL });
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 1 });
	go(CMD_REVIEW);
	assert_string_equal(lock_button(), "Lock with 4 empty questions");
	ui_sim_step(&p, (struct session_event){ .kind = EV_EDIT, .number = PRECINCT_MAYOR });
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
	go(CMD_REVIEW);
	assert_string_equal(lock_button(), "Lock with 3 empty questions");
}

static void lock_a_ballot(void)
{
	ui_sim_begin(&p, m, 80, 24, false);
	ui_sim_enter(&p);
	go(CMD_NEXT);
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 1 });
	while (p.s->at == AT_CONTEST)
		go(CMD_NEXT);
	go(CMD_LOCK);
	assert_int_equal(p.s->at, AT_DECIDE);
}

/* Switch scanning moves the focus from "Change my ballot" to "Cast" just before the press. */
static void one_switch_pressed_a_moment_late_casts_nothing(void **state)
{
	for (uint64_t late = 0; late <= 200; late += 50) {
		lock_a_ballot();
		p.s->set.scan = 2;
		ui_sim_wait(&p, SECOND_MS);
		while (ui_sim_focus(&p).command != CMD_CHANGE)
			ui_sim_wait(&p, 50);
		while (ui_sim_focus(&p).command == CMD_CHANGE)
			ui_sim_wait(&p, 50);
		assert_int_equal(ui_sim_focus(&p).command, CMD_CAST);
		ui_sim_press(&p, late, PRESS_CHAR, '2');
		ui_sim_wait(&p, PACE_HELD_MS);
		assert_int_equal(p.s->at, AT_DECIDE);
		assert_int_equal(p.casts, 0);
		/* A deliberate press does cast. */
		ui_sim_press(&p, SECOND_MS, PRESS_CHAR, '2');
		ui_sim_wait(&p, PACE_HELD_MS);
		assert_int_equal(p.casts, 1);
	}
}

/* At the closing time the focused button "Change" disappears, and only "Cast" remains. */
static void a_menu_change_just_before_a_press_casts_nothing(void **state)
{
	lock_a_ballot();
	while (ui_sim_focus(&p).command != CMD_CHANGE)
		press(PRESS_DOWN);
	ui_sim_wait(&p, SECOND_MS);
	ui_sim_step(&p, (struct session_event){ .kind = EV_LEFT, .value = 1 });   /* no time left */
	assert_int_equal(ui_sim_focus(&p).command, CMD_CAST);
	ui_sim_press(&p, 100, PRESS_ENTER, 0);
	ui_sim_wait(&p, PACE_HELD_MS);
	assert_int_equal(p.casts, 0);
	press(PRESS_ENTER);
	assert_int_equal(p.casts, 1);
}

static bool shows(const char *text)
{
	session_screen(p.s, &p.h->screen);
	return strstr(snapshot_render(&p.h->screen, p.h->columns, p.h->rows), text) != NULL;
}

static void an_audit_is_confirmed_after_its_warning(void **state)
{
	lock_a_ballot();
	controller_resize(p.h, p.s, 40, 12);
	assert_true(shows("Makes your choices public."));
	ui_sim_touch(&p, ui_sim_find(&p, CMD_TEST), false);
	assert_int_equal(p.tests, 0);
	assert_true(shows("Everyone will be able to see"));
	press(PRESS_ENTER);       /* the harmless answer has the focus */
	assert_int_equal(p.tests, 0);
	assert_int_equal(p.s->over, OVER_NONE);   /* over: the overlay */
	ui_sim_touch(&p, ui_sim_find(&p, CMD_TEST), false);
	ui_sim_touch(&p, ui_sim_find(&p, CMD_OPEN), false);
	assert_int_equal(p.tests, 1);
}

/* Down and Enter, again and again: every name is met once, and the ranking survives its review. */
static void repeated_keys_go_through_a_long_ranking(void **state)
{
	static const uint16_t size[][2] = { { 40, 12 }, { 80, 24 }, { 120, 33 } };
	struct manifest *council = precinct_council_manifest(24, 6);

	for (size_t k = 0; k < sizeof(size) / sizeof(size[0]); k++) {
		uint32_t names = 0;

		ui_sim_begin(&p, council, size[k][0], size[k][1], false);
		ui_sim_enter(&p);
		go(CMD_NEXT);
		assert_true(shows(k == 0 ? "Page 1/5" : " of 24"));
		for (int i = 0; i < 60 && p.s->place == PRECINCT_CHAIR; i++) {
			press(PRESS_DOWN);
			if (ui_sim_focus(&p).kind == MENU_OPTION)
				assert_int_equal(ui_sim_focus(&p).slot, names++);
			press(PRESS_ENTER);
		}
		assert_int_equal(names, 24);
		assert_int_equal(p.s->place, PRECINCT_CHAIR + 1);
		for (uint16_t i = 0; i < 6; i++)
			assert_int_equal(votes_of(p.s, PRECINCT_CHAIR, i), i + 1);
	}
	manifest_free(council);
}

/* On the review screen, Down and Enter mean Back. The same keys then remove no choice. */
static void repeated_keys_past_the_review_remove_nothing(void **state)
{
	uint32_t before[SESSION_VALUES];

	ui_sim_begin(&p, m, 120, 33, false);
	ui_sim_enter(&p);
	while (p.s->at == AT_CONTEST) {
		ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
		go(CMD_NEXT);
	}
	memcpy(before, p.s->value, sizeof(before));
	for (int i = 0; i < 8; i++) {
		press(PRESS_DOWN);
		press(PRESS_ENTER);
		assert_memory_equal(before, p.s->value, sizeof(before));
	}
}

/* Backspace deletes the letter that the message asks about, and the next letter fills the gap. */
static void backspace_deletes_the_letter_in_question(void **state)
{
	static const size_t places[] = { 1, 10, 24 };

	for (size_t k = 0; k < sizeof(places) / sizeof(places[0]); k++) {
		size_t at = places[k] - 1 + (places[k] - 1) / 4;      /* skips the hyphens */
		char code[32], right[2] = "";

		ui_sim_begin(&p, m, 80, 24, false);
		ui_sim_code(&p, code);
		right[0] = code[at];
		code[at] = 'U';
		ui_sim_type(&p, code);
		press(PRESS_ENTER);
		assert_int_equal(p.s->wrong_at, places[k]);
		press(PRESS_ERASE);
		assert_null(strchr(p.s->typed, 'U'));
		ui_sim_press(&p, SECOND_MS, PRESS_CHAR, right[0]);
		press(PRESS_ENTER);
		assert_int_equal(p.s->at, AT_BALLOT);
	}
}

static int setup(void **state)
{
	if (crypto_init() != ST_OK)
		return -1;
	m = precinct_manifest("never");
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
		cmocka_unit_test(repeating_down_and_enter_removes_no_choice),
		cmocka_unit_test(nothing_is_locked_before_every_contest_was_shown),
		cmocka_unit_test(a_spoken_review_allows_locking),
		cmocka_unit_test(the_lock_button_counts_empty_contests),
		cmocka_unit_test(one_switch_pressed_a_moment_late_casts_nothing),
		cmocka_unit_test(a_menu_change_just_before_a_press_casts_nothing),
		cmocka_unit_test(an_audit_is_confirmed_after_its_warning),
		cmocka_unit_test(repeated_keys_go_through_a_long_ranking),
		cmocka_unit_test(repeated_keys_past_the_review_remove_nothing),
		cmocka_unit_test(backspace_deletes_the_letter_in_question),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
