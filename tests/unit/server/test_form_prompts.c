/*
 * test_form_prompts.c: the organiser's prompts under `kalpis new`, the registrar's about members
 * who may have no vote, and which names count as one person's.
 */
#include "common/base/file.h"
#include "common/prompt/saved_answers.h"
#include "tally-server/officer/form/form_ask.h"
#include "tally-server/officer/form/form_persons.h"
#include "tally-server/officer/register/voters.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>

#define CHAIR "Chair|Ada Lee|Ben Roe|Cy Fox||||"
#define BALLOT "Club|" CHAIR "done|"
#define START BALLOT "Anna|me|me|Ruth|Tom|"
#define OFFICIALS "Anna|me|me|Ruth|Tom|Mina||Hall||"
#define THREE "Club|" CHAIR "Clerk|Di Orr|Ed Poe||||Roof|Yes|No||3|"

static const char *script; /* answers, each ended by a bar */

static bool type(char answer[static TALK_LINE])
{
	const size_t len = strcspn(script, "|");

	if (script[len] == '\0')
		return false;
	(void)snprintf(answer, TALK_LINE, "%.*s", (int)len, script);
	script += len + 1;
	return true;
}

static void play(const char *answers)
{
	static const struct talk_input input = { .read = type, .keeps_typeahead = true };

	talk_set_input(&input);
	script = answers;
}

/* The caller frees the form.  NULL if the answers ran out. */
static struct form *enter(enum form_workflow workflow, const char *answers)
{
	struct form *f = form_new();
	struct fault fault;
	bool is_right = false;

	assert_non_null(f);
	f->workflow = workflow;
	play(answers);
	if (form_ask_name(f, &fault) == ST_OK && form_ask_rest(f, true) == ST_OK) {
		form_complete(f);
		if (form_confirm(f, &is_right) == ST_OK && is_right) {
			assert_string_equal(script, "");
			return f;
		}
	}
	form_free(f);
	return NULL;
}

/* Expects "Title: name, name; Title: name", and frees the form. */
static void expect_ballot(struct form *f, const char *wanted)
{
	char text[1024] = "";
	FILE *out = fmemopen(text, sizeof(text), "w");

	assert_non_null(f);
	for (const struct plan_contest *c = f->plan.contest; c < f->plan.contest + f->plan.contests;
	     c++) {
		(void)fprintf(out, "%s%s:", c > f->plan.contest ? "; " : "", c->title.in[0]);
		for (uint16_t i = 0; i < c->options; i++)
			(void)fprintf(out, "%s %s", i > 0 ? "," : "", c->option[i].name.in[0]);
	}
	assert_int_equal(fclose(out), 0);
	assert_string_equal(text, wanted);
	form_free(f);
}

static void questions_are_moved_and_deleted(void **state)
{
	expect_ballot(enter(FORM_NETWORK, THREE "up 3|down 1|delete 3||done|" OFFICIALS "|"),
	              "Roof: Yes, No; Chair: Ada Lee, Ben Roe, Cy Fox; Clerk: Di Orr, Ed Poe");
	expect_ballot(enter(FORM_NETWORK, THREE "delete 1|remove|done|" OFFICIALS "up 3||"),
	              "Roof: Yes, No; Clerk: Di Orr, Ed Poe");
}

static void names_are_changed_moved_deleted_and_put_back(void **state)
{
	expect_ballot(enter(FORM_NETWORK, "Club|" CHAIR "1|delete 1|undo|delete 2|up 2|1|Cy Foxe|2||"
	                                  "add|Di Orr||title|President||done|" OFFICIALS "|"),
	              "President: Cy Foxe, Ada Lee, Di Orr");
}

static void back_reaches_every_earlier_answer_and_enter_keeps_it(void **state)
{
	struct form *f = enter(FORM_NETWORK,
	                       "Clb|back|Club|Chir|back|Chair|Ada Lee|Ben Ro|Cy Fox||2|back|back|"
	                       "back|back|Ben Roe|||2|2|done|Ana|back|back|done|Anna|me|me|Rut|back|"
	                       "Ruth|Tom|Mina||back||Hall|||");

	assert_non_null(f);
	assert_string_equal(f->plan.title.in[0], "Club");
	assert_string_equal(f->officer.name, "Anna");
	assert_string_equal(f->trustee[1].name, "Ruth");
	assert_int_equal(f->plan.contest[0].rules.seats, 2);
	assert_int_equal(f->plan.contest[0].rules.needed, NEEDED_HALF);
	expect_ballot(f, "Chair: Ada Lee, Ben Roe, Cy Fox");
}

static void remove_and_spare_enters_do_no_harm(void **state)
{
	expect_ballot(enter(FORM_NETWORK,
	                    "Club|Chair|Ada Lee|remove|delete 1|Ben Roe|||||||back|remove|"
	                    "done|" OFFICIALS "again|||"),
	              "Chair: Ada Lee, Ben Roe");
}

static void a_post_keeps_its_majority_while_it_is_unopposed(void **state)
{
#define DUEL "Club|Chair|Ada Lee|Ben Roe|||3|1|delete 2|done|"
	struct form *f = enter(FORM_NETWORK, DUEL "1|add|Cy Fox|||done|" OFFICIALS "|");

	assert_int_equal(f->plan.contest[0].rules.needed, NEEDED_TWO_THIRDS);
	expect_ballot(f, "Chair: Ada Lee, Cy Fox");
	f = enter(FORM_NETWORK, DUEL "done|" OFFICIALS "vote||");
	assert_int_equal(f->plan.contest[0].rules.needed, NEEDED_TWO_THIRDS);
	expect_ballot(f, "Chair: Ada Lee, Re-open nominations");
}

static void a_motion_keeps_its_sides_when_its_answers_move(void **state)
{
	struct form *f = enter(FORM_NETWORK,
	                       "Club|Roof|Buy|Wait||2|1||1|down 1|done|done|" OFFICIALS "|");

	assert_string_equal(f->plan.contest[0].option[1].id, "yes");
	expect_ballot(f, "Roof: Wait, Buy");
}

static void the_rules_change_one_at_a_time(void **state)
{
	struct form *f =
		enter(FORM_NETWORK,
	          "Club|Board|Ada Lee|Ben Roe|Cy Fox|||order|compare|"
	          "Roof|Yes|No|||2|majority|3|count||1|seats|2|add|Di Orr|||done|" OFFICIALS "|");

	assert_non_null(f);
	assert_true(plan_is_compared(&f->plan.contest[0]));
	assert_int_equal(f->plan.contest[0].max, 2);
	assert_int_equal(f->plan.contest[1].rules.needed, NEEDED_TWO_THIRDS);
	assert_int_equal(f->plan.contest[1].rules.needed_of, BASE_BALLOTS);
	form_free(f);
}

/* The dialogue is cut off after each answer, and goes on with the next. */
static void an_interruption_loses_no_answer(void **state)
{
	static const char ALL[] = THREE "up 2|2|delete 2|undo|delete 3|done|done|Ana|back|back|"
									"down 2|done|Anna|me|me|Ruth|Tom|Mina||Hall|||";

	for (const char *cut = strchr(ALL, '|') + 1; *cut != '\0'; cut = strchr(cut, '|') + 1) {
		char first[sizeof(ALL)];

		if (cut[-2] == '|') /* a last Enter is asked for again */
			continue;
		(void)snprintf(first, sizeof(first), "%.*s", (int)(cut - ALL), ALL);
		(void)saved_answers_begin(scratch_path("cut"));
		saved_answers_forget();
		assert_null(enter(FORM_NETWORK, first));
		(void)saved_answers_begin(scratch_path("cut"));
		expect_ballot(enter(FORM_NETWORK, cut),
		              "Clerk: Di Orr, Ed Poe; Roof: Yes, No; Chair: Ada Lee, Ben Roe");
		saved_answers_end();
	}
}

static void the_answers_that_release_0_10_0_saved_are_replayed(void **state)
{
#define MORE ". If there are no more, press Enter\n"
	static const char STORED[] =
		"What is the election called?\nClub\nWhat do you vote on?\nBord\n"
		"First name on the ballot (or answer, such as Yes)\nAda Lee\nNext name\nBen Ro\n"
		"Next name" MORE "Cy Fox\nNext name" MORE "\n"
		"Is \"Bord\" a post, a motion or a poll? Type its number, or press Enter for 1\n\n"
		"How many seats does \"Bord\" have? For 1, press Enter\n2\n"
		"Voters can either choose names or put them in order. To let them choose, press Enter. To "
		"let them rank, type order\norder\nTo count by next choices (the usual method), press "
		"Enter. To compare candidates in pairs, type compare\n\n"
		"What else do you vote on? If there is nothing more, press Enter\n\n"
		"Your own name\nAnna\nYour telephone number, for the others\n\n"
		"Who keeps the list of voters?\nme\nFirst trustee\nme\nNext trustee\nRuth\n"
		"Next trustee" MORE "Tom\nNext trustee" MORE "Mina\nNext trustee" MORE "\n"
		"Where will the first voting machine be?\nHall\nAnd the next one" MORE "\n"
		"If it is right, press Enter. To correct a line, type change and its number. To add a "
		"question, type more. To start over, type again\nchange 2\n"
		"What do you vote on? To keep the title, press Enter\nBoard\n"
		"First name on the ballot. To keep the list, or to correct single names, press Enter\n\n"
		"To correct one of these names, type its number. If all are correct, press Enter\n2\n"
		"Type the correct name\nBen Roe\n";
	struct form *f;

	assert_int_equal(file_write(scratch_path("stored"), STORED, strlen(STORED), FILE_NEW,
	                            FILE_PRIVATE),
	                 ST_OK);
	(void)saved_answers_begin(scratch_path("stored"));
	f = enter(FORM_NETWORK, "||");
	saved_answers_end();
	assert_non_null(f);
	assert_non_null(f->plan.contest[0].ranked);
	assert_int_equal(f->plan.contest[0].max, 2);
	expect_ballot(f, "Board: Ada Lee, Ben Roe, Cy Fox");
}

static void a_replay_never_confirms_the_summary(void **state)
{
	for (unsigned int run = 0; run < 3; run++) {
		(void)saved_answers_begin(scratch_path("confirmed"));
		if (run == 1)
			assert_null(enter(FORM_NETWORK, ""));
		else
			expect_ballot(enter(FORM_NETWORK, run == 0 ? BALLOT OFFICIALS "right|" : "|"),
			              "Chair: Ada Lee, Ben Roe, Cy Fox");
		saved_answers_end();
	}
}

static void commands_are_not_names(void **state)
{
	struct form *f = enter(FORM_NETWORK, START "undo|help|Back||Hall|||");

	assert_non_null(f);
	assert_int_equal(f->trustees, 4);
	assert_string_equal(f->trustee[3].name, "Back");
	form_free(f);
}

static void fewer_than_four_trustees_need_a_yes(void **state)
{
	struct form *f = enter(FORM_NETWORK, START "Mina||Hall|||");

	assert_int_equal(f->trustees, 4);
	assert_string_equal(f->trustee[0].server, "Anna");
	assert_int_equal(f->plan.contest[0].rules.seats, 1);
	form_free(f);
	assert_null(enter(FORM_NETWORK, START "||||||Hall|||"));
	assert_int_equal((f = enter(FORM_NETWORK, START "|yes|Hall|||"))->trustees, 3);
	form_free(f);
	assert_int_equal((f = enter(FORM_NETWORK, START "||Mina||Hall|||"))->trustees, 4);
	assert_int_equal(f->plan.threshold, 3);
	form_free(f);
}

/* A form can name one, although the prompts insist on two. */
static void a_single_trustee_must_be_joined_by_another(void **state)
{
	struct form *f = enter(FORM_NETWORK, START "Mina||Hall|||");

	f->trustees = 1;
	play("Omar||yes|");
	assert_int_equal(form_ask_rest(f, false), ST_OK);
	assert_int_equal(f->trustees, 2);
	form_free(f);
}

static void settings_without_a_prompt_are_changed_in_the_summary_and_replayed(void **state)
{
	for (unsigned int run = 0; run < 2; run++) {
		struct form *f;

		(void)saved_answers_begin(scratch_path("answers"));
		f = enter(FORM_NETWORK,
		          run == 1 ? "|" : START "Mina||Hall||change 4|5|change 5|Anna Lind|555 0142||");
		saved_answers_end();
		assert_int_equal(f->plan.finish_minutes, 5);
		assert_string_equal(f->officer.phone, "555 0142");
		assert_string_equal(f->trustee[0].name, "Anna Lind");
		form_free(f);
	}
}

static size_t count_voters(const char *answers)
{
	static const char LIST[] = "No.;Name;Paid\n101;Ann Lee;yes\n102;Bo Ek;no\n103;Cy Moor;yes\n"
							   "104;Dee Lamb;no\n105;Ed Hale;yes\n106;Fay Orr;yes\n";
	static const struct manifest_unit unit = { .id = "all",
		                                       .name = { { "All" } },
		                                       .parent = MANIFEST_NONE };
	static const struct manifest_style style = { .id = "all" };
	static const struct voters_config config = { .source = FROM_DIALOGUE,
		                                         .may_ask = true,
		                                         .is_screened = true };
	const struct manifest m = { .format = MANIFEST_FORMAT_3,
		                        .languages = { "en" },
		                        .languages_len = 1,
		                        .units = &unit,
		                        .units_len = 1,
		                        .styles = &style,
		                        .styles_len = 1 };
	struct voters v = { 0 };
	struct fault fault;
	size_t count;

	play(answers);
	assert_int_equal(voters_ask(&v, &m, "members.csv", LIST, strlen(LIST), &config, &fault),
	                 ST_OK);
	assert_string_equal(script, "");
	for (size_t i = 0; i < v.found.notes; i++)
		assert_null(strstr(v.found.note[i], "May they vote?"));
	count = v.count;
	voters_free(&v);
	return count;
}

static void unpaid_members_get_a_card_as_the_registrar_answers(void **state)
{
	assert_int_equal(count_voters("|1|"), 6);
	assert_int_equal(count_voters("2|"), 4);
	assert_int_equal(count_voters("4|2||1|"), 5);
}

static void names_are_equal_similar_or_different(void **state)
{
	static const struct {
		const char *one, *other;
		enum form_match match;
	} PAIRS[] = {
		{ "Bob Stone", "Robert Stone", FORM_NAMES_AKIN },
		{ "Pepe Núñez", "José Núñez", FORM_NAMES_AKIN },
		{ "Ines Vagra", "Ines Varga", FORM_NAMES_AKIN },
		{ "Bob Stone", "Robert Marsh", FORM_NAMES_DIFFER },
		{ "Inés  Varga", "INES VARGA", FORM_NAMES_EQUAL },
		{ "Thomas Martin", "Martin Thomas", FORM_NAMES_REORDERED },
		{ "John Reed (North)", "John Reed (South)", FORM_NAMES_REORDERED },
		{ "Dr Ines Varga", "Prof. Ines Varga", FORM_NAMES_SIMILAR },
		{ "I. Varga", "Ines Varga", FORM_NAMES_SIMILAR },
		{ "Jon Reed", "John Reed", FORM_NAMES_SIMILAR },
		{ "Jörg Müller", "Joerg Mueller", FORM_NAMES_SIMILAR },
		{ "王小明", "王 小明", FORM_NAMES_SIMILAR },
		{ "Ines Varga", "Paul Varga", FORM_NAMES_DIFFER },
		{ "Candidate 1", "Candidate 2", FORM_NAMES_DIFFER },
		{ "Ada", "Adam", FORM_NAMES_DIFFER },
	};

	for (size_t i = 0; i < sizeof(PAIRS) / sizeof(PAIRS[0]); i++) {
		assert_int_equal(form_match_names(PAIRS[i].one, PAIRS[i].other), PAIRS[i].match);
		assert_int_equal(form_match_names(PAIRS[i].other, PAIRS[i].one), PAIRS[i].match);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(questions_are_moved_and_deleted),
		cmocka_unit_test(names_are_changed_moved_deleted_and_put_back),
		cmocka_unit_test(back_reaches_every_earlier_answer_and_enter_keeps_it),
		cmocka_unit_test(remove_and_spare_enters_do_no_harm),
		cmocka_unit_test(a_post_keeps_its_majority_while_it_is_unopposed),
		cmocka_unit_test(a_motion_keeps_its_sides_when_its_answers_move),
		cmocka_unit_test(the_rules_change_one_at_a_time),
		cmocka_unit_test(an_interruption_loses_no_answer),
		cmocka_unit_test(the_answers_that_release_0_10_0_saved_are_replayed),
		cmocka_unit_test(a_replay_never_confirms_the_summary),
		cmocka_unit_test(commands_are_not_names),
		cmocka_unit_test(fewer_than_four_trustees_need_a_yes),
		cmocka_unit_test(a_single_trustee_must_be_joined_by_another),
		cmocka_unit_test(settings_without_a_prompt_are_changed_in_the_summary_and_replayed),
		cmocka_unit_test(unpaid_members_get_a_card_as_the_registrar_answers),
		cmocka_unit_test(names_are_equal_similar_or_different),
	};

	return cmocka_run_group_tests(tests, test_start, scratch_end);
}
