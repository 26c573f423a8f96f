/*
 * test_form.c: the spreadsheet form that defines an election is read as intended, or is refused
 * with the cell's address.
 */
#include "common/base/file.h"
#include "common/table/zip.h"
#include "crypto/mem.h"
#include "tally-server/officer/form/form_ask.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ROW(cells) "<t:table-row>" cells "</t:table-row>"
#define CELL(text) "<t:table-cell><x:p>" text "</x:p></t:table-cell>"
#define NONE "<t:table-cell/>"
#define STRUCK(text) "<t:table-cell t:style-name='out'><x:p>" text "</x:p></t:table-cell>"
#define MONEY(value, text) "<t:table-cell o:value-type='float' o:value='" value "'><x:p>" text \
	"</x:p></t:table-cell>"
#define NAME(text) ROW(NONE CELL(text))
#define DAY(day) ROW(CELL("Hours ahead of UTC") CELL("2")) ROW(CELL("Day of voting") CELL(day))
#define HOURS(from, to) ROW(CELL("Polls open at") CELL(from)) ROW(CELL("Polls close at") CELL(to))

static struct form *f;

/* Reads a form with these answers, and these rows in the sheet "Ballot". */
static void read_form(const char *answers, const char *ballot)
{
	char text[8192];
	const struct zip_member content = { "content.xml", text };
	struct fault fault = { 0 };
	uint8_t *file;
	size_t len;

	(void)snprintf(text, sizeof(text),
		"<d xmlns:t='t' xmlns:x='x' xmlns:o='o' xmlns:s='s'><s:style s:name='out'>"
		"<s:text-properties s:text-line-through-style='solid'/></s:style>"
		"<t:table t:name='Election'>" ROW(CELL("Question") CELL("Your answer"))
		ROW(CELL("Name of the election") CELL("Club")) "%s</t:table><t:table t:name='Ballot'>"
		ROW(CELL("Question") CELL("Name on the ballot") CELL("For voters in")
		    CELL("Choose"))
		"%s</t:table></d>", answers, ballot);
	assert_int_equal(zip_make(&file, &len, &content, 1), ST_OK);
	assert_int_equal(file_write(scratch_path("form.ods"), file, len, FILE_REPLACE, FILE_PRIVATE),
	                 ST_OK);
	free(file);
	f = form_new();
	assert_non_null(f);
	assert_int_equal(form_read(f, scratch_path("form.ods"), &fault), ST_OK);
}

static void assert_error(const char *cell, const char *said)
{
	assert_true(f->found.mistakes > 0);
	assert_string_equal(f->found.mistake[0].cell, cell);
	if (strstr(f->found.mistake[0].text, said) == NULL)
		fail_msg("\"%s\" was expected: %s", said, f->found.mistake[0].text);
	form_free(f);
}

static void districts_are_those_that_people_mean(void **state)
{
	static const struct {
		const char *answer, *ballot, *last;
		uint16_t units;      /* 0: refused */
	} CASES[] = {
		{ "North, South, East End", "", "East End", 3 },
		{ "North</x:p><x:p>South</x:p><x:p>East End", "", "East End", 3 },
		{ "North, South and East End", "", "", 0 },
		{ "North, South and East End", ROW(CELL("Chair") CELL("Ann") CELL("East End")),
		  "East End", 3 },
		{ "North, Old Town and Quay", ROW(CELL("Chair") CELL("Ann") CELL("Old Town and Quay")),
		  "Old Town and Quay", 2 },
		{ "North; Old Town and Quay", "", "Old Town and Quay", 2 },
	};

	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		char answer[512];

		(void)snprintf(answer, sizeof(answer), ROW(CELL("Districts") CELL("%s")), CASES[i].answer);
		read_form(answer, CASES[i].ballot);
		if (CASES[i].units == 0) {
			assert_error("B3", "one district or two?");
			continue;
		}
		assert_int_equal(f->found.mistakes, 0);
		assert_int_equal(f->plan.units, CASES[i].units);
		assert_string_equal(f->plan.unit[f->plan.units - 1].name.in[0], CASES[i].last);
		form_free(f);
	}
}

static void pasted_names_are_cleaned_or_quoted(void **state)
{
	read_form("", ROW(CELL("Chair") CELL("&#x202a;An&#xad;n &#x212b;s&#x202c;")) NAME("Ben"));
	assert_int_equal(f->found.mistakes, 0);
	assert_string_equal(f->plan.contest[0].option[0].name.in[0], "Ann Ås");
	form_free(f);
	read_form("", ROW(CELL("Chair") CELL("Ann &#xe123; Lee")) NAME("Ben"));
	assert_error("B2", "\"Ann □ Lee\"");
}

#define WEBSITE(text) ROW(CELL("Website for voting") CELL(text))
#define HELP ROW(CELL("Help for voters") CELL("Call Ann."))

static void websites_for_voting_become_origins(void **state)
{
	read_form(WEBSITE("Vote.Example.org/, https://check.example.net:8443") HELP, "");
	assert_int_equal(f->found.mistakes, 0);
	assert_int_equal(f->plan.remote.gateways_len, 2);
	assert_string_equal(f->plan.remote.gateways[0], "https://vote.example.org");
	assert_string_equal(f->plan.remote.gateways[1], "https://check.example.net:8443");
	form_free(f);
	read_form(WEBSITE("no"), "");
	assert_int_equal(f->found.mistakes + f->plan.remote.gateways_len, 0);
	form_free(f);
	read_form(WEBSITE("example.org/vote") HELP, "");
	assert_error("B3", "only the website's name");
	read_form(WEBSITE("a.org, b.org, c.org, d.org, e.org") HELP, "");
	assert_error("B3", "at most four");
	read_form(WEBSITE("http://example.org") HELP, "");
	assert_error("B3", "only a rehearsal");
	read_form(WEBSITE("example.org"), "");
	assert_error("B3", "Help for voters");
	read_form(WEBSITE("example.org") HELP ROW(CELL("Voters may change their vote") CELL("yes")),
	          "");
	assert_error("B3", "cannot change their vote");
}

static void polls_that_close_at_midnight_are_open_all_day(void **state)
{
	read_form(DAY("2027-05-03") HOURS("8:00", "0:00"), "");
	assert_int_equal(f->found.mistakes, 0);
	assert_string_equal(f->plan.closes, "2027-05-04T00:00+02:00");
	form_free(f);
	read_form(DAY("2027-05-03") HOURS("8:00", "6:00"), "");
	assert_error("B6", "close before they open");
}

static void a_name_on_the_ballot_is_what_the_cell_shows(void **state)
{
	read_form("", ROW(CELL("The fee?") MONEY("50", "50.00 €")) ROW(NONE MONEY("62.5", "62.50 €")));
	assert_int_equal(f->found.mistakes, 0);
	assert_string_equal(f->plan.contest[0].option[0].name.in[0], "50.00 €");
	assert_string_equal(f->plan.contest[0].option[1].name.in[0], "62.50 €");
	form_free(f);
	read_form("", ROW(CELL("Chair") CELL("Ann")) NAME("#REF!"));
	assert_error("B3", "this cell does not contain text: #REF!");
}

static void a_crossed_out_candidate_is_omitted(void **state)
{
	read_form("", ROW(CELL("Chair") STRUCK("Ann")) NAME("Ben") NAME("Cy"));
	assert_int_equal(f->found.mistakes, 0);
	assert_int_equal(f->plan.contest[0].options, 2);
	assert_string_equal(f->plan.contest[0].option[0].name.in[0], "Ben");
	assert_string_equal(f->found.note[0], "\"Ann\" is crossed out and was left off the ballot");
	form_free(f);
}

static void indistinguishable_names_are_refused(void **state)
{
	read_form("", ROW(CELL("Chair") CELL("Maria Garcia")) NAME("María García"));
	assert_error("B3", "this name already appears above");
	read_form("", ROW(CELL("Board") CELL("Ann")) NAME("Ben") ROW(CELL("Board") CELL("Cy")));
	assert_error("A4", "this question already appears above");
	read_form("", ROW(CELL("Board") CELL("Ann")) ROW(CELL("Fee") CELL("Yes"))
	          ROW(CELL("Board") CELL("Cy")));
	assert_error("A4", "this question already appears above");
	read_form("", ROW(CELL("Board") CELL("Ann")) ROW(CELL("Board") CELL("Ben")));
	assert_int_equal(f->found.mistakes, 0);
	assert_int_equal(f->plan.contests, 1);
	form_free(f);
}

static void names_can_be_put_in_order(void **state)
{
	read_form("", ROW(CELL("Chair") CELL("Ann") NONE CELL("In order")) NAME("Ben") NAME("Cy")
	          ROW(CELL("Board") CELL("Di") NONE CELL("der Reihe nach, 2")) NAME("Ed") NAME("Flo")
	          ROW(CELL("Hall") CELL("Old") NONE CELL("2")) NAME("New") NAME("None")
	          ROW(CELL("Song") CELL("La") NONE CELL("in order, 2, compared")) NAME("Mi")
	          NAME("So"));
	assert_int_equal(f->found.mistakes, 0);
	assert_true(f->plan.contest[0].ranked != NULL && f->plan.contest[1].ranked != NULL);
	assert_int_equal(f->plan.contest[1].max, 2);
	assert_false(plan_is_compared(&f->plan.contest[1]) || f->plan.contest[2].ranked != NULL);
	assert_true(plan_is_compared(&f->plan.contest[3]) && f->plan.contest[3].max == 2);
	form_free(f);
	read_form("", ROW(CELL("Chair") CELL("A") NONE CELL("en orden, comparados")) NAME("B")
	          NAME("C") NAME("D") NAME("E") NAME("F") NAME("G") NAME("H") NAME("I") NAME("J")
	          NAME("K") NAME("L") NAME("M") NAME("N") NAME("O") NAME("P") NAME("Q"));
	assert_error("B18", "at most 16 names can be compared");
	read_form("", ROW(CELL("Chair") CELL("Ann") NONE CELL("in order, all")));
	assert_error("D2", "\"all\" is not a number");
}

static void equal_ranks_and_placeholders_are_allowed(void **state)
{
	read_form("", ROW(CELL("Board") CELL("Ann") NONE CELL("in order, verglichen, equal"))
	          NAME("Ben") NAME("Free place") NAME("freier Platz") NAME("Cy"));
	assert_int_equal(f->found.mistakes, 0);
	assert_true(plan_is_compared(&f->plan.contest[0]) && f->plan.contest[0].may_be_equal);
	assert_int_equal(f->plan.contest[0].options, 3);
	assert_int_equal(f->plan.contest[0].spares, 2);
	form_free(f);
}

static void a_rule_violation_names_its_question(void **state)
{
	struct fault fault = { 0 };

	read_form("", ROW(CELL("Chair") CELL("Ann")) NAME("Ben")
	          ROW(CELL("Board") CELL("Cy") NONE CELL("in order")) NAME("free place")
	          NAME("free place"));
	f->trustees = 3;
	form_complete(f);
	assert_int_equal(form_try(f, &fault), ST_DEFINITION);
	assert_non_null(strstr(fault.what, "not valid: \"Board\", options: too few candidates"));
	form_free(f);
}

static void partly_crossed_out_text_is_an_error(void **state)
{
	read_form("", ROW(CELL("Chair") CELL("<x:span x:style-name='out'>Dr.</x:span> Ada"))
	          NAME("Bo"));
	assert_error("B2", "part of \"Dr. Ada\" is crossed out");
	read_form("", ROW(STRUCK("Chair") CELL("Ada")) NAME("Bo"));
	assert_error("A2", "\"Chair\" is crossed out");
	read_form(ROW(CELL("Rehearsal") STRUCK("yes")), ROW(CELL("Chair") CELL("Ada")) NAME("Bo"));
	assert_error("B3", "\"yes\" is crossed out");
}

static void an_invalid_question_names_its_cell(void **state)
{
	read_form("", ROW(CELL("Chair") CELL("Ada")) NAME("Bo") ROW(CELL("Total") NONE NONE CELL("2")));
	assert_error("A4", "\"Total\" has no names");
	read_form("", ROW(CELL("Board") CELL("Ada") NONE CELL("3")) NAME("Bo"));
	assert_error("D2", "cannot choose 3");
}

/* Reads a form with the districts "0,1,...,North and South". */
static void read_districts(int count)
{
	char names[2048], answer[4096];
	size_t len = 0;

	for (int i = 0; i < count - 2; i++)
		len += (size_t)snprintf(names + len, sizeof(names) - len, "%d,", i);
	(void)snprintf(answer, sizeof(answer), ROW(CELL("Districts") CELL("%sNorth and South")), names);
	read_form(answer, ROW(CELL("Chair") CELL("Ann") CELL("South")));
}

static void a_district_over_the_limit_is_an_error(void **state)
{
	read_districts(LIMIT_UNITS);
	assert_int_equal(f->found.mistakes, 0);
	assert_string_equal(f->plan.unit[LIMIT_UNITS - 1].name.in[0], "South");
	form_free(f);
	read_districts(LIMIT_UNITS + 1);
	assert_error("B3", "at most 256 districts");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(partly_crossed_out_text_is_an_error),
		cmocka_unit_test(an_invalid_question_names_its_cell),
		cmocka_unit_test(pasted_names_are_cleaned_or_quoted),
		cmocka_unit_test(districts_are_those_that_people_mean),
		cmocka_unit_test(a_district_over_the_limit_is_an_error),
		cmocka_unit_test(websites_for_voting_become_origins),
		cmocka_unit_test(polls_that_close_at_midnight_are_open_all_day),
		cmocka_unit_test(a_name_on_the_ballot_is_what_the_cell_shows),
		cmocka_unit_test(a_crossed_out_candidate_is_omitted),
		cmocka_unit_test(indistinguishable_names_are_refused),
		cmocka_unit_test(names_can_be_put_in_order),
		cmocka_unit_test(equal_ranks_and_placeholders_are_allowed),
		cmocka_unit_test(a_rule_violation_names_its_question),
	};

	if (crypto_init() != ST_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, scratch_end);
}
