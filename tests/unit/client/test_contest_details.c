/*
 * test_contest_details.c: what the kiosk shows of costs, lists and descriptions, and how it takes a
 * full ranking of forty candidates (docs/spec/outcomes.md, docs/spec/ranked.md 1.2).
 */
#include "tests/unit/lib/test.h"
#include "tests/unit/lib/snapshot.h"
#include "tests/unit/lib/parties.h"
#include "tests/unit/lib/ui_case.h"

#include "common/count/ranking.h"
#include "common/ledger/amend.h"
#include "voter-client/kiosk/session/votes.h"
#include "voter-client/kiosk/voice/spoken.h"

#include <stdio.h>
#include <string.h>

#define EN(key, text) "\"" key "\":{\"en\":\"" text "\"}"
#define NAMED(id, name) "{\"id\":\"" id "\"," EN("name", name)

static const char BUDGET[] =
	EN("title", "Projects for the district") ",\"type\":\"choose\",\"max\":3,"
	EN("description", "The council will carry out the winning projects next year.") ","
	"\"budget\":{\"amount\":100000," EN("unit", "EUR") "},\"options\":["
	NAMED("park", "Riverside playground") ",\"cost\":60000,\"link\":\"https://example.org/park\","
	EN("description", "Swings, a climbing frame and benches on the meadow by the old mill.") "},"
	NAMED("lane", "Cycle lane") ",\"cost\":55000},"
	NAMED("trees", "Street trees") ",\"cost\":12500," EN("description", "Twenty limes.") "}]";

static const char PANACHAGE[] =
	EN("title", "Student parliament") ",\"type\":\"score\",\"each_max\":2,\"max\":3,\"seats\":3,"
	"\"apportion\":{\"method\":\"dhondt\",\"lists\":["
	NAMED("green", "Green Campus") ",\"options\":[\"ada\",\"alan\"]},"
	NAMED("free", "Independents") ",\"options\":[\"emmy\"]}]},\"options\":["
	NAMED("ada", "Ada Lovelace") "}," NAMED("alan", "Alan Turing") "},"
	NAMED("emmy", "Emmy Noether") "}]";

static const char CAPPED[] =
	EN("title", "Board") ",\"type\":\"choose\",\"max\":2,\"seats\":2,\"categories\":["
	NAMED("acme", "Acme Ltd") ",\"max\":1,\"options\":[\"ada\",\"alan\"]}],\"options\":["
	NAMED("ada", "Ada Lovelace") "}," NAMED("alan", "Alan Turing") "},"
	NAMED("emmy", "Emmy Noether") "}]";

static struct manifest *m;

static void begin_with(const char *keys, const char *contest, uint16_t columns, uint16_t rows)
{
	static char definition[4 * MANIFEST_LONG_TEXT_BYTES];
	static struct parties parties;

	(void)snprintf(definition, sizeof(definition),
	               "{%s," EN("title", "Town") ",\"languages\":[\"en\"],\"threshold\":3,"
	               "\"trustees\":[\"1.card\",\"2.card\",\"3.card\",\"4.card\"],"
	               "\"registrar\":\"registrar.card\",\"officer\":\"officer.card\","
	               "\"units\":[" NAMED("town", "Town") "}],"
	               "\"styles\":[{\"id\":\"all\",\"unit\":\"town\",\"contests\":[\"one\"]}],"
	               "\"contests\":[{\"id\":\"one\",%s}]}", keys, contest);
	parties_make(&parties, 4, 9);
	m = parties_manifest(&parties, definition);
	ui_sim_begin(&p, m, columns, rows, false);
	ui_sim_enter(&p);
}

static void begin(const char *contest, uint16_t columns, uint16_t rows)
{
	begin_with("\"format\":4", contest, columns, rows);
}

static const struct screen *screen(void)
{
	session_screen(p.s, &p.h->screen);
	return &p.h->screen;
}

static void compare(const char *name, uint16_t columns, uint16_t rows)
{
	(void)snapshot_render(screen(), columns, rows);
	snapshot_compare(name, columns, rows);
}

static void costs_are_always_shown_and_descriptions_on_request(void **state)
{
	static uint32_t values[LIMIT_CHOICES + 1];
	struct session_event typed;

	begin(BUDGET, 80, 24);
	assert_string_equal(screen()->ask, "Choose up to 3. Budget: 100,000 EUR.");
	assert_string_equal(screen()->item[2].detail, "12,500 EUR");
	assert_non_null(strstr(screen()->line[0].text, "next year"));
	ui_sim_press(&p, 1000, PRESS_CHAR, 'd');
	ui_sim_wait(&p, PACE_HELD_MS);   /* lets a deferred key press take effect */
	assert_string_equal(screen()->item[2].detail, "12,500 EUR\nTwenty limes.");
	assert_non_null(strstr(screen()->item[0].detail, "\nhttps://example.org/park"));
	assert_int_equal(plain_parse(&typed, values, p.s, false, "details", 7), PLAIN_EVENT);
	ui_sim_step(&p, typed);
	assert_string_equal(screen()->item[2].detail, "12,500 EUR");
	go(CMD_HELP);
	go(CMD_DETAILS);
	assert_true(p.s->shows_details && p.s->over == OVER_NONE);   /* over: the overlay */
	go(CMD_STOP);
	go(CMD_LEAVE);
	go(CMD_DONE);
	assert_false(p.s->shows_details);
	manifest_free(m);
}

static void a_contest_without_descriptions_offers_none(void **state)
{
	begin(PANACHAGE, 80, 24);
	assert_string_equal(screen()->item[2].detail, "Independents");
	compare("panachage", 80, 24);
	go(CMD_DETAILS);
	assert_false(p.s->shows_details);
	manifest_free(m);
}

static void a_cap_and_the_category_of_each_candidate_are_shown(void **state)
{
	begin(CAPPED, 80, 24);
	assert_int_equal(screen()->lines_len, 1);
	assert_string_equal(screen()->line[0].text,
	                    "At most 1 from the category \"Acme Ltd\" can win.");
	assert_string_equal(screen()->item[1].detail, "Acme Ltd");
	assert_null(screen()->item[2].detail);
	compare("capped", 80, 24);
	manifest_free(m);
}

static void a_ranking_that_can_leave_seats_vacant_says_so(void **state)
{
	begin_with("\"format\":6", EN("title", "Board") ",\"type\":\"ranked\",\"rule\":\"stv\","
	           "\"seats\":2,\"reopen\":\"ron\",\"options\":[" NAMED("ada", "Ada") "},"
	           NAMED("alan", "Alan") "}," NAMED("ron", "None of them") "}]", 80, 24);
	assert_string_equal(screen()->ask, "Choose up to 2, starting with your favourite. There are 2 "
	                    "seats to fill.");
	assert_string_equal(screen()->line[0].text, "A seat that “None of them” wins stays vacant.");
	manifest_free(m);
}

static void the_budget_screens_match_their_snapshots(void **state)
{
	static const uint16_t SIZES[][2] = { { 80, 24 }, { 40, 12 } };

	for (size_t i = 0; i < 2; i++) {
		begin(BUDGET, SIZES[i][0], SIZES[i][1]);
		ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
		compare("budget", SIZES[i][0], SIZES[i][1]);
		go(CMD_DETAILS);
		compare("budget-details", SIZES[i][0], SIZES[i][1]);
		manifest_free(m);
	}
}

static void forty_candidates_are_all_ranked(void **state)
{
	char contest[4096] = EN("title", "Council") ",\"type\":\"ranked\",\"rule\":\"stv\",\"seats\":5,"
	                     "\"options\":[";
	uint32_t value[LIMIT_CHOICES + 1];
	struct ranking r;

	for (unsigned int i = 1; i <= 40; i++)
		(void)snprintf(contest + strlen(contest), 80, NAMED("n%u", "Name %u") "}%s", i, i,
		               i < 40 ? "," : "]");
	begin(contest, 80, 24);
	for (uint32_t option = 39; option > 0; option--)
		ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = option });
	assert_int_equal(votes_encrypted(p.s, 0, value), 8);
	assert_int_equal(value[0], 40 + 41 * (39 + 41 * (38 + 41 * (37 + 41 * 36))));
	assert_int_equal(value[7], 5 + 41 * (4 + 41 * (3 + 41 * 2)));
	assert_true(ranking_decode(&r, value, 40, 39) && r.len == 39 && r.option[38] == 1);
	compare("ranked-all", 80, 24);
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
	assert_string_equal(screen()->status,
	                    "Your ranking is complete. The one that is left over comes last.");
	go(CMD_NEXT);
	compare("ranked-all-order", 80, 24);
	go(CMD_NEXT);
	assert_non_null(strstr(screen()->item[0].detail, "38 Name 3, 39 Name 2"));
	manifest_free(m);
}

static void names_with_a_comma_are_separated_by_semicolons(void **state)
{
	begin(EN("title", "Board") ",\"type\":\"choose\",\"max\":2,\"options\":["
	      NAMED("bell", "Bell, Nora") "}," NAMED("ivan", "Ivan") "}," NAMED("amy", "Amy") "}]",
	      80, 24);
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 1 });
	go(CMD_NEXT);
	assert_string_equal(screen()->item[0].detail, "Bell, Nora; Ivan");
	manifest_free(m);
}

static char output[8 * MANIFEST_LONG_TEXT_BYTES];

static void collect(void *ctx, const char *text, size_t len)
{
	size_t at = strlen(output);

	(void)snprintf(output + at, sizeof(output) - at, "%.*s", (int)len, text);
}

static void on_sentence(void *ctx, const char *language, const char *text)
{
	collect(ctx, text, strlen(text));
}

static const struct plain_out PLAIN = { .put = collect };
static const struct spoken_sink SINK = { .emit = on_sentence };

static size_t count_marks(const char *text)
{
	size_t count = 0;

	for (; *text != '\0'; text++)
		count += *text == '@';
	return count;
}

/* Checks that no word is lost in the plain interface, in audio, or on the screen's pages. */
static void expect_words(size_t count)
{
	static struct grid grid;
	static struct draw_place at;
	size_t drawn = 0;
	uint16_t page = 0;

	output[0] = '\0';
	plain_ask(&PLAIN, p.s, screen(), 0);
	assert_int_equal(count_marks(output), count);
	assert_non_null(strstr(output, "\n\n  ! %s\n  - end\n"));
	output[0] = '\0';
	spoken_say(&SINK, INPUT_KEYS, p.s, NULL, &p.h->screen);
	assert_int_equal(count_marks(output), count);
	do {
		char row[GRID_ROW_BYTES];

		draw_screen(&grid, &at, screen(), 160, 50, page++);
		/* The list of options repeats the beginning of a long statement. */
		for (uint16_t i = 0; i < grid.rows && (at.is_reading || p.s->at == AT_BALLOT); i++) {
			(void)grid_row_text(&grid, i, row);
			drawn += count_marks(row);
		}
	} while (page <= at.reading_pages);
	assert_int_equal(drawn, count);
}

static void texts_at_the_limit_reach_every_interface(void **state)
{
	enum { WORD_COUNT = (MANIFEST_LONG_TEXT_BYTES - 12) / 4 };
	static char text[MANIFEST_LONG_TEXT_BYTES + 8], keys[2 * sizeof(text)], one[3 * sizeof(text)];

	for (size_t i = 0; i < (size_t)4 * WORD_COUNT; i++)
		text[i] = " a@b"[i % 4];
	(void)snprintf(text + (size_t)4 * WORD_COUNT, 16, "%s", "\\n\\n! %s\\n- end");
	(void)snprintf(keys, sizeof(keys), "\"organisation\":\"Elm\"," EN("description", "%s"), text);
	(void)snprintf(one, sizeof(one), EN("title", "Board") ",\"type\":\"choose\",\"max\":1,"
	               EN("description", "%s") ",\"options\":[" NAMED("ada", "Ada") ","
	               EN("description", "%s") "}," NAMED("amy", "Amy") "}]", text, text);
	begin_with(keys, one, 160, 50);
	assert_int_equal(strlen(m->details.description.in[0]), MANIFEST_LONG_TEXT_BYTES);
	go(CMD_DETAILS);
	ui_sim_step(&p, (struct session_event){ .kind = EV_FOCUS, .number = 0 });
	expect_words((size_t)2 * WORD_COUNT);
	p.s->at = AT_BALLOT;   /* no command leads back to the introduction */
	expect_words(WORD_COUNT);
	assert_non_null(strstr(output, "Elm invites you"));
	manifest_free(m);
}

static void a_motion_shows_its_text_and_majority_above_the_answers(void **state)
{
	begin_with("\"format\":5", EN("title", "Buy the mill") ",\"type\":\"choose\",\"max\":1,"
	           EN("description", "We resolve:\\n1. to buy the mill.") ","
	           "\"min\":1,\"blank\":true,\"needed\":\"two-thirds\","
	           "\"options\":[" NAMED("yes", "Yes") "}," NAMED("no", "No") "}]", 80, 24);
	assert_string_equal(screen()->ask,
	                    "Vote on this motion. The rule: two thirds of the votes cast.");
	compare("motion", 80, 24);
	go(CMD_DETAILS);   /* as scripts did to get the text */
	assert_false(screen()->is_message);
	manifest_free(m);
}

static void one_statement_opens_from_its_name(void **state)
{
	char contest[4096] = EN("title", "Board") ",\"type\":\"choose\",\"min\":1,\"max\":2,"
	                     "\"blank\":true,\"options\":[";
	struct session_event typed;

	for (unsigned int i = 1; i <= 6; i++)
		(void)snprintf(contest + strlen(contest), 160, NAMED("n%u", "Name %u") ","
		               EN("description", "I am number %u.\\nThank you.") "}%s", i, i, i,
		               i < 6 ? "," : "]");
	begin_with("\"format\":5", contest, 80, 24);
	p.s->c.can.statements = true;
	compare("statements", 80, 24);
	ui_sim_step(&p, (struct session_event){ .kind = EV_FOCUS, .number = 2 });
	go(CMD_DETAILS);
	compare("statement", 80, 24);
	go(CMD_CLOSE);
	assert_string_equal(screen()->item[screen()->focus].text, "Name 3");
	ui_sim_step(&p, (struct session_event){ .kind = EV_FOCUS, .number = 7 });
	ui_sim_step(&p, (struct session_event){ .kind = EV_SELECT });   /* Read a statement */
	ui_sim_step(&p, (struct session_event){ .kind = EV_SELECT });
	assert_string_equal(screen()->title, "Name 1");
	go(CMD_CLOSE);
	assert_int_equal(plain_parse(&typed, NULL, p.s, PLAIN_PERSON, "details 6", 9), PLAIN_EVENT);
	ui_sim_step(&p, typed);
	assert_string_equal(screen()->line[0].text, "I am number 6.\nThank you.");
	assert_int_equal(votes_total(p.s, 0), 0);
	manifest_free(m);
}

static void begin_capped_ranking(const char *format, unsigned int count)
{
	static const char *const NAMES[] = {
		"Łukasz Wójcik", "Zoë Müller-Brandt", "Amara Nwosu-Fitzgerald-Okonkwo", "Omar Reed",
		"Nguyễn Thị Hạnh", "Kim", "G", "H", "I", "J", "K", "L", "M", "N",
	};
	char contest[4096] = EN("title", "Committee") ",\"type\":\"ranked\",\"rule\":\"meek\","
	                     "\"seats\":2,\"categories\":[" NAMED("north", "North site")
	                     ",\"max\":1,\"options\":[\"n0\",\"n1\",\"n2\"]}],\"options\":[";

	for (unsigned int i = 0; i < count; i++)
		(void)snprintf(contest + strlen(contest), 160, NAMED("n%u", "%s") ","
		               EN("description", "Elect me.\\nThank you.") "}%s", i, NAMES[i],
		               i + 1 < count ? "," : "]");
	begin_with(format, contest, 80, 24);
	p.s->c.can.statements = true;
}

static void assert_six_fit(const char *format, const char *snapshot)
{
	static struct grid grid;
	static struct draw_place at;

	begin_capped_ranking(format, 6);
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 4 });
	ui_sim_step(&p, (struct session_event){ .kind = EV_FOCUS, .number = 1 });
	draw_screen(&grid, &at, screen(), 80, 24, 0);
	assert_int_equal(at.reading_pages, 0);
	assert_int_equal(at.page_after, DRAW_NOWHERE);
	for (uint16_t i = 0; i < 6; i++)
		assert_true(at.target[i].item == i && at.target[i].rows == 1);
	compare(snapshot, 80, 24);
	manifest_free(m);
}

static void six_candidates_with_statements_and_a_cap_fit_one_page(void **state)
{
	assert_six_fit("\"format\":6", "capped-statements");
	assert_six_fit("\"format\":7", "capped-statements-recount");
}

static void a_long_list_has_its_rules_once_and_next_counts_the_other_names(void **state)
{
	static struct grid grid;
	static struct draw_place at;
	char row[GRID_ROW_BYTES];

	begin_capped_ranking("\"format\":6", 14);
	assert_non_null(strstr(snapshot_render(screen(), 80, 24), "At most 1"));
	draw_screen(&grid, &at, screen(), 80, 24, 1);
	assert_int_equal(at.page_after, 5);
	(void)grid_row_text(&grid, 21, row);
	assert_non_null(strstr(row, "(skip 9 names)"));
	manifest_free(m);
}

static void a_weighted_contest_shows_the_voters_weight(void **state)
{
	begin_with("\"format\":5,\"weights_reveal\":\"accepted\"",
	           EN("title", "Roof") ",\"type\":\"choose\","
	           "\"max\":1,\"count\":\"weight\",\"weight_decimals\":1," EN("weight_name", "shares")
	           ",\"options\":[" NAMED("yes", "Yes") "}," NAMED("no", "No") "}]", 80, 24);
	assert_int_equal(screen()->lines_len, 0);
	p.s->weight = 12345;
	assert_string_equal(screen()->line[0].text, "Your voting weight is 1,234.5 shares.");
	go(CMD_STOP);
	go(CMD_LEAVE);
	assert_int_equal(p.s->weight, 0);
	manifest_free(m);
}

static void choosing_a_withdrawn_option_gives_a_warning(void **state)
{
	static const struct election_notice NOTICE = { NOTICE_WITHDRAWAL, 0, 1, "Moved away", NULL };
	static struct session before;

	begin(CAPPED, 80, 24);
	p.s->notices = &NOTICE;
	p.s->notices_len = 1;
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 0 });
	assert_null(screen()->warning);
	before = *p.s;
	ui_sim_step(&p, (struct session_event){ .kind = EV_OPTION, .number = 1 });
	assert_non_null(strstr(snapshot_render(screen(), 40, 12), "a withdrawn option"));
	output[0] = '\0';
	plain_answer(&PLAIN, p.s, &before, screen());
	assert_non_null(strstr(output, "a withdrawn option"));
	output[0] = '\0';
	spoken_say(&SINK, INPUT_KEYS, p.s, &before, &p.h->screen);
	assert_non_null(strstr(output, "a withdrawn option"));
	go(CMD_NEXT);
	assert_non_null(strstr(screen()->item[0].detail, "a withdrawn option"));
	manifest_free(m);
}

static void expect_shown_and_spoken(const char *snapshot, const char *phrase)
{
	compare(snapshot, 80, 24);
	output[0] = '\0';
	spoken_say(&SINK, INPUT_KEYS, p.s, NULL, &p.h->screen);
	assert_non_null(strstr(output, phrase));
}

static void a_slate_has_one_post_each_and_posts_without_a_question(void **state)
{
	begin_with("\"uncontested\":[{\"id\":\"a\"," EN("title", "Treasurer") ",\"seats\":1,"
	           "\"before\":\"one\",\"options\":[" NAMED("wei", "Wei Zhang") ",\"person\":\"w\"}]},"
	           "{\"id\":\"b\"," EN("title", "Equality officer") ",\"seats\":1,\"options\":[]}]",
	           EN("title", "Committee") ",\"type\":\"choose\",\"max\":1,\"needed\":\"most\","
	           "\"options\":[" NAMED("wei", "Wei Zhang") ",\"person\":\"w\"},"
	           NAMED("ada", "Ada") "}," NAMED("amy", "Amy") "}]", 80, 24);
	assert_int_equal(votes_places(p.s), 1);
	expect_shown_and_spoken("one-post", "A person can hold one post only.");
	ui_sim_step(&p, (struct session_event){ .kind = EV_FOCUS, .number = 1 });
	p.s->at = AT_BALLOT;
	expect_shown_and_spoken("uncontested", "Unopposed, so no vote is held.");
	assert_non_null(strstr(output, "the post stays vacant"));
	manifest_free(m);
}

static void six_candidates_share_one_page(void **state)
{
	begin(EN("title", "Committee") ",\"type\":\"choose\",\"max\":3,\"blank\":true,\"options\":["
	      NAMED("a", "Ada") "}," NAMED("b", "Ben") "}," NAMED("c", "Cy") "},"
	      NAMED("d", "Dot") "}," NAMED("e", "Eve") "}," NAMED("f", "Finn") "}]", 80, 24);
	assert_int_equal(p.h->at.page_after, DRAW_NOWHERE);
	compare("six-names", 80, 24);
	manifest_free(m);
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
		cmocka_unit_test(texts_at_the_limit_reach_every_interface),
		cmocka_unit_test(a_motion_shows_its_text_and_majority_above_the_answers),
		cmocka_unit_test(one_statement_opens_from_its_name),
		cmocka_unit_test(six_candidates_with_statements_and_a_cap_fit_one_page),
		cmocka_unit_test(a_long_list_has_its_rules_once_and_next_counts_the_other_names),
		cmocka_unit_test(a_weighted_contest_shows_the_voters_weight),
		cmocka_unit_test(choosing_a_withdrawn_option_gives_a_warning),
		cmocka_unit_test(costs_are_always_shown_and_descriptions_on_request),
		cmocka_unit_test(a_contest_without_descriptions_offers_none),
		cmocka_unit_test(six_candidates_share_one_page),
		cmocka_unit_test(a_cap_and_the_category_of_each_candidate_are_shown),
		cmocka_unit_test(a_ranking_that_can_leave_seats_vacant_says_so),
		cmocka_unit_test(a_slate_has_one_post_each_and_posts_without_a_question),
		cmocka_unit_test(the_budget_screens_match_their_snapshots),
		cmocka_unit_test(forty_candidates_are_all_ranked),
		cmocka_unit_test(names_with_a_comma_are_separated_by_semicolons),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
