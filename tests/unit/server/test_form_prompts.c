/*
 * test_form_prompts.c: the organiser's prompts under `kalpis new`, the registrar's about members
 * who may have no vote, and which names count as one person's.
 */
#include "common/prompt/saved_answers.h"
#include "tally-server/officer/form/form_ask.h"
#include "tally-server/officer/form/form_persons.h"
#include "tally-server/officer/register/voters.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <string.h>

#define BALLOT "Club|Chair|Ada|Ben||||||"
#define START BALLOT "Anna|me|me|Ruth|Tom|"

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

static void back_and_help_are_not_names(void **state)
{
	struct form *f = enter(FORM_NETWORK, START "back|help|Back||Hall|||");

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
		cmocka_unit_test(back_and_help_are_not_names),
		cmocka_unit_test(fewer_than_four_trustees_need_a_yes),
		cmocka_unit_test(a_single_trustee_must_be_joined_by_another),
		cmocka_unit_test(settings_without_a_prompt_are_changed_in_the_summary_and_replayed),
		cmocka_unit_test(unpaid_members_get_a_card_as_the_registrar_answers),
		cmocka_unit_test(names_are_equal_similar_or_different),
	};

	return cmocka_run_group_tests(tests, test_start, scratch_end);
}
