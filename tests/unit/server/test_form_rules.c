/*
 * test_form_rules.c: the sheet "Rules" of a form becomes the outcome rules of a manifest, or is
 * refused with the cell.
 */
#include "common/base/file.h"
#include "common/define/rule_words.h"
#include "common/desk/website.h"
#include "common/table/xlsx_write.h"
#include "crypto/mem.h"
#include "tally-server/officer/form/form_ask.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ELECTION "Question|Your answer\nName of the election|Club\n"
static const char *election = ELECTION;
static enum form_workflow workflow;

#define BALLOT "Question|Choose|Name on the ballot|Cost|List|Category|Description|Link\n"
#define RULES "Rule|Value|Category or list|Question\n"

static const char BOARD[] = BALLOT "Board|2|Ada|||Acme, Inc.; Staff\n||Alan|||Acme, Inc.\n||Emmy\n"
                            "||Kurt|||Students\n";
static const char PROJECTS[] = BALLOT "Projects|2|Park|60,000|||Swings|https://example.org/a\n"
                               "||Lane|55 000\n";
static const char LISTS[] = BALLOT "Council|1|Red\n||Green\n";
static const char CANDIDATES[] = BALLOT "Council|3|Ada||Red\n||Alan||Green\n||Emmy||red\n";
static const char MOTION[] = BALLOT "Amend?|1|Yes\n||No\n";
static const char RANKED[] = BALLOT "Chair|in order|Ada\n||Alan\n||Emmy\n";

static struct form *f;
static struct manifest *m;
static char refusal[1024];

/* Rows end with a newline, and cells are separated by bars. "^" is a line break in a cell. */
static void put_sheet(struct xlsx_writer *w, const char *name, const char *text)
{
	xlsx_write_sheet(w, name);
	while (*text != '\0') {
		const size_t len = strcspn(text, "|\n");
		static char cell[MANIFEST_LONG_TEXT_BYTES + 2];

		(void)snprintf(cell, sizeof(cell), "%.*s", (int)len, text);
		for (char *at = cell; (at = strchr(at, '^')) != NULL; )
			*at = '\n';
		xlsx_write_styled(w, XLSX_PLAIN, cell);
		if (text[len] == '\n')
			xlsx_write_row_end(w);
		text += len + 1;
	}
}

/* The first contest; NULL: `refusal` says where and why.  rules NULL: a form without that sheet. */
static const struct manifest_contest *compile(const char *ballot, const char *rules)
{
	struct fault fault = { 0 };
	struct xlsx_writer w;
	uint8_t *file;
	size_t len;

	manifest_free(m);
	m = NULL;
	xlsx_write_begin(&w);
	put_sheet(&w, "Election", election);
	put_sheet(&w, "Ballot", ballot);
	if (rules != NULL)
		put_sheet(&w, "Rules", rules);
	assert_int_equal(xlsx_write_end(&w, &file, &len), ST_OK);
	assert_int_equal(file_write(scratch_path("form.xlsx"), file, len, FILE_REPLACE, FILE_PRIVATE),
	                 ST_OK);
	free(file);
	assert_non_null(f = form_new());
	f->workflow = workflow;
	assert_int_equal(form_read(f, scratch_path("form.xlsx"), &fault), ST_OK);
	f->trustees = 3;
	form_complete(f);
	if (f->found.mistakes > 0)
		(void)snprintf(refusal, sizeof(refusal), "%s %s", f->found.mistake[0].cell,
		               f->found.mistake[0].text);
	else if (form_compile(&m, f, &fault) != ST_OK)
		(void)snprintf(refusal, sizeof(refusal), "%s", fault.what);
	form_free(f);
	return m == NULL ? NULL : &m->contests[0];
}

static const struct manifest_contest *accepted(const char *ballot, const char *rules)
{
	const struct manifest_contest *c = compile(ballot, rules);

	if (c == NULL)
		fail_msg("refused: %s", refusal);
	return c;
}

static void assert_sentences(const struct manifest_contest *c, const char *want)
{
	char all[2048] = "", one[RULE_SENTENCE_TEXT];

	for (unsigned int i = 0; rule_sentence(one, c, i, 0, "en"); i++)
		(void)snprintf(all + strlen(all), sizeof(all) - strlen(all), "%.400s\n", one);
	assert_string_equal(all, want);
}

static void categories_are_capped_and_reserved(void **state)
{
	const struct manifest_contest *c = accepted(
		BOARD, RULES "At most|1|acme, inc.\nAt most|0|Staff\nAt least|1|Students|Board\nBudget|\n");

	assert_int_equal(c->outcome.seats, 2);
	assert_true(c->outcome.categories[0].has[1] && !c->outcome.categories[1].has[1]);
	assert_sentences(c, "At most 1 from the category \"Acme, Inc.\" can win.\n"
	                 "At most 0 from the category \"Staff\" can win.\n"
	                 "1 seat is reserved for the category \"Students\".\n");
}

static void one_row_caps_every_category(void **state)
{
	assert_sentences(accepted(BOARD, RULES "At most|0|Staff\nAt most|1\nAt most|2|Students\n"),
	                 "At most 1 from the category \"Acme, Inc.\" can win.\n"
	                 "At most 0 from the category \"Staff\" can win.\n"
	                 "At most 2 from the category \"Students\" can win.\n");
}

static void a_motion_has_a_majority_a_quorum_and_a_tie_rule(void **state)
{
	const struct manifest_contest *c = accepted(
		MOTION, RULES "Majority of|all members\nMajority needed|Two-thirds\nQuorum|40\n"
		"A tie is settled by|drawing lots\n");

	assert_true(c->has_outcome && c->is_tie_by_lot);
	assert_int_equal(c->outcome.needed, NEEDED_TWO_THIRDS);
	assert_int_equal(c->outcome.base, BASE_ROLL);
	assert_int_equal(c->outcome.quorum, 40);
	c = accepted(MOTION, RULES "Majority needed|3/4\n");
	assert_true(c->outcome.needed == NEEDED_THREE_QUARTERS && c->outcome.base == BASE_VOTES);
	assert_int_equal(accepted(MOTION, RULES "Majority needed|zwei Drittel\n")->outcome.needed,
	                 NEEDED_TWO_THIRDS);
	c = accepted(MOTION, RULES "Quorum|9\n");
	assert_true(c->outcome.needed == NEEDED_MOST && c->outcome.quorum == 9);
}

static void projects_have_costs_and_descriptions(void **state)
{
	const struct manifest_contest *c = accepted(
		PROJECTS, RULES "Budget|100.000\nCurrency|EUR\nVotes needed to win|50\nDescription|Ideas\n"
		"Stop when a project does not fit|yes\n");

	assert_int_equal(c->outcome.budget.costs[0], 60000);
	assert_int_equal(c->outcome.budget.costs[1], 55000);
	assert_string_equal(c->details.description.in[0], "Ideas");
	assert_string_equal(c->options[0].details.description.in[0], "Swings");
	assert_string_equal(c->options[0].details.link, "https://example.org/a");
	assert_sentences(c, "Projects are funded in order of votes from a budget of 100,000 EUR, until "
	                 "one does not fit.\nAt least 50 votes are needed to win.\n");
}

static void seats_are_shared_among_lists(void **state)
{
	const struct manifest_contest *c = accepted(
		LISTS, RULES "Method for lists|Sainte-Lague\nSeats|21\nThreshold in percent|4,50 %\n"
		"First divisor|1.4\nSize of list|7|Green\n");

	assert_true(manifest_has_closed_lists(c) && c->outcome.seats == 21 && c->max == 1);
	assert_int_equal(c->outcome.apportion.sizes[1], 7);
	assert_sentences(c, "Seats are shared among the lists in proportion to their votes, by the "
	                 "Sainte-Laguë method.\nThe first divisor is 1.4, which makes a list's first "
	                 "seat harder to win.\nA list needs at least 4.5 percent of the votes.\n");
	c = accepted(CANDIDATES, RULES "Method for lists|d'Hondt\nSeats|2\nVotes for one name|2\n");
	assert_true(c->type == CONTEST_SCORE && c->each_max == 2 && c->max == 3);
	assert_memory_equal(c->outcome.apportion.list_of, ((const uint8_t[]){ 0, 1, 0 }), 3);
}

static void all_names_are_ranked_unless_the_form_says_fewer(void **state)
{
	static const char SIX[] = BALLOT "Board|in order, 2|A\n||B\n||C\n||D\n||E\n||F\n";

	assert_int_equal(accepted(SIX, RULES)->max, 5);
	assert_int_equal(accepted(SIX, RULES "Ranks|3\n")->max, 3);
}

static void a_form_without_the_sheet_means_what_it_always_did(void **state)
{
	assert_null(accepted(PROJECTS, NULL)->options[0].details.link);
	assert_int_equal(m->format, MANIFEST_FORMAT_10);
}

static void a_refusal_names_the_cell_and_the_reason(void **state)
{
	static const struct {
		const char *ballot, *rules, *cell, *reason;
	} CASES[] = {
		{ PROJECTS, RULES "Budget|58000\nCurrency|EUR\n", "Ballot, D2", "never be funded" },
		{ PROJECTS, RULES, "Ballot, D2", "needs a budget" },
		{ PROJECTS, RULES "Budget|99999\n", "B2", "\"Currency\"" },
		{ PROJECTS, RULES "Budget|12.50\n", "B2", "not a whole number" },
		{ LISTS, RULES "Budget|9\nCurrency|EUR\n", "Ballot, C2", "needs a cost" },
		{ LISTS, RULES "Method for lists|Hare\n", "B2", "\"Seats\"" },
		{ LISTS, RULES "Method for lists|Droop\n", "B2", "D'Hondt" },
		{ LISTS, RULES "Threshold in percent|5\n", "B2", "\"Method for lists\"" },
		{ LISTS, RULES "Threshold in percent|4.25\n", "B2", "one decimal" },
		{ LISTS, RULES "Method for lists|Hare\nSeats|5\nFirst divisor|1.2\n", "Rules, B4", "only" },
		{ LISTS, RULES "Size of list|2|Blue\n", "B2", "no list \"Blue\"" },
		{ LISTS, RULES "Seats|129\n", "Rules, B2", "at most 128" },
		{ RANKED, RULES "Re-open nominations|yes\n", "B2", "one of this question's names" },
		{ BALLOT "Chair|in order, meek, compared|A\n||B\n", RULES, "B2", "only one method" },
		{ LISTS, RULES "Seats|1||Senate\n", "D2", "write the question" },
		{ LISTS, RULES "Quota|1\n", "A2", "no such rule" },
		{ LISTS, RULES "Link|www.example.org\n", "B2", "https://" },
		{ MOTION, RULES "Majority needed|50 %\n", "B2", "\"more than half\"" },
		{ MOTION, RULES "Majority of|all members\n", "B2", "first name the majority" },
		{ MOTION, RULES "At most|1\n", "B2", "\"Category\"" },
		{ RANKED, RULES "Majority needed|two thirds\n", "B2", "ranked question" },
		{ RANKED, RULES "Quorum|4/3\n", "B2", "nor a share" },
		{ MOTION, RULES "Quorum by weight|1/3\n", "B2", "have a weight" },
		{ CANDIDATES, RULES, "E4", "\"Method for lists\"" },
		{ BOARD, RULES "At most|1|Acme, Inc.\nAt most|1|Staff\n", "F5", "\"At least\"" },
		{ BOARD, RULES "At most|1|Acne\n", "B2", "\"Acne\"" },
		{ BOARD, RULES "At most|1|Acme, Inc.\nAt least|1|Staff\nAt most|1|Students\n", "Rules, B3",
		  "overlap" },
		{ BOARD, RULES "At most|1|Acme, Inc.\nAt most|1|Staff\nAt least|2|Students\n", "Rules, B4",
		  "number of candidates" },
	};

	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		assert_null(compile(CASES[i].ballot, CASES[i].rules));
		if (strstr(refusal, CASES[i].cell) == NULL || strstr(refusal, CASES[i].reason) == NULL)
			fail_msg("case %zu: %s", i, refusal);
	}
}

static void long_texts_fractions_and_shuffling_are_read(void **state)
{
	static char rules[MANIFEST_LONG_TEXT_BYTES + 100];
	const struct manifest_contest *c;

	c = accepted(MOTION, RULES "Description|Aims:^^- roof^- lift\n");
	assert_string_equal(c->details.description.in[0], "Aims:\n\n- roof\n- lift");
	c = accepted(RANKED, RULES "Quorum|> 50%\nShuffle the names|yes\n");
	assert_int_equal(c->order, ORDER_SHUFFLED);
	assert_true(c->outcome.quorum_share.is_more_than);
	assert_int_equal(2 * c->outcome.quorum_share.numerator, c->outcome.quorum_share.denominator);
	(void)snprintf(rules, sizeof(rules), RULES "Description|%0*d\n", MANIFEST_LONG_TEXT_BYTES, 1);
	c = accepted(MOTION, rules);
	assert_int_equal(strlen(c->details.description.in[0]), MANIFEST_LONG_TEXT_BYTES);
	(void)snprintf(rules, sizeof(rules), RULES "Description|x%0*d\n", MANIFEST_LONG_TEXT_BYTES, 1);
	assert_null(compile(MOTION, rules));
	assert_non_null(strstr(refusal, "too long"));
}

static void reopening_meek_and_caps_are_read(void **state)
{
	static const char NONE[] = BALLOT "Chair|in order|Ada\n||None of the above\n";
	const struct manifest_contest *c;

	assert_null(compile(NONE, RULES));
	assert_false(accepted(NONE, RULES "As written|None of the above\n")->outcome.has_reopen);
	c = accepted(NONE, RULES "Re-open nominations|none of the above\n");
	assert_int_equal(c->outcome.reopen, 1);
	c = accepted(BALLOT "Board|in order, 4, Meek|A|||Acme\n||B|||Acme\n||C\n", RULES "At most|1\n");
	assert_string_equal(c->rule->name, "meek");
	assert_int_equal(c->outcome.seats, 4);
	assert_int_equal(c->outcome.categories[0].max, 1);
	assert_int_equal(accepted(LISTS, RULES "Seats|3\n")->outcome.seats, 3);
}

static void a_stored_form_gets_format_10_whatever_its_version(void **state)
{
	static const char NONE[] = BALLOT "Board|in order, 2|Ada\n||Ben\n||None\n";

	election = ELECTION "Version of the counting rules|7\n";
	assert_true(accepted(NONE, RULES "As written|None\n")->outcome.is_format10);
	election = ELECTION "Version der Auszählregeln|7\n";
	assert_true(accepted(NONE, RULES "Re-open nominations|None\n")->outcome.is_format10);
	election = ELECTION;
	assert_true(accepted(NONE, RULES "Re-open nominations|None\nNo further places|yes\n")->
	            outcome.no_further_places);
	assert_null(compile(NONE, RULES "As written|None\nNo further places|yes\n"));
	assert_non_null(strstr(refusal, "an option to re-open"));
}

static void the_website_for_the_result_ends_the_introduction(void **state)
{
	char link[WEBSITE_BYTES];

	election = ELECTION "Website for the result|Example.org/Vote\nLanguages|English, German\n"
	           "Introduction for voters|Welcome.\n";
	(void)accepted(MOTION, NULL);
	assert_string_equal(m->details.description.in[0], "Welcome.\n\nThe result will be published "
	                    "at https://example.org/Vote#slip");
	for (size_t i = 0; i < 2; i++)
		assert_string_equal(website_find(link, m->details.description.in[i]),
		                    "https://example.org/Vote");
	election = ELECTION "Website for the result|no\n";
	(void)accepted(MOTION, NULL);
	assert_null(m->details.description.in[0]);
	election = ELECTION "Website for the result|192.168.1.20\n";
	assert_null(compile(MOTION, NULL));
	assert_non_null(strstr(refusal, "B3 Election: \"192.168.1.20\" cannot be used"));
	election = ELECTION;
}

#define PAPER ELECTION "Paper record|yes\n"

static void a_paper_record_is_refused_with_the_reason(void **state)
{
	static const char *const CASES[][2] = {
		{ PAPER "Votes have a weight|yes\n", "could identify its voter" },
		{ PAPER "Voters may change their vote|yes\n", "could not be found in the box" },
		{ PAPER "Website for voting|vote.example.org\nHelp for voters|Kim\n", "from home" },
		{ PAPER "Checked with Belenios|yes\n", "cannot be checked with Belenios" },
		{ PAPER, "set up with kalpis new" },
	};

	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		election = CASES[i][0];
		workflow = strcmp(election, PAPER) == 0 ? FORM_DRIVE : FORM_NETWORK;
		assert_null(compile(MOTION, NULL));
		assert_non_null(strstr(refusal, "B3 Election: "));
		assert_non_null(strstr(refusal, CASES[i][1]));
	}
	workflow = FORM_NETWORK;
	election = PAPER;
	(void)accepted(MOTION, NULL);
	assert_true(m->hall.has_paper_record);
	workflow = FORM_UNATTENDED;
	election = ELECTION "Paper record|no\n";
	(void)accepted(MOTION, NULL);
	assert_false(m->hall.has_paper_record);
	election = ELECTION;
}

static void only_a_public_link_to_the_look_up_names_a_website(void **state)
{
	static const char *const NONE[] = {
		NULL, "", "#slip", "See https://example.org/candidates", "https://example.org#slip too",
		"https://example.org#a#slip", "http://example.org#slip", "https://example.org:4030#slip",
		"https://10.0.0.2/#slip", "https://hall.local#slip", "https://laptop/#slip",
	};
	char link[WEBSITE_BYTES], typed[2 * WEBSITE_BYTES];

	for (size_t i = 0; i < sizeof(NONE) / sizeof(NONE[0]); i++)
		assert_string_equal(website_find(link, NONE[i]), "");
	for (int extra = 0; extra < 2; extra++) {
		(void)snprintf(typed, sizeof(typed), "https://example.org/%0*d", 80 + extra, 1);
		assert_int_equal(website_parse(link, typed), extra == 0);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(long_texts_fractions_and_shuffling_are_read),
		cmocka_unit_test(reopening_meek_and_caps_are_read),
		cmocka_unit_test(a_stored_form_gets_format_10_whatever_its_version),
		cmocka_unit_test(categories_are_capped_and_reserved),
		cmocka_unit_test(one_row_caps_every_category),
		cmocka_unit_test(a_motion_has_a_majority_a_quorum_and_a_tie_rule),
		cmocka_unit_test(projects_have_costs_and_descriptions),
		cmocka_unit_test(seats_are_shared_among_lists),
		cmocka_unit_test(all_names_are_ranked_unless_the_form_says_fewer),
		cmocka_unit_test(a_form_without_the_sheet_means_what_it_always_did),
		cmocka_unit_test(the_website_for_the_result_ends_the_introduction),
		cmocka_unit_test(a_paper_record_is_refused_with_the_reason),
		cmocka_unit_test(only_a_public_link_to_the_look_up_names_a_website),
		cmocka_unit_test(a_refusal_names_the_cell_and_the_reason),
	};

	if (crypto_init() != ST_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, scratch_end);
}
