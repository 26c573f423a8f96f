/*
 * test_ranking.c: a voter can change a ranking without starting again, by keyboard, touch, a single
 * switch, audio or line mode (docs/spec/ranked.md).
 */
#include "crypto/mem.h"
#include "tests/unit/lib/snapshot.h"
#include "tests/unit/lib/precinct.h"   /* a sample election */
#include "tests/unit/lib/ui_case.h"
#include "tests/unit/lib/test.h"
#include "voter-client/kiosk/session/votes.h"
#include "voter-client/kiosk/voice/spoken.h"

#include <stdio.h>
#include <string.h>

enum { EMMY, KURT, SOFIA, EVARISTE };

static struct manifest *m;
static char said[1 << 14];

static void choose(uint32_t option)
{
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = option });
}

/* Starts a session and goes to the contest for the chair. */
static void begin(void)
{
	ui_sim_begin(&p, m, 80, 24, false);
	ui_sim_enter(&p);
	go(CMD_NEXT);
	assert_int_equal(p.s->place, PRECINCT_CHAIR);
}

/* Asserts the ranking that would be encrypted, such as "sofia-id>emmy-id". */
static void assert_order(const char *want)
{
	const struct manifest_contest *c = &m->contests[PRECINCT_CHAIR];
	uint32_t value[LIMIT_CHOICES + 1];
	unsigned int chosen = 0;

	assert_int_equal(votes_encrypted(p.s, PRECINCT_CHAIR, value), c->ciphertexts_len);
	for (uint16_t i = 0; i < c->ciphertexts_len; i++) {
		const struct manifest_option *o = manifest_slot_option(c, i);

		assert_in_range(value[i], 0, 1);
		chosen += value[i];
		if (value[i] != 0)
			assert_string_equal(o == NULL ? "" : o->id, want);
	}
	assert_int_equal(chosen, 1);
}

static void each_choice_gets_the_next_rank(void **state)
{
	begin();
	assert_order("");
	choose(SOFIA);
	choose(EMMY);
	choose(KURT);
	assert_order("sofia-id>emmy-id>kurt-id");
	choose(EVARISTE);
	assert_int_equal(p.s->notice, NOTICE_FULL);
	/* Removing a choice moves the later ones up. */
	choose(SOFIA);
	assert_order("emmy-id>kurt-id");
	choose(EVARISTE);
	assert_order("emmy-id>kurt-id>evariste-id");
	ui_sim_step(&p, (struct session_event){ .kind = EV_POINTS, .number = EMMY, .value = 3 });
	assert_int_equal(p.s->notice, NOTICE_NOT_UNDERSTOOD);
	assert_order("emmy-id>kurt-id>evariste-id");
}

static void assert_pairs(const char *want)
{
	const struct manifest_contest *c = &m->contests[PRECINCT_CHAIR];
	uint32_t value[LIMIT_CHOICES + 1];
	char pairs[1024] = "";

	assert_int_equal(votes_encrypted(p.s, PRECINCT_CHAIR, value), 13);
	for (uint16_t i = 1; i < 13; i++)
		if (value[i] != 0)
			(void)snprintf(pairs + strlen(pairs), sizeof(pairs) - strlen(pairs), "%s ",
			               manifest_slot_option(c, i)->id);
	assert_string_equal(pairs, want);
	assert_int_equal(value[0], want[0] == '\0');
}

/* A ranked option is preferred to all later ones and to all unranked ones. */
static void pairwise_rules_encode_each_pair(void **state)
{
	struct manifest *others = m;

	m = precinct_ranked_manifest("schulze");
	begin();
	choose(SOFIA);
	choose(EMMY);
	assert_pairs("emmy-id>kurt-id emmy-id>evariste-id sofia-id>emmy-id sofia-id>kurt-id "
	             "sofia-id>evariste-id ");
	while (p.s->at == AT_CONTEST)
		go(CMD_NEXT);
	session_screen(p.s, &p.h->screen);
	assert_string_equal(p.h->screen.item[PRECINCT_CHAIR].detail,
	                    "Place 1: Sofia Kovalevskaya, Place 2: Emmy Noether (1 more possible)");
	manifest_free(m);
	m = others;
}

static void an_empty_ranking_becomes_a_blank_vote(void **state)
{
	begin();
	assert_int_equal(votes_state(p.s, PRECINCT_CHAIR), VOTES_TO_BLANK);
	assert_int_equal(votes_toggle_blank(p.s, PRECINCT_CHAIR), NOTICE_NONE);
	assert_order("");
	choose(EMMY);
	assert_int_equal(p.s->notice, NOTICE_BLANK_FIRST);
	assert_order("");
}

/* Ranks three names, and then moves the last to the top with Down and Enter. */
static void a_first_choice_is_changed_by_keys(void **state)
{
	begin();
	for (int i = 0; i < 3; i++) {
		press(PRESS_DOWN);
		press(PRESS_ENTER);
	}
	assert_order("emmy-id>kurt-id>sofia-id");
	press(PRESS_RIGHT);
	assert_true(p.s->in_order);   /* on the page that reviews the ranking */
	assert_int_equal(ui_sim_focus(&p).kind, MENU_ASK);
	/* on_minus: on the option's minus button */
	while (ui_sim_focus(&p).slot != SOFIA || ui_sim_focus(&p).kind != MENU_OPTION || p.s->on_minus)
		press(PRESS_UP);
	press(PRESS_ENTER);
	assert_order("emmy-id>sofia-id>kurt-id");
	assert_int_equal(ui_sim_focus(&p).slot, SOFIA);   /* the focus moves with the name */
	press(PRESS_ENTER);
	assert_order("sofia-id>emmy-id>kurt-id");
	press(PRESS_ENTER);
	assert_int_equal(p.s->notice, NOTICE_FIRST);
	press(PRESS_DOWN);
	assert_true(p.s->on_minus);
	press(PRESS_ENTER);
	assert_order("emmy-id>sofia-id>kurt-id");
	press(PRESS_ENTER);
	assert_order("emmy-id>kurt-id>sofia-id");
	press(PRESS_ENTER);
	assert_int_equal(p.s->notice, NOTICE_LAST);
	assert_order("emmy-id>kurt-id>sofia-id");
	press(PRESS_RIGHT);
	assert_int_equal(p.s->place, PRECINCT_CHAIR + 1);
}

static void a_first_choice_is_changed_by_touch(void **state)
{
	begin();
	ui_sim_touch(&p, KURT, false);
	ui_sim_touch(&p, EMMY, false);
	assert_order("kurt-id>emmy-id");
	ui_sim_touch(&p, ui_sim_find(&p, CMD_NEXT), false);
	assert_true(p.s->in_order);
	ui_sim_touch(&p, 1, false);
	assert_order("emmy-id>kurt-id");
	ui_sim_touch(&p, 0, true);
	assert_order("kurt-id>emmy-id");
	ui_sim_touch(&p, ui_sim_find(&p, CMD_BACK), false);
	assert_false(p.s->in_order);
	assert_int_equal(p.s->place, PRECINCT_CHAIR);
}

/* The focus moves by itself; the switch is pressed when it is on the plus of the second name. */
static void a_first_choice_is_changed_with_one_switch(void **state)
{
	begin();
	choose(KURT);
	choose(EMMY);
	go(CMD_NEXT);
	assert_true(p.s->in_order);
	p.s->set.scan = 2;
	for (int i = 0; i < 40 && (ui_sim_focus(&p).kind != MENU_OPTION ||
	                           ui_sim_focus(&p).slot != EMMY || p.s->on_minus); i++)
		ui_sim_wait(&p, SECOND_MS);
	assert_int_equal(ui_sim_focus(&p).slot, EMMY);
	ui_sim_press(&p, PACE_REST_MS, PRESS_CHAR, '1');
	ui_sim_wait(&p, PACE_HELD_MS);
	assert_order("emmy-id>kurt-id");
}

static const char *shown(uint16_t columns, uint16_t rows)
{
	session_screen(p.s, &p.h->screen);
	return snapshot_render(&p.h->screen, columns, rows);
}

/* The screen has Hebrew in visual order, so the name's last letter comes first. */
static void a_right_to_left_name_keeps_its_rank(void **state)
{
	const struct manifest_contest *chair = &m->contests[PRECINCT_CHAIR];
	struct manifest_option *kurt = (struct manifest_option *)&chair->options[KURT];
	const struct manifest_text name = kurt->name;

	kurt->name.in[0] = "דן כץ";
	begin();
	choose(KURT);
	choose(EMMY);
	assert_non_null(strstr(shown(80, 24), "You chose 1 ץכ ןד, 2 Emmy Noether."));
	while (p.s->at == AT_CONTEST)
		go(CMD_NEXT);
	assert_non_null(strstr(shown(80, 24), "  1 ץכ ןד  "));
	assert_non_null(strstr(shown(80, 24), "  2 Emmy Noether (1 more possible)  "));
	kurt->name = name;
}

/* After a change from the review screen, the ranking is shown before the review returns. */
static void the_review_shows_the_ranking_and_leads_to_it(void **state)
{
	begin();
	choose(KURT);
	choose(EMMY);
	while (p.s->at == AT_CONTEST)
		go(CMD_NEXT);
	session_screen(p.s, &p.h->screen);
	assert_string_equal(p.h->screen.item[PRECINCT_CHAIR].detail,
	                    "1 Kurt G\xc3\xb6" "del, 2 Emmy Noether (1 more possible)");
	ui_sim_step(&p, (struct session_event){ .kind = EV_EDIT, .number = PRECINCT_CHAIR });
	go(CMD_REVIEW);
	assert_true(p.s->in_order);
	ui_sim_touch(&p, 1, false);
	assert_order("emmy-id>kurt-id");
	go(CMD_REVIEW);
	assert_int_equal(p.s->at, AT_REVIEW);
}

static void assert_snapshot(const char *name)
{
	static const uint16_t SIZE[][2] = { { 40, 12 }, { 80, 24 }, { 120, 33 } };

	session_screen(p.s, &p.h->screen);
	for (size_t i = 0; i < 3; i++) {
		(void)snapshot_render(&p.h->screen, SIZE[i][0], SIZE[i][1]);
		snapshot_compare(name, SIZE[i][0], SIZE[i][1]);
	}
}

static void both_pages_match_their_snapshots(void **state)
{
	begin();
	choose(KURT);
	choose(EMMY);
	assert_snapshot("ranked");
	go(CMD_NEXT);
	assert_snapshot("ranked-order");
}

/* --- audio ------------------------------------------------------------------------------------ */

static void on_sentence(void *ctx, const char *language, const char *text)
{
	size_t len = strlen(said);

	(void)ctx;
	(void)language;
	(void)snprintf(said + len, sizeof(said) - len, "%s\n", text);
}

static void step_aloud(struct session_event ev)
{
	static const struct spoken_sink sink = { .emit = on_sentence };
	struct session *before = mem_secret_alloc(sizeof(*before));

	assert_non_null(before);
	*before = *p.s;
	said[0] = '\0';
	ui_sim_step(&p, ev);
	spoken_say(&sink, INPUT_KEYS, p.s, before, &p.h->screen);
	mem_secret_free(before);
}

static void a_first_choice_is_changed_with_audio(void **state)
{
	begin();
	step_aloud((struct session_event){ .kind = EV_OPTION, .number = KURT });
	assert_string_equal(said, "Choice 1: Kurt G\xc3\xb6" "del.\nYou can choose 2 more.\n");
	step_aloud((struct session_event){ .kind = EV_OPTION, .number = EMMY });
	assert_string_equal(said, "Choice 2: Emmy Noether.\nYou can choose 1 more.\n");
	step_aloud((struct session_event){ .kind = EV_COMMAND, .number = CMD_NEXT });
	assert_string_equal(said, "Question 2 of 3\nChair\nIs this your order?\n"
	                    "You chose 1 Kurt G\xc3\xb6" "del, 2 Emmy Noether.\n"
	                    "For the next question, press the right arrow.\n"
	                    "To change it, press the up arrow.\n");
	step_aloud((struct session_event){ .kind = EV_FOCUS, .number = 1 });
	assert_string_equal(said, "Choice 2: Emmy Noether.\nTo move it up, press Enter.\n");
	step_aloud((struct session_event){ .kind = EV_SELECT });
	assert_string_equal(said, "Choice 1: Emmy Noether.\n");
	assert_order("emmy-id>kurt-id");
}

/* --- line mode -------------------------------------------------------------------------------- */

static void a_whole_ranking_is_typed_in_one_line(void **state)
{
	begin();
	type("3");
	type("1");
	assert_order("sofia-id>emmy-id");
	type("4 3 2");
	assert_order("evariste-id>sofia-id>kurt-id");
	assert_int_equal(p.s->place, PRECINCT_CHAIR);
	type("1 2 3 4");
	assert_int_equal(p.s->notice, NOTICE_TOO_MANY);
	assert_order("evariste-id>sofia-id>kurt-id");
	type("minus 4");
	assert_order("sofia-id>kurt-id");
}

/* --- equal ranks and placeholder candidates --------------------------------------------------- */

/* Starts a contest in which points express the ranking, so that ranks can be equal. */
static void begin_with_points(void)
{
	m = precinct_ranked_manifest("schulze\",\"equal\":true,\"order\":\"fixed");
	begin();
}

static void give(uint32_t option, uint32_t points)
{
	ui_sim_step(&p, (struct session_event){ .kind = EV_POINTS, .number = option, .value = points });
	assert_int_equal(p.s->notice, NOTICE_NONE);
}

static void names_with_the_same_points_are_equal(void **state)
{
	struct manifest *others = m;

	begin_with_points();
	step_aloud((struct session_event){ .kind = EV_POINTS, .number = EMMY, .value = 3 });
	assert_string_equal(said, "Emmy Noether, 3 points.\n");
	give(KURT, 1);
	give(SOFIA, 1);
	assert_pairs("emmy-id>kurt-id emmy-id>sofia-id emmy-id>evariste-id kurt-id>evariste-id "
	             "sofia-id>evariste-id ");
	session_screen(p.s, &p.h->screen);
	assert_string_equal(p.h->screen.status, "You chose 1 Emmy Noether, 2 Kurt G\xc3\xb6" "del, 2 "
	                    "Sofia Kovalevskaya.");
	assert_snapshot("equal");
	type("1 0");
	type("2 3");
	type("2=3 4=3");
	assert_pairs("kurt-id>emmy-id kurt-id>sofia-id sofia-id>emmy-id evariste-id>emmy-id "
	             "evariste-id>sofia-id ");
	go(CMD_NEXT);
	assert_int_equal(p.s->place, PRECINCT_CHAIR + 1);     /* no page for reordering */
	while (p.s->at == AT_CONTEST)
		go(CMD_NEXT);
	session_screen(p.s, &p.h->screen);
	assert_non_null(strstr(p.h->screen.item[PRECINCT_CHAIR].detail, ", Place 3: Sofia"));
	manifest_free(m);
	m = others;
}

static void equal_points_for_all_are_reported_as_blank(void **state)
{
	struct manifest *others = m;

	begin_with_points();
	for (uint32_t i = EMMY; i <= EVARISTE; i++)
		give(i, 2);
	assert_pairs("");
	session_screen(p.s, &p.h->screen);
	assert_string_equal(p.h->screen.status, "All have the same points: it counts as left blank.");
	while (p.s->at == AT_CONTEST)
		go(CMD_NEXT);
	session_screen(p.s, &p.h->screen);
	assert_string_equal(p.h->screen.item[PRECINCT_CHAIR].detail,
	                    "All have the same points: it counts as left blank");
	manifest_free(m);
	m = others;
}

static void an_unnamed_placeholder_is_hidden(void **state)
{
	static const struct manifest_text name = { .in = { "Hedy Lamarr" } };
	struct manifest_option *last = &m->contests[PRECINCT_CHAIR].options[EVARISTE];
	const struct manifest_text was = last->name;

	last->is_spare = true;
	begin();
	assert_int_equal(ui_sim_find(&p, CMD_NEXT), 5);       /* after three names, blank and More */
	choose(EVARISTE);
	assert_int_equal(p.s->notice, NOTICE_NOT_UNDERSTOOD);
	choose(EMMY);
	choose(KURT);
	assert_int_equal(votes_state(p.s, PRECINCT_CHAIR), VOTES_FULL);
	assert_order("emmy-id>kurt-id");
	assert_int_equal(manifest_give_name(m, PRECINCT_CHAIR, &name), ST_OK);
	assert_int_equal(manifest_give_name(m, PRECINCT_CHAIR, &name), ST_NOT_FOUND);
	begin();
	choose(EVARISTE);
	session_screen(p.s, &p.h->screen);
	assert_non_null(strstr(p.h->screen.status, "You chose 1 Hedy Lamarr."));
	assert_string_equal(manifest_slot_option(&m->contests[PRECINCT_CHAIR], 4)->name.in[0],
	                    "1 Emmy Noether, 2 Kurt G\xc3\xb6" "del, 3 Hedy Lamarr");
	last->name = was;
}

static void audio_does_not_offer_to_lock_an_incomplete_ballot(void **state)
{
	begin();
	while (p.s->at == AT_CONTEST)
		step_aloud((struct session_event){ .kind = EV_COMMAND, .number = CMD_NEXT });
	assert_non_null(strstr(said, "To go to the question that is not complete, press Enter."));
	assert_null(strstr(said, "To lock"));
	for (int i = 0; i < 12; i++) {       /* at every focus position, and on repeat */
		step_aloud((struct session_event){ .kind = EV_FOCUS_NEXT });
		assert_null(strstr(said, "To lock"));
		step_aloud((struct session_event){ .kind = EV_COMMAND, .number = CMD_REPEAT });
		assert_null(strstr(said, "To lock"));
		if (ui_sim_focus(&p).command == CMD_HELP)
			assert_null(strstr(said, "not complete, press Enter"));
	}
	for (int i = 0; i < 20 && ui_sim_focus(&p).command != CMD_LOCK; i++)
		step_aloud((struct session_event){ .kind = EV_FOCUS_NEXT });
	assert_non_null(strstr(said, "To go to the question that is not complete, press Enter."));
	step_aloud((struct session_event){ .kind = EV_SELECT });
	assert_non_null(strstr(said, "Council:"));
}

static int setup(void **state)
{
	if (crypto_init() != ST_OK)
		return -1;
	m = precinct_ranked_manifest("stv");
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
		cmocka_unit_test(each_choice_gets_the_next_rank),
		cmocka_unit_test(pairwise_rules_encode_each_pair),
		cmocka_unit_test(an_empty_ranking_becomes_a_blank_vote),
		cmocka_unit_test(a_first_choice_is_changed_by_keys),
		cmocka_unit_test(a_first_choice_is_changed_by_touch),
		cmocka_unit_test(a_first_choice_is_changed_with_one_switch),
		cmocka_unit_test(the_review_shows_the_ranking_and_leads_to_it),
		cmocka_unit_test(a_right_to_left_name_keeps_its_rank),
		cmocka_unit_test(both_pages_match_their_snapshots),
		cmocka_unit_test(a_first_choice_is_changed_with_audio),
		cmocka_unit_test(audio_does_not_offer_to_lock_an_incomplete_ballot),
		cmocka_unit_test(a_whole_ranking_is_typed_in_one_line),
		cmocka_unit_test(names_with_the_same_points_are_equal),
		cmocka_unit_test(equal_points_for_all_are_reported_as_blank),
		cmocka_unit_test(an_unnamed_placeholder_is_hidden),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
