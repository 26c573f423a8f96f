/*
 * test_ranking_many.c: ranking up to nine of fourteen candidates, and five of forty. The ballot
 * encrypts the ranking's number, and every interaction works as it does with few candidates
 * (docs/spec/ranked.md 6.1).
 */
#include "tests/unit/lib/test.h"
#include "tests/unit/lib/snapshot.h"
#include "tests/unit/lib/precinct.h"   /* a sample election */
#include "tests/unit/lib/ui_case.h"

#include "common/count/ranking.h"
#include "voter-client/kiosk/session/votes.h"

#include <stdio.h>
#include <string.h>

enum { CHAIR = PRECINCT_CHAIR };

static const struct { unsigned int options, ranks; uint16_t columns, rows; } SIZES[] = {
	{ 14, 9, 80, 24 }, { 14, 9, 40, 12 }, { 40, 5, 80, 24 }, { 40, 5, 120, 33 },
};

static struct manifest *m;

static void begin(size_t size)
{
	m = precinct_council_manifest(SIZES[size].options, SIZES[size].ranks);
	ui_sim_begin(&p, m, SIZES[size].columns, SIZES[size].rows, false);
	ui_sim_enter(&p);
	go(CMD_NEXT);
	assert_int_equal(p.s->place, CHAIR);
}

/* Asserts that the ballot encodes this ranking: option indexes, terminated by UINT8_MAX. */
static void assert_order(const uint8_t *option)
{
	const struct manifest_contest *c = &m->contests[CHAIR];
	uint32_t value[LIMIT_CHOICES + 1];
	struct ranking r = { .len = 0 };

	while (option[r.len] != UINT8_MAX) {
		r.option[r.len] = option[r.len];
		r.len++;
	}
	value[1] = UINT32_MAX;              /* a canary after the ballot's last number */
	assert_int_equal(votes_encrypted(p.s, CHAIR, value), 1);
	assert_int_equal(value[0], ranking_number(&r, c->options_len, c->max));
	assert_int_equal(value[1], UINT32_MAX);
}

/* Moves down to an option, through the More button if needed, and presses Enter. */
static void choose_by_keys(uint16_t option)
{
	for (int i = 0; i < 300; i++) {
		const struct menu_item at = ui_sim_focus(&p);

		if (at.kind == MENU_OPTION && at.slot == option)
			break;
		press(at.kind == MENU_COMMAND && at.command == CMD_MORE ? PRESS_ENTER : PRESS_DOWN);
	}
	assert_int_equal(ui_sim_focus(&p).slot, option);
	press(PRESS_ENTER);
}

static void the_last_name_becomes_the_first_by_keys(void **state)
{
	for (size_t i = 0; i < sizeof(SIZES) / sizeof(SIZES[0]); i++) {
		const uint8_t last = (uint8_t)(SIZES[i].options - 1);

		begin(i);
		choose_by_keys(1);
		choose_by_keys(6);
		choose_by_keys(last);
		assert_order((const uint8_t[]){ 1, 6, last, UINT8_MAX });
		for (int k = 0; k < 9 && !p.s->in_order; k++)
			press(PRESS_RIGHT);              /* more names, then the ranking */
		assert_true(p.s->in_order);   /* on the page that reviews the ranking */
		while (ui_sim_focus(&p).slot != last || ui_sim_focus(&p).kind != MENU_OPTION ||
		       p.s->on_minus)   /* on_minus: on the option's minus button */
			press(PRESS_UP);
		press(PRESS_ENTER);
		press(PRESS_ENTER);
		assert_order((const uint8_t[]){ last, 1, 6, UINT8_MAX });
		press(PRESS_RIGHT);
		assert_int_equal(p.s->place, CHAIR + 1);
		manifest_free(m);
	}
}

/* Two of the forty names have a word that starts with N. The second is chosen. */
static void a_name_is_found_by_its_letter(void **state)
{
	begin(2);
	choose_by_keys(0);
	go(CMD_FIND);
	ui_sim_press(&p, SECOND_MS, PRESS_CHAR, 'n');
	ui_sim_wait(&p, SECOND_MS);
	assert_int_equal(p.s->over, OVER_FOUND);   /* over: the overlay */
	while (ui_sim_focus(&p).kind != MENU_NAME || ui_sim_focus(&p).slot != 39)
		press(PRESS_DOWN);
	press(PRESS_ENTER);
	assert_int_equal(ui_sim_focus(&p).kind, MENU_OPTION);
	assert_int_equal(ui_sim_focus(&p).slot, 39);
	press(PRESS_ENTER);
	assert_order((const uint8_t[]){ 0, 39, UINT8_MAX });
	manifest_free(m);
}

static void all_ranks_are_set_and_cleared_by_touch(void **state)
{
	for (size_t i = 0; i < sizeof(SIZES) / sizeof(SIZES[0]); i++) {
		uint8_t want[RANKING_RANKS_MAX + 1] = { 0 };

		begin(i);
		for (uint8_t k = 0; k < SIZES[i].ranks; k++) {
			want[k] = (uint8_t)(SIZES[i].options - 1 - k);
			ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = want[k] });
		}
		want[SIZES[i].ranks] = UINT8_MAX;
		assert_order(want);
		ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
		assert_int_equal(p.s->notice, NOTICE_FULL);
		go(CMD_NEXT);
		assert_true(p.s->in_order);
		ui_sim_touch(&p, 0, true);          /* the first two change places */
		want[0] = want[1];
		want[1] = (uint8_t)(SIZES[i].options - 1);
		assert_order(want);
		manifest_free(m);
	}
}

static void a_ranking_is_typed_and_reviewed(void **state)
{
	begin(2);
	type("40 1 17");
	assert_order((const uint8_t[]){ 39, 0, 16, UINT8_MAX });
	while (p.s->at == AT_CONTEST)
		go(CMD_NEXT);
	session_screen(p.s, &p.h->screen);
	assert_string_equal(p.h->screen.item[CHAIR].detail,
	                    "1 Nna 40, 2 Ana 1, 3 Qna 17 (2 more possible)");
	manifest_free(m);
}

static void an_empty_ranking_is_blank(void **state)
{
	begin(0);
	assert_order((const uint8_t[]){ UINT8_MAX });
	assert_int_equal(votes_toggle_blank(p.s, CHAIR), NOTICE_NONE);
	assert_order((const uint8_t[]){ UINT8_MAX });
	while (p.s->at == AT_CONTEST)
		go(CMD_NEXT);
	session_screen(p.s, &p.h->screen);
	assert_non_null(strstr(p.h->screen.item[CHAIR].detail, "Left blank"));
	manifest_free(m);
}

static void the_pages_match_their_snapshots(void **state)
{
	static const char *const NAMES[] = { "ranked-14", "ranked-14", "ranked-40", "ranked-40" };

	for (size_t i = 0; i < sizeof(SIZES) / sizeof(SIZES[0]); i++) {
		char name[32];

		begin(i);
		for (uint8_t k = 0; k < SIZES[i].ranks - 1; k++)
			ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = k });
		for (int page = 0; page < 2; page++) {
			session_screen(p.s, &p.h->screen);
			(void)snprintf(name, sizeof(name), "%s%s", NAMES[i], page == 0 ? "" : "-order");
			(void)snapshot_render(&p.h->screen, SIZES[i].columns, SIZES[i].rows);
			snapshot_compare(name, SIZES[i].columns, SIZES[i].rows);
			go(CMD_NEXT);
		}
		manifest_free(m);
	}
}

static int setup(void **state)
{
	return test_start(state) == 0 && ui_sim_make(&p) ? 0 : -1;
}

static int teardown(void **state)
{
	ui_sim_free(&p);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_last_name_becomes_the_first_by_keys),
		cmocka_unit_test(a_name_is_found_by_its_letter),
		cmocka_unit_test(all_ranks_are_set_and_cleared_by_touch),
		cmocka_unit_test(a_ranking_is_typed_and_reviewed),
		cmocka_unit_test(an_empty_ranking_is_blank),
		cmocka_unit_test(the_pages_match_their_snapshots),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
